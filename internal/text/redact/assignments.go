package redact

import "strings"

// maxValueNesting limits the depth of the maps and lists that are read below a sensitive name.
const maxValueNesting = 8

// findAssignment hides the value that follows a sensitive name, as in password=abc, "token": "abc" and
// <password>abc</password>.
func (s *credentialSearch) findAssignment(word extent) {
	next := word.to + s.quoteLength(word.to)
	if s.peek(next) == ']' {
		next++
	}
	operator := s.skip(next, " \t")
	switch c := s.peek(operator); {
	case c == ':' && !s.has(operator, "://"), c == '=' && !s.has(operator, "=="):
	case s.bracketLength(operator, '>') > 0 && s.followsOpeningBracket(word.from):
		s.findElement(word, operator+s.bracketLength(operator, '>'))
		return
	case c == ',' && next > word.to:
		s.findSecondArgument(word, s.skip(operator+1, " \t"))
		return
	case operator > word.to && next == word.to:
		s.findAfterSpace(word, operator)
		return
	default:
		return
	}
	name := s.at(word)
	from := operator + 1
	if s.has(operator, ":=") {
		from++
	} else if s.text[operator] == '=' {
		from += s.bracketLength(from, '>')
	}
	value := s.skip(from, " \t")
	isEmpty := s.text[operator] == '=' && operator == next && value > from // as in "password= user=abc"
	switch f := s.fieldOf(word); {
	case f.mayHide() && isEmpty:
	case f.mayHide():
		s.hideAssigned(word, f, operator, value)
	case isNameMember(name), name == "path": // the last is in a JSON patch
		s.findValueOfName(value)
	case strings.EqualFold(name, "value"):
		s.findNameOfValue(value)
	}
}

// findSecondArgument hides the string at i in a call such as define('DB_PASSWORD', 'abc'). A list of names, as in
// ("token", "user"), has no name in capitals.
func (s *credentialSearch) findSecondArgument(name extent, i int) {
	before := name.from - s.quoteLength(name.to) - 1
	isFirstArgument := s.peek(before) == '(' || s.has(before-1, "( ")
	if !isFirstArgument || !isVariableName(s.at(name)) || s.quoteLength(i) == 0 {
		return
	}
	if f := s.fieldOf(name); f.Sensitive() {
		s.hideValue(i, f, 0)
	}
}

// fieldOf judges a name by itself and by its place in the text.
func (s *credentialSearch) fieldOf(word extent) Field {
	name := s.at(word)
	isParameter := isOneOf(s.peek(word.from-1), "?&") || s.has(word.from-len("u0026"), "u0026")
	isSignature := name == "sig" || strings.HasSuffix(name, "ignature")
	switch {
	case name == "PASS" && s.peek(word.to) == ':': // go test
		return Field{}
	case strings.EqualFold(name, "key") && s.peek(word.from-1) == ' ' && s.peek(word.to) != '=':
		return Field{own: s.keySensitivity(word)}
	case strings.EqualFold(name, "stringData"), s.quotesSecret && strings.EqualFold(name, "data"):
		return Field{own: contentField}
	case isParameter && (name == "key" || name == "code"):
		return Field{own: randomField}
	case isParameter && (isSignature || name == "secret"):
		return Field{own: tokenField}
	}
	return Field{own: sensitivityOf(name)}
}

// keySensitivity judges the word "key" together with the word before it, as in "API key".
func (s *credentialSearch) keySensitivity(key extent) sensitivity {
	from := key.from - 1
	for isLetterByte(s.peek(from - 1)) {
		from--
	}
	if from >= 0 && sensitivityOf(s.text[from:key.to]) >= countField {
		return randomField
	}
	return ordinaryField
}

// quotesSecretObject reports whether a text holds a Secret as JSON, YAML or a Go value.
func quotesSecretObject(text string) bool {
	for {
		before, after, found := strings.Cut(text, "Secret")
		if !found {
			return false
		}
		label := strings.TrimRight(before, `\"':= `)
		isKind := strings.HasSuffix(label, "kind") || strings.HasSuffix(label, "Kind")
		endsWord := after == "" || !isLetterByte(after[0])
		if strings.HasPrefix(after, "{") || isKind && endsWord {
			return true
		}
		text = after
	}
}

