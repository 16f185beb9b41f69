package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

// Trips returns the motion of the diagram's step: the states that its events lead through, and the tokens that
// travel between them. It ends in the diagram, and takes at most diagram.MaxStepMs.
func (d *Diagram) Trips() []diagram.Move { return diagram.Join(d.acts()) }

// actBeats is the number of beats that are planned at once.
const actBeats = 3

func (d *Diagram) acts() (acts []diagram.Act) {
	beats, isSample := d.frame.readBeats()
	t := &planner{still: d.painted, isSample: isSample}
	if len(beats) > 0 && !isSample && !d.frame.asked { // badges lie on the tracks
		t.final = &beats[len(beats)-1]
	}
	if len(beats) <= actBeats {
		return diagram.Planned(t.plan(beats))
	}
	pace := min(1, diagram.MaxStepMs/usualMs(beats))
	for some := range slices.Chunk(beats, actBeats) {
		ms := pace * usualMs(some)
		acts = append(acts, diagram.Act{Ms: ms, Plan: func() []diagram.Move { return diagram.Stretch(t.plan(some), ms) }})
	}
	return acts
}

// usualMs returns how long some beats take if their ways have the usual length.
func usualMs(beats []beat) (ms float64) {
	const hopMs = 330 + diagram.StopMs
	for _, b := range beats {
		ms += hopMs + diagram.TrainMs*float64(len(b.causes)-1)
		if b.isCalls() { // each has two trips
			ms += diagram.SettleMs * float64(len(b.causes))
		}
		if b.effects != nil {
			ms += hopMs + diagram.TrainMs*float64(len(b.effects)-1)
		}
	}
	return ms
}

// planner puts the beats of a step on a schedule.
type planner struct {
	diagram.Schedule
	replay   *replay
	still    *painter
	shown    *painter // the latest state on the schedule
	final    *beat    // it leads to the still, or is nil
	isSample bool
	drawn    int // states
}

// plan returns the moves of consecutive beats.
func (t *planner) plan(beats []beat) []diagram.Move {
	t.Schedule, t.shown, t.drawn = diagram.Schedule{}, nil, 0
	for i := range beats {
		t.play(&beats[i])
	}
	return t.Moves()
}

// draw paints the state after an event.
func (t *planner) draw(seq uint64) *painter {
	if t.replay == nil || t.replay.seq > seq {
		t.replay = newReplay(t.still.frame)
	}
	f := t.replay.after(seq)
	f.isSample = t.isSample
	if t.drawn == len(f.Run.passing) {
		f.Run.passing = append(f.Run.passing, &painter{})
	}
	p := f.Run.passing[t.drawn]
	t.drawn++
	if t.still.demand.hasPartsOf(f) {
		return p.repaint(f, t.still.places)
	}
	return p.repaint(f, f.Run.place(f))
}

func (t *planner) show(p *painter, at float64) {
	t.Show(p.Out, at)
	t.shown = p
}

func (t *planner) play(b *beat) {
	if t.shown == nil || b.resumes || t.needsNewPart(b) {
		t.show(t.draw(b.first-1), t.End)
	}
	after := t.still
	if b != t.final || b.effects != nil {
		after = t.draw(b.last)
	}
	t.Token = after.token
	before, changed := t.shown, t.End+diagram.SettleMs/2
	began := t.End
	if b.isCalls() && before.places == after.places {
		changed = t.bringCalls(b.causes, before, after)
		t.Slide(slides(before, after), changed)
	} else if train := findWays(b.causes, before, after); train != nil {
		changed = t.Bring(train, t.End)
		t.Slide(slides(before, after), changed)
	} else {
		t.End = changed + diagram.SettleMs/2
	}
	t.hideCounts(b.causes, began)
	t.show(after, changed)
	start := t.End
	for _, effect := range findWays(b.effects, after, after) {
		hasSetOut := before.item(effect.ID) != nil && effect.To != requestPlace
		if effect.ID == "" || hasSetOut {
			continue
		}
		t.Hide(effect.ID, changed, t.Travel(effect.Trip, start))
		start += diagram.TrainMs
	}
}

// hideCounts leaves out the counts of the places that tokens enter or leave, from a time until they have arrived.
func (t *planner) hideCounts(hops []hop, start float64) {
	for i := range hops {
		h := &hops[i]
		if h.merges && !isSet(h.from) {
			continue
		}
		if isSet(h.from) {
			t.Hide(countID(h.from), start, t.Arrived())
		}
		if isSet(h.to) || strings.HasPrefix(h.to, cachePlace) {
			t.Hide(countID(h.to), start, t.Arrived())
		}
	}
}

