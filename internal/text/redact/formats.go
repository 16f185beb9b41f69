package redact

import (
	"encoding/base64"
	"strings"
)

const (
	minTokenBytes  = 8   // after a well-known prefix
	maxSourceBytes = 256 // of the user and password of a data source name
)

// tokenPrefixes start the tokens of well-known services.
var tokenPrefixes = strings.Fields(`ghp_ gho_ ghu_ ghs_ ghr_ github_pat_ glpat- glrt- gldt- glsa_ xoxb- xoxp- xoxa- xoxs- xapp- sk- sk_live_
	sk_test_ rk_live_ whsec_ AKIA ASIA AIza ya29. GOCSPX- hvs. hvb. npm_ pypi- dckr_pat_ hf_ dop_v1_ tskey- SG. AGE-SECRET-KEY-`)

// webhookURLs are followed by a path that is a credential.
var webhookURLs = strings.Fields(`hooks.slack.com/services/ hooks.slack.com/workflows/ hooks.slack.com/triggers/ discord.com/api/webhooks/
	discordapp.com/api/webhooks/ webhook.office.com/ outlook.office.com/webhook/ api.telegram.org/bot`)

// findFormat hides a credential that starts at a word and needs no name.
func (s *credentialSearch) findFormat(word extent) {
	name := s.at(word)
	switch {
	case s.has(word.to, "://"):
		s.findInURL(name, word.to+len("://"))
	case strings.HasSuffix(name, "-BEGIN"):
		s.findPrivateKey(word.to)
	case name == "sha256" && s.peek(word.to) == '~': // OpenShift
		s.hide(extent{word.to + 1, s.nameEnd(word.to + 1)})
	case name == "port" && s.has(word.from-len("invalid "), "invalid "):
		// net/url quotes the start of a password that contains a slash.
		if value, _ := s.scalar(s.skip(word.to, " ")); s.peek(value.from) == ':' && !isDigits(s.at(value)[1:]) {
			s.hide(extent{value.from + 1, value.to})
		}
	case len(name) <= minTokenBytes:
	case isJWT(name), isPrefixedToken(name):
		s.hide(extent{word.from, word.from + len(strings.TrimRight(name, "."))})
	case isEncodedCredential(name):
		s.hide(s.bare(word.from))
	}
}

func isJWT(word string) bool {
	return strings.HasPrefix(word, "eyJ") && strings.Contains(strings.TrimRight(word, "."), ".")
}

func isPrefixedToken(word string) bool {
	for _, prefix := range tokenPrefixes {
		if word[0] != prefix[0] || !strings.HasPrefix(word, prefix) {
			continue
		}
		rest := word[len(prefix):]
		// Names such as sk-learn-0, hf_cache_dir and ASIA_PACIFIC share a prefix with a token.
		hasLowerAndUpper := rest != strings.ToLower(rest) && rest != strings.ToUpper(rest)
		isName := isObjectName(strings.ReplaceAll(strings.ToLower(rest), "_", "-")) && strings.ContainsAny(rest, "-_.")
		isRandom := hasLowerAndUpper || !isName && strings.ContainsAny(rest, "0123456789")
		isLongWord := !isName && len(rest) >= 2*minTokenBytes
		return len(rest) >= minTokenBytes && (isRandom || isLongWord)
	}
	return false
}

// isEncodedCredential reports whether a word is the start of a private key or a Docker configuration in base64.
func isEncodedCredential(word string) bool {
	const headerBytes = 44 // reaches past the type of a PEM block
	if !strings.HasPrefix(word, "LS0tLS1CRUdJTi") || len(word) < headerBytes {
		return strings.HasPrefix(word, "eyJhdXRocyI6")
	}
	header, _ := base64.StdEncoding.DecodeString(word[:headerBytes]) // what precedes an error is enough
	return strings.Contains(string(header), "PRIVATE")
}

