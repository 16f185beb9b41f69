package standalone

import (
	"bytes"
	"compress/flate"
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/still"
)

// callsRoom is the height of the buttons of a playable file, px.
const callsRoom = 40

// Value is an index value that a reader can select.
type Value struct {
	Commands       string
	X0, Y0, X1, Y1 float64
}

// addValues lays a button over each value.
func addValues(svg *still.Node, values []Value) {
	const pad = 3
	for _, v := range values {
		svg.Children = append(svg.Children, still.Node{Name: "rect", Attrs: []still.Attr{
			{Name: "data-call", Value: v.Commands},
			{Name: "x", Value: round(v.X0 - pad)}, {Name: "width", Value: round(v.X1 - v.X0 + 2*pad)},
			{Name: "y", Value: round(v.Y0 - pad)}, {Name: "height", Value: round(v.Y1 - v.Y0 + 2*pad)},
		}})
	}
}

// HTML returns the file. It drops the deepest results of calls until the file has at most MaxSize.
func (d *Doc) HTML(a Assets) string {
	const limit = MaxSize - 6_000 // GNU gzip gives up to 3% more
	p := d.Play
	p.Compute(math.MaxInt)
	for {
		file := d.html(a)
		if p == nil || p.Len() == 0 {
			return file
		}
		excess := CompressedSize(file) - limit
		if excess <= 0 {
			return file
		}
		dropped := 1 + p.Len()*excess/CompressedSize(p.data())
		p.results = p.results[:max(0, p.Len()-dropped)]
	}
}

// CompressedSize returns the size of some content after gzip, without the header.
func CompressedSize(content string) int {
	var b bytes.Buffer
	w, _ := flate.NewWriter(&b, flate.DefaultCompression) // the level is valid, and a buffer does not fail
	_, _ = w.Write([]byte(content))
	_ = w.Close()
	return b.Len()
}

// Notices tells the author what the readers of a playable file cannot do. Call it after HTML.
func (d *Doc) Notices() (notices []string) {
	if d.Play == nil {
		return nil
	}
	if n := d.Play.presses(); n < Presses {
		notices = append(notices, d.t("calls.fewer", "n", strconv.Itoa(n), "of", strconv.Itoa(Presses)))
	}
	if d.Steps[0].Link == "" {
		notices = append(notices, d.t("calls.unlinked"))
	}
	return notices
}

// data returns the JSON that web/standalone-calls.js reads.
func (p *Play) data() string {
	states, results := [][]any{}, [][]any{}
	lastState, known := 0, 0
	for _, r := range p.results {
		lastState, known = max(lastState, r.then), r.known
	}
	sorted := slices.Sorted(slices.Values(p.pieces[:known])) // similar pieces compress better side by side
	for _, r := range p.results {
		pieces := make([]int, len(r.pieces))
		for i, piece := range r.pieces {
			pieces[i], _ = slices.BinarySearch(sorted, p.pieces[piece])
		}
		results = append(results, []any{pieces, r.then})
	}
	for i, s := range p.states {
		if i > lastState && p.depths[i] > 0 {
			break
		}
		calls := []any{}
		for _, c := range s.Calls {
			calls = append(calls, []any{c.Label, c.Commands, c.result})
		}
		states = append(states, calls)
	}
	data, _ := json.Marshal([]any{p.starts, states, results, sorted}) // it has only strings and numbers
	return string(data)
}

// calls adds the row of buttons, and an invisible caption that keeps room for the longest one.
func (d *Doc) calls(main, list *dom.Node) {
	addSpans(list.Add("li.spare", "").Add("p.caption", ""), d.Play.longest)
	row := main.Add("div", "").Set("id", "calls").Set("role", "group").Set("aria-label", d.t("calls.label"))
	for _, message := range strings.Fields("calls.end calls.app calls.source turn.title turn.continue") {
		_, name, _ := strings.Cut(message, ".")
		row.Set("data-"+name, d.t(message))
	}
	row.Add("div", "")
	row.Add("button", d.t("calls.undo"))
	row.Add("button", d.t("calls.leave"))
}