// needsNewPart reports whether a beat leads to a part that has started since the latest state.
func (t *planner) needsNewPart(b *beat) bool {
	isMissing := b.causes != nil && t.shown.find(b.destination(), "", 0).Place == ""
	return isMissing && t.shown.simulated && t.shown.To < b.first-1
}

// findWays returns the trips of some hops from one state to another. It leaves out those whose places are not drawn.
func findWays(hops []hop, before, after *painter) (train []diagram.Arrival) {
	if before.places != after.places {
		return nil
	}
	for i := range hops {
		h := &hops[i]
		token, source := after.traveller(h), flow.Item{}
		if scope := scopeOf(after.rec, h.event.Seq); h.write != 0 && h.from != requestPlace && h.from != doorPlace {
			source.Stop = before.find(cardOf(h.from), after.dot(after.rec.ComponentOf(scope.Part), scope.Key).Key, 0).Stop
		} else {
			source = before.source(h.from, token.Key, h.which)
		}
		target := after.find(h.to, token.Key, h.which)
		isEvent := strings.HasPrefix(h.to, watchPlace)
		if hasSetOut := isEvent && before != after && before.item(target.ID) != nil; hasSetOut {
			continue
		}
		token.Crossed = token.Crossed || isEvent && target.Crossed
		a := diagram.Arrival{Place: target.Rect, StopsShort: target.ID == "" && token.IsKey}
		a.Trip = diagram.Trip{ID: target.ID, Token: token, From: h.from, To: h.to, Way: after.route(source.Stop, target.Stop)}
		if now := after.item(source.ID); now == nil || now.Place != source.Place || h.from == requestPlace {
			a.Leaves = source.ID
		}
		if len(a.Way) > 1 {
			after.steer(h, &a.Trip)
			train = append(train, a)
		}
	}
	return train
}

// cardOf returns the place of a worker's card instead of its seat, and any other place unchanged.
func cardOf(place string) string { return strings.Replace(place, workerPlace, cardPlace, 1) }

// steer keeps a key in its workqueue's sets, and any other token in the diagram and out of those sets.
func (p *painter) steer(h *hop, trip *diagram.Trip) {
	if trip.Mark == nil { // the track lights up, and not the way of a wide token's middle
		trip.Mark = trip.Way
	}
	if i := p.controllerIndex(h.holder.component); i >= 0 && trip.Token.IsKey && !p.isIntro() {
		dirty := p.queueParts[i].Dirty
		trip.Way = p.riding(trip.Token, trip.Way, dirty.X, dirty.Right())
		return
	}
	half := trip.Token.Width(p.token) / 2
	if passesQueue := p.isTower && (h.write != 0 || h.to == readPlace); passesQueue && half >= p.queueParts[0].Dirty.X {
		trip.Token = trip.Token.WithLabel("")
	}
	leavesCard := trip.Way[0].X == p.returnX && len(trip.Way) > 2
	if leavesCard && p.returnX+half > p.w+scene.Margin { // it has room only below the queue
		trip.Way = slices.Clone(trip.Way[1:])
		trip.Way[0].X = p.w - half
	}
	trip.Way = p.riding(trip.Token, trip.Way, -scene.Margin, p.w+scene.Margin)
}

// traveller returns the token of a hop.
func (p *painter) traveller(h *hop) (t diagram.Token) {
	switch {
	case h.write != 0:
		t = p.writeToken(h.write)
	case h.to == readPlace:
		t = p.readToken(&h.event)
	default:
		t = p.tokenOf(h.holder.component, h.holder.key)
		t.Crossed = h.crossed
	}
	t.Failed = h.failed
	return t
}

// item returns the token with an ID, or nil.
func (p *painter) item(id string) *flow.Item {
	for i := range p.flow.Items {
		if id != "" && p.flow.Items[i].ID == id {
			return &p.flow.Items[i]
		}
	}
	return nil
}

// slides returns the tokens that move up in a lane.
func slides(before, after *painter) (all []diagram.Trip) {
	for _, old := range before.flow.Items {
		now := after.item(old.ID)
		if now == nil || now.Place != old.Place || now.At == old.At {
			continue
		}
		areTokens := old.Rect.H == before.token && now.Rect.H == before.token
		isInLine := now.At.Y == old.At.Y || now.At.X == old.At.X
		isLane := strings.HasPrefix(old.Place, queuePlace)
		if areTokens && isInLine && (isLane || strings.HasPrefix(old.Place, watchPlace)) {
			all = append(all, diagram.Trip{ID: old.ID, Token: old.Token, Way: []point{old.At, now.At}})
		}
	}
	return all
}
