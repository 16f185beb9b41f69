package redact

import "strings"

// Field says what the names that lead to a value suggest about it. The zero Field is the root of an object.
type Field struct {
	own   sensitivity
	named sensitivity // of the member "value", in a list item such as an environment variable
	below sensitivity // of the members, if the field itself only describes a credential
	list  listRole
}

// sensitivity says which values of a field are hidden. A higher one hides more.
type sensitivity uint8

const (
	ordinaryField    sensitivity = iota
	referenceField               // describes a credential, as secretName and tokenFile do
	randomField                  // a value that looks random is hidden
	secretNameField              // names a Secret, as tlsSecret does; a value that is no name is hidden
	maybeSecretField             // holds a credential or the name of a Secret
	countField                   // holds credentials or counts them
	keyField                     // holds a key, or names one in a Secret
	tokenField
	passwordField
	contentField // everything below it is hidden, whatever its name
)

// listRole marks the lists whose items can be credentials without a name of their own.
type listRole uint8

const (
	argumentList listRole = iota + 1
	variableList
)

// maxFieldName is how many bytes at the end of a name are read.
const maxFieldName = 96

// Member returns the field with a name in the map or struct f.
func (f Field) Member(name string) Field { return f.judgedMember(name, sensitivityOf(name)) }

// judgedMember is Member for a caller that knows the name's own sensitivity.
func (f Field) judgedMember(name string, own sensitivity) Field {
	member := Field{own: own}
	if f.below != ordinaryField {
		f.own = f.below
	}
	isPointer := strings.HasSuffix(name, "Ref") || strings.HasSuffix(name, "From") || strings.HasSuffix(name, "Selector")
	switch {
	case isPointer:
	case f.own == contentField:
		member.own = contentField
	case f.named != ordinaryField && isValueMember(name):
		member.own = f.named
	case member.own == ordinaryField && f.own >= countField:
		member.own = f.own
	case name == "key" && f.own >= countField:
		member.own = randomField
	case member.own == referenceField && f.own >= countField:
		member.below = f.own
	case member.own == ordinaryField && f.own == maybeSecretField:
		member.own = randomField
	case name == "args" || name == "command":
		member.list = argumentList
	case name == "env":
		member.list = variableList
	}
	return member
}

// isNameMember reports whether a member names its item, and isValueMember whether it holds the item's value.
func isNameMember(name string) bool {
	return strings.EqualFold(name, "name") || strings.EqualFold(name, "key") || name == "ParameterKey"
}

func isValueMember(name string) bool {
	return strings.EqualFold(name, "value") || name == "default" || name == "ParameterValue"
}

// Item returns an item of the list f. name is the item's member "name" or "key", or "" if that is unknown.
func (f Field) Item(name string) Field { return f.judgedItem(name, sensitivityOf(name)) }

// judgedItem is Item for a caller that knows the name's own sensitivity.
func (f Field) judgedItem(name string, named sensitivity) Field {
	item := Field{own: f.own}
	switch {
	case f.own >= countField:
		item.own = contentField
	case f.list == argumentList:
		item.own = randomField
	case f.list == variableList && name == "":
		item.named = tokenField
	case named > referenceField:
		item.named = named
	}
	return item
}

// FieldAt returns the field at a path such as {"env", "[name=DB_PASSWORD]", "value"} or {"args", "[2]"}.
func FieldAt(path []string) (f Field) {
	for _, segment := range path {
		if strings.HasPrefix(segment, "[") {
			_, name, _ := strings.Cut(strings.TrimSuffix(segment, "]"), "=")
			f = f.Item(name)
		} else {
			f = f.Member(segment)
		}
	}
	return f
}

// Content returns the field of a Secret's data. Every value below it is hidden.
func Content() Field { return Field{own: contentField} }

// InChange returns the field for the two values of a change. If one of them looks like a credential, so that it is
// hidden as a whole, the other is hidden too.
func (f Field) InChange(before, after string) Field {
	if f.own < tokenField && (f.hides(before) || f.hides(after)) {
		f.own = tokenField
	}
	return f
}

// Sensitive reports whether the field's names say that it holds a credential.
func (f Field) Sensitive() bool { return f.own >= countField }

func (f Field) mayHide() bool { return f.own > referenceField || f.named > referenceField }

// wordSet is a set of words in lower case.
type wordSet map[string]bool

func newWordSet(list string) wordSet {
	set := wordSet{}
	for _, word := range strings.Fields(list) {
		set[word] = true
	}
	return set
}

var (
	// These endings also count without a separator, as in PGPASSWORD.
	passwordEndings = strings.Fields("password passwd passwordhash passphrase passcode dbpass requirepass storepass keypass sshpass bindpw rootpw masterauth")
	tokenEndings    = strings.Fields("token apikey accesskey secretkey privatekey clientsecret")

	tokenWords = newWordSet(`credential creds kubeconfig dsn connectionstring authorization jwt psk bearer dockerconfigjson
		dockercfg netrc pgpass idrsa ided idecdsa mnemonic`)
	countWords = newWordSet("tokens credentials passwords")
	// These words are too common to be sure.
	randomWords = newWordSet("signature sig salt cookie sessionid secretid pat otp pw")
	// A key is a credential after one of these words.
	keyKinds = newWordSet(`api private access secret client primary secondary master shared preshared encryption encrypt signing tls
		ssl ssh license licence auth account unseal recovery app application hmac jwt session admin root deploy subscription
		integration server ca gossip aes password token`)
	// A secret is a credential after one of secretKinds, and a Secret after one of secretContents.
	secretKinds    = newWordSet("client jwt api app shared session cookie signing hmac oauth consumer access encryption webhook")
	secretContents = newWordSet("ca tls ssl pull cert certs certificate existing credential credentials config password token")
	// These words say in which form a field holds its value.
	encodingWords = newWordSet("value data string str text plain plaintext raw b base encoded hex pem txt json yaml yml old new")
	// A name that ends in one of these words describes a credential and does not hold it.
	describingWords = newWordSet(`name names namespace ref refs reference selector from source file files filename path paths dir
		directory url uri endpoint host port arn id ids uid kind group type mode method format algorithm encryption provider class store
		time timestamp at date expiry expires expiration expirations ttl lifetime duration age period interval timeout seconds
		minutes hours days ms version generation revision status state phase reason message error conditions count total limit
		length size bucket policy enabled disabled required optional audience audiences issuer scope scopes header prefix
		env var label labels annotation annotations checksum hash fingerprint user username key items role review rotation`)
	// A name that starts with one of these words is a setting.
	settingWords = newWordSet("automount enable disable allow require use has is skip max min num count checksum")
)

