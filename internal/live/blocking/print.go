package blocking

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/wasm/text"
)

// shownDependents is how many dependents of an object a page shows unless it shows all.
const shownDependents = 2

// Print writes the story. If now is zero, it gives times instead of ages.
func (s *Story) Print(page *report.Page, lang string, now time.Time) {
	p := printer{page, lang, now}
	switch name := s.Object.String(); {
	case len(s.WaitsFor) > 0:
		p.Heading(p.say("waits", "object", name, "blocker", s.Blocking[0].Object.String()))
	case s.Unfinished():
		p.Heading(p.say("unfinished", "object", name))
	case s.hasUnknownConditions():
		p.Heading(p.say("unjudged", "object", name))
	default:
		p.Heading(p.say("quiet", "object", name))
	}
	p.node(s.Node, 1)
	for _, owner := range s.Owners {
		key := "owner"
		if owner.Missing != "" {
			key += "." + owner.Missing
		}
		p.Heading(p.say(key, "object", owner.Object.String()))
		p.facts(owner.State, 1, false)
	}
	if len(s.Gaps) > 0 {
		p.Heading(p.say("gaps"))
	}
	for _, gap := range s.Gaps {
		p.Line(1, p.say("gap."+gap.Kind, "what", gap.What, "detail", gap.Detail))
	}
}

type printer struct {
	*report.Page
	lang string
	now  time.Time
}

func (p printer) say(key string, args ...string) string {
	return text.In(p.lang, "state."+key, args...)
}

func (p printer) node(n Node, indent int) {
	p.facts(n.State, indent, indent == 1)
	for _, e := range n.Events {
		p.Line(indent, explain.Join(p.say("event", "reason", e.Reason, "n", explain.Count(int(e.Count))), p.when("last", e.Last), oneLine(e.Message)))
	}
	p.Some(indent, len(n.WaitsFor), shownDependents, func(i int) {
		p.Line(indent, "→ "+n.WaitsFor[i].Object.String())
		p.node(n.WaitsFor[i], indent+2)
	})
	if n.More > 0 {
		p.Line(indent, p.say("more", "n", explain.Count(n.More)))
	}
}

// facts writes the facts that show unfinished work, and with all also the others.
func (p printer) facts(s State, indent int, all bool) {
	for _, f := range s.Facts {
		key := f.Kind
		switch {
		case !all && !f.Unfinished:
			continue
		case f.Kind == "replicas":
			key += "." + f.Name
		case f.Kind == "finalizer" && f.Value != "":
			key += ".by"
		}
		p.Line(indent, explain.Join(p.say(key, "name", f.Name, "value", f.Value, "wanted", f.Wanted), p.when("since", f.Since), f.Reason, oneLine(f.Message)))
	}
}

func (p printer) when(key string, at time.Time) string {
	switch {
	case at.IsZero():
		return ""
	case p.now.IsZero():
		return p.say(key, "t", at.UTC().Format(time.RFC3339))
	}
	return p.say(key+".age", "t", explain.Duration(int64(max(time.Second, p.now.Sub(at).Round(time.Second))))) // the API has whole seconds
}

func oneLine(message string) string { return strings.Join(strings.Fields(message), " ") }
