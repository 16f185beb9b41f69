// Package hostpage implements the embed protocol, with which a page controls the app in its iframe.
//
// The host page sends JSON calls and receives each step, so that an article can highlight its own text. It receives only
// the iframe's size before its first call. The Live view refuses all calls, because cluster data must not reach the host.
package hostpage

import (
	"encoding/json"
	"fmt"

	"github.com/informerscope/informerscope/internal/screen/files"
)

// Protocol is named in every message, in both directions.
const Protocol = "informerscope/1"

// maxHostText limits a message from the host page, in bytes. It allows a scenario and the JSON around it.
const maxHostText = files.MaxScript + 4096

// HostSays is a message from the host page. It is ignored unless it names the protocol.
type HostSays struct{ Text string }

// Post sends a message to the host page.
type Post struct{ Text string }

func (e Post) String() string { return "post " + e.Text }

// Size reports the iframe's width, and the height that its diagram needs, in px.
type Size struct{ W, H int }

func (e Size) String() string { return fmt.Sprintf("size %dx%d", e.W, e.H) }

// hostCall is a request from the host page.
type hostCall struct {
	Protocol string            `json:"protocol"`
	Type     string            `json:"type"` // one of hostCalls
	ID       json.RawMessage   `json:"id"`   // repeated in the response
	Step     *json.RawMessage  `json:"step"` // of seek and load: a number or a step id
	N        *int              `json:"n"`    // of step: how many, negative is back
	Scenario string            `json:"scenario"`
	Text     string            `json:"text"` // of load: a scenario or a trace
	Name     string            `json:"name"` // of load: the file name
	Set      map[string]string `json:"set"`  // parameters of a link
	Op       string            `json:"op"`   // of do: "Add a"
}

// hostNews is a message to the host page. Each type uses only some of the fields.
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
	T         *float64          `json:"t,omitempty"` // simulated time, ms
	Op        string            `json:"op,omitempty"`
	State     map[string]string `json:"state,omitempty"` // in the notation of scenarios; see hostState
	Narration string            `json:"narration,omitempty"`
	Steps     []string          `json:"steps,omitempty"`   // labels, starting with the initial state
	Markers   []int             `json:"markers,omitempty"` // the steps at which the lesson pauses
	Marker    string            `json:"marker,omitempty"`
	Gate      string            `json:"gate,omitempty"`
	Answer    *int              `json:"answer,omitempty"` // 0 is the right one
	Correct   *bool             `json:"correct,omitempty"`
	Message   string            `json:"message,omitempty"`
	Link      string            `json:"link,omitempty"`
	Height    int               `json:"height,omitempty"` // px, at which the picture fills the frame's width
}

// host records what the host page has received.
type host struct {
	asked bool    // the host page has made a call
	told  hostAt  // of the last "step" message
	of    hostRun // of the last "ready" message
	size  Size    // the last Size effect
	high  int     // of the last "resize" message
}

type hostAt struct {
	index int
	line  any    // the timeline
	lang  string // of the narration
}

type hostRun struct{ page, lesson, engine, queue, lang string }