// hideAssigned hides the value at i, which an operator assigns to a sensitive name.
func (s *credentialSearch) hideAssigned(name extent, f Field, operator, i int) {
	const invalid = "Invalid value: " // the API server's validation error
	if s.has(i, invalid) {
		if i += len(invalid); f.Sensitive() && (s.quoteLength(i) > 0 || s.contentStart(i) > 0) {
			s.hideValue(i, f, 0)
		}
		return
	}
	first := s.bare(i)
	switch {
	case s.quoteLength(i) > 0 && s.text[operator] == '=' && !s.opensString(i):
	case s.quoteLength(i) > 0, s.contentStart(i) > 0:
		s.hideValue(i, f, 0)
	case authSchemes[strings.ToLower(s.at(first))] && strings.HasSuffix(strings.ToLower(s.at(name)), "authorization"):
		s.hideValue(s.skip(first.to, " "), f, 0)
	case strings.HasSuffix(s.at(name), "Cookie") && strings.Contains(s.at(first), "="):
		s.hide(extent{i, s.lineEnd(i)})
	case s.text[operator] == '=' && i == operator+1:
		s.hideIf(f, first)
	case s.indentation(name.from) >= 0:
		s.hideLines(i, f, s.indentation(name.from))
	case i == operator+1 || !s.continuesSentence(name, f, first):
		s.hideIf(f, first)
	}
}

// opensString tells the first quote of password="abc" from the last one of "password=".
func (s *credentialSearch) opensString(i int) bool {
	after := i + s.quoteLength(i)
	return after < len(s.text) && !isOneOf(s.peek(after), ",]}")
}

func (s *credentialSearch) hideIf(f Field, value extent) {
	if f.hides(s.at(value)) {
		s.hide(value)
	}
}

// continuesSentence reports whether the word after a name and a colon is the next part of an error, as in
// "cannot get token: connection refused".
func (s *credentialSearch) continuesSentence(name extent, f Field, first extent) bool {
	word := s.at(first)
	after := s.peek(first.to)
	wordFollows := after == ' ' && s.peek(first.to+1) > ' '
	hasMore := wordFollows || s.has(first.to, ", ")
	followsWord := s.peek(name.from-1) == ' ' && isLetterByte(s.peek(name.from-2))
	isQuotedOrPath := s.quoteLength(name.to) > 0 || s.peek(name.from-1) == '/'
	inSentence := (followsWord || isQuotedOrPath) && !isVariableName(s.at(name))
	isStatusCode := isDigits(word) && len(word) <= len("401")
	switch {
	case after == ':' && (isObjectName(word) || !strings.ContainsAny(word, "0123456789")), strings.Contains(word, "://"):
		return true
	case hasMore && (isEnglishWord(word) || isStatusCode):
		return true
	case hasMore && inSentence:
		isSymbol := func(c rune) bool { return c > '~' || !isNameByte(byte(c)) && c != '/' }
		return !looksRandom(word) && strings.IndexFunc(word, isSymbol) < 0
	}
	return inSentence && f.own != passwordField && !looksRandom(word)
}

// contentStart returns the position after the bracket of a map or list at i, which can have a Go type. It returns
// 0 for any other value.
func (s *credentialSearch) contentStart(i int) int {
	if s.has(i, "[redacted]") || s.has(i, "{{") {
		return 0
	}
	if mayStartType := s.has(i, "[]") || s.peek(i) == '&' || isLetterByte(s.peek(i)); mayStartType {
		end := i
		for isNameByte(s.peek(end)) || isOneOf(s.peek(end), "[]&*") {
			end++
		}
		if s.has(end, " {}{") { // interface {}
			end += len(" {}")
		}
		isType := strings.ContainsAny(s.text[i:end], ".]&")
		if isType && s.peek(end) == '{' {
			return end + 1
		}
	}
	switch {
	case s.has(i, "map["):
		return i + len("map[")
	case isOneOf(s.peek(i), "[{"):
		return i + 1
	}
	return 0
}

