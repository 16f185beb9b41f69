package replayer

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// firstLength is the length of the stretch that is selected when the form opens.
const firstLength = 10 * time.Second

// clipForm is the form that saves a stretch.
type clipForm struct {
	isOpen      bool
	wasRendered bool // since it was opened
	from, to    time.Duration
	typed       [2]string // from and to, as their fields have them
	noSentence  bool

	job    *clipfile.Job // nil unless a file is being made
	number int           // of the job's effect.Shoot
	result tell.Saying
}

type (
	// ToggleClip opens or closes the form.
	ToggleClip struct{}
	// Saved says that the effect.Shoot with the number N has ended. Why is "" if the file was saved.
	Saved struct {
		N   int
		Why string
	}

	typeEdge struct {
		edge int
		text string
	}
	toggleNames    struct{}
	toggleSentence struct{}
	save           struct{ format string }
	cancel         struct{}
)

// IsClipping reports whether the form is open.
func (c *Controls) IsClipping() bool { return c.clip.isOpen }

func (c *Controls) updateClip(msg screen.Msg) bool {
	f := &c.clip
	switch m := msg.(type) {
	case ToggleClip:
		if f.isOpen {
			c.Close()
			c.app.Emit(effect.Focus{})
		} else {
			c.openClip()
			c.app.Emit(effect.Focus{ID: formID})
		}
	case typeEdge:
		f.typed[m.edge] = m.text
		f.read()
	case toggleNames:
		c.Anonymise, f.result = !c.Anonymise, nil
	case toggleSentence:
		f.noSentence, f.result = !f.noSentence, nil
	case save:
		c.save(m.format)
	case cancel:
		c.cancel()
	case Saved:
		if f.job == nil || m.N != f.number {
			return false
		}
		f.job, f.result = nil, tell.Verbatim(f.job.Outcome(m.Why))
	default:
		return false
	}
	return true
}

// openClip selects the last burst of the Live view's events. In other traces, it selects a stretch from the playhead,
// or near the end, the last stretch.
func (c *Controls) openClip() {
	c.Player.Pause()
	start, end := c.Player.Span()
	from := max(start, min(c.Player.Now(), end-firstLength))
	c.clip.isOpen, c.clip.wasRendered = true, false
	c.clip.choose(from, min(from+firstLength, end))
	if !c.Player.Source().IsFromLive() {
		return
	}
	if from, to, found := c.Player.Burst(); found {
		c.clip.choose(from, to)
	}
}

// Close closes the form, and cancels the file that is being made.
func (c *Controls) Close() {
	c.cancel()
	c.clip.isOpen = false
}

func (c *Controls) cancel() {
	if f := &c.clip; f.job != nil {
		c.app.Emit(effect.EndShoot{N: f.number})
		f.job, f.result = nil, tell.Message("film.stopped")
	}
}

func (f *clipForm) choose(from, to time.Duration) {
	f.from, f.to, f.result = from, to, nil
	f.typed = [2]string{fieldText(from), fieldText(to)}
}

// fieldText includes the unit, because the fields have no label for it.
func fieldText(at time.Duration) string { return at.Truncate(time.Millisecond).String() }

// read takes the selection from the fields, and reports whether both hold a time. A bare number is in seconds.
func (f *clipForm) read() bool {
	f.result = nil
	for i, edge := range []*time.Duration{&f.from, &f.to} {
		typed := f.typed[i]
		if typed == fieldText(*edge) {
			continue
		}
		at, err := clipfile.ReadTime(typed)
		if err != nil || at < 0 {
			return false
		}
		*edge = at
	}
	return true
}

// anchorFor returns the edge that stays in a drag from a time. Away from the edges, a drag starts a new selection.
func (f *clipForm) anchorFor(at, grip time.Duration) time.Duration {
	toStart, toEnd := (at - f.from).Abs(), (at - f.to).Abs()
	switch {
	case min(toStart, toEnd) > grip:
		return at
	case toStart < toEnd:
		return f.to
	}
	return f.from
}

func (c *Controls) save(format string) {
	f := &c.clip
	if f.job != nil {
		return
	}
	if !f.read() {
		f.result = tell.Message("replayer.badTime")
		return
	}
	c.Player.Pause()
	player := c.Player
	if c.Anonymise {
		player = c.anonymised()
	}
	job, err := clipfile.New(player, f.from, f.to, c.clipOptions(format))
	if err != nil {
		f.result = func(t tell.Teller) string { return clipfile.Problem(err, t.Lang) }
		return
	}
	job.File = "informerscope-clip." + format
	c.app.Runs++
	f.job, f.number = job, -c.app.Runs // Share uses positive numbers
	c.app.Emit(effect.Shoot{N: f.number, Kind: format, File: job.File, W: job.W, H: job.H, Next: job.Next})
}

func (c *Controls) clipOptions(format string) clipfile.Options {
	o := clipfile.Options{Format: format, Lang: c.app.Lang(), Theme: c.app.PictureTheme(), NoSentence: c.clip.noSentence, Note: c.app.T("clip.simulated")}
	if format == clipfile.HTML {
		o.Theme = screen.OrAuto(c.app.Hash.Theme)
	} else if c.app.Layout() == "phone" && !c.app.Sideways() {
		o.Size = clipfile.Phone
	}
	return o
}

// anonymised returns a player of a copy that has pseudonyms. It has no Source.Like, which knows the real owners.
func (c *Controls) anonymised() *replay.Player {
	names := follow.NewPseudonyms(c.kind)
	return c.Player.Renamed(c.Player.Source().Analysis.Rec.Rewrite(names.Text), names.Text)
}
