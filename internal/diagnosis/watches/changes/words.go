package changes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/text"
)

// Words describes changes and findings in one language. Names and values stay plain text.
type Words struct {
	Lang string
	All  bool // do not shorten notices
}

// Say returns the message "changes."+key. It makes control characters in args visible.
func (w Words) Say(key string, args ...string) string {
	safe := make([]string, len(args))
	for i, arg := range args {
		safe[i] = text.Visible(arg)
	}
	said := text.In(w.Lang, "changes."+key, safe...)
	for _, key := range [...]string{"changes.path.hidden", "changes.writer.other", "changes.writer.some"} {
		if word := text.In(w.Lang, key); w.Lang == "zh" && slices.Contains(args, word) { // unlike a name, it needs no spaces
			said = strings.ReplaceAll(strings.ReplaceAll(said, " "+word, word), word+" ", word)
		}
	}
	return said
}

// Count returns a message whose argument n is a count.
func (w Words) Count(key string, n int) string { return w.Say(key, "n", explain.Count(n)) }

// Writer names a writer inside a sentence.
func (w Words) Writer(name string) string {
	if name == "" {
		return w.Say("writer.other")
	}
	return text.Visible(name)
}

// Label names a writer on its own.
func (w Words) Label(name string) string {
	if name == "" {
		return w.Say("writer.unknown")
	}
	return text.Visible(name)
}

// Path names a field.
func (w Words) Path(path string) string {
	if path == history.HiddenPath {
		return w.Say("path.hidden")
	}
	return text.Visible(path)
}

// Time formats a time of day in UTC, as the API does, or returns "" for the zero time.
func Time(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return at.UTC().Format(time.TimeOnly)
}

// Change returns one line that says when a change happened, who made it and which versions it links.
func (w Words) Change(c Change) string {
	at, op, writer, versions := Time(c.At), "", w.Say("writer.unknown"), ""
	if c.Untimed && at != "" {
		at = w.Say("after", "time", at)
	}
	if c.Op != history.Updated {
		op = w.Say("op." + string(c.Op))
	}
	if c.Writer != "" {
		writer = w.Say("writer.probably", "writer", c.Writer)
	}
	if c.Subresource != "" {
		writer += " (" + c.Subresource + ")"
	}
	if c.From != "" {
		versions = "rv " + c.From + " → " + c.To
	} else if c.To != "" {
		versions = "rv " + c.To
	}
	return text.Visible(explain.Join(at, op, writer, versions))
}

// Notices returns what a reader must know about the limits of a summary.
func (w Words) Notices(s *Summary) (lines []string) {
	for _, g := range s.Missing {
		key := "notice.missing.note"
		if g.Severity == evidence.Warning {
			key = "notice.missing.warning"
		}
		lines = append(lines, w.Say(key, "kind", g.Kind, "object", strings.TrimRight(g.Object.String(), "/ ")))
	}
	for _, n := range s.Notices {
		lines = append(lines, w.Notice(n))
	}
	if s.Snapshot != nil {
		lines = append(lines, w.Count("notice.snapshot", s.Snapshot.Objects), w.Say("notice.capture"))
	}
	throughProxy := slices.ContainsFunc(s.Notices, func(n Notice) bool { return n.Reason == NoticeProxy })
	if s.Unmanaged && !throughProxy {
		lines = append(lines, w.Say("notice.unmanaged"))
	}
	if s.Forgotten > 0 {
		lines = append(lines, w.Count("notice.forgotten", s.Forgotten))
	}
	return lines
}

// maxNamed is how many subjects of a notice are named.
const maxNamed = 6

// Notice returns one notice.
func (w Words) Notice(n Notice) string {
	subject := n.Subject
	if all := n.Subjects(); len(all) > maxNamed && !w.All {
		subject = w.Say("notice.more", "list", n.WithSubjects(all[:maxNamed]).Subject, "n", explain.Count(len(all)-maxNamed))
	}
	return w.Say("notice."+n.Reason, "subject", subject, "detail", strings.TrimRight(n.Detail, "."))
}

// NoFindings says that the rules found nothing in a summary, and what that leaves open.
func (w Words) NoFindings(s *Summary) string {
	verdict := w.Say("view.none")
	switch {
	case len(s.Missing) > 0:
		return w.Say("view.none.missing")
	case s.Snapshot != nil:
		return w.Say("view.none.snapshot")
	case s.Reported.Count > 0 && s.isPartial():
		verdict = w.sentences(w.Say("view.none.reported"), w.Say("view.partial"))
	case s.Reported.Count > 0:
		verdict = w.Say("view.none.reported")
	case s.isPartial():
		verdict = w.Say("view.none.partial")
	case s.Deleting > 0:
		verdict = w.Say("view.none.yet")
	}
	if s.Deleting > 0 {
		verdict = w.sentences(verdict, w.Deleting(s))
	}
	if s.Unlisted && !s.Scanned {
		return w.sentences(verdict, w.Say("view.none.unlisted"))
	}
	return verdict
}

