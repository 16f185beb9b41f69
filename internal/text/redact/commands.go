package redact

import "strings"

// maxCommandBytes is how far a flag can be from the name of its program.
const maxCommandBytes = 400

// flagProse lists the words that follow a flag in a sentence, as in "--token is required".
var flagProse = newWordSet("is was are or and not must can cannot should flag flags option argument to for with without if when in instead requires needs")

// passwordFlagOf returns the short flag with which a program takes a password, or "".
func passwordFlagOf(program string) string {
	switch program {
	case "mysql", "mysqladmin", "mysqldump", "mariadb", "mariadb-admin", "mariadb-dump":
		return attachedPassword
	case "mongo", "mongosh", "mongodump", "mongorestore", "sshpass", "cqlsh", "login":
		return "-p"
	case "redis-cli", "valkey-cli", "keydb-cli":
		return "-a"
	case "sqlcmd", "mosquitto_pub", "mosquitto_sub":
		return "-P"
	case "ldapsearch", "ldapadd", "ldapmodify", "ldapwhoami":
		return "-w"
	}
	return ""
}

// attachedPassword stands for MySQL's -pPASSWORD. A separate word after its -p is a database.
const attachedPassword = "-p…"

// findArgument hides the argument of a flag, in a command line or in a list of arguments.
func (s *credentialSearch) findArgument(word extent) {
	flag := s.at(word)
	if flag[0] != '-' {
		if short := passwordFlagOf(flag); short != "" {
			s.passwordFlag, s.programEnd = short, word.to
		}
		return
	}
	if word.from-s.programEnd > maxCommandBytes {
		s.passwordFlag = ""
	}
	f := Field{own: sensitivityOf(flag)}
	switch {
	case s.passwordFlag == attachedPassword && strings.HasPrefix(flag, "-p"):
		if i := word.from + len("-p"); word.to > i || s.quoteLength(i) == 0 || s.opensString(i) {
			value, _ := s.scalar(i)
			s.hide(value)
		}
	case flag == s.passwordFlag:
		s.hideIf(Field{own: passwordField}, s.argument(word))
	case flag == "-u", flag == "--user", flag == "--proxy-user", strings.HasPrefix(flag, "-u") && s.peek(word.to) == ':':
		value := s.argument(word)
		switch s.peek(word.to) {
		case '=':
			value, _ = s.scalar(word.to + 1)
		case ':':
			value = s.bare(word.from)
		}
		user, _, hasColon := strings.Cut(s.at(value), ":")
		isIdentity := isDigits(user) || user == "system" // such as 1000:1000 and system:admin
		isURL := s.has(value.from+len(user), "://")
		if hasColon && !isIdentity && !isURL {
			s.hide(extent{value.from + len(user) + 1, value.to})
		}
	case f.mayHide():
		if value := s.argument(word); !flagProse[s.at(value)] {
			s.hideIf(f, value)
		}
	}
}

// argument returns the word that follows a flag, unless that is another flag.
func (s *credentialSearch) argument(flag extent) extent {
	end := flag.to + s.quoteLength(flag.to)
	i := s.skipSpace(end, ",")
	if s.has(i, "- ") { // an item of a YAML list
		i += len("- ")
	} else if end > flag.to && s.quoteLength(i) == 0 { // a sentence quotes the flag
		return extent{}
	}
	if value, _ := s.scalar(i); i > end && s.peek(value.from) != '-' {
		return value
	}
	return extent{}
}

// Argument returns the field of the item that follows previous in a list of arguments.
func Argument(previous string) Field {
	if !strings.HasPrefix(previous, "-") || strings.Contains(previous, "=") {
		return Field{}
	}
	return Field{own: sensitivityOf(previous)}
}