// findPrivateKey hides the body of the PEM block whose type starts at i, unless the block is public.
func (s *credentialSearch) findPrivateKey(i int) {
	end := s.skip(i, " ABCDEFGHIJKLMNOPQRSTUVWXYZ")
	if !strings.Contains(s.text[i:end], "PRIVATE KEY") {
		return
	}
	from := s.skip(end, "-")
	body, _, _ := strings.Cut(s.text[from:], "-----END")
	s.allowance -= len(body)
	s.hide(extent{from, from + len(body)})
}

// findInURL hides the password or token of the URL whose authority starts at i, and the path of a webhook.
func (s *credentialSearch) findInURL(scheme string, i int) {
	end := i
	for isAddressByte(s.peek(end)) && s.breakLength(end) == 0 && !s.has(end, "://") {
		end++
	}
	url := strings.TrimRight(s.text[i:end], `\`)
	authority, _, _ := strings.Cut(url, "/")
	for _, webhook := range webhookURLs {
		if at := strings.Index(url, webhook); at >= 0 && at < len(authority) {
			s.hide(s.bare(i + at + len(webhook)))
		}
	}
	user, rest, hasColon := strings.Cut(authority, ":")
	at := strings.LastIndexByte(authority, '@')
	isHTTP := strings.HasPrefix(scheme, "http")
	port, _, _ := strings.Cut(rest, "?")
	isIPv6Host := strings.HasPrefix(user, "[") && at < 0
	if isHTTP && isDigits(port) || isIPv6Host {
		return
	}
	if at < 0 && hasColon { // the password can contain a slash
		at = strings.LastIndexByte(url, '@')
	}
	switch {
	case at < 0:
		if isTruncated := strings.HasSuffix(rest, "…"); isTruncated && !isDigits(strings.TrimSuffix(rest, "…")) {
			s.hide(extent{i + len(user) + 1, i + len(authority)})
		}
	case isDigest(url[at:]):
	case !hasColon || at < len(user):
		name := url[:at]
		isLongToken := len(name) > maxPlainWord && !isObjectName(name)
		if isHTTP && looksRandom(name) || isLongToken {
			s.hide(extent{i, i + at})
		}
	case url[len(user):at] == ":x-oauth-basic", url[len(user):at] == ":":
		s.hideIf(Field{own: randomField}, extent{i, i + len(user)})
	default:
		s.hide(extent{i + len(user) + 1, i + at})
	}
}

func isAddressByte(c byte) bool { return c > ' ' && c != '"' }

func isDigest(text string) bool {
	return strings.HasPrefix(text, "@sha256:") || strings.HasPrefix(text, "@sha512:") || strings.HasPrefix(text, "@sha1:")
}

// findDataSource hides the password before the @ at i in an address without a scheme, such as
// user:abc@tcp(db:3306)/shop, user:abc@db:5432 and jdbc:oracle:thin:user/abc@db.
func (s *credentialSearch) findDataSource(i int) {
	from := i
	for i-from < maxSourceBytes && isAddressByte(s.peek(from-1)) && !s.has(from-2, `\n`) {
		from--
	}
	login := s.text[from:i]
	if _, account, ok := strings.Cut(login, "jdbc:oracle:"); ok {
		if _, password, ok := strings.Cut(account, "/"); ok {
			s.hide(extent{i - len(password), i})
		}
		return
	}
	host := s.nameEnd(i + 1)
	hasPort := s.peek(host) == ':' && isDigitByte(s.peek(host+1)) && !isDigest(s.text[i:])
	namesProtocol := s.has(i, "@tcp(") || s.has(i, "@unix(")
	isMySQL := namesProtocol || s.has(i, "@(") || s.has(i, "@/")
	isDataSource := hasPort || isMySQL
	isURLOrIdentity := strings.Contains(login, "://") || strings.HasPrefix(login, "system:")
	if _, password, ok := strings.Cut(login, ":"); ok && isDataSource && !isURLOrIdentity {
		s.hide(extent{i - len(password), i})
	}
}
