package scenarios

import (
	"fmt"
	"hash/crc32"
	"path"
	"slices"
	"strings"
	"unicode"
)

// idOfFile returns the id of a scenario that has none: its file's name, changed to differ from every built-in lesson.
func idOfFile(name string) string {
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	stem := strings.ToLower(strings.TrimSuffix(name, path.Ext(name)))
	id := strings.Join(strings.FieldsFunc(stem, func(r rune) bool { return r == '-' || !goodID(string(r)) }), "-")
	if id == "" || id == "stdin" {
		id = "scenario"
	}
	switch {
	case strings.ContainsFunc(stem, func(r rune) bool { return r > unicode.MaxASCII }): // such names must still differ
		return fmt.Sprintf("%s-%08x", id, crc32.ChecksumIEEE([]byte(stem)))
	case isBuiltIn(id):
		return "my-" + id
	}
	return id
}

// isBuiltIn reports whether [Find] may know an id. Parsing cannot call Find, which parses.
func isBuiltIn(id string) bool {
	_, err := readFile(lessonFolder + id + ".iq")
	isNumber := strings.Trim(strings.TrimPrefix(id, "s"), "0123456789") == ""
	return err == nil || isNumber
}

// maxTitleNames limits the verbs or controllers in a default title.
const maxTitleNames = 4

// defaultTitles returns a title in each language that names the subject and its calls: "Workqueue: Add, Get, Done".
func (l *Lesson) defaultTitles() map[string]string {
	var names []string
	for _, c := range l.commands()[len(l.Items[0].Calls):] { // without the implied start
		if !slices.Contains([]string{"start", "run", "step"}, c.Verb) && !slices.Contains(names, c.Verb) {
			names = append(names, c.Verb)
		}
	}
	en, zh := "Informer", "Informer"
	switch {
	case l.program != nil:
		en, zh, names = "Control loop", "控制循环", nil
		for _, c := range l.program.Variants[0].Controllers {
			names = append(names, c.Name)
		}
	case l.Structure() != "":
		en, zh = l.Structure(), l.Structure()
	case l.Engines[0] == "workqueue":
		en, zh = "Workqueue", "工作队列"
	}
	if names = names[:min(len(names), maxTitleNames)]; len(names) > 0 {
		en += ": " + strings.Join(names, ", ")
		zh += "：" + strings.Join(names, "、")
	}
	return map[string]string{"en": en, "zh": zh}
}
