package changes

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// beats returns times, given in seconds.
func beats(seconds ...int) (times []time.Time) {
	for _, s := range seconds {
		times = append(times, time.Unix(int64(1000+s), 0))
	}
	return times
}

func TestOrderOfRounds(t *testing.T) {
	type edit = func(work, status *Finding)
	ref := func(name string) Ref { return Ref{Kind: "Widget", Namespace: "shop", Name: name} }
	both := func(edits ...edit) edit {
		return func(w, s *Finding) {
			for _, e := range edits {
				e(w, s)
			}
		}
	}
	caused := func(f *Finding) { f.Before, f.Cascade = &Link{Object: ref("root")}, []Link{{Object: ref("root")}} }
	related := func(_, s *Finding) { s.Object = ref("work-1") }
	offbeat := func(_, s *Finding) { s.starts = nil }
	owner := both(offbeat, func(w, s *Finding) { w.Owner = s.Object })
	driver := both(offbeat, func(w, s *Finding) { w.Driver = &Link{Object: s.Object, Writer: "op"} })
	replaced := both(offbeat, func(w, s *Finding) { w.anchor, w.Harmed, w.Object = w.Object, w.Object, s.Object })
	spec := func(_, s *Finding) { s.Paths = []string{"spec.x"} }
	notes := func(w, s *Finding) { w.Severity, s.Severity = evidence.Note, evidence.Note }
	const (
		linked    = "recreate-loop, hot-loop after work (added)"
		adopted   = "recreate-loop with a symptom"
		unchanged = "hot-loop, recreate-loop"
		stays     = "hot-loop after work (added), recreate-loop"
	)
	for name, c := range map[string]struct {
		want string
		edit edit
	}{
		"a status":                 {linked, both()},
		"a cycle":                  {linked, func(_, s *Finding) { s.Variant = "cycle" }},
		"a status that is earlier": {"recreate-loop, hot-loop", func(_, s *Finding) { s.starts = beats(-3, 17, 37, 57) }},
		"a status loop":            {"hot-loop, recreate-loop after status (busy)", func(w, s *Finding) { s.Variant, s.starts = "order", w.starts }},
		"a status note":            {linked, both(notes, func(w, s *Finding) { s.Variant, s.starts = "order", w.starts })},
		"a fight over a status":    {"recreate-loop, fight after work (added)", func(_, s *Finding) { s.Kind, s.Variant = KindFight, "" }},
		"a later fight":            {"fight, recreate-loop", both(spec, func(_, s *Finding) { s.Kind = KindFight })},
		"a later spec write":       {linked, spec},
		"a rollout for a timestamp": {"rollout-loop, recreate-loop after status (busy)", both(spec, notes, func(w, s *Finding) {
			s.Kind, s.Variant, s.starts = KindRollout, "timestamp", w.starts
		})},
		"another period":            {unchanged, func(_, s *Finding) { s.starts = beats(2, 42, 62, 102) }},
		"too few rounds in common":  {unchanged, func(w, s *Finding) { w.starts, s.starts = beats(0, 20, 40), beats(22, 42, 62) }},
		"most rounds are elsewhere": {unchanged, func(w, s *Finding) { w.starts, s.starts = beats(-40, -20, 0, 20, 40), beats(2, 22, 42, 62, 82) }},
		"one has ended":             {unchanged, func(w, _ *Finding) { w.Ended = true }},
		"the status has a cause":    {"hot-loop after root (), recreate-loop", func(_, s *Finding) { caused(s) }},
		"the work has a cause":      {"hot-loop after work (added), recreate-loop after root ()", func(w, _ *Finding) { caused(w) }},
		"a shared object":           {stays, func(_, s *Finding) { s.NamedBy = []string{"a", "b"} }},
		"the work is a note":        {stays, both(related, func(w, _ *Finding) { w.Severity = evidence.Note })},
		"it has a predecessor":      {"recreate-loop, hot-loop after other ()", func(_, s *Finding) { s.Before = &Link{Object: ref("other")} }},
		"another namespace":         {"recreate-loop, hot-loop", func(_, s *Finding) { s.Object.Namespace = "lab" }},
		"forgotten work":            {"recreate-loop, hot-loop", func(w, _ *Finding) { w.anchor = ref("gone") }},
		"a forgotten status":        {"recreate-loop, hot-loop", func(_, s *Finding) { s.anchor = ref("gone") }},
		"during a deletion":         {linked, func(w, _ *Finding) { w.Variant, w.Paths = variantDeleting, []string{"finalizer"} }},

		"related":                     {adopted, related},
		"related, by Kubernetes":      {adopted, both(related, func(_, s *Finding) { s.Writers = []string{kcm} })},
		"related, by another program": {linked, both(related, func(_, s *Finding) { s.Writers = []string{"other"} })},
		"related, in other rounds":    {unchanged, both(related, offbeat)},
		"related, with a cause": {"recreate-loop, hot-loop after root ()", both(related, func(w, s *Finding) {
			caused(s)
			*w, *s = *s, *w
		})},
		"a symptom is no predecessor": {adopted, both(related, func(w, s *Finding) { w.Before = &Link{Object: s.Object} })},
		"another predecessor stays":   {"recreate-loop after s () with a symptom", both(related, func(w, _ *Finding) { w.Before = &Link{Object: Ref{Kind: "Secret", Name: "s"}} })},
		"a cause stays": {"recreate-loop after root () with a symptom", both(related, func(w, s *Finding) {
			caused(w)
			*w, *s = *s, *w
		})},
		"a note is listed first": {"recreate-loop, hot-loop after work (added)", both(related, func(w, s *Finding) {
			w.Severity = evidence.Note
			*w, *s = *s, *w
		})},

		"the owner":                    {adopted, owner},
		"the owner, by another writer": {"recreate-loop, hot-loop", both(owner, func(_, s *Finding) { s.Writers = []string{"other"} })},
		"the owner, six times as fast": {adopted, both(owner, func(_, s *Finding) { s.Rate = 6 })},
		"the owner, faster":            {unchanged, both(owner, func(_, s *Finding) { s.Rate = 7 })},
		"the owner, later":             {unchanged, both(owner, func(_, s *Finding) { s.Last = s.Last.Add(time.Hour) })},
		"a fight in the owner":         {"fight, recreate-loop", both(owner, func(_, s *Finding) { s.Kind = KindFight })},
		"a timestamp of the owner":     {unchanged, both(owner, spec, notes, func(_, s *Finding) { s.Variant = "timestamp" })},
		"the owner of replacements":    {adopted, replaced},
		"another owner":                {unchanged, both(replaced, func(w, _ *Finding) { w.Object = ref("other") })},
		"the cause of rollouts":        {"hot-loop, rollout-loop", both(replaced, func(w, _ *Finding) { w.Kind = KindRollout })},
		"the same object":              {unchanged, both(replaced, func(w, _ *Finding) { w.Harmed = Ref{} })},
		"the driver":                   {adopted, driver},
		"another driver":               {unchanged, both(driver, func(w, _ *Finding) { w.Driver.Object = ref("other") })},
		"the driver, by another":       {unchanged, both(driver, func(w, _ *Finding) { w.Driver.Writer = "other" })},
	} {
		work := Finding{Kind: KindRecreate, Severity: evidence.Warning, Object: ref("work"), Writers: []string{"op"}, Rate: 1, starts: beats(0, 20, 40, 60)}
		status := Finding{Kind: KindLoop, Variant: variantFlap, Severity: evidence.Warning, Object: ref("status"), Paths: []string{"status.x"}, Writers: []string{"op"}, Rate: 1, starts: beats(2, 22, 42, 62)}
		c.edit(&work, &status)
		tracker, got := New(), ""
		for _, r := range []Ref{work.Object, work.Harmed, status.Object} {
			tracker.objects[r] = &object{ref: r}
		}
		for _, f := range tracker.joinRounds([]Finding{status, work}) {
			if got += ", " + f.Kind; f.Before != nil {
				got += fmt.Sprintf(" after %s (%s)", f.Before.Object.Name, f.Before.Change)
			}
			if len(f.Symptoms) > 0 {
				got += " with a symptom"
			}
		}
		if got[2:] != c.want {
			t.Errorf("%s: got %q, want %q", name, got[2:], c.want)
		}
	}
}

