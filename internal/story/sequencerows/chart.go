package sequencerows

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// View says which part of a story a chart is about.
type View struct {
	Step       int // its rows are kept if the story is too long
	Window     int // unless it is 0, only this many rows around the step are kept
	Scroll     int // the window is this many rows further down
	LaterSteps int // that the author has left out
	Legend     *diagram.Legend
}

// Chart returns the story as a chart of at most MaxRows rows.
func (s *Story) Chart(c Choice, v View) sequence.Chart {
	a := s.arrange(c)
	rows := cutDown(a.rows, v)
	if v.Window > 0 { // a stage has the step's caption above the picture, and needs the room
		rows = slices.DeleteFunc(rows, func(w row) bool { return w.kind == sequence.Caption && w.step == v.Step })
	}
	words := s.wording(a, rows, c.Lang, v.Legend)
	var chart sequence.Chart
	for lane := range a.heads {
		chart.Lanes = append(chart.Lanes, words.head(lane))
	}
	for i := range rows {
		w := &rows[i]
		drawn := words.row(w)
		drawn.From, drawn.To = a.lanes[w.from], a.lanes[w.to]
		if w.kind == sequence.Note {
			drawn.From, drawn.To = a.lanes[w.host], a.lanes[w.host]
		}
		via := a.lanes[party{role: sequence.Reflector, name: w.to.name}]
		if w.via && min(drawn.From, drawn.To) < via && via < max(drawn.From, drawn.To) {
			drawn.Via = via
		}
		// An event that follows its cause at once is level.
		sent := placeOf(rows, w.sent)
		isAtOnce := sent >= sequence.At(i-1) && rows[max(0, i-1)].kind < sequence.Wait
		if w.sent != 0 && (!isAtOnce || w.isUnfinished()) {
			drawn.Sent = new(min(sent, sequence.Below(i-1)))
		}
		chart.Rows = append(chart.Rows, drawn)
	}
	chart.Bars = s.bars(a, rows, words)
	var footer []string
	for i, n := range []int{a.otherKeys, a.otherLanes, v.LaterSteps} {
		if n > 0 {
			footer = append(footer, words.text([]string{"omitted.keys", "omitted.lanes", "omitted.steps"}[i], "n", number(int64(n))))
		}
	}
	chart.Footer = strings.Join(footer, " ")
	return chart
}

// placeOf returns the place of an event among some rows.
func placeOf(rows []row, event uint64) sequence.Place {
	i := sort.Search(len(rows), func(i int) bool { return rows[i].first > event }) - 1
	if i >= 0 && event <= rows[i].last {
		return sequence.At(i)
	}
	return sequence.Below(i)
}

// mostBars is how many bars fit side by side on a lane.
const mostBars = 3

// bars returns the bars of the spans that are visible between some rows.
func (s *Story) bars(a *arrangement, rows []row, words *wording) (bars []sequence.Bar) {
	// A List is stale because of objects that the choice of a key can have left out.
	hasStaleList := slices.ContainsFunc(rows, func(w row) bool { return len(w.reply) > 1 && w.reply[1].id == "stale.cache" })
	byLane := make([][]sequence.Bar, len(a.heads))
	for _, of := range s.spans {
		explainsList := of.state == sequence.Stale && hasStaleList
		isChosen := of.key == 0 || a.isChosen(of.key) || explainsList
		if !a.hasOwn(of.who) || !isChosen {
			continue
		}
		bar := sequence.Bar{Lane: a.lanes[of.who], State: of.state, From: placeOf(rows, of.from), To: placeOf(rows, of.to)}
		if of.to == open {
			bar.To = sequence.At(len(rows))
		} else if isTooBrief(bar, rows) {
			continue
		}
		isOnQueue := of.state == sequence.Dirty || of.state == sequence.Delayed
		if of.state == sequence.Held || isOnQueue && words.hasSeveralKeys {
			bar.Ink = words.ink(of.object)
		}
		byLane[bar.Lane] = append(byLane[bar.Lane], bar)
	}
	for lane, own := range byLane {
		isCache, isCrowded := a.heads[lane].role == sequence.Cache, mostAtOnce(own, len(rows)) > mostBars
		if isCache || isCrowded {
			own = united(own)
		}
		for _, bar := range own {
			bar.Name = words.text([...]string{"bar.held", "bar.blocked", "bar.dirty", "bar.delayed", "bar.paused", "bar.stale"}[bar.State])
			isOfKeys := !isCache && bar.State != sequence.Paused
			if isCrowded && isOfKeys { // it must not pass for the bar of the key beside it
				bar.Name, bar.Ink = words.text("bar.any", "name", bar.Name), draw.None
			}
			bars = append(bars, bar)
		}
	}
	return bars
}

func isTooBrief(bar sequence.Bar, rows []row) bool {
	if bar.From == bar.To || bar.State != sequence.Stale {
		return bar.From == bar.To
	}
	// A cache that gets a change at once is not worth calling stale.
	cause := rows[max(0, bar.From/2)].kind
	isWrite := cause == sequence.Call || cause == sequence.Note
	return isWrite && bar.To-bar.From <= sequence.At(1) && rows[bar.To/2].kind == sequence.Event
}

func mostAtOnce(bars []sequence.Bar, rows int) (most int) {
	changes := make([]int, sequence.Below(rows)+1) // by place, from -1
	for _, bar := range bars {
		changes[bar.From+1]++
		changes[bar.To+1]--
	}
	now := 0
	for _, change := range changes {
		now += change
		most = max(most, now)
	}
	return most
}

// united returns one bar for each time in which at least one key is in a state.
func united(bars []sequence.Bar) (all []sequence.Bar) {
	listsort.Stable(bars, func(a, b sequence.Bar) int { return int(a.State) - int(b.State) })
	for _, bar := range bars { // those of a state are in the order of their starts
		if n := len(all); n > 0 && all[n-1].State == bar.State && bar.From < all[n-1].To {
			all[n-1].To, all[n-1].Ink = max(all[n-1].To, bar.To), draw.None
		} else {
			all = append(all, bar)
		}
	}
	return all
}

// List returns a chart's rows as sentences, for a screen reader. With upTo, it ends with the rows of that step.
func List(chart sequence.Chart, lang string, step int, upTo bool) (lines []string) {
	say := func(id string, args ...string) string { return text.In(lang, prefix+"list."+id, args...) }
	for i, r := range chart.Rows {
		if upTo && r.Step > step {
			break
		}
		line := draw.TextOf(r.Label)
		if r.Kind == sequence.Caption {
			line = say("caption", "text", line)
		} else if r.Kind == sequence.Note {
			line = say("note", "from", chart.Lanes[r.From].Name, "text", line)
		} else if r.Kind < sequence.Note {
			line = say("arrow", "from", chart.Lanes[r.From].Name, "to", chart.Lanes[r.To].Name, "text", line)
		}
		if r.Sent != nil && *r.Sent < sequence.At(i-1) {
			line = say("sent", "text", line, "n", number(int64(max(0, *r.Sent/2)+1)))
		}
		if r.Reply != nil {
			line = say("reply", "text", line, "reply", draw.TextOf(r.Reply))
		}
		if r.Note != nil {
			line = say("effect", "text", line, "note", draw.TextOf(r.Note))
		}
		lines = append(lines, say("end", "text", strings.TrimRight(line, ".。")))
	}
	return slices.DeleteFunc(append(lines, chart.Footer), func(line string) bool { return line == "" })
}
