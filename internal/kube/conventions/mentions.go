package conventions

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

var (
	objectKey  = regexp.MustCompile(`^([a-z0-9-]+/)?[a-z0-9][a-z0-9.-]*$`)
	serviceURL = regexp.MustCompile(`([a-z0-9-]+)\.([a-z0-9-]+)\.svc\b`)
	// These words stand between a kind and its name, as in "Service resource web" and "pod(s) web".
	fillers = wordsOf("s resource object named")
	// These words follow a kind in a sentence, as in "Secret does not exist".
	notNames = wordsOf(`a an and are as at be by can cannot could did does failed for from has have in is must not of on or should
		that the to was were which will with`)
)

// Mentions returns the objects that a message seems to name, such as `Pod web-0`, `secret "tls"`, `Job/shop/import`
// or the host in `https://hook.shop.svc`. A guess can be wrong, so check that the object exists.
//
// Kind returns the group and the kind that a word means, or the zero Ref. From is the object with the message.
func Mentions(message string, from Ref, kind func(word string) Ref) (found []Ref) {
	add := func(r Ref, key string) {
		r.Namespace, r.Name = from.Namespace, key
		if namespace, name, ok := strings.Cut(key, "/"); ok {
			r.Namespace, r.Name = namespace, name
		}
		if objectKey.MatchString(key) && !slices.Contains(found, r) {
			found = append(found, r)
		}
	}
	for _, host := range serviceURL.FindAllStringSubmatch(message, -1) {
		add(Ref{Kind: "Service"}, host[2]+"/"+host[1])
	}
	tokens := strings.FieldsFunc(message, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;:()[]{}", r) })
	for i, token := range tokens {
		word, key, _ := strings.Cut(unquote(token), "/")
		word, _, _ = strings.Cut(word, ".") // an API group
		r := kind(word)
		if word == "dependency" {
			r = Ref{Group: from.Group, Kind: from.Kind}
		}
		if r.Kind == "" || r.Kind == "Namespace" {
			continue
		}
		if key == "" {
			key = nameAfter(word, tokens[i+1:])
		}
		add(r, key)
	}
	return found
}

func unquote(token string) string { return strings.Trim(token, "\"'`\\.") }

// nameAfter returns the [NAMESPACE/]NAME that starts the words after a kind, or "".
func nameAfter(kind string, rest []string) string {
	if len(rest) > 0 && fillers.has(rest[0]) {
		rest = rest[1:]
	}
	if len(rest) == 0 {
		return ""
	}
	name := unquote(rest[0])
	isQuoted := strings.IndexAny(rest[0], "\"'`\\") == 0
	isNoWord := strings.ContainsAny(name, "-/0123456789")
	followsAPIKind := unicode.IsUpper(rune(kind[0])) && !notNames.has(name)
	if !isQuoted && !isNoWord && !followsAPIKind {
		return ""
	}
	if len(rest) > 3 && rest[1] == "in" && rest[2] == "namespace" {
		return unquote(rest[3]) + "/" + name
	}
	return name
}
