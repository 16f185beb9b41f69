package live

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/wasm/tell"
)

// Effect is something that the host must do.
type Effect any

type (
	// Get requests a URL. The host answers with [Got].
	Get struct {
		Run  int
		Gen  uint32
		What string
		URL  string
	}
	// Watch opens a watch. The host answers with [WatchOpened], [WatchFrame] and [WatchClosed].
	Watch struct {
		Run     int
		Gen     uint32
		URL     string
		Initial bool
		Chunked bool // use HTTP streaming instead of a WebSocket
	}
	// Cancel ends a list or a watch. If Gen is 0, it ends all of them.
	Cancel struct {
		Run int
		Gen uint32
	}
	// Timer asks for [Rang] after a delay, and replaces the timer of the same name. A negative delay cancels it.
	Timer struct {
		Name  string
		After time.Duration
	}
	// Notice shows a message above the page. If Text is nil, it removes the message.
	Notice struct {
		Text tell.Saying
		Bad  bool
	}
	// Clear empties the field whose data-act is Act.
	Clear struct{ Act string }
	// Download hands a file to the browser.
	Download struct{ File, Mime, Text string }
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

func (l *Live) emit(e Effect) { l.effects = append(l.effects, e) }

func (l *Live) say(notice tell.Saying, bad bool) { l.emit(Notice{notice, bad}) }

func (l *Live) timer(name string, after time.Duration) { l.emit(Timer{name, after}) }

func (l *Live) untimer(name string) { l.emit(Timer{name, -1}) }

// t looks a message up in the user's language.
func (l *Live) t(key string, args ...string) string { return l.env.Teller().Say(key, args...) }

func refusal(err error) tell.Saying { return func(t tell.Teller) string { return t.Refusal(err) } }
