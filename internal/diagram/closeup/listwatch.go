package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

// listWatch draws the two functions between a Reflector and the API server, each with its latest request.
type listWatch struct {
	resyncH float64 // of the sentence about a resync, or 0 if the chapter has none
	columnH float64 // that the Reflector's objects need beyond one row, px
}

const listWatchH = 250.0

func (*listWatch) exists(s *state.State) bool { return new(factory).exists(s) }

func (c *listWatch) measure(chapter []*sheet) (w, h float64) {
	w = 600 + 3*chapter[0].growth()
	var need rowNeed
	for _, s := range chapter {
		c.resyncH = max(c.resyncH, s.paragraphHeight(min(w, s.view.W), resyncSentences(s)...))
		if s.isNarrow() && s.growth() > 0 {
			listed, events := received(s.state)
			need.add(s, listed)
			need.add(s, events)
		}
	}
	const besideRow = 46 // half of the resourceVersion's pill, and the margins, px
	c.columnH = need.extraH(chapter[0].view.W/2 - besideRow)
	return w, listWatchH + c.columnH + c.resyncH + chapter[0].legendHeight(w)
}

// resyncSentences names the delta of a resync in the step so far. A resync uses neither function, so nothing else
// would show it.
func resyncSentences(s *sheet) [][]draw.Run {
	for _, e := range s.happened() {
		isDelta := e.Op == trace.FIFOPush || e.Op == trace.FIFOMark
		if isDelta && (e.Type() == trace.DeltaSync || e.Type() == trace.DeltaSyncAll) {
			return [][]draw.Run{s.say("listwatch.resync", "type", trace.DeltaNames[e.Type()])}
		}
	}
	return nil
}

// received returns the objects of the latest list, and the latest event of each key since then.
func received(s *state.State) (listed, events []state.Note) {
	rec := s.Recorder()
	server := state.New(rec)
	for e := range rec.Range(0, s.Seq) {
		switch {
		case e.Op.Group() == trace.GroupServer:
			server.Apply(e)
		case e.Op == trace.Restart, e.Op == trace.ReflList && e.Page() <= 1:
			listed, events = nil, nil
		case e.Op == trace.ReflPage:
			for _, ref := range rec.Refs(&e) {
				listed = append(listed, state.Note{Key: ref.Key, RV: trace.Number(rec.Object(ref.Object).RV)})
			}
		case e.Op == trace.ReflListed && e.Code() == 0 && listed == nil:
			listed = versionsOn(s, server.Server.Objects)
		case e.Op == trace.ReflEvent && e.Key != 0:
			n := state.Note{Key: e.Key, RV: e.RV()}
			if e.Type() == trace.WatchDeleted {
				n.Kind = trace.NoteDelete
			}
			if i := slices.IndexFunc(events, func(old state.Note) bool { return old.Key == n.Key }); i >= 0 {
				events[i] = n
			} else {
				events = append(events, n)
			}
		}
	}
	return listed, events
}

func (c *listWatch) paint(s *sheet) {
	const serverH, reflectorH, requestW = 36, 54, 180
	gutter := s.tokenRoom(s.room.W/2-requestW) + 8
	columnH := c.columnH
	if listWatchH+columnH+c.resyncH > s.room.H { // the names are shortened instead
		columnH = 0
	}
	spare := max(-24, s.spare(listWatchH+columnH+c.resyncH, 2))
	between, h := 28+spare, listWatchH+columnH+2*spare
	w, middle := s.room.W-2, s.room.W/2
	server := layout.Rect{X: 1, Y: 1, W: w, H: serverH}
	both := layout.Rect{X: 1, Y: server.Bottom() + between, W: w, H: h - 2 - serverH - reflectorH - columnH - 2*between}
	reflector := layout.Rect{X: 1, Y: both.Bottom() + between, W: w, H: reflectorH + columnH}
	s.frame(server, flow.ServerBox).ID = "zone:server"
	s.frame(both, flow.Box{Fill: draw.Plate, Edge: draw.Neutral})
	s.frame(reflector, flow.InformerBox).ID = "zone:reflector"
	s.title(point(pad, server.Centre().Y), w, "shared.server")
	s.label(point(middle, both.Y+13), draw.Middle, w-2*gutter, cardText("ListWatch", "GET "+draw.Plain(kindname.Path(s.state.Kind())))...)
	s.label(point(pad, reflector.Bottom()-11), draw.Start, w, draw.Bold("Reflector"))
	s.label(point(middle, reflector.Bottom()-11), draw.Middle, w, draw.Inked("lastSyncResourceVersion", draw.Text2))
	version := draw.Bold(`"` + draw.Plain(s.state.Refl.RV) + `"`)
	pill := layout.Rect{Y: reflector.Y + 7, W: max(64, s.width(version)+16), H: 24}
	pill.X = middle - pill.W/2
	s.plate(pill, 12, plate{lit: s.state.Refl.RV != s.step.Prev.Refl.RV})
	s.label(pill.Centre(), draw.Middle, pill.W, version)

	source := point(middle, server.Bottom()+between/2)
	objects := versionsOn(s.state, s.state.Server.Objects)
	s.branches(s.objectRow("server", layout.Rect{X: 90, Y: server.Centre().Y - TokenSize/2, W: w - 94, H: TokenSize}, source, objects))
	listed, events := received(s.state)
	for i, verb := range []string{"LIST", "WATCH"} {
		box := layout.Rect{X: 5, Y: both.Y + 25, W: middle - 8, H: both.H - 29}
		text := box.Inset(layout.Insets{Left: gutter - 4, Right: 2})
		row := layout.Rect{X: 7, Y: reflector.Y + 6, W: pill.X - 13, H: TokenSize + columnH}
		x, got := gutter/2+3, listed
		from, to, towards := point(middle-18, box.Bottom()), point(middle-18, pill.Y), draw.Down
		if i == 1 {
			box.X = middle + 3
			text.X, row.X = box.X+6, pill.Right()+8
			x, got = s.room.W-x, events
			from, to, towards = point(middle+18, pill.Y), point(middle+18, box.Bottom()), draw.Up
		}
		if columnH > 0 && i == 0 { // the track runs down the left side
			row = row.Inset(layout.Insets{Left: x})
		}
		port := point(x, reflector.Y-between/2)
		s.track(source, point(x, source.Y), port)
		if len(got) == 0 {
			s.track(port, point(x, reflector.Y))
		}
		s.chevron(point(x, box.Centre().Y), draw.Down)
		s.branches(s.objectRow(verb, row, port, got))
		c.paintRequest(s, box, text, verb)
		s.Line(from.X, from.Y, to.X, to.Y, draw.Text2, 1.5)
		s.Arrow(to.X, to.Y, towards, draw.Text2, 5)
	}
	s.paragraph(layout.Rect{Y: h, W: s.room.W}, resyncSentences(s)...)
	s.legendBelow(h + c.resyncH)
}