// NoChanges says that a summary has no changes.
func (w Words) NoChanges(s *Summary) string {
	switch {
	case s.isPartial():
		return w.Say("report.quiet.partial")
	case s.Origin.Live:
		return w.Say("view.waiting")
	}
	return w.Say("report.quiet")
}

// Totals returns the numbers of changes and objects.
func (w Words) Totals(s *Summary) string {
	if s.Snapshot != nil {
		return w.Count("objects", s.Snapshot.Objects)
	}
	return explain.Join(w.Count("changes", s.Changes), w.Count("objects", s.Objects))
}

// Write returns one line about the last write to an object of a snapshot.
func (w Words) Write(last Write) string {
	return explain.Join(text.Visible(last.Object.String()), last.At.UTC().Format(time.RFC3339), w.Say("writer.probably", "writer", last.Writer))
}

func (w Words) list(items []string, name func(string) string, separator string) string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = name(item)
	}
	return strings.Join(names, w.Say(separator))
}

// Explain puts a finding into words. The times of its steps count from start.
func (w Words) Explain(f Finding, start time.Time) evidence.Finding {
	object, field, writer := f.Object.String(), "", ""
	if f.ObjectCount > 1 {
		object = w.Say("objects.such", "n", explain.Count(f.ObjectCount), "kind", f.Object.Kind, "key", f.Object.Key())
	}
	if len(f.Paths) > 0 {
		field = w.Path(f.Paths[0])
	}
	named := func(writer string) string {
		if writer == controllerManager && f.Controller != "" {
			return w.Say("writer.builtin", "name", f.Controller, "writer", writer)
		}
		return w.Writer(writer)
	}
	writers := w.list(f.Writers, named, "and")
	if n := len(f.Writers); f.namesRemover() {
		writers, writer = w.list(f.Writers[:n-1], named, "and"), named(f.Writers[n-1])
		namedOnce := f.Variant == detect.VariantReverted && f.Writers[n-1] != ""
		if f.Suspects != nil && !namedOnce {
			writer = w.Say("writer.suspect", "list", w.list(f.Suspects, text.Visible, "or"))
		}
	} else if slices.Equal(f.Writers, []string{""}) {
		writers = w.Say("writer.some")
	}
	args := []string{"object", object, "field", field, "fields", w.list(f.Paths, w.Path, "comma"), "writers", writers, "remover", writer,
		"n", explain.Count(f.Count), "time", explain.Duration(int64(f.Last.Sub(f.First))), "since", f.First.UTC().Format(time.RFC3339)}
	args = append(args, w.harmArgs(f)...)
	say := func(part string) string {
		if key := f.Kind + "." + f.Variant + "." + part; text.For("en").Has("changes." + key) {
			return w.Say(key, args...)
		}
		return w.Say(f.Kind+"."+part, args...)
	}
	out := evidence.Finding{Kind: f.Kind, Variant: f.Variant, Severity: f.Severity, Count: f.Count,
		Title: say("title"), Headline: say("headline"), Advice: say("advice"), Detail: say("detail")}
	if i := slices.Index(Kinds(), f.Kind); i >= 0 && f.hasLesson() {
		out.Lesson, out.LessonStep = evidence.SplitLesson(Rules()[i].Lesson)
	}
	canBeTasks := f.Object.IsJob() || f.Variant == detect.VariantSteady && !f.isByKubernetes()
	if f.Kind == KindRecreate && f.Object.IsGroup() && canBeTasks {
		out.Headline = w.Say("recreate-loop.tasks.headline", args...)
	}
	w.addExtent(&out, f, say("count"))
	w.addHarm(&out, f, args)
	for _, symptom := range f.Symptoms {
		said := w.Explain(symptom, start)
		out.Symptoms = append(out.Symptoms, said)
		if symptom.Variant == detect.VariantReverted && symptom.Object == f.Object && symptom.path() == f.path() { // it names both sides
			out.Advice = said.Advice
		}
	}
	if slices.ContainsFunc(f.Example, func(s history.Sample) bool { return s.HiddenChanged }) {
		out.Detail = w.sentences(out.Detail, w.Say("value.hidden"))
	}
	w.addDoubt(&out, f, args)
	w.addRivals(&out, f)
	w.addReasons(&out, f)
	if f.namesRemover() && f.Writers[len(f.Writers)-1] == "" {
		out.Detail = w.sentences(out.Detail, w.Say("fight.removal.unknown"))
	}
	w.addChain(&out, f)
	if len(f.Example) > 0 {
		steps := w.steps(f, start)
		out.Occurrences = []evidence.Occurrence{{At: steps[0].At, Key: text.Visible(f.Object.Key()), Steps: steps}}
		w.dateDeletion(&out.Occurrences[0], f, start)
	}
	return out
}

