package room

import (
	"encoding/json"
	"fmt"
	"time"
)

// A speaker view is the presenter's second screen. It joins with the presenter's secret, but takes nobody's place.
// The room passes the presenter's cue to it and its presses back, and reads neither. No attendee gets either.

const (
	maxSpeakers = 8
	maxPresses  = 32 // in the presenter's view: far more than one can press between two views
)

// Press is a button that was pressed in a speaker view. N counts from 1, so that the presenter follows each once.
type Press struct {
	N    int             `json:"n"`
	Data json.RawMessage `json:"data"`
}

// speakers is the state of a room's speaker views.
type speakers struct {
	paces   map[ID]*bucket
	newest  ID
	cue     json.RawMessage
	presses []Press
	version int // of the cue
}

func (r *Room) joinSpeaker() (ID, error) {
	s := &r.speakers
	if len(s.paces) >= maxSpeakers {
		return 0, Full
	}
	// The presenter sends no cues while nobody reads them, so the last one is out of date.
	if len(s.paces) == 0 {
		s.paces, s.cue = map[ID]*bucket{}, nil
	}
	r.next++
	s.paces[r.next], s.newest = &bucket{}, r.next
	r.forPresenter++
	return r.next, nil
}

func (r *Room) leaveSpeaker(id ID) {
	s := &r.speakers
	if delete(s.paces, id); len(s.paces) == 0 {
		s.newest = 0
		r.forPresenter++
	}
}

func (r *Room) isSpeaker(id ID) bool { return r.speakers.paces[id] != nil }

func (r *Room) takePress(id ID, frame []byte, now time.Time) error {
	s := &r.speakers
	if !s.paces[id].take(now, PresenterPace, 2*PresenterPace) {
		return TooFast
	}
	m, ok := parse(frame)
	if !ok || m.Type != "press" {
		return Malformed
	}
	press := Press{N: 1, Data: m.Data}
	if len(s.presses) > 0 {
		press.N += s.presses[len(s.presses)-1].N
	}
	s.presses = append(s.presses[max(0, len(s.presses)+1-maxPresses):], press)
	r.forPresenter++
	return nil
}

// speakerFrame also changes when the presenter comes or goes.
func (r *Room) speakerFrame() (frame []byte, version int) {
	cue := r.speakers.cue
	if cue == nil {
		cue = json.RawMessage("null")
	}
	return fmt.Appendf(nil, `{"v":%d,"type":"speaker","led":%t,"cue":%s}`, Version, r.presenter != 0, cue), r.speakers.version + 1
}