// paintRequest draws a function with the main parameters of its latest request. It is lit if the step made that request.
func (*listWatch) paintRequest(s *sheet, box, text layout.Rect, verb string) {
	isNews := false
	var call state.APICall
	for i, c := range s.state.API {
		if c.Verb == verb {
			call = c
			isNews = s.state.APICount-len(s.state.API)+i >= s.step.Prev.APICount
		}
	}
	name, lines := "ListFunc", []string{"resourceVersion=*" + draw.Plain(call.RV) + "*"}
	if verb == "WATCH" {
		name, lines = "WatchFunc", append(lines, "watch=true")
	}
	switch {
	case call.Initial:
		lines[0] = "sendInitialEvents=true"
	case call.Page > 1:
		lines[0] = "continue=…"
	case call.RV == "":
		lines = lines[1:]
	}
	outcome := "listwatch.answer"
	switch {
	case call.Verb == "":
		lines, outcome = nil, "listwatch.unused"
	case call.Answer == "":
		outcome = "listwatch.waits"
	case call.Answer == "ok" && s.state.Refl.Open:
		outcome = "listwatch.open"
	case call.Answer == "ok":
		outcome = "listwatch.ended"
	case verb == "WATCH" || listFailed(s.state):
		outcome = "listwatch.failed"
	}
	look := flow.Box{Fill: draw.Panel, Edge: draw.Line}
	if isNews {
		look = flow.Box{Fill: draw.Lit, Edge: draw.Text}
	}
	s.frame(box, look)
	for i, line := range slices.Concat([]string{"*" + name + "*"}, lines, []string{s.Msg(outcome, "answer", draw.Plain(call.Answer))}) {
		s.label(point(text.X, text.Y+12+float64(i)*16.5), draw.Start, text.W, flow.Rich(line)...)
	}
}

// listFailed reports whether the latest response to a LIST was an error.
func listFailed(s *state.State) (failed bool) {
	for e := range s.Recorder().Range(0, s.Seq) {
		if e.Op == trace.ReflListed || e.Op == trace.ReflPage {
			failed = e.Code() != 0
		}
	}
	return failed
}

// play takes the events one by one, because the reflector sends its next request in the change that handles a response.
func (*listWatch) play(m *motion) {
	ops := []trace.Op{trace.ReflList, trace.ReflPage, trace.ReflListed, trace.ReflRV, trace.ReflWatch, trace.ReflEvent, trace.ReflClosed, trace.ServerPut, trace.ServerDel}
	played := 0
	for i, e := range m.events {
		if !slices.Contains(ops, e.Op) || played == maxChanges {
			continue
		}
		played++
		earlier, _ := received(m.state)
		m.advance(i + 1)
		after := m.paint(0)
		listed, events := received(m.state)
		row, arrived := "LIST", listed[min(len(earlier), len(listed)):]
		if e.Op == trace.ReflEvent {
			row, arrived = "WATCH", slices.DeleteFunc(events, func(n state.Note) bool { return n.Key != e.Key })
		}
		var legs []leg
		for _, n := range arrived[:min(len(arrived), maxTrain)] {
			legs = append(legs, leg{token: noteToken(after, n), from: m.shown.inRow("server", n.Key), to: after.inRow(row, n.Key)})
		}
		m.bring(after, legs...)
		m.End += diagram.SettleMs
	}
}
