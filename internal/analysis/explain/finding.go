package explain

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/analysis"
)

// FindingText is a finding in words.
type FindingText struct {
	Title    string // "Hot loop"
	Brief    string // "widget · 1 key · 4,212 reconciles"
	Headline string // one sentence that states the problem
	Detail   string // its extent
	Advice   string
	Evidence []string // labelled facts, and then the frames of a stack, if any
}

const maxFrames = 16

// Finding describes a finding.
func (x *Explainer) Finding(f analysis.Finding) FindingText {
	a, kind := x.a, "finding."+string(f.Kind)
	c := &a.Controllers[f.Controller]
	other := x.say("other.client")
	if f.Other != 0 {
		other = x.say("other.controller", "controller", x.controller(f.Other), "key", x.key(f.Other))
	}
	n := f.KeyCount
	if f.Kind == analysis.NoOpWrite || f.Kind == analysis.Saturated {
		n = f.Count
	}
	objects := x.kind(a.Subject(f))
	args := []string{"n", Count(n), "key", x.key(f.Key), "controller", Safe(c.Name), "kind", objects, "other", other,
		"object", x.text(a.Writes[f.Write].Object), "time", Duration(f.Duration), "paths", x.list(f.Paths), "total", Count(len(c.Reconciles)),
		"handler", x.Handler(f.Listener, a.Edge(f.Listener, f.Controller))}
	// A status code or a variant has its own message only where it differs from the kind's.
	part := func(name string) string {
		for _, special := range [...]string{number(int64(f.Code)), f.Variant} {
			if key := kind + "." + special + name; x.catalog.Has("analysis." + key) {
				return x.say(key, args...)
			}
		}
		return x.say(kind+name, args...)
	}
	keys := ""
	if f.Keys > 0 {
		keys = x.count("keys", f.Keys)
	}
	return FindingText{part(".title"), Join(cmp.Or(Safe(c.Name), objects), keys, x.count(unit(f.Kind), f.Count)),
		part(".headline"), part(".detail"), part(".advice"), x.evidence(&f)}
}

// unit returns the message for what Finding.Count counts.
func unit(kind analysis.Kind) string {
	switch kind {
	case analysis.Fight, analysis.StaleRead, analysis.RelistStorm, analysis.Saturated:
		return "times"
	case analysis.SlowHandler:
		return "notifications"
	}
	return "reconciles"
}

func (x *Explainer) evidence(f *analysis.Finding) (lines []string) {
	add := func(label, value string) {
		if value != "" {
			lines = append(lines, x.say("evidence."+label, "value", value))
		}
	}
	add("fields", cmp.Or(x.list(f.Paths), x.changed(f.Change)))
	if f.Read != 0 {
		add("missed", x.Write(x.a.Reads[f.Read].Missed).String())
		add("read", x.read(f.Read).String())
	}
	if f.Write != 0 {
		add("write", x.Write(f.Write).String())
	} else {
		add("site", x.site(f.Site))
	}
	if f.Other == 0 {
		add("manager", Safe(f.Manager))
	}
	if f.Code != 0 {
		add("error", Join(Count(f.Code), x.text(f.Error)))
	} else {
		add("error", x.text(f.Error))
	}
	if f.Kind == analysis.HotLoop && f.Duration > 0 {
		add("duration", Duration(f.Duration))
	}
	if f.Kind == analysis.Saturated {
		add("workers", Count(x.a.Controllers[f.Controller].Workers))
	}
	if f.Confidence != analysis.Exact {
		add("confidence", x.Confidence(f.Confidence))
	}
	frames := x.a.Rec.Frames(f.Stack)
	for _, frame := range frames[:min(len(frames), maxFrames)] {
		lines = append(lines, Join(Safe(frame.Func), Safe(frame.File)+":"+number(int64(frame.Line))))
	}
	return lines
}
