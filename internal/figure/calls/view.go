package calls

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The messages of a Row, besides Call.
type (
	// Undo takes the last press back.
	Undo struct{}
	// Leave takes all presses back.
	Leave struct{}
)

// Toggle switches the buttons of an exported file on or off.
type Toggle struct{}

// RowID is the id of the element with the buttons.
const RowID = "calls"

// Row is the buttons below a diagram. It keeps its height without any, so that the diagram stays still.
type Row struct {
	Calls   []Call
	Pressed bool
}

// View returns the row. A nil Row is hidden.
func (r *Row) View(say func(key string, args ...string) string) *dom.Node {
	if r == nil {
		return dom.Div().Hidden(true)
	}
	button := func(act, label string, msg any) *dom.Node {
		return dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(msg))
	}
	offered := dom.Div()
	for i, call := range r.Calls {
		offered.Append(button("call-"+strconv.Itoa(i), call.Label, call))
	}
	return dom.Div().ID(RowID).Class("call-row").Role("group").Aria("label", say("calls.label")).Body(
		offered,
		button("call-undo", say("calls.undo"), Undo{}).Hidden(!r.Pressed),
		button("call-leave", say("calls.leave"), Leave{}).Title(say("core.back")).Hidden(!r.Pressed))
}
