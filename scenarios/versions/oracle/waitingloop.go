package oracle

import (
	"reflect"
	"strings"
	"sync"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
)

// waitingLoop observes and pauses the goroutine of client-go's delaying queue. It is that queue's clock
// and heartbeat: the goroutine calls the heartbeat's C each time it enters its select.
type waitingLoop struct {
	*armedClock
	beats   chan time.Time
	proceed chan struct{} // lets a paused loop enter its select
	stopped chan struct{}

	nextReadyAt *armedTimer // only the loop uses this field

	lock    sync.Mutex
	field   reflect.Value // waitingForAddCh in the queue's struct
	channel reflect.Value // its value
	paused  bool
	sent    bool // the channel has had an entry since the loop last woke
	beaten  bool // likewise for the heartbeat
	nudged  bool // the next call of C does not follow a real wake-up
	woke    string
}

func newWaitingLoop(c *armedClock) *waitingLoop {
	return &waitingLoop{armedClock: c, beats: make(chan time.Time, 1), proceed: make(chan struct{}), stopped: make(chan struct{}), nudged: true, woke: "none"}
}

// attach finds the channel of the delaying queue that uses this clock.
func (w *waitingLoop) attach(delaying any) {
	w.lock.Lock()
	defer w.lock.Unlock()
	w.field = field(reflect.ValueOf(delaying).Elem(), "waitingForAddCh")
	w.channel = reflect.ValueOf(w.field.Interface())
}

// NewTicker starts the heartbeat with the period that client-go asks for.
func (w *waitingLoop) NewTicker(period time.Duration) clock.Ticker {
	go func() {
		time.Sleep(time.Nanosecond) // the scenario's clock starts then; see sampleFirst
		for {
			select {
			case <-w.stopped:
				return
			case <-time.After(period):
				w.beat()
			}
		}
	}()
	return w
}

func (w *waitingLoop) beat() {
	w.lock.Lock()
	defer w.lock.Unlock()
	w.beaten = true
	if len(w.beats) == 0 {
		w.beats <- time.Now()
	}
}

// Stop ends the heartbeat.
func (w *waitingLoop) Stop() { close(w.stopped) }

// C returns the heartbeat's channel, after any pause. A pause can leave several cases of the select ready.
// Go would pick any of them, so C disables all but the one that the simulator picks.
func (w *waitingLoop) C() <-chan time.Time {
	timer := w.nextReadyAt
	w.nextReadyAt = nil
	if paused := w.noteWake(); !paused {
		return w.beats
	}
	select {
	case <-w.stopped:
		w.field.SetZero()
		return nil
	case <-w.proceed:
	}
	hasEntries := w.channel.Len() > 0
	timerFired := timer != nil && !timer.due.After(time.Now())
	if hasEntries && timer != nil {
		timer.Stop() // the next iteration sets a new timer
	}
	if hasEntries || timerFired {
		return nil
	}
	return w.beats
}

// NewTimer notes the timer of the select that follows.
func (w *waitingLoop) NewTimer(d time.Duration) clock.Timer {
	w.nextReadyAt = w.armedClock.NewTimer(d).(*armedTimer)
	return w.nextReadyAt
}

// noteWake records which case the loop has just taken, and reports whether the loop has to pause.
func (w *waitingLoop) noteWake() (paused bool) {
	w.lock.Lock()
	defer w.lock.Unlock()
	switch {
	case w.nudged:
		w.nudged = false
	case w.sent && w.channel.Len() == 0:
		w.woke, w.sent = "channel", false
	case w.beaten && len(w.beats) == 0:
		w.woke, w.beaten = "heartbeat", false
	default:
		w.woke = "timer"
	}
	return w.paused
}

// pause makes an idle loop leave its select, and keeps it from entering the next one.
func (w *waitingLoop) pause() {
	w.lock.Lock()
	if !w.paused {
		w.paused, w.nudged = true, true
		w.beats <- time.Now()
	}
	w.lock.Unlock()
	synctest.Wait()
}

// resume lets a paused loop run, for one iteration if once is set.
func (w *waitingLoop) resume(once bool) {
	w.lock.Lock()
	wasPaused := w.paused
	w.paused = wasPaused && once
	w.lock.Unlock()
	if wasPaused {
		w.proceed <- struct{}{}
	}
	synctest.Wait()
}

// beforeSend keeps the next entry in the channel until the scenario lets the loop run.
func (w *waitingLoop) beforeSend() {
	w.pause()
	if w.channel.Len() == w.channel.Cap() {
		w.resume(true)
	}
	w.lock.Lock()
	defer w.lock.Unlock()
	w.sent = true
}

func (w *waitingLoop) isPaused() bool {
	if w == nil {
		return false
	}
	w.lock.Lock()
	defer w.lock.Unlock()
	return w.paused
}

// schedule does what the driver asks of the loop: pause, once or resume.
func (h *heap) schedule(action string) {
	switch {
	case h.ShuttingDown():
	case action == "pause":
		h.loop.pause()
	default:
		h.loop.resume(action == "once")
	}
}

// loopView prints "woke" or "chan". It returns false unless the scenario has channels.
func (h *heap) loopView(name string, keys *keys) (string, bool) {
	if h.loop == nil {
		return "", false
	}
	h.loop.lock.Lock()
	defer h.loop.lock.Unlock()
	if name == "woke" {
		return h.loop.woke, true
	}
	var out []string
	for _, e := range h.entries[len(h.entries)-h.loop.channel.Len():] {
		out = append(out, keys.name(h.key(e))+"@"+h.due(e).String())
	}
	return "[" + strings.Join(out, " ") + "]", true
}
