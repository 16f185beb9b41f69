package explain

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// Finding describes a finding with the steps of all its occurrences, and its symptoms.
func (x *Explainer) Finding(f analysis.Finding) evidence.Finding {
	out := x.Summary(f)
	out.Example = f.Example
	for _, o := range f.Occurrences {
		out.Occurrences = append(out.Occurrences, evidence.Occurrence{At: x.a.At(o.Seq), Key: x.key(o.Key), Steps: x.Steps(o.Steps)})
	}
	for i, symptom := range f.Symptoms {
		out.Symptoms[i] = x.Finding(symptom)
	}
	return out
}

// Summary is like Finding, but it leaves out the occurrences, which take most of the time.
func (x *Explainer) Summary(f analysis.Finding) evidence.Finding {
	a, kind := x.a, "finding."+string(f.Kind)
	c := &a.Controllers[f.Controller]
	other := x.say("other.client")
	if f.Other != 0 {
		other = x.say("other.controller", "controller", x.controller(f.Other), "key", x.key(f.Other))
	}
	if f.Peer.Process != nil {
		other = x.peer(f.Peer, "other.peer")
	}
	objects := x.kind(a.Subject(f))
	object := cmp.Or(a.Writes[f.Write].Object, a.Changes[f.Change].Object, a.Calls[f.Call].Object, a.Reads[f.Read].Object)
	args := append(safeArgs(f.Args), "n", Count(f.KeyCount), "count", Count(f.Count), "key", x.key(f.Key), "controller", Safe(c.Name),
		"kind", objects, "other", other, "object", x.text(object), "time", Duration(f.Duration), "paths", x.list(f.Paths),
		"total", Count(x.ownReconciles(c.Reconciles)), "handler", x.Handler(f.Listener, a.Edge(f.Listener, f.Controller)), "error", x.text(f.Error))
	if change := a.Changes[f.Change].Type; change != 0 {
		args = append(args, "changed", x.say("fields.became."+change.String()))
	}
	// A status code or a variant has its own message only where it differs from the kind's.
	part := func(name string) string {
		for _, special := range [...]string{number(int64(f.Code)), f.Variant} {
			if key := kind + "." + special + name; x.catalog.Has("analysis." + key) {
				return x.say(key, args...)
			}
		}
		return x.say(kind+name, args...)
	}
	subject := Safe(c.Name)
	if subject == "" && a.Subject(f) != 0 {
		subject = objects
	}
	keys := ""
	if f.Keys > 0 {
		keys = x.count("keys", f.Keys)
	}
	repeats := ""
	if f.Repeats > 0 {
		repeats = x.count("repeats", f.Repeats)
	}
	out := evidence.Finding{Kind: string(f.Kind), Variant: f.Variant, Severity: f.Severity, Lesson: f.Lesson, LessonStep: f.LessonStep, Count: f.Count,
		Title: part(".title"), Brief: Join(subject, keys, x.count(f.Unit, f.Count), repeats),
		Headline: part(".headline"), Detail: part(".detail"), Advice: part(".advice"), Facts: x.facts(&f)}
	for i, o := range f.Occurrences {
		if o.Injected != 0 && (out.Provoke == "" || i == f.Example) {
			out.Provoke = x.provokeCommand(o.Injected)
		}
	}
	for _, hint := range f.Hints {
		out.Advice = x.Sentences(out.Advice, x.say(kind+".hint."+hint, args...))
	}
	for _, symptom := range f.Symptoms {
		out.Symptoms = append(out.Symptoms, x.Summary(symptom))
	}
	return out
}

// Sentences joins two sentences as the language does.
func (x *Explainer) Sentences(first, second string) string {
	return x.say("sentences", "first", first, "second", second)
}

func safeArgs(args []string) []string {
	args = slices.Clone(args)
	for i := 1; i < len(args); i += 2 {
		args[i] = oneLine(args[i])
	}
	return args
}

func (x *Explainer) facts(f *analysis.Finding) (lines []string) {
	add := func(label, value string) {
		if value != "" {
			lines = append(lines, x.say("evidence."+label, "value", value))
		}
	}
	add("fields", cmp.Or(x.list(f.Paths), x.changed(f.Change)))
	if d, _ := x.a.Diff(f.Change); x.a.Recorded() {
		for _, c := range d.Changes {
			i := slices.Index(f.Paths, c.String())
			switch {
			case i < 0 || i >= maxListed:
			case changesHiddenValue(c):
				lines = append(lines, x.say("fields.hidden", "path", Safe(c.String())))
			case c.Old != c.New:
				lines = append(lines, x.say("evidence.values", "path", Safe(c.String()), "old", oneLine(cmp.Or(c.Old, `""`)), "new", oneLine(cmp.Or(c.New, `""`))))
			}
		}
	}
	if f.Peer.Process != nil {
		add("processes", Safe(x.a.Label()+x.say("comma")+f.Peer.Process.Label()))
	} else if f.Other == 0 {
		add("manager", Safe(f.Manager))
	}
	if f.Code != 0 {
		add("error", Join(Count(f.Code), x.text(f.Error)))
	} else {
		add("error", x.text(f.Error))
	}
	for _, fact := range f.Facts {
		add(fact.Label, oneLine(fact.Value))
	}
	if f.Confidence != analysis.Exact {
		add("confidence", x.Confidence(f.Confidence))
	}
	return lines
}
