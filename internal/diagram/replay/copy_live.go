package replay

import (
	"regexp"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/locales"
)

// renamer gives what the Live view adds to a recording the names of a copy. See Player.Renamed.
type renamer struct {
	rename func(role, text string) string
	names  map[string]string // the new name of each object, owner and Node
	kinds  []string
	words  map[string]bool // that some message has
}

// addRenamedLive fills in the Live view's fields of a copy.
func addRenamedLive(copied *Source, src Source, rename func(role, text string) string) {
	r := &renamer{rename: rename, names: map[string]string{}}
	copied.IsChain, copied.Start, copied.Workers = src.IsChain, src.Start, src.Workers
	copied.From, copied.Selected = src.From, src.Selected
	if src.Selected != running.Unowned {
		copied.Selected = r.text("key", src.Selected)
	}
	copied.Facts = map[trace.ID]*running.Facts{}
	rec := src.Analysis.Rec
	for e := range rec.Range(1, rec.Len()) {
		if e.Op != trace.StorePut {
			continue
		}
		if f := src.Facts[e.Val]; f != nil {
			copied.Facts[copied.Analysis.Rec.Event(e.Seq).Val] = r.facts(*f)
		}
		r.note("owner", rec.Owner(e.Val).Name)
		key := rec.Text(e.Key)
		r.names[nameOf(key)], r.names[key] = nameOf(r.text("key", key)), r.text("key", key)
	}
	for _, c := range rec.Components() {
		if c.ObjectKind != "" {
			r.kinds = append(r.kinds, c.ObjectKind)
		}
	}
	if src.Headline != nil {
		copied.Headline = func(at time.Duration, lang string) string { return r.headline(src.Headline(at, lang)) }
	}
}

func nameOf(key string) string { return key[strings.IndexByte(key, '/')+1:] }

func (r *renamer) text(role, s string) string {
	if s == "" {
		return ""
	}
	return r.rename(role, s)
}

// note renames a text that a headline can have too. The name of an object wins over an owner's or a Node's.
func (r *renamer) note(role, s string) string {
	renamed := r.text(role, s)
	if r.names[s] == "" {
		r.names[s] = renamed
	}
	return renamed
}

func (r *renamer) facts(f running.Facts) *running.Facts {
	f.Group, f.Node = r.note("owner", f.Group), r.note("node", f.Node)
	if trace.Number(f.Revision) == 0 { // a StatefulSet's revision starts with its name
		f.Revision = r.text("owner", f.Revision)
	}
	if r.text("status", f.Reason) != f.Reason { // a pseudonym would explain nothing
		f.Reason = ""
	}
	if resource, key, _ := strings.Cut(f.Parent, "/"); f.IsParentKey || key == "" {
		f.Parent = r.text("key", f.Parent)
	} else {
		f.Parent = r.text("resource", resource) + "/" + r.text("key", key)
	}
	return &f
}

var (
	latinWord = regexp.MustCompile(`[A-Za-z][A-Za-z0-9]*(-[A-Za-z0-9]+)*`)
	// headlinePart matches a code span, or a word outside one.
	headlinePart = regexp.MustCompile("`[^`]*`|" + latinWord.String())
)

// headline works by allow-list: it keeps only the words of messages, and what rename keeps.
func (r *renamer) headline(markup string) string {
	if r.words == nil {
		r.words = map[string]bool{}
		for _, lang := range text.Langs() {
			for _, message := range locales.Messages(lang) {
				for _, word := range latinWord.FindAllString(message, -1) {
					r.words[word] = true
				}
			}
		}
	}
	return headlinePart.ReplaceAllStringFunc(markup, func(part string) string {
		if code, isCode := strings.CutPrefix(part, "`"); isCode {
			return "`" + r.code(strings.TrimSuffix(code, "`")) + "`"
		}
		return r.word(part)
	})
}

// code renames a name, a reason or a field. A long name has an ellipsis in its middle.
func (r *renamer) code(s string) string {
	if name := r.names[s]; name != "" {
		return name
	}
	var matches []string
	if head, tail, isCut := strings.Cut(s, "…"); isCut {
		for name, renamed := range r.names {
			if strings.HasPrefix(name, head) && strings.HasSuffix(name, tail) {
				matches = append(matches, renamed)
			}
		}
	}
	if len(matches) == 1 {
		return matches[0]
	}
	return r.text("status", s)
}

func (r *renamer) word(s string) string {
	for _, kind := range r.kinds {
		if !strings.HasPrefix(s, strings.TrimSuffix(kind, "y")) { // also as a plural
			continue
		}
		if renamed := r.text("kind", kind); renamed != kind {
			return renamed
		}
	}
	switch {
	case r.words[s]:
		return s
	case unicode.IsUpper(rune(s[0])):
		singular := strings.TrimSuffix(s, "s")
		return r.text("kind", singular) + s[len(singular):]
	}
	return r.code(s)
}
