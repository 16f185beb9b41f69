// Package explain turns the results of package analysis into sentences for the web app and the command
// line. The results are plain text without markup or control characters.
package explain

import (
	"cmp"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Explainer describes one analysis in one language.
type Explainer struct {
	All bool // do not shorten lists

	a       *analysis.Analysis
	catalog *text.Catalog
}

// New returns an Explainer. It follows the analysis as it grows.
func New(a *analysis.Analysis, lang string) *Explainer {
	return &Explainer{a: a, catalog: text.For(lang)}
}

// maxText limits a key, path or error inside a sentence, in bytes.
const maxText = 400

// Safe shortens text from a trace and makes its control characters visible.
func Safe(s string) string {
	if n := maxText; len(s) > n {
		for n > 0 && !utf8.RuneStart(s[n]) {
			n--
		}
		s = s[:n] + "…"
	}
	return text.Visible(s)
}

func (x *Explainer) say(key string, args ...string) string {
	return x.catalog.Text("analysis."+key, args...)
}

func (x *Explainer) count(key string, n int) string { return x.say(key, "n", Count(n)) }

// oneLine is Safe, but it marks line breaks, which are common in joined errors.
func oneLine(s string) string { return Safe(strings.ReplaceAll(s, "\n", " ¶ ")) }

func (x *Explainer) text(id trace.ID) string { return oneLine(x.a.Rec.Text(id)) }

func (x *Explainer) site(id trace.ID) string { return Safe(x.a.Site(id)) }

func (x *Explainer) key(k analysis.KeyID) string { return Safe(x.a.KeyLabel(k)) }

func (x *Explainer) controller(k analysis.KeyID) string {
	return x.controllerName(x.a.Keys[k].Controller)
}

func (x *Explainer) controllerName(id analysis.ControllerID) string {
	c := &x.a.Controllers[id]
	if x.a.Rec.Process.Start == "" { // a simulation repeats a name only after a restart
		return Safe(cmp.Or(x.a.Rec.Components()[c.Component].Name, c.Name))
	}
	return Safe(c.Name)
}

// kind names the objects of an informer or a resource.
func (x *Explainer) kind(id trace.ComponentID) string {
	return cmp.Or(Safe(x.a.ObjectKind(id)), x.say("object"))
}

// Join separates the parts that are not empty with a middle dot.
func Join(parts ...string) string {
	var b strings.Builder
	for _, part := range parts {
		if part != "" && b.Len() > 0 {
			b.WriteString(" · ")
		}
		b.WriteString(part)
	}
	return b.String()
}

// Count formats a count with thousands separators.
func Count(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Duration formats nanoseconds, as in "3.7 ms" or "2 min 10 s".
func Duration(ns int64) string {
	decimal := func(size float64, unit string) string {
		v, digits := float64(ns)/size, 0
		if v < 10 {
			digits = 1
		}
		return strings.TrimSuffix(strconv.FormatFloat(v, 'f', digits, 64), ".0") + unit
	}
	switch s := (ns/5e8 + 1) / 2; {
	case ns <= 0:
		return "0 s"
	case ns < 999_500:
		return decimal(1e3, " µs")
	case ns < 999_500_000:
		return decimal(1e6, " ms")
	case s < 60:
		return decimal(1e9, " s")
	case s < 3600:
		return strings.TrimSuffix(number(s/60)+" min "+number(s%60)+" s", " 0 s")
	default:
		return strings.TrimSuffix(number(s/3600)+" h "+number(s/60%60)+" min", " 0 min")
	}
}

func number(n int64) string { return strconv.FormatInt(n, 10) }

func versions(from, to int64) string {
	switch {
	case to == 0:
		return ""
	case from == 0 || from == to:
		return "rv " + number(to)
	}
	return "rv " + number(from) + " → " + number(to)
}

// Confidence returns the word for a confidence level.
func (x *Explainer) Confidence(c analysis.Confidence) string {
	return x.say("confidence." + c.String())
}

// Trigger names a class of causes, such as "Pod, written by kubelet".
func (x *Explainer) Trigger(t analysis.Trigger) string {
	if t.Kind != analysis.ByEvent {
		return Join(x.say("trigger."+t.Kind.String()), x.site(t.Site))
	}
	key, who := t.Source.String(), x.a.Controllers[t.By].Name
	if t.Manager != "" {
		key, who = "manager", t.Manager
	}
	label := x.say("source."+key, "kind", x.kind(t.Informer), "who", Safe(who))
	switch t.Probable {
	case 0:
		return label
	case t.Count:
		return x.say("trigger.probable", "trigger", label)
	}
	return x.say("trigger.partly", "trigger", label, "count", Count(t.Probable))
}

// maxListed is the number of field paths in one sentence.
const maxListed = 3

func (x *Explainer) list(items []string) string { return x.List(items, maxListed) }

// List joins the first items, and counts the others.
func (x *Explainer) List(items []string, limit int) string {
	if x.All {
		return text.Visible(strings.Join(items, x.say("comma")))
	}
	s := Safe(strings.Join(items[:min(len(items), limit)], x.say("comma")))
	if len(items) > limit {
		return x.say("more", "list", s, "n", Count(len(items)-limit))
	}
	return s
}

// Field names a changed field, with its values if they were recorded.
func (x *Explainer) Field(change trace.Change) string {
	switch path := change.String(); {
	case change.Kind == "reordered":
		return x.say("fields.order", "path", path)
	case changesHiddenValue(change):
		return x.say("fields.hidden.listed", "path", path)
	case change.Old != change.New && x.a.Rec.Process.Values:
		return path + " (" + cmp.Or(change.Old, `""`) + " → " + cmp.Or(change.New, `""`) + ")"
	default:
		return path
	}
}

// changed says which fields an update changed.
func (x *Explainer) changed(id analysis.ChangeID) string {
	c := &x.a.Changes[id]
	d, recorded := x.a.Diff(id)
	switch {
	case c.Type != analysis.Updated, !recorded && x.a.Rec.Process.Start == "":
		return ""
	case len(d.Changes) > 0:
	case !recorded || d.Incomplete != "":
		return x.say("fields.unrecorded")
	case x.a.Rec.Components()[c.Informer].MetadataOnly:
		return x.say("fields.metadata")
	default:
		return x.say("fields.none")
	}
	var paths []string
	for _, change := range d.Changes {
		paths = append(paths, x.Field(change))
	}
	if d.Incomplete != "" {
		return x.say("fields.partial", "paths", x.list(paths))
	}
	return x.say("fields.changed", "paths", x.list(paths))
}

// changesHiddenValue reports whether two values differ only in a hidden credential.
func changesHiddenValue(c trace.Change) bool {
	return c.Old == c.New && c.OldHash != c.NewHash && strings.Contains(c.New, redact.Hidden)
}