// addExtent adds how often and where a finding happened.
func (w Words) addExtent(out *evidence.Finding, f Finding, count string) {
	where, ended := text.Visible(f.Object.String()), ""
	if f.Kind == KindRollout && f.Object != f.Harmed {
		where += " → " + text.Visible(f.Harmed.String())
	}
	if f.ObjectCount > 1 {
		where = w.Say("objects.kind", "n", explain.Count(f.ObjectCount), "kind", f.Object.Kind)
		var keys []string
		for _, ref := range f.Objects {
			keys = append(keys, ref.Key())
		}
		if f.ObjectCount > len(keys) {
			keys = append(keys, "…")
		}
		out.Facts = append(out.Facts, w.Say("fact.objects", "list", w.list(keys, text.Visible, "comma")))
	}
	switch {
	case f.Kind == KindRollout: // its title has the rate
	case f.Rate >= 1.5:
		out.Detail = w.sentences(out.Detail, w.Say("rate.fast", "rate", strconv.FormatFloat(f.Rate, 'f', 0, 64)))
	case f.Period > 0:
		out.Detail = w.sentences(out.Detail, w.Say("rate.each", "time", explain.Duration(int64(f.Period*float64(time.Second)))))
	case f.Rate > 0:
		out.Detail = w.sentences(out.Detail, w.Say("rate.slow", "time", explain.Duration(int64(float64(time.Second)/f.Rate))))
	}
	if f.Ended {
		ended = w.Say("ended")
		out.Detail = w.sentences(out.Detail, w.Say("ended.at", "time", Time(f.Last)))
	}
	out.Brief = explain.Join(where, count, ended)
	if len(f.Paths) > 1 && f.Kind != KindStuck && f.Variant != detect.VariantDeleting {
		out.Facts = append(out.Facts, w.Say("fact.fields", "list", w.list(f.Paths, w.Path, "comma")))
	}
	if slices.ContainsFunc(f.Writers, func(name string) bool { return name != "" }) {
		out.Facts = append(out.Facts, w.Say("fact.probably"))
	}
}

// Message returns a finding's headline and detail as one paragraph.
func (w Words) Message(f evidence.Finding) string { return w.sentences(f.Headline, f.Detail) }

func (w Words) sentences(a, b string) string {
	if strings.HasSuffix(a, "。") {
		return a + b
	}
	return a + " " + b
}

func (w Words) steps(f Finding, start time.Time) (steps []evidence.Step) {
	fault := f.Kind + ".fault"
	for i, s := range f.Example {
		step := evidence.Step{Actor: evidence.Actor{Role: evidence.Client, Name: w.Writer(s.Writer)}, Action: evidence.Request,
			Target: evidence.Actor{Role: evidence.Server, Name: w.Say("server")}, Object: text.Visible(f.Object.Key())}
		if !start.IsZero() && s.At.After(start) {
			step.At = int64(s.At.Sub(start))
		}
		step.Until = step.At
		switch {
		case f.Variant == detect.VariantEvicted:
			step.Label, fault = w.Say("step.evicted", "name", s.Value), "recreate-loop.evicted.fault"
		case s.Op != history.Updated && f.Kind == KindRollout:
			step.Label = w.Say("step."+string(s.Op), "object", f.Object.String())
		case s.Op != history.Updated:
			step.Label = w.Say("step."+string(s.Op), "object", cmp.Or(f.Harmed, f.Object).Kind+" "+s.Value)
		case s.Value != "":
			step.Label = w.Say("step.set", "field", f.Paths[0], "value", s.Value)
		case f.Paths[0] == history.HiddenPath || f.Paths[0] == history.ManagedPath:
			step.Label = w.Say("step.changed", "field", w.Path(f.Paths[0]))
		default:
			step.Label = w.Say("step.removed", "field", f.Paths[0])
		}
		if s.Version != "" {
			step.Result = "rv " + text.Visible(s.Version)
		}
		if i == len(f.Example)-1 && f.Severity == evidence.Warning {
			step.Fault = w.Say(fault)
		}
		steps = append(steps, step)
	}
	return steps
}
