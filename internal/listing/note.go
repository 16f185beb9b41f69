package listing

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/text"
)

// parseNotes reads the format that package notes describes.
func parseNotes(all string) map[string][2]string {
	notes := map[string][2]string{}
	section := ""
	for _, line := range strings.Split(all, "\n") {
		fields := strings.Split(strings.TrimSpace(line), " | ")
		if len(fields) == 3 {
			notes[section+":"+fields[0]] = [2]string{fields[1], fields[2]}
		} else if fields[0] != "" {
			section = fields[0]
		}
	}
	return notes
}

func (lib *Library) template(lang, key string) string {
	if lang == "zh" {
		return lib.notes[key][1]
	}
	return lib.notes[key][0]
}

// Remark returns a sentence about a whole call or step, or "".
func (lib *Library) Remark(lang, name string) string { return lib.template(lang, "remarks:"+name) }

// Note returns the text beside a line that ran, or "".
func (lib *Library) Note(lang string, f *upstream.Func, stop walk.Stop) string {
	key := f.Name + ":" + strconv.Itoa(stop.Line) + stop.Branch
	if stop.Variant != "" {
		key += "/" + stop.Variant
	}
	template := lib.template(lang, key)
	for _, name := range []string{"{rv}", "{old}"} {
		if rv := fill(name, stop.Values); rv == "" || rv == "0" { // the objects of a fake client have none
			template = strings.ReplaceAll(template, "@"+name, "")
		}
	}
	note := fill(template, stop.Values)
	outcome := strconv.FormatBool(stop.Branch == "+")
	switch {
	case stop.Branch == "":
		return note
	case note == "":
		return outcome
	case lang == "zh":
		return outcome + "：" + note
	}
	return outcome + ": " + note
}

// fill replaces each {name} by the last value of that name. Braces in a value stay as they are.
func fill(template string, values []string) string {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(template, "{")
		b.WriteString(before)
		if !found {
			return b.String()
		}
		name, after, _ := strings.Cut(rest, "}")
		i := len(values) - 2
		for i >= 0 && values[i] != name {
			i -= 2
		}
		if i < 0 {
			b.WriteByte('{')
			template = rest
			continue
		}
		b.WriteString(text.Visible(values[i+1]))
		template = after
	}
}
