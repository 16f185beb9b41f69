package stage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Comparison shows a run beside other engines, queues or branches. Engines and queues stay at the same step of
// the script, however many transitions each needs for it.
type Comparison struct{ *Stage }

// isCompared reports whether engines or queues are shown side by side.
func (st *Stage) isCompared() bool { return st.Comparison.Names() != nil }

type (
	// Engine runs a lesson on one engine. The name "compare" shows all side by side.
	Engine struct{ Name string }
	// Queue runs a lesson or a playground on one queue. The name "compare" shows both side by side.
	Queue struct{ Name string }
)

func (m Engine) do(cp *Comparison) {
	if cp.Head() != nil && cp.Head().Lesson != nil {
		cp.beside(m.Name, "all", &cp.Hash.Engine)
	}
}

func (m Queue) do(cp *Comparison) {
	canCompare := m.Name == "compare" && len(cp.Queues()) > 1
	if canCompare || slices.Contains(cp.Turns(), m.Name) {
		cp.beside(m.Name, strings.Join(sim.Queues(), ","), &cp.Hash.Queue)
	}
}

// beside compares all variants, or selects the named one and writes it to the link's parameter.
func (cp *Comparison) beside(name, all string, link *string) {
	cp.EndTurn()
	h := cp.Head()
	cp.Stop()
	cp.Hash.Step = h.Step
	if name == "compare" {
		cp.Hash.Compare = all
		h.SeekPart(0)
	} else {
		cp.Hash.Compare = ""
		if h.Lesson != nil && cp.Hash.Stage() {
			*link = name
			cp.Current().Update(Rerun{})
		}
	}
	cp.Emit(effect.Fit{})
}

// Engines returns the engines that the lesson offers.
func (cp *Comparison) Engines() []string {
	if h := cp.Head(); h != nil && h.Lesson != nil && cp.Detailed() {
		return h.Lesson.Engines
	}
	return nil
}

// Queues returns the queues that the page offers: the lesson's, or both in a playground without an exercise.
func (cp *Comparison) Queues() []string {
	switch h := cp.Head(); {
	case h == nil:
	case h.Lesson != nil && cp.Detailed():
		return slices.Clone(h.Lesson.Queues)
	case h.Exercise != nil, cp.HasLoop():
	case cp.Has().Commands && h.Session != nil:
		return sim.Queues()
	}
	return nil
}

// Turns returns the queues that can be shown alone. A what-if has only those of its lesson.
func (cp *Comparison) Turns() []string {
	h := cp.Head()
	if h == nil || h.Base == nil {
		return cp.Queues()
	}
	return slices.Clone(h.Base.Queues)
}

// OnlyItsQueue reports and removes a link's queue if the exercise or the what-if runs on another.
func (cp *Comparison) OnlyItsQueue() {
	h := cp.Head()
	asked := cp.Hash.Queue
	hasOwnQueue := h != nil && (h.Base != nil || h.Exercise != nil)
	asksForOther := hasOwnQueue && asked != "" && asked != h.Queue()
	if asksForOther && cp.Has().Commands {
		cp.Hash.Queue = ""
		cp.report(tell.Problem{Key: "link.other", Name: "queue", Value: asked, Want: h.Queue()})
	}
}

// report shows a problem of the link, unless there is a notice already, which is more relevant.
func (cp *Comparison) report(problem tell.Problem) {
	if cp.Notice() == "" {
		cp.ReportLink([]tell.Problem{problem})
	}
}

// OnlyBeside reports and removes a link's comparison if the page cannot show it.
func (cp *Comparison) OnlyBeside() {
	asked := cp.Hash.Compare
	canCompare := cp.Head() != nil && cp.Has().Comparison
	if asked == "" || !canCompare {
		return
	}
	if names := cp.Names(); names != nil {
		if !slices.Contains(names, "atomic") { // the column of coalesced stands for both
			cp.Hash.Zone = strings.Replace(cp.Hash.Zone, "|atomic", "|coalesced", 1)
		}
		return
	}
	wrong := tell.Problem{Key: "link.beside.none", Name: "compare", Value: strconv.Quote(asked)}
	for _, names := range [][]string{cp.Queues(), cp.Engines()} {
		if len(names) > 1 && !cp.HasLoop() {
			wrong.Key = "link.beside"
			wrong.Want = strings.Join(names, ", ")
		}
	}
	cp.Hash.Compare = ""
	cp.report(wrong)
}

// TwoQueues reports whether queues are compared.
func (cp *Comparison) TwoQueues() bool {
	all := cp.Names()
	return all != nil && slices.Contains(sim.Queues(), all[0])
}

