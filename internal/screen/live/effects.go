package live

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/tell"
)

// The effects that the view emits besides those of package effect.
type (
	// Notice shows a message above the page. If Text is nil, it removes the message.
	Notice struct {
		Text tell.Saying
		Bad  bool
	}
	// Encode makes a GIF of frames, and saves it. The host answers with [Encoding] and [Encoded].
	Encode struct {
		Job    int
		File   string
		Frames *follow.Animation
	}
	// StopEncoding ends an [Encode].
	StopEncoding struct{ Job int }
)

// The names of the timers.
const (
	TickTimer  = "live.tick"
	RetryTimer = "live.retry"
)

func (l *Live) emit(e effect.Effect) { l.effects = append(l.effects, e) }

func (l *Live) say(notice tell.Saying, bad bool) { l.emit(Notice{notice, bad}) }

func (l *Live) timer(name string, after time.Duration) {
	l.emit(effect.Timer{Name: name, After: after})
}

func (l *Live) untimer(name string) { l.emit(effect.StopTimer(name)) }

// t looks a message up in the user's language.
func (l *Live) t(key string, args ...string) string { return l.env.Teller().Say(key, args...) }

func refusal(err error) tell.Saying { return func(t tell.Teller) string { return t.Refusal(err) } }
