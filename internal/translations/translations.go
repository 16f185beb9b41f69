// Package translations lets the web app download its Chinese texts when a reader needs them.
//
// Every build embeds the texts, except a build with the tag "ondemand", which is how the web app is
// built. That build gets them from one file beside the WebAssembly binary. The package is not safe
// for concurrent use while Load runs.
package translations

import (
	"errors"
	"io/fs"
	"strings"
)

// File is the path of the bundle, relative to the folder web.
const File = "dist/translations.txt"

// patterns match the translated files, relative to the root of the module.
var patterns = []string{"web/locales/zh.json", "web/locales/*/zh.json", "scenarios/*.zh.*", "scenarios/exercises/*.zh.md"}

// In a bundle, each file is a separator, its path, a newline and its content. A last separator ends
// the bundle, so that a truncated download is not taken for a whole one.
const separator = "\f"

var (
	files     map[string]string
	listeners []func()
)

// Bundle returns the translated files of a module as one text.
func Bundle(module fs.FS) ([]byte, error) {
	var bundle []byte
	for _, pattern := range patterns {
		names, err := fs.Glob(module, pattern)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			content, err := fs.ReadFile(module, name)
			if err != nil {
				return nil, err
			}
			if strings.Contains(string(content), separator) {
				return nil, errors.New(name + " contains a form feed: remove it")
			}
			bundle = append(append(bundle, separator+name+"\n"...), content...)
		}
	}
	return append(bundle, separator...), nil
}

// Available reports whether the translations can be read.
func Available() bool { return embedded || files != nil }

// Load makes the files of a bundle available and calls the functions passed to OnLoad. It does
// nothing if the translations are already available.
func Load(bundle string) error {
	if Available() {
		return nil
	}
	parsed, err := parse(bundle)
	if err != nil {
		return err
	}
	files = parsed
	for _, f := range listeners {
		f()
	}
	return nil
}

func parse(bundle string) (map[string]string, error) {
	parts := strings.Split(bundle, separator)
	last := len(parts) - 1
	if last < 2 || parts[0] != "" || parts[last] != "" {
		return nil, errors.New(File + " is incomplete")
	}
	parsed := map[string]string{}
	for _, part := range parts[1:last] {
		name, content, _ := strings.Cut(part, "\n")
		parsed[name] = content
	}
	return parsed, nil
}

// OnLoad registers a function for Load to call. Call it from an init function.
func OnLoad(f func()) { listeners = append(listeners, f) }

// Read returns a file that Load has made available, by its path in the module.
func Read(name string) (content string, ok bool) {
	content, ok = files[name]
	return content, ok
}