// Rivals returns the compared playheads, at the current step.
func (cp *Comparison) Rivals() (out []*Playhead) {
	h := cp.Head()
	for _, name := range cp.Names() {
		if name == h.Engine || name == h.Queue() {
			out = append(out, h)
			continue
		}
		r, err := h.rival(name)
		if err != nil {
			cp.Say(screen.Refusal(err), true)
			continue
		}
		if r.Step != h.Step {
			r.Seek(h.Step)
		}
		if r.Part != h.Part {
			r.SeekPart(h.Part)
		}
		out = append(out, r)
	}
	return out
}

// Column returns the name of a playhead's column.
func (cp *Comparison) Column(r *Playhead) string {
	if cp.TwoQueues() {
		return r.Queue()
	}
	return r.Engine
}

// Names returns the compared engines or queues, or nil.
func (cp *Comparison) Names() []string {
	if cp.Hash.Compare == "" || cp.HasLoop() || !cp.Has().Comparison {
		return nil
	}
	engines := cp.Engines()
	if engines != nil && cp.Hash.Compare == "all" {
		engines = cp.Head().Lesson.ComparedEngines()
	}
	for _, names := range [][]string{engines, cp.Queues()} {
		var out []string
		for _, n := range names {
			if cp.Hash.Compare == "all" || slices.Contains(strings.Split(cp.Hash.Compare, ","), n) {
				out = append(out, n)
			}
		}
		if len(out) > 1 {
			return out
		}
	}
	return nil
}

// cutColumn splits the ID of a token in a comparison, such as "key:a|priority". For any other ID, column is "".
func (cp *Comparison) cutColumn(id string) (token, column string) {
	for _, name := range cp.Names() {
		if token, found := strings.CutSuffix(id, "|"+name); found {
			return token, name
		}
	}
	return id, ""
}

// comparedCards describes each token by the state of its own column, and names that column.
func (cp *Comparison) comparedCards(ids []string) []string {
	cards := make([]string, len(ids))
	for i, id := range ids {
		token, column := cp.cutColumn(id)
		column = cmp.Or(column, cp.Column(cp.Head()))
		s, _ := cp.Inspector.ZoneState(column)
		if card := cp.Teller().Cards(new(tell.Listing), s, cp.Moment(), []string{token})[0]; card != "" {
			cards[i] = column + cp.T("join.colon") + card
		}
	}
	return cards
}

// otherBranch returns the parent branch, and its step that is as far from the fork as the playhead.
func (cp *Comparison) otherBranch() (b *timeline.Branch, at int, ok bool) {
	hasSession := cp.Head() != nil && cp.Head().Session != nil
	if !cp.Has().Commands || !hasSession || cp.HasLoop() {
		return nil, 0, false
	}
	return cp.Head().Session.Other(cp.Head().Step)
}

// Other describes the step that otherBranch returns. moment is in ns, and ended is true at the branch's last step.
func (cp *Comparison) Other() (s *state.State, moment int64, name string, step int, ended, ok bool) {
	b, at, ok := cp.otherBranch()
	if !ok {
		return nil, 0, "", 0, false, false
	}
	return b.Line.At(at), b.Line.Step(at).At, cp.BranchName(cp.Head().Session.Branch().Parent), at, at == b.Last(), true
}

// BranchName returns the display name of branch i. Branch 0 is the original run.
func (cp *Comparison) BranchName(i int) string {
	if i == 0 {
		return cp.T("fork.original")
	}
	return cp.T("fork.name", "n", strconv.Itoa(i))
}

// rival returns the same run on another engine or queue.
func (h *Playhead) rival(name string) (r *Playhead, err error) {
	if h.rivals == nil {
		h.rivals = map[string]*Playhead{}
	}
	r = h.rivals[name]
	switch {
	case h.Session != nil:
		var was *timeline.Aside
		if r != nil {
			was = r.aside
		}
		a, err := h.Session.Branch().Aside(name, was)
		isCurrent := r != nil && a == was && r.Line.Last() == r.until
		if err != nil || isCurrent {
			return r, err
		}
		r = &Playhead{Engine: h.Engine, World: a.World, Line: a.Line, Speed: 1, aside: a, until: a.Line.Last()}
		r.Seek(h.Step)
	case r != nil:
		return r, nil
	case slices.Contains(sim.Queues(), name):
		r, err = NewLesson(h.Lesson.On(name), h.Engine, h.Step)
	default:
		r, err = NewLesson(h.Lesson, name, h.Step)
	}
	if err == nil {
		h.rivals[name] = r
	}
	return r, err
}
