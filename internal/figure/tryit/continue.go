package tryit

import (
	"encoding/json"
	"errors"
	"strconv"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/text"
)

// MaxPresses limits the calls of a reader in a post. Each call replays those before it.
const MaxPresses = 1000

// request is what web/player/calls.js asks for. Published figures send it to hosted apps of later releases, so add
// fields but do not rename them.
type request struct {
	Job     string   // see figure.Resume
	Step    int      // the number of the author's step
	Presses []string // the commands of each call since then
	Key     string   // of one more call, if the reader has typed one
}

// Response is the result of a reader's call, or an error for the reader.
type Response struct {
	Label    string `json:"label"` // only of a key that the reader has typed
	Commands string `json:"commands"`
	standalone.Continuation
	Error string `json:"error,omitempty"`
}

// Continue answers a figure in a post whose reader makes a call. The request and the response are JSON. It keeps no
// state, so one program serves all figures of a page.
func Continue(asked string) string {
	response, err := answer(asked)
	if err != nil {
		response = Response{Error: err.Error()}
	}
	encoded, _ := json.Marshal(response) // it has only strings
	return string(encoded)
}

func answer(asked string) (Response, error) {
	var r request
	if err := json.Unmarshal([]byte(asked), &r); err != nil {
		return Response{}, err
	}
	take, err := figure.Resume(r.Job)
	if err != nil {
		return Response{}, err
	}
	if r.Step < take.From || r.Step > take.To {
		return Response{}, errors.New("the figure has no such step")
	}
	o := take.Options
	f := &Figure{
		Run: take.Film.Run, Line: take.Film.Line, From: take.From,
		Lang: o.Lang, View: o.View, Informer: o.Informer, Controller: o.Controller, Key: o.Key, Lanes: o.Lanes,
	}
	return f.respond(r)
}

// respond makes the presses of a request, and then adds its key, if it has one.
func (f *Figure) respond(r request) (response Response, err error) {
	count := len(r.Presses)
	if r.Key != "" {
		count++
	}
	if count > MaxPresses {
		return response, errors.New(text.In(f.Lang, "calls.own.full", "n", strconv.Itoa(MaxPresses)))
	}
	if count == 0 || !calls.Playable(f.Run) {
		return response, errors.New("the figure has no such call")
	}
	p := f.at(r.Step)
	if len(r.Presses) > 0 {
		if p, err = p.press(r.Presses...); err != nil {
			return response, p.explain(err)
		}
	}
	if r.Key != "" {
		call, err := p.offer().Own(r.Key)
		if err != nil {
			return response, err
		}
		if p, err = p.press(call.Commands); err != nil {
			return response, p.explain(err)
		}
		response.Label, response.Commands = call.Label, call.Commands
	}
	result := p.result()
	response.Continuation = result.Continuation()
	return response, nil
}

// explain returns the simulator's refusal of a call in the reader's language.
func (p place) explain(err error) error { return errors.New(sim.PlainText(p.teller().Unable(err))) }
