package player

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/informerscope/informerscope/internal/screen/home"
)

// syncHome sets p.Home for as long as the link names the home page. A user who comes back finds the same run.
func syncHome(p *Player) {
	if !p.opened || p.Hash.Page != home.Page {
		p.Home = nil
		return
	}
	if p.lastHome == nil {
		p.lastHome = home.New(p.Hash.Home)
	}
	if p.Home == nil {
		p.Home = p.lastHome
		p.Home.Enter()
	}
	p.Home.Open(p.Hash.Home)
}

// homeMode passes keys and the calls of a host page to the home page's model.
type homeMode struct{ bare }

func (h homeMode) next()         { h.Home.Update(home.Step{}) }
func (h homeMode) toggle()       { h.Home.Update(home.Play{On: !h.Home.Playing()}) }
func (h homeMode) title() string { return h.T("front.title") }

// key returns the message of a key, or nil. Outside an embed, the space bar scrolls the page.
func (h homeMode) key(name string) Msg {
	switch {
	case name == "k", name == " " && h.Hash.Embed:
		return Toggle{}
	case name == "ArrowRight":
		return Next{}
	}
	return nil
}

// maxHomeSteps limits the steps of one call.
const maxHomeSteps = 100

// answer handles the calls that differ from those of a lesson.
func (h homeMode) answer(c hostCall) (handled bool, err error) {
	switch c.Type {
	case "play", "pause":
		h.Home.Update(home.Play{On: c.Type == "play"})
		h.quiet = false
	case "step":
		err = h.takeSteps(c.N)
	case "getState":
		h.tellSentence(c.ID)
	case "seek":
		err = errors.New("seek: the running graph has no step numbers; call step, or load a lesson first")
	default:
		return false, nil
	}
	return true, err
}

func (h homeMode) takeSteps(count *int) error {
	n := 1
	if count != nil {
		n = *count
	}
	if n < 1 || n > maxHomeSteps {
		return fmt.Errorf("step: n is %d; the running graph takes 1 to %d steps forward", n, maxHomeSteps)
	}
	for range n {
		h.Home.Update(home.Step{AtOnce: true})
	}
	h.quiet = false
	h.tellSentence(nil)
	return nil
}

func (h homeMode) tellSentence(id json.RawMessage) {
	ms := float64(h.Home.Now()) / float64(time.Millisecond)
	h.tell(hostNews{Type: "step", ID: id, T: &ms, Narration: h.Home.Narration(h.T)})
}
