package speaker

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/votes"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	cueTimer = "cue"
	// cueRest is the least time between two cues. With one for each step and vote, the server would refuse the presenter.
	cueRest = 100 * time.Millisecond
)

// Desk is the presenting tab's end of its speaker views. It does nothing until one is open.
type Desk struct {
	*course.Course
	Class *class.Member

	place course.Place // the last one in a plan, which the speaker view keeps during a detour
	step  string       // the stop and its step after the previous message

	hasWindow bool   // a speaker view in this browser has asked for cues
	tab       string // identifies this tab to it
	speaker   int    // the class's newest speaker view, when the last cue was sent
	sent      string
	sentAt    time.Time
}

// Update handles the messages of speaker views, and reports whether msg is one.
func (d *Desk) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case Heard:
		switch l := decode[letter](m.Text); {
		case l.Hello:
			d.hasWindow, d.sent = true, ""
			d.tab = cmp.Or(d.tab, strconv.FormatInt(d.Now.UnixNano(), 36))
		case l.Press != nil && l.Tab == d.tab && d.rank() > 0:
			d.follow(*l.Press)
		default:
			d.Quiet = true
		}
	case class.Pressed:
		d.follow(decode[press](string(m.Data)))
	case votes.Reopen:
		d.reopen(m.Question)
	default:
		return false
	}
	return true
}

// rank says how likely this tab is the one that the teacher presents with. It is 0 for one that must send no cues.
func (d *Desk) rank() int {
	isInClassOfOther := d.Class.Model != nil && !d.Class.IsPresenter()
	switch {
	case isInClassOfOther || d.Hash.Embed || d.Hash.Page == route.SpeakerPage:
		return 0
	case d.Class.IsPresenter() && d.Class.IsActive():
		return 4
	case d.InRoom():
		return 3
	case d.PlanPlace().Plan != nil:
		return 2
	case d.place.Plan != nil:
		return 1
	}
	return 0
}

func (d *Desk) follow(p press) {
	// Before the class, and from a page outside the plan, both buttons lead to the plan.
	isOutside := d.place.Plan != nil && d.PlanPlace().Plan == nil && !d.canPresent()
	switch p.Button {
	case next, back:
		key := screen.Key{Name: map[string]string{next: "PageDown", back: "PageUp"}[p.Button]}
		if d.Class.Model != nil && d.Class.Model.Large {
			key.Dialog = class.CodeID
		}
		switch {
		case !isOutside:
			d.Send(key)
		case !d.hasEnded() || p.Button == back:
			d.open(max(d.place.N, 1))
		}
	case goTo:
		d.open(p.Stop)
	case reopen:
		d.reopen(p.Question)
	case newClass:
		d.Class.Results.End()
	}
	d.Quiet = false
}

// canPresent reports whether the screen is one that Back and Next can move.
func (d *Desk) canPresent() bool { return d.Hash.Presentable() || d.Hash.Stage() }

// hasEnded reports whether the plan has led to the results.
func (d *Desk) hasEnded() bool {
	return d.Hash.Page == route.VotesPage && d.place.N == len(d.place.Plan.Stops)
}

func (d *Desk) open(stop int) {
	if to, ok := d.place.By(stop - d.place.N); ok {
		d.Follow(d.Href(to.Hash()))
	}
}

// ReturnToPlan makes the presented screen a detour from the stop that the teacher has left for it. A student who has
// only looked at a built-in plan is not teaching it.
func (d *Desk) ReturnToPlan() {
	if d.place.Plan != nil && (d.place.ID == route.OwnPlan || d.Class.IsPresenter()) {
		d.KeepPlaceFrom(d.place, &d.Hash)
	}
}

// reopen shows a question again, in the stop or the lesson that asks it.
func (d *Desk) reopen(id string) {
	h, found := d.linkTo(id)
	if !found {
		d.Say(tell.Message("votes.gone"), true)
		return
	}
	d.OpenNow(h)
	d.Ask.Open = d.Gate() != nil
}

// linkTo returns the link to the step before a question.
func (d *Desk) linkTo(id string) (h route.Hash, found bool) {
	for _, at := range []course.Place{d.place, {Plan: d.OwnPlan(), ID: route.OwnPlan}} {
		for at.N = 1; at.Plan != nil && at.N <= len(at.Plan.Stops); at.N++ {
			for _, q := range at.Stop().Questions() {
				if h = at.Hash(); at.Stop().KeyOf(q) == id || q.IsNamed(id) {
					h.Step = q.Step - 1
					return h, true
				}
			}
		}
	}
	lessonID, _, _ := strings.Cut(id, "/")
	h = route.Hash{Page: "lesson", Lesson: lessonID}
	l := route.BuiltIn(lessonID)
	if f := d.Class.Files.File(); l == nil && f != nil {
		l, h.File = f.Lesson, true
	}
	if l == nil {
		return h, false
	}
	for _, q := range quiz.Questions(l) {
		if plan.Question(q).IsNamed(id) {
			h.Step = q.Step - 1
			return h, true
		}
	}
	return h, false
}

