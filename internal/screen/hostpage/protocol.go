// Package hostpage implements the embed protocol, with which a page controls the app in its iframe.
package hostpage

import (
	"encoding/json"
	"fmt"

	"github.com/informerscope/informerscope/internal/screen/files"
)

// A page that shows this one in a frame may speak with it, in JSON: it asks, and is told of each step, so
// that an article can light up its own lines. Nothing is told before it has asked, and nothing at all in
// live mode: what a cluster holds is not the host's.

// Protocol is what each message names, both ways.
const Protocol = "informerscope/1"

// maxHostText bounds a message of the host page, in bytes: a scenario, and what stands around it.
const maxHostText = files.MaxScript + 4096

// HostSays is a message of the page around the frame. One that names no protocol is not for us.
type HostSays struct{ Text string }

// Post tells the page around the frame something.
type Post struct{ Text string }

func (e Post) String() string { return "post " + e.Text }

// Size says how large the frame would like to be at its width, px: as high as its picture needs.
type Size struct{ W, H int }

func (e Size) String() string { return fmt.Sprintf("size %dx%d", e.W, e.H) }

// hostCall is what the host page may say.
type hostCall struct {
	Protocol string            `json:"protocol"`
	Type     string            `json:"type"` // one of hostCalls
	ID       json.RawMessage   `json:"id"`   // comes back with the answer
	Step     *json.RawMessage  `json:"step"` // of seek and load: a number or a step id
	N        *int              `json:"n"`    // of step: how many, negative is back
	Scenario string            `json:"scenario"`
	Text     string            `json:"text"` // of load: a scenario or a trace
	Name     string            `json:"name"` // of load: what the text's file is called
	Set      map[string]string `json:"set"`  // parameters of a link
	Op       string            `json:"op"`   // of do: "Add a"
}

// hostNews is what the host page is told. Fields that do not belong to the type are left out.
type hostNews struct {
	Protocol  string            `json:"protocol"`
	Type      string            `json:"type"`
	ID        json.RawMessage   `json:"id,omitempty"`
	ClientGo  string            `json:"clientGo,omitempty"`
	Page      string            `json:"page,omitempty"`
	Scenario  string            `json:"scenario,omitempty"`
	Title     string            `json:"title,omitempty"`
	Engine    string            `json:"engine,omitempty"`
	Engines   []string          `json:"engines,omitempty"`
	Queue     string            `json:"queue,omitempty"`
	Queues    []string          `json:"queues,omitempty"`
	Lang      string            `json:"lang,omitempty"`
	Index     *int              `json:"index,omitempty"`
	Of        *int              `json:"of,omitempty"`
	T         *float64          `json:"t,omitempty"` // ms of the story's own time
	Op        string            `json:"op,omitempty"`
	State     map[string]string `json:"state,omitempty"` // by hostViews, in the notation of scenarios
	Narration string            `json:"narration,omitempty"`
	Steps     []string          `json:"steps,omitempty"`   // what each is called; the first is before them
	Markers   []int             `json:"markers,omitempty"` // the steps at which the lesson pauses
	Marker    string            `json:"marker,omitempty"`
	Gate      string            `json:"gate,omitempty"`
	Answer    *int              `json:"answer,omitempty"` // 0 is the right one
	Correct   *bool             `json:"correct,omitempty"`
	Message   string            `json:"message,omitempty"`
	Link      string            `json:"link,omitempty"`
	Height    int               `json:"height,omitempty"` // px, at which the picture fills the frame's width
}

// host is what is known of the page around.
type host struct {
	asked bool    // it spoke with us
	told  hostAt  // where it was told that we stand
	of    hostRun // and of what
	size  Size    // that everybody around was told
	high  int     // that it was told, having asked
}

type hostAt struct {
	index int
	line  any    // the timeline
	lang  string // in which it was told
}

type hostRun struct{ page, lesson, engine, queue, lang string }
