// Package ondemand lets the web app download some of its texts only when a reader needs them.
//
// Every build embeds the texts, except a build with the tag "ondemand", which is how the web app is
// built. That build gets each Bundle from a file beside the WebAssembly binary.
package ondemand

import (
	"errors"
	"io/fs"
	"slices"
	"strings"
)

// Bundle is a set of text files. It is not safe for concurrent use while Load runs.
type Bundle struct {
	File string // its path, relative to the folder web

	patterns  []string // match its files, relative to the root of the module
	marker    string   // a text that its files must contain, if any
	packed    string
	names     []string
	files     map[string]string
	listeners []func()
}

var (
	// Translations has the Chinese messages, lessons and figures.
	Translations = &Bundle{File: "dist/translations.txt",
		patterns: []string{"internal/text/locales/zh.json", "internal/text/locales/*/zh.json", "scenarios/*.zh.*", "scenarios/lessons/*.zh.md", "scenarios/exercises/*.zh.md",
			"internal/figure/catalog/scenarios/*.zh.md"}}
	// Source has the Go files that the code panel shows beside a step.
	Source = &Bundle{File: "dist/source.txt", patterns: []string{"core/cluster/*.go", "core/machine/*.go", "core/sim/*.go", "core/sim/internal/*/*.go"}, marker: "// trace: "}
	// Search has the search topics and the synonyms.
	Search = &Bundle{File: "dist/search.txt", patterns: []string{"internal/screen/search/topics.txt", "internal/screen/search/synonyms.txt",
		"internal/screen/search/funcsearch/places.txt"}}

	// All lists the bundles.
	All = []*Bundle{Translations, Source, Search}
)

// In a bundle's file, each member is a separator, its path, a newline and its content. A last separator
// ends the file, so that a truncated download is not taken for a whole one.
const separator = "\f"

// Pack returns the content of b.File.
func (b *Bundle) Pack(module fs.FS) ([]byte, error) {
	var packed []byte
	for _, pattern := range b.patterns {
		names, err := fs.Glob(module, pattern)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			content, err := fs.ReadFile(module, name)
			switch text := string(content); {
			case err != nil:
				return nil, err
			case strings.HasSuffix(name, "_test.go") || !strings.Contains(text, b.marker):
			case strings.Contains(text, separator):
				return nil, errors.New(name + " contains a form feed: remove it")
			default:
				packed = append(packed, separator+name+"\n"+text...)
			}
		}
	}
	return append(packed, separator...), nil
}

// WithoutLessons returns the file of Translations without the lessons, exercises and glossary, for an HTML report.
func WithoutLessons(packed string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(packed, separator), func(member string) bool {
		name, _, _ := strings.Cut(member, "\n")
		return strings.HasSuffix(name, ".md")
	}), separator)
}

// Available reports whether the bundle's texts are embedded or loaded.
func (b *Bundle) Available() bool { return embedded || b.files != nil }

// Load takes the content of b.File and calls the functions passed to OnLoad. It does nothing if the
// bundle is already available.
func (b *Bundle) Load(packed string) error {
	if b.Available() {
		return nil
	}
	if err := b.unpack(packed); err != nil {
		return err
	}
	for _, f := range b.listeners {
		f()
	}
	return nil
}

func (b *Bundle) unpack(packed string) error {
	parts := strings.Split(packed, separator)
	last := len(parts) - 1
	if last < 2 || parts[0] != "" || parts[last] != "" {
		return errors.New(b.File + " is incomplete")
	}
	b.packed, b.files = packed, map[string]string{}
	for _, part := range parts[1:last] {
		name, content, _ := strings.Cut(part, "\n")
		b.names, b.files[name] = append(b.names, name), content
	}
	return nil
}

// OnLoad registers a function for Load to call. Call it from an init function.
func (b *Bundle) OnLoad(f func()) { b.listeners = append(b.listeners, f) }

// Packed returns what Load has read, or "".
func (b *Bundle) Packed() string { return b.packed }

// Names returns the paths in the module of the files that Load has read.
func (b *Bundle) Names() []string { return b.names }

// Read returns one of those files.
func (b *Bundle) Read(name string) (content string, ok bool) {
	content, ok = b.files[name]
	return content, ok
}
