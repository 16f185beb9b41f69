package replay

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/text"
)

// Footer returns the clock and its pace, such as "0:12.431 · slowed down 30 times".
func Footer(p *Player, lang string) string {
	if !p.IsPlaying() {
		return ClockText(p.Now())
	}
	pace := p.Pace()
	return explain.Join(ClockText(p.Now()), pace.words(pace.Skipped > 0 && skipsIdleTime(p, pace.Skipped), lang))
}

// skipsIdleTime reports whether a time without events is known to be a time without work.
func skipsIdleTime(p *Player, skipped time.Duration) bool {
	a, counts := p.Source().Analysis, p.Counts()
	isRecent := func(o analysis.WatchOutage) bool {
		return o.From <= p.Seq() && time.Duration(a.Until(o.To)) > p.Now()-skipped
	}
	return p.Condition() == Exact && counts.Queued+counts.Processing == 0 && !slices.ContainsFunc(a.WatchOutages, isRecent)
}

func (p Pace) words(isIdle bool, lang string) string {
	var speed, sampled, behind string
	switch {
	case p.Skipped > 0 && !isIdle:
		speed = text.In(lang, "replay.skipped.notIdle", "t", explain.Duration(int64(p.Skipped)))
	case p.Skipped > 0:
		speed = text.In(lang, "replay.skipped", "t", explain.Duration(int64(p.Skipped)))
	case p.Slowdown <= 0:
	case p.Slowdown >= 1.5:
		speed = text.In(lang, "replay.slowed", "factor", explain.Count(int(math.Round(p.Slowdown))))
	case p.Slowdown <= 1/1.5:
		speed = text.In(lang, "replay.faster", "factor", explain.Count(int(math.Round(1/p.Slowdown))))
	default:
		speed = text.In(lang, "replay.realTime")
	}
	if p.Sampled {
		sampled = text.In(lang, "replay.sampled")
	}
	if p.Behind >= time.Second {
		behind = text.In(lang, "replay.behind", "t", explain.Duration(int64(p.Behind.Round(time.Second))))
	}
	return explain.Join(speed, sampled, behind)
}

// ClockText formats a recorded time, as in "0:12.431" or "1:02:03.000".
func ClockText(at time.Duration) string {
	ms := max(0, at.Milliseconds())
	s := ms / 1000
	if at >= time.Hour {
		return fmt.Sprintf("%d:%02d:%02d.%03d", s/3600, s/60%60, s%60, ms%1000)
	}
	return fmt.Sprintf("%d:%02d.%03d", s/60, s%60, ms%1000)
}

// SelectionText returns the label of a selected stretch, such as "selected: 6 s".
func SelectionText(length time.Duration, lang string) string {
	return text.In(lang, "replay.selected", "t", explain.Duration(int64(length)))
}
