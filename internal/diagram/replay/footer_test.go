package replay

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestFooterWords(t *testing.T) {
	for want, got := range map[string]string{
		"0:12.431":             ClockText(12431900 * time.Microsecond),
		"1:02:03.000":          ClockText(3723 * time.Second),
		"":                     Pace{}.words(true, "en"),
		"slowed down 30 times": Pace{Slowdown: 30}.words(true, "en"),
		"加快 60 倍":              Pace{Slowdown: 1.0 / 60}.words(true, "zh"),
		"8 s idle, skipped":    Pace{Slowdown: 30, Skipped: 8 * time.Second}.words(true, "en"),

		"real time · a sample of events · 9 s behind": Pace{Slowdown: 1, Sampled: true, Behind: 9200 * time.Millisecond}.words(true, "en"),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFooterCallsOnlyIdleTimeIdle(t *testing.T) {
	for _, during := range []string{"nothing", "a reconcile", "an outage"} {
		s := synthetic.NewShop()
		s.Create(narratedKey)
		if r := s.Widget.Start(narratedKey); during != "a reconcile" {
			r.Succeed()
		}
		if during == "an outage" {
			s.Emit(trace.Event{Op: trace.ReflError, Part: s.Widgets.Reflector, Val: s.Rec.Intern("refused")}, 0, 0)
		}
		s.Sleep(time.Minute)
		s.Create(narratedKey)
		p, saidIdle := timelinePlayer(s.Rec, false), false
		for p.Play(); p.IsPlaying(); p.Tick(time.Second / 10) {
			saidIdle = saidIdle || strings.Contains(Footer(p, "en"), "idle")
		}
		if saidIdle != (during == "nothing") {
			t.Errorf("during %s, the footer says idle: %v", during, saidIdle)
		}
	}
}

func TestSlowdownLeavesOutLulls(t *testing.T) {
	const tick = 50 * time.Millisecond
	for _, lull := range []time.Duration{700 * time.Millisecond, 1900 * time.Millisecond} {
		s := synthetic.NewShop()
		for range 4 {
			s.Sleep(lull)
			s.Create(narratedKey)
			s.Widget.Start(narratedKey).Succeed()
		}
		p, slowTicks, lullTicks := timelinePlayer(s.Rec, false), 0, 0
		for p.Play(); p.IsPlaying(); {
			before, said := p.Now(), p.Pace().Slowdown
			p.Tick(tick)
			if said == 0 || said != p.Pace().Slowdown {
				continue
			}
			switch passed := p.Now() - before; {
			case passed < tick/100:
				if slowTicks++; said < 20 {
					t.Fatalf("lull %v: %v passed in %v, and the slowdown is %v", lull, passed, tick, said)
				}
			case passed > tick*9/10:
				if lullTicks++; said > 3 {
					t.Fatalf("lull %v: real time has a slowdown of %v", lull, said)
				}
			}
		}
		if slowTicks == 0 || lullTicks == 0 {
			t.Errorf("lull %v: checked %d slow ticks and %d in a lull", lull, slowTicks, lullTicks)
		}
	}
}
