package hostpage

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios"
)

// API answers the host page's calls, and tells it about each step.
type API struct {
	*stage.Stage
	Files      *files.Loader
	Home       *home.Page
	Tour       *tour.Page
	Load       *underload.Page
	Playground *playground.Page
	// SharedURL returns the link that the Share dialog offers.
	SharedURL func(embed bool) string

	host host
}

// Update handles a message for the host page or from it, and reports whether msg is one.
func (a *API) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case HostSays:
		a.receive(m)
	case lesson.Answered:
		a.tellAnswer(m.Gate, m.Step, m.Option)
	default:
		return false
	}
	return true
}

var errHostLive = errors.New("the embed API is not available in live mode")

// hostCalls holds the handler of each type of call.
var hostCalls = map[string]func(*API, hostCall) error{
	"ping": func(a *API, c hostCall) error {
		a.tellReady(c.ID)
		return nil
	},
	"getState": func(a *API, c hostCall) error {
		a.tellStep(c.ID)
		return nil
	},
	"play":  func(a *API, _ hostCall) error { return a.play(true) },
	"pause": func(a *API, _ hostCall) error { return a.play(false) },
	"seek": func(a *API, c hostCall) error {
		if c.Step == nil {
			return errors.New("seek: missing step; pass a step number or a step id")
		}
		n, err := a.findStep(a.LessonShown(), *c.Step)
		if err != nil {
			return err
		}
		return a.control(stage.Seek{N: n})
	},
	"step": func(a *API, c hostCall) error {
		n := 1
		if c.N != nil {
			n = *c.N
		}
		switch {
		case n == 1:
			return a.control(stage.Next{})
		case n == -1:
			return a.control(stage.Back{})
		}
		if a.Recording() != nil {
			n += a.Head().Step
		}
		return a.control(stage.Seek{N: n})
	},
	"set":  (*API).set,
	"load": (*API).load,
	"do":   (*API).do,
}

// dispatch runs a call of the host page.
func (a *API) dispatch(c hostCall) error {
	call := hostCalls[c.Type]
	switch {
	case call == nil:
		names := slices.Sorted(maps.Keys(hostCalls))
		return fmt.Errorf("type %s: want one of %s%s", route.Short(c.Type), strings.Join(names, ", "), suggest.Near(c.Type, names))
	case a.IsStreaming():
		return errHostLive
	}
	if a.Home.Model != nil || a.Shows(a.Tour) {
		if handled, err := a.answerHome(c); handled {
			return err
		}
	}
	if a.Shows(a.Load) {
		if handled, err := a.answerLoad(c); handled {
			return err
		}
	}
	return call(a, c)
}

// control sends the message of a playback control.
func (a *API) control(m screen.Msg) error {
	if a.Recording() == nil {
		return errors.New("this page has no diagram; load a lesson first")
	}
	a.Quiet = false
	a.Transport.SendPastQuestion(m) // a host page has no call that answers or skips
	return nil
}

func (a *API) play(on bool) error {
	if a.Head() != nil && a.Head().Playing == on {
		return nil
	}
	return a.control(stage.Toggle{})
}

// set changes parameters of the link.
func (a *API) set(c hostCall) error {
	names := slices.Sorted(maps.Keys(c.Set))
	out := names
	if c.Set["t"] != "" { // a time replaces the current step
		out = append(slices.Clone(names), "step")
	}
	if a.IsPressed() && c.Set["step"]+c.Set["t"]+c.Set["s"] != "" { // the presses belong to the step that is left
		out = append(slices.Clone(out), "turn")
	}
	link := strings.TrimPrefix(a.CurrentLink(), "#")
	var kept []string
	for part := range strings.SplitSeq(link, "&") {
		if name, _, _ := strings.Cut(part, "="); !slices.Contains(out, name) {
			kept = append(kept, part)
		}
	}
	for _, name := range names {
		kept = append(kept, name+"="+url.QueryEscape(c.Set[name]))
	}
	return a.open("#" + strings.Join(kept, "&"))
}

// open opens a link. It adds no history entry, because the history belongs to the host page.
func (a *API) open(link string) error {
	h, problems := route.Parse(link)
	if len(problems) > 0 {
		return errors.New(a.Teller().Problems(problems))
	}
	if h.Page == "live" {
		return errHostLive
	}
	a.Quiet = false
	a.Send(screen.Opened{Hash: link})
	a.Opening = false // so that the address bar is updated
	return nil
}

// load opens a built-in lesson, or the text of a file.
func (a *API) load(c hostCall) error {
	switch {
	case c.Text != "":
		return a.Files.Load(cmp.Or(c.Name, "scenario.iq"), c.Text, func(err error) { a.tellResult(c.ID, err) })
	case route.BuiltIn(c.Scenario) == nil:
		return errors.New(a.Teller().NoLesson(c.Scenario))
	}
	h := a.Hash
	a.Current().Link(&h)
	frame := h.Frame // the host page sets the range of steps in a separate call
	h = h.Instead(c.Scenario)
	h.Frame = frame
	if c.Step != nil {
		n, err := a.findStep(route.BuiltIn(c.Scenario), *c.Step)
		if err != nil {
			return err
		}
		h.Step = n
	}
	return a.open(h.String())
}