// hideValue hides the credentials in the scalar, map or list at i, and returns the position after it.
func (s *credentialSearch) hideValue(i int, f Field, depth int) (next int) {
	next = s.contentStart(i)
	if next == 0 {
		value, end := s.scalar(i)
		s.hideIf(f, value)
		return end
	}
	if depth == maxValueNesting {
		s.hide(extent{i, len(s.text)})
		return len(s.text)
	}
	for s.allowance >= 0 {
		next = s.skipSpace(next, ",;:.)")
		if next >= len(s.text) {
			break
		}
		if isOneOf(s.text[next], "]}") {
			return next + 1
		}
		inner, start := f.Item(""), next
		if name, value := s.member(next); value > 0 {
			inner, next = f.Member(name), value
		}
		if next = s.hideValue(next, inner, depth+1); next == start {
			next++
		}
	}
	return len(s.text)
}

// hideLines hides a YAML value that starts at i: the rest of the line, or the lines below a name in a column.
func (s *credentialSearch) hideLines(i int, f Field, column int) {
	end := s.lineEnd(i)
	rest := strings.TrimSpace(s.text[i:end])
	isText := rest != "" && strings.Trim(rest, "|>+-") == ""
	if rest != "" && !isText {
		if first := s.bare(i); f.hides(s.at(first)) {
			s.hideIf(f, extent{i, i + len(strings.TrimSuffix(rest, ","))})
		}
		return
	}
	for s.breakLength(end) > 0 && s.allowance >= 0 {
		line := end + s.breakLength(end)
		start := s.skip(line, " \t")
		end = s.lineEnd(start)
		isItem := s.has(start, "- ") && start-line >= column
		if start < end && start-line <= column && !isItem {
			return
		}
		switch name, value := s.member(s.skip(start, "- ")); {
		case isText:
			s.hideIf(f, extent{start, end})
		case value > 0:
			s.hideValue(value, f.Member(name), 0)
		default:
			s.hideValue(s.skip(start, "- "), f.Item(""), 0)
		}
	}
}

// findValueOfName hides the value of an item such as {name: DB_PASSWORD, value: abc}. The name starts at i. A diff
// has two values.
func (s *credentialSearch) findValueOfName(i int) {
	name, next := s.scalar(i)
	itemName, _, inPath := strings.Cut(s.at(name), "].value") // env[name=DB_PASSWORD].value: abc
	f := Field{}.Item(itemName).Member("value")
	if inPath && f.mayHide() && s.peek(next) == ':' {
		s.hideValue(s.skip(next+1, " "), f, 0)
	}
	for f.mayHide() {
		start := s.skipSpace(next, ",+-")
		key, value := s.member(start)
		if s.has(start, "value=") {
			key, value = "value", start+len("value=")
		}
		if !isValueMember(key) {
			return
		}
		next = s.hideItemValue(start, value, f)
	}
}

// findNameOfValue is findValueOfName for an item that starts with its value.
func (s *credentialSearch) findNameOfValue(i int) {
	_, next := s.scalar(i)
	if key, at := s.member(s.skipSpace(next, ",")); strings.EqualFold(key, "name") {
		name, _ := s.scalar(at)
		s.hideValue(i, Field{}.Item(s.at(name)).Member("value"), 0)
	}
}

// hideItemValue hides the value at i of the member at key, and returns the position after it.
func (s *credentialSearch) hideItemValue(key, i int, f Field) (next int) {
	if s.quoteLength(i) > 0 {
		return s.hideValue(i, f, 0)
	}
	end := s.lineEnd(i)
	if column := s.indentation(key); column >= 0 {
		s.hideLines(i, f, column)
		return end
	}
	// Go prints a string with spaces without quotes.
	if value, _, ok := strings.Cut(s.text[i:end], "ValueFrom:"); ok && !strings.Contains(value, "Name:") {
		s.hideIf(f, extent{i, i + len(strings.TrimRight(value, ", "))})
		return end
	}
	return s.hideValue(i, f, 0)
}