func TestWhatCanBeADriver(t *testing.T) {
	writes := func(s *series, writer string, seconds ...int) {
		for _, at := range beats(seconds...) {
			s.changes = append(s.changes, Change{At: at, Writer: writer})
		}
	}
	caused := func(f *Finding, by Ref) { f.Before, f.Cascade = &Link{Object: by}, []Link{{Object: by}} }
	for name, c := range map[string]struct {
		want bool
		edit func(f *Finding, o *object, s *series)
	}{
		"the same name":      {true, func(*Finding, *object, *series) {}},
		"another namespace":  {false, func(_ *Finding, _ *object, s *series) { s.ref.Namespace = "lab" }},
		"two rounds":         {false, func(f *Finding, _ *object, _ *series) { f.starts = f.starts[:2] }},
		"of a status":        {false, func(f *Finding, _ *object, _ *series) { f.Paths = []string{"status.x"} }},
		"of a shared object": {false, func(f *Finding, _ *object, _ *series) { f.NamedBy = []string{"a"} }},
		"creations":          {false, func(_ *Finding, _ *object, s *series) { s.path = "" }},
		"a workload":         {false, func(_ *Finding, _ *object, s *series) { s.ref.Group = "apps" }},
		"a built-in kind":    {false, func(_ *Finding, _ *object, s *series) { s.ref.Group = "networking.k8s.io" }},
		"the same kind":      {false, func(_ *Finding, o *object, s *series) { s.ref.Kind = o.ref.Kind }},
		"the first link":     {false, func(f *Finding, o *object, s *series) { f.Object = s.ref }},
		"a dependent":        {false, func(_ *Finding, o *object, s *series) { s.owner = o.ref }},
		"the owner's status": {false, func(_ *Finding, o *object, s *series) { o.owner = s.ref }},
		"the owner's spec":   {true, func(_ *Finding, o *object, s *series) { o.owner, s.path = s.ref, "spec.x" }},
		"the cause":          {false, func(f *Finding, _ *object, s *series) { caused(f, s.ref) }},
		"beside a cause":     {true, func(f *Finding, o *object, _ *series) { caused(f, o.ref) }},
		"another's field":    {false, func(_ *Finding, _ *object, s *series) { s.writes[0].Writer = "other" }},
		"in other rounds":    {false, func(f *Finding, _ *object, _ *series) { f.starts = beats(0, 20, 50, 70) }},
		"much more often":    {false, func(_ *Finding, _ *object, s *series) { writes(s, "op", 80, 100, 120, 140, 160, 180) }},
		"others write too":   {true, func(_ *Finding, _ *object, s *series) { writes(s, "other", 80, 100, 120, 140, 160, 180) }},
		"Kubernetes writes too": {true, func(f *Finding, _ *object, s *series) {
			f.Writers = append(f.Writers, kcm)
			writes(s, kcm, 80, 100, 120, 140, 160, 180)
		}},
	} {
		o := &object{ref: Ref{"apps", "Deployment", "shop", "web"}, state: Object{meta: []byte(`{"name":"web"}`)}}
		s := &series{step: step{input{object: &object{ref: Ref{"example.com", "Release", "shop", "web"}}}, run{{Writer: "op"}}}, path: "status.x"}
		writes(s, "op", 0, 20, 40, 60)
		f := Finding{Kind: KindRollout, Severity: evidence.Note, Object: o.ref, anchor: o.ref, Writers: []string{"op"}, starts: beats(0, 20, 40, 60)}
		c.edit(&f, o, s)
		g := &graph{Tracker: New(), series: []*series{s}}
		g.objects[o.ref], g.clock.now = o, beats(200)[0]
		if g.addDriver(&f); (f.Driver != nil) != c.want {
			t.Errorf("%s: got %+v", name, f.Driver)
		}
	}
}

func TestARoundStartsWithTheDeletion(t *testing.T) {
	o, at := &object{ref: Ref{Kind: "Pod", Name: "p"}}, beats(0, 3, 10, 20, 23, 40, 43)
	for i, op := range []Op{Deleted, Created, Updated, Deleted, Created, Deleted, Created} {
		o.changes = append(o.changes, Change{At: at[i], Op: op})
	}
	g := &graph{Tracker: New()}
	g.objects[o.ref] = o
	if got := g.startsOf(&Finding{Kind: KindRecreate, Object: o.ref, Last: at[6]}); fmt.Sprint(got) != fmt.Sprint(beats(0, 20, 40)) {
		t.Errorf("got %v", got)
	}
	if got := g.startsOf(&Finding{Kind: KindPile, Object: Ref{Kind: "Pod", Name: "forgotten-*"}}); got != nil {
		t.Errorf("got %v", got)
	}
}