// do runs a command at the playhead. In a lesson, it starts a what-if branch.
func (a *API) do(c hostCall) error {
	if a.Hash.Frame.ReadOnly {
		return errors.New("do: this embed is read-only")
	}
	l, err := sim.ParseLineFor(a.Structure(), c.Op)
	if err != nil {
		return err
	}
	if to, ok := a.WhatIf(); ok {
		if err := a.open(to.String()); err != nil {
			return err
		}
	}
	if a.Head() == nil || a.Head().Session == nil {
		return errors.New("do: commands need a lesson or the playground")
	}
	a.Quiet = false
	a.Say(nil, false)
	a.Playground.Give(l)
	if said := a.Notice(); said != "" {
		return errors.New(said)
	}
	return nil
}

func (a *API) receive(m HostSays) {
	a.Quiet = true
	if len(m.Text) > maxHostText {
		a.tell(hostNews{Type: "error", Message: fmt.Sprintf("the message has %d bytes; at most %d are allowed", len(m.Text), maxHostText)})
		return
	}
	var c hostCall
	if err := json.Unmarshal([]byte(m.Text), &c); err != nil || !strings.HasPrefix(c.Protocol, "informerscope/") {
		return // other scripts post messages too
	}
	a.host.asked = true
	if c.Protocol != Protocol {
		a.tell(hostNews{Type: "error", ID: c.ID, Message: fmt.Sprintf("protocol %q: want %q", route.Short(c.Protocol), Protocol)})
		return
	}
	err := a.dispatch(c)
	isAnswered := err == nil && (c.Type == "ping" || c.Type == "getState")
	if !isAnswered && !errors.Is(err, files.ErrConvert) { // a conversion answers when it ends
		a.tellResult(c.ID, err)
	}
}

// findStep returns the step that a message from the host page names by number or id.
func (a *API) findStep(l *scenarios.Lesson, value json.RawMessage) (int, error) {
	name := strings.Trim(string(value), `"`)
	if n, err := strconv.Atoi(name); err == nil {
		return n, nil
	}
	n, problems := route.FindStep(l, "step", name)
	if problems != nil {
		return 0, errors.New(a.Teller().Problems(problems))
	}
	return n, nil
}

// maxHomeSteps limits the steps of one call.
const maxHomeSteps = 100

// answerHome handles the calls that differ from those of a lesson, on the home page and in the tour.
func (a *API) answerHome(c hostCall) (handled bool, err error) {
	switch c.Type {
	case "play", "pause":
		a.drive(home.Play{On: c.Type == "play"}, tour.Play{On: c.Type == "play"})
		a.Quiet = false
	case "step":
		err = a.takeSteps(c.N)
	case "getState":
		a.tellSentence(c.ID)
	case "seek":
		err = errors.New("seek: the running graph has no step numbers; call step, or load a lesson first")
	default:
		return false, nil
	}
	return true, err
}

func (a *API) takeSteps(count *int) error {
	n := 1
	if count != nil {
		n = *count
	}
	if n < 1 || n > maxHomeSteps {
		return fmt.Errorf("step: n is %d; the running graph takes 1 to %d steps forward", n, maxHomeSteps)
	}
	for range n {
		a.drive(home.Step{AtOnce: true}, tour.Step{})
	}
	a.Quiet = false
	a.tellSentence(nil)
	return nil
}

// drive sends one of two messages to the running graph that is open.
func (a *API) drive(onHome, inTour screen.Msg) {
	if a.Home.Model != nil {
		a.Home.Model.Update(onHome)
	} else {
		a.Tour.Update(inTour)
	}
}

func (a *API) tellSentence(id json.RawMessage) {
	var now time.Duration
	var narration string
	if m := a.Home.Model; m != nil {
		now, narration = m.Now(), m.Narration(a.T)
	} else {
		now, narration = a.Tour.Now(), a.Tour.Narration()
	}
	ms := float64(now) / float64(time.Millisecond)
	a.tell(hostNews{Type: "step", ID: id, T: &ms, Narration: narration})
}

// answerLoad is like answerHome, for the screen "Under load".
func (a *API) answerLoad(c hostCall) (handled bool, err error) {
	switch c.Type {
	case "play", "pause":
		a.Quiet = false
		a.Send(underload.Play{On: c.Type == "play"})
	case "getState":
		ms := float64(a.Load.Now()) / float64(time.Millisecond)
		a.tell(hostNews{Type: "step", ID: c.ID, T: &ms, Narration: a.Load.Headline()})
	case "step", "seek":
		err = errors.New(c.Type + ": a load has no steps; set the parameter t to a time, such as 40m")
	default:
		return false, nil
	}
	return true, err
}