// authSchemes can precede the credential in an Authorization header.
var authSchemes = newWordSet("bearer basic token digest negotiate ntlm apikey")

// findAfterSpace hides the value at i that only a space separates from its name, as in "Bearer abc123",
// "requirepass abc", "PASSWORD 'abc'" and Go's "{DB_PASSWORD abc nil}". Most such text is prose.
func (s *credentialSearch) findAfterSpace(word extent, i int) {
	name := s.at(word)
	isQuoted := s.quoteLength(i) > 0
	isSQLClause := name == "BY" && s.has(word.from-len("IDENTIFIED "), "IDENTIFIED ")
	switch {
	case s.peek(word.from-1) == '{' && isVariableName(name), name == "requirepass", name == "masterauth":
		s.hideValue(i, s.fieldOf(word), 0)
	case isQuoted && (isSQLClause || strings.EqualFold(name, "password")):
		s.hideValue(i, Field{own: keyField}, 0)
	case name == "Basic":
		if value := s.bare(i); s.at(value) != strings.ToLower(s.at(value)) && !isEnglishWord(s.at(value)) {
			s.hideIf(Field{own: randomField}, value)
		}
	case s.isDirective(word, i):
		s.hideValue(i, Field{own: keyField}, 0)
	case s.introducesCredential(word):
		for _, verb := range [...]string{"is ", "provided: "} {
			if s.has(i, verb) {
				i += len(verb)
			}
		}
		value, next := s.scalar(i)
		isAssignment := strings.Contains(strings.TrimRight(s.at(value), "="), "=")
		if !isAssignment && !s.has(next, " not found") {
			s.hideIf(Field{own: randomField}, value)
		}
	}
}

// isDirective reports whether a sensitive name and the value at i are a setting in a configuration file, as in
// "HTTP_Passwd abc" on a line of its own, or nginx's "proxy_set_header X-Api-Key abc;".
func (s *credentialSearch) isDirective(name extent, i int) bool {
	startsLine := s.indentation(name.from) >= 0
	if !startsLine && !isCompoundName(s.at(name)) || sensitivityOf(s.at(name)) < keyField {
		return false
	}
	value, next := s.scalar(i)
	if s.peek(next) == ';' {
		namesUpstream := strings.HasSuffix(s.at(name), "_pass") // such as nginx's proxy_pass
		return !namesUpstream && (s.quoteLength(i) > 0 || s.endsLine(next+1))
	}
	isProse := !isCompoundName(s.at(name)) && isEnglishWord(s.at(value)) && !strings.EqualFold(s.at(name), "password")
	return startsLine && s.endsLine(next) && !isProse
}

func (s *credentialSearch) endsLine(i int) bool {
	i = s.skip(i, " \t")
	return s.breakLength(i) > 0 || i >= len(s.text) || s.quoteLength(i) > 0
}

// isCompoundName reports whether a word is an identifier such as HTTP_Passwd or X-Api-Key.
func isCompoundName(name string) bool { return strings.ContainsAny(strings.Trim(name, "-."), "_-.") }

// introducesCredential reports whether a random word that follows a word in a sentence is a credential.
func (s *credentialSearch) introducesCredential(word extent) bool {
	switch name := s.at(word); name {
	case "bearer", "Bearer", "password", "Password", "token", "Token", "AUTH":
		return true
	case "key", "Key":
		return s.peek(word.from-1) == ' ' && s.keySensitivity(word) != ordinaryField
	case "secret":
		return s.has(word.to, " is ")
	default:
		return isVariableName(name) && sensitivityOf(name) >= countField
	}
}

func isVariableName(name string) bool {
	return isUpperByte(name[0]) && strings.Trim(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == ""
}
