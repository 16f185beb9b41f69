package graphtab

import (
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/replay"
)

// Stretch is a part of a recording. The zero Stretch is no selection.
type Stretch struct{ From, To time.Duration }

// Length returns the recorded time that the stretch covers.
func (s Stretch) Length() time.Duration { return s.To - s.From }

func (s Stretch) clamp(at time.Duration) time.Duration { return max(s.From, min(at, s.To)) }

// at returns the time at a slider's value, which is from 0 to 1.
func (s Stretch) at(value string) time.Duration {
	share, err := strconv.ParseFloat(value, 64)
	if err != nil || math.IsNaN(share) {
		return s.From
	}
	return s.From + time.Duration(max(0, min(share, 1))*float64(s.Length()))
}

// share is the inverse of at.
func (s Stretch) share(at time.Duration) string {
	return strconv.FormatFloat(float64(s.clamp(at)-s.From)/float64(max(s.Length(), 1)), 'f', 4, 64)
}

const (
	shortestStretch = 10 * time.Microsecond
	offeredStretch  = 6 * time.Second
)

func (m *Model) span() Stretch {
	from, to := m.player.Span()
	return Stretch{from, to}
}

// Selected returns the selected stretch.
func (m *Model) Selected() Stretch { return m.selected }

// Select selects as much of a stretch as the recording has.
func (m *Model) Select(s Stretch) {
	m.selected, m.stopsAt = Stretch{m.span().clamp(s.From), m.span().clamp(s.To)}, 0
	if m.selected.Length() <= 0 {
		m.selected, m.marked = Stretch{}, ""
		m.player.Focus(replay.Example{})
	}
}

// PlaySelected plays the selected stretch, and pauses at its end. With reduced motion, it waits at the start.
func (m *Model) PlaySelected() {
	m.ShowTime(m.selected.From)
	m.stopsAt = m.selected.To
	if !m.isStill {
		m.player.Play()
	}
}

// selectAroundPlayhead offers a stretch to start from.
func (m *Model) selectAroundPlayhead() {
	span := m.span()
	from := span.clamp(min(m.player.Now()-offeredStretch/2, span.To-offeredStretch))
	m.Select(Stretch{from, from + offeredStretch})
}

func (m *Model) updateSelection(action, value string) bool {
	s, span, now := m.selected, m.span(), m.player.Now()
	switch action {
	case "graph-select":
		m.selectAroundPlayhead()
	case "graph-unselect":
		m.Select(Stretch{})
	case "graph-play-selected":
		m.PlaySelected()
		m.player.Play()
	case "graph-brush":
		start, end, _ := strings.Cut(value, " ")
		m.Select(Stretch{min(span.at(start), span.at(end)), max(span.at(start), span.at(end))})
	case "graph-from":
		m.Select(Stretch{min(span.at(value), s.To-shortestStretch), s.To})
		m.ShowTime(m.selected.From)
	case "graph-to":
		m.Select(Stretch{s.From, max(span.at(value), s.From+shortestStretch)})
		m.ShowTime(m.selected.To)
	case "graph-from-here":
		if s.To <= now {
			s.To = span.To
		}
		m.Select(Stretch{now, s.To})
	case "graph-to-here":
		if s.From >= now {
			s.From = span.From
		}
		m.Select(Stretch{s.From, now})
	default:
		return false
	}
	return true
}