// sensitivityOf judges the name of a field, a variable, a flag or a header.
func sensitivityOf(name string) sensitivity {
	if strings.HasPrefix(name, "checksum/") { // Helm's convention for restarting Pods
		return referenceField
	}
	name = name[strings.LastIndexByte(name, '/')+1:]
	if len(name) > maxFieldName {
		name = name[len(name)-maxFieldName:]
	}
	var n splitName
	n.split(name)
	isContent := false
	for n.count > 1 && encodingWords[string(n.word(n.count-1))] && string(n.lastTwo()) != "connectionstring" {
		n.count--
		isContent = true
	}
	if n.count == 0 {
		return ordinaryField
	}
	found := n.judgeEnding()
	if found == ordinaryField {
		found = n.judgeMiddle()
	}
	switch {
	case found > referenceField && n.count > 1 && settingWords[string(n.word(0))]:
		return randomField
	case isContent && (found == secretNameField || found == maybeSecretField):
		return tokenField
	}
	return found
}

// splitName holds the words of a name in lower case, without allocating.
type splitName struct {
	letters    [maxFieldName]byte
	starts     [maxFieldName + 1]uint8
	count      int
	isVariable bool // it has no lower-case letter, like DB_PASSWORD
}

func (n *splitName) split(name string) {
	n.isVariable = true
	size := uint8(0)
	for i := 0; i < len(name); i++ {
		c := name[i]
		if !isLetterByte(c) {
			continue
		}
		endsAcronym := i+1 < len(name) && isLowerByte(name[i+1])
		followsLetter := i > 0 && isLetterByte(name[i-1])
		followsLowerCase := i > 0 && isLowerByte(name[i-1])
		isHump := isUpperByte(c) && (followsLowerCase || endsAcronym)
		if !followsLetter || isHump {
			n.count++
		}
		n.isVariable = n.isVariable && isUpperByte(c)
		n.letters[size] = c | ('a' - 'A')
		size++
		n.starts[n.count] = size
	}
}

// word returns the word with an index, or nothing for a negative index.
func (n *splitName) word(i int) []byte {
	if i < 0 {
		return nil
	}
	return n.letters[n.starts[i]:n.starts[i+1]]
}

func (n *splitName) lastTwo() []byte {
	if n.count < 2 {
		return n.word(0)
	}
	return n.letters[n.starts[n.count-2]:n.starts[n.count]]
}

func endsInAny(word []byte, endings []string) bool {
	for _, ending := range endings {
		if len(word) >= len(ending) && string(word[len(word)-len(ending):]) == ending {
			return true
		}
	}
	return false
}

func (n *splitName) judgeEnding() sensitivity {
	last, previous := n.word(n.count-1), n.word(n.count-2)
	switch string(last) {
	case "key", "keys":
		if keyKinds[string(previous)] && n.isVariable {
			return tokenField
		} else if keyKinds[string(previous)] {
			return keyField
		} else if n.isVariable && string(previous) != "public" {
			return randomField
		}
	case "secret", "secrets":
		switch {
		case secretContents[string(previous)]:
			return secretNameField
		case string(last) == "secret" && (secretKinds[string(previous)] || n.isVariable):
			return tokenField
		}
		return maybeSecretField
	case "pass":
		if n.count == 1 && !n.isVariable {
			return countField
		}
		return passwordField
	case "pwd":
		return passwordField
	case "cookie":
		if string(previous) == "erlang" {
			return tokenField
		}
	case "auth":
		return maybeSecretField
	}
	switch {
	case endsInAny(n.lastTwo(), passwordEndings):
		return passwordField
	case endsInAny(last, tokenEndings), tokenWords[string(last)], tokenWords[string(n.lastTwo())]:
		return tokenField
	case countWords[string(last)]:
		return countField
	case randomWords[string(last)], randomWords[string(n.lastTwo())]:
		return randomField
	case describingWords[string(last)]:
		return referenceField
	}
	return ordinaryField
}

// judgeMiddle finds names such as DB_PASSWORD_PROD. API fields such as tokenUsage are more often descriptions.
func (n *splitName) judgeMiddle() (found sensitivity) {
	for i := 0; i < n.count-1; i++ {
		word := n.word(i)
		isKey := string(word) == "key" && keyKinds[string(n.word(i-1))]
		isToken := string(word) == "secret" || endsInAny(word, tokenEndings)
		switch {
		case endsInAny(word, passwordEndings), isKey, isToken && n.isVariable:
			return tokenField
		case isToken:
			found = randomField
		}
	}
	return found
}
