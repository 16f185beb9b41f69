package live

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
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

// outbox collects the effects of the message that is being handled.
type outbox struct {
	env     Env
	effects []Effect
	quiet   bool      // the message has changed nothing that is shown
	tick    time.Time // when the next tick is due; zero is none

	// A response is late unless it has the number of this view, or of its current simulation.
	life, run int
}

func (o *outbox) emit(e Effect) { o.effects = append(o.effects, e) }

func (o *outbox) say(notice tell.Saying, bad bool) { o.emit(Notice{notice, bad}) }

func (o *outbox) timer(name string, after time.Duration) {
	o.emit(effect.Timer{Name: name, After: after})
}

func (o *outbox) untimer(name string) { o.emit(effect.StopTimer(name)) }

// t looks a message up in the user's language.
func (o *outbox) t(key string, args ...string) string { return o.env.Teller().Say(key, args...) }

func refusal(err error) tell.Saying { return func(t tell.Teller) string { return t.Refusal(err) } }

// tickIn shows what came after d at most; nobody looks at a hidden page.
func (o *outbox) tickIn(d time.Duration) {
	at := o.env.Now().Add(d)
	if o.env.Hidden() || !o.tick.IsZero() && !at.Before(o.tick) {
		return
	}
	o.tick = at
	o.timer(TickTimer, d)
}

func (o *outbox) hello() { o.emit(effect.Get{Run: o.life, What: "info", URL: "informerscope/v1/info"}) }

// askAgain says hello after a while; nobody looks at a hidden page.
func (o *outbox) askAgain(d time.Duration) {
	if !o.env.Hidden() {
		o.timer(RetryTimer, d)
	}
}
