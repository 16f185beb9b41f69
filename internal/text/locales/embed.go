// Package locales holds the messages of the page, one flat JSON object a language.
// It is the only place for strings that people read; package text looks them up.
package locales

import (
	"bytes"
	"encoding/json"
	"slices"
	"sync"

	"github.com/informerscope/informerscope/internal/text/ondemand"
)

// JSON returns the messages of lang; ok is false when the language is not there.
func JSON(lang string) (data []byte, ok bool) {
	data = read(lang + ".json")
	if data == nil {
		return nil, false
	}
	features, _ := files.ReadDir(".")
	for _, feature := range features {
		if more := read(feature.Name() + "/" + lang + ".json"); more != nil {
			data = join(data, more)
		}
	}
	return data, true
}

// read returns the content of a file, or nil.
func read(name string) []byte {
	if content, ok := ondemand.Translations.Read("internal/text/locales/" + name); ok {
		return []byte(content)
	}
	data, _ := files.ReadFile(name)
	return data
}

// join returns one JSON object with the members of a followed by those of b. Neither is empty.
func join(a, b []byte) []byte {
	a = bytes.TrimSpace(bytes.TrimSuffix(bytes.TrimSpace(a), []byte("}")))
	return slices.Concat(a, []byte(","), bytes.TrimPrefix(b, []byte("{")))
}

// Langs lists the languages, English first.
func Langs() []string { return []string{"en", "zh"} }

// messages are those of each language, read when they are first asked for.
var messages = lazyMessages()

func lazyMessages() map[string]func() map[string]string {
	all := map[string]func() map[string]string{}
	for _, lang := range Langs() {
		all[lang] = sync.OnceValue(func() (texts map[string]string) {
			data, _ := JSON(lang)
			if err := json.Unmarshal(data, &texts); err != nil {
				panic("locales: " + lang + ".json: want an object of key to text: " + err.Error()) // it is in the program
			}
			return texts
		})
	}
	return all
}

// Messages returns what JSON does as a map, which is read only; lang is one of Langs.
func Messages(lang string) map[string]string {
	if lang != "en" && !ondemand.Translations.Available() {
		return nil
	}
	return messages[lang]()
}
