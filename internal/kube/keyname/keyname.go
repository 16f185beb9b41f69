// Package keyname shortens keys for diagrams and captions.
package keyname

import "strings"

// Short returns a key without its namespace, and without a kind or a cluster before that. A program can also use
// another text as a key, such as a URL, a path or a struct. Short returns such a key whole.
func Short(key string) string {
	slash := strings.LastIndexByte(key, '/')
	if slash < 0 || slash == len(key)-1 {
		return key
	}
	prefix := key[:slash]
	isPath := strings.HasPrefix(prefix, "/") || strings.Contains(key, "://")
	if isPath || strings.ContainsAny(prefix, " {[(<&=?") {
		return key
	}
	return key[slash+1:]
}

// Namespace returns a key's first part with its slash, or "" if Short keeps the key whole.
func Namespace(key string) string {
	if Short(key) == key {
		return ""
	}
	return key[:strings.IndexByte(key, '/')+1]
}