// Sync sends a cue if the speaker views are out of date.
func (d *Desk) Sync() {
	d.trackPlace()
	speaker := 0
	if c := d.Class.Model; d.Class.IsPresenter() && c.State == class.Here {
		speaker = c.View.Speaker
	}
	if speaker != d.speaker { // a view that has just joined has no cue yet
		d.speaker, d.sent = speaker, ""
	}
	hasReader := speaker != 0 || d.hasWindow
	if !hasReader || d.rank() == 0 {
		return
	}
	if d.place.Plan != nil && d.place.ID != route.OwnPlan { // the built-in notes are a separate download
		d.WantNotes()
	}
	c := d.cue()
	text := encode(c) + strconv.Itoa(d.rank())
	if text == d.sent {
		return
	}
	if wait := cueRest - d.Now.Sub(d.sentAt); wait > 0 {
		d.StartTimer(cueTimer, min(wait, cueRest), func() {}) // Sync runs again after the timer's message
		return
	}
	d.sent, d.sentAt, c.Sent = text, d.Now, d.Now.Unix()
	if speaker != 0 {
		d.Class.SendPrivately(c)
	}
	if d.hasWindow {
		l := letter{Cue: &c, Tab: d.tab, Rank: d.rank()}
		if d.Class.IsPresenter() && d.Class.IsActive() {
			l.Phone = d.Class.ClassScreen().SpeakerLink()
		}
		d.Emit(Broadcast{encode(l)})
	}
}

// trackPlace remembers the plan, and starts the class's clock at its first step.
func (d *Desk) trackPlace() {
	if d.Hash.Embed || d.Class.IsAttendee() {
		return
	}
	at := d.PlanPlace()
	isTaught := d.Class.IsPresenter() || d.hasWindow
	if at.Plan != nil && isTaught {
		// Opening the plan, or switching to the projector, is not yet the start of the class.
		step := strconv.Itoa(at.N) + "/" + strconv.Itoa(d.Pace().Step)
		if d.step != "" && step != d.step {
			d.Class.Results.Touch(at.Plan.File, at.Plan.Title)
		}
		d.step = step
	}
	switch {
	case at.Plan != nil:
		d.place = at
	case d.Hash.Page == "teach" && d.Hash.Of != "" && d.Hash.Of != d.place.ID:
		d.place = course.Place{ID: d.Hash.Of}
	}
	// The plan can have been saved, or have got its notes or another language.
	if d.place.Plan = d.PlanNamed(d.place.ID); d.place.Plan != nil {
		d.place.N = min(d.place.N, len(d.place.Plan.Stops))
	}
}

func (d *Desk) cue() cue {
	pace := d.Pace()
	c := cue{Where: pace.Where, Now: pace.Now, Next: pace.Next, Tally: d.Class.LiveTally()}
	if d.Class.IsPresenter() {
		c.Status, c.Voters = d.Class.ClassScreen().Line(), d.Class.Model.View.Followers
	}
	if d.Class.ShowsVotesNext() {
		c.Next = d.T("speaker.votes")
	}
	file := ""
	h := d.Head()
	isLesson := h != nil && h.Lesson != nil && h.Exercise == nil
	if d.place.Plan != nil {
		file = d.place.Plan.File
		d.describePlan(&c, pace.IsOver)
	} else if isLesson && d.Playing() {
		c.Notes = d.lessonNotes(h.Lesson)
	}
	if current := d.Class.Results.Current(file); current != nil {
		c.Class = *current
	}
	c.Problem = d.PlanProblem()
	return c
}

// lessonNotes returns the built-in notes of a lesson that is presented without a plan, or "".
func (d *Desk) lessonNotes(l *scenarios.Lesson) string {
	if !l.Ours() {
		return ""
	}
	d.WantNotes()
	return d.PlanNamed(l.ID).Stops[0].Notes
}

func (d *Desk) describePlan(c *cue, isOver bool) {
	at := d.place
	c.Title, c.Minutes, c.Notes = at.Plan.Title, at.Plan.Minutes, at.Plan.About
	for _, s := range at.Plan.Stops {
		c.Stops = append(c.Stops, s.Name)
	}
	if d.PlanPlace().Plan == nil {
		switch {
		case d.hasEnded():
			c.Now, c.Next = d.T("votes.title"), d.T("speaker.end")
		case !d.canPresent():
			c.Now, c.Next = d.T("speaker.outside"), d.T("speaker.stop", "name", c.Stops[max(at.N, 1)-1])
		}
		return
	}
	c.Stop, c.Notes, c.Now = at.N, at.Stop().Notes, cmp.Or(c.Now, at.Stop().Name)
	if !isOver {
		return
	}
	c.Next = d.T("speaker.end")
	if following, ok := at.By(1); ok {
		c.Next = d.T("speaker.stop", "name", following.Stop().Name)
	}
}
