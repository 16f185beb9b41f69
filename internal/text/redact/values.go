package redact

import "strings"

const (
	minRandomBytes = 6
	// A word without a hyphen is no longer than maxPlainWord, unless it is random.
	maxPlainWord = 19
	// A single word up to this length is taken for the name of a Secret, such as "db".
	maxShortName = 5
)

var (
	// stateValues are settings and results, whatever the name of their field.
	stateValues = newWordSet(`true false null nil none yes no on off enabled disabled required optional auto unset empty missing
		unknown valid invalid expired revoked ready pending failed ok forbidden unauthorized unauthenticated denied rejected timeout
		eof notfound basic bearer oauth oauth2 oidc ldap tls mtls sha256 sha512 base64 x509 rbac`)
	// keyNames are the usual keys of a Secret.
	keyNames = newWordSet("password username user token key value apikey api-key api_key accesskey secretkey access-key secret-key credentials tls.key tls.crt ca.crt")
)

// hides reports whether a value of the field is a credential.
func (f Field) hides(value string) bool {
	if f.own <= referenceField {
		return false
	}
	if isPlaceholder(value) || stateValues[strings.ToLower(value)] || isFilePath(value) {
		return false
	}
	switch f.own {
	case randomField:
		return looksRandom(value)
	case secretNameField:
		return !isObjectName(value)
	case maybeSecretField:
		isName := len(value) <= maxShortName || strings.ContainsAny(value, "-./")
		return !isName || !isObjectName(value)
	case countField:
		return !isCount(value)
	case keyField:
		return !keyNames[value]
	}
	return true
}

// isPlaceholder reports whether a value is empty, is already hidden, or refers to a variable.
func isPlaceholder(value string) bool {
	const variableBytes = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_"
	encloses := func(start, end string) bool { return strings.HasPrefix(value, start) && strings.HasSuffix(value, end) }
	switch {
	case strings.Trim(value, "*…") == "", value == "[redacted]", isBracketedPlaceholder(value):
		return true
	case encloses("$(", ")"), encloses("{{", "}}"), encloses("(*", ")"): // the last is a pointer in Go
		return true
	case encloses("${", "}"):
		return !strings.Contains(value, ":") // a default value follows
	}
	if value[0] != '$' {
		return false
	}
	if strings.Contains(value, "_") { // nginx's variables are in lower case
		value = strings.ToUpper(value)
	}
	return strings.Trim(value[1:], variableBytes) == ""
}

// isBracketedPlaceholder recognizes a value such as <nil>, also with JSON's escapes for its brackets.
func isBracketedPlaceholder(value string) bool {
	word := strings.TrimPrefix(strings.TrimLeft(value, `<\`), "u003c")
	word = strings.TrimRight(strings.TrimSuffix(word, "u003e"), `>\`)
	meansNoValue := word == "nil" || word == "none" || word == "redacted"
	return word != value && meansNoValue
}

func isFilePath(value string) bool {
	const pathBytes = "abcdefghijklmnopqrstuvwxyz0123456789/._-"
	isRooted := strings.HasPrefix(value, "/") || strings.HasPrefix(value, "./") || strings.HasPrefix(value, "~/")
	if !isRooted {
		hasExtension := strings.HasSuffix(value, ".yaml") || strings.HasSuffix(value, ".json") || strings.HasSuffix(value, ".pem")
		return hasExtension && isObjectName(value)
	}
	directory := value[1 : strings.LastIndexByte(value, '/')+1]
	return directory != "" && strings.Trim(directory, pathBytes) == "" && !strings.ContainsAny(value, " \n+=:@")
}

func isDigits(value string) bool { return value != "" && strings.Trim(value, "0123456789") == "" }

func isCount(value string) bool { return isDigits(strings.TrimSuffix(value, "k")) }

// isObjectName reports whether a value can be a name or namespace/name that a person chose.
func isObjectName(value string) bool {
	const uuidBytes = 36
	run := 0
	for i := 0; i < len(value); i++ {
		switch c := value[i]; {
		case c == '-' || c == '.' || c == '/':
			run = 0
		case isLowerByte(c) || isDigitByte(c):
			if run++; run > maxPlainWord {
				return false
			}
		default:
			return false
		}
	}
	return len(value) != uuidBytes || strings.Trim(value, "0123456789abcdef-") != ""
}

// looksRandom reports whether a value is one word of letters and digits that is no name, flag, URL or quantity.
func looksRandom(value string) bool {
	if len(value) < minRandomBytes || value[0] == '-' || strings.ContainsAny(value, " \n:") {
		return false
	}
	hasLetter := strings.Trim(value, "0123456789.smhKMGi") != ""
	isName := strings.ContainsAny(value, "-./") && isObjectName(value)
	isNoWord := strings.ContainsAny(value, "0123456789") || len(value) > maxPlainWord || hasRandomCase(value)
	return hasLetter && !isName && isNoWord
}

// hasRandomCase reports whether a word has more capitals than a name such as CrashLoopBackOff.
func hasRandomCase(value string) bool {
	const minBytes, minHumps = 10, 2
	capitals, humps := 0, 0
	for i := 1; i < len(value); i++ {
		if isUpperByte(value[i]) {
			capitals++
			if isLowerByte(value[i-1]) {
				humps++
			}
		}
	}
	return len(value) >= minBytes && humps >= minHumps && 3*capitals >= len(value)
}

// isEnglishWord reports whether a value has only letters, of which only the first can be a capital.
func isEnglishWord(value string) bool {
	hasWordLength := value != "" && len(value) <= maxPlainWord
	return hasWordLength && isLetterByte(value[0]) && strings.Trim(value[1:], "abcdefghijklmnopqrstuvwxyz'") == ""
}
