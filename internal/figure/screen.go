package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// The values of the option "screen".
const (
	Home = "home"
	Tour = "tour"

	// These happen in class. A post shows a card in their place.
	Start = "start"
	Live  = "live"
	Quiz  = "quiz"
)

var screens = []string{Home, Tour, Start, Live, Quiz}

// The link parameters that the block of a screen takes as options.
var (
	homeParameters = []string{"names", "sliders", "changes", "workers", "takes", "fail"}
	liveParameters = []string{"res", "ns", "selector"}
)

// lastStartStep is the last step of "Start here", as a link numbers it. A test compares it with the screen.
const lastStartStep = 12

// maxNamespace limits the name of a namespace, in characters.
const maxNamespace = 63

func parametersOf(screen string) []string {
	switch screen {
	case Home:
		return homeParameters
	case Live:
		return liveParameters
	}
	return nil
}

// screenWith returns the screen that has a link parameter, or "".
func screenWith(parameter string) string {
	for _, screen := range screens {
		if slices.Contains(parametersOf(screen), parameter) {
			return screen
		}
	}
	return ""
}

// Screen names a screen of the web app.
type Screen struct {
	Name       string
	Parameters map[string]string // of its link; Start has "from", which is the link's step
}

// Shown is a screen that its options have selected.
type Shown struct {
	Steps   []string // the ids of the preview's steps
	Preview func() *standalone.Doc
	Film    clipfile.Film
	Alt     string // the default is the sentence of the film's still
}

// BadParameter returns the error for an option of a screen. why is in the figure's language.
func BadParameter(name, value, why string) *Problem {
	return badOption(name, "screen.parameter", "value", shortened(value), "why", why)
}

// NotOneOf returns the error for an option whose value is not in a list.
func NotOneOf(option, value string, known []string) *Problem { return notOneOf(option, value, known) }

func (b *Block) screen() (*Screen, error) {
	s := &Screen{Name: strings.ToLower(b.Settings["screen"]), Parameters: map[string]string{}}
	if !slices.Contains(screens, s.Name) {
		return nil, notOneOf("screen", b.Settings["screen"], screens)
	}
	for _, name := range slices.Concat(homeParameters, liveParameters) {
		if owner := screenWith(name); owner == s.Name {
			s.Parameters[name] = b.Settings[name]
		} else if b.Settings[name] != "" {
			return nil, badOption(name, "screen.only", "screen", owner)
		}
	}
	// Only the tour has named steps, and only the start has a first step. Ignoring either option elsewhere would hide a mistake.
	step, from := b.Settings["step"], b.Settings["from"]
	switch {
	case step != "" && s.Name == Start:
		return nil, badOption("step", "screen.start-step")
	case step != "" && s.Name != Tour:
		return nil, badOption("step", "screen.only", "screen", Tour)
	case from != "" && s.Name == Start:
		n, err := strconv.Atoi(from)
		if err != nil || n < 0 || n > lastStartStep {
			return nil, badOption("from", "option.range", "value", shortened(from), "least", 0, "most", lastStartStep)
		}
		s.Parameters["from"] = strconv.Itoa(n)
	case from != "" && s.isInClass():
		return nil, badOption("from", "screen.only", "screen", Start)
	}
	return s, s.checkLive()
}

// checkLive checks the options of the Live view that need no cluster. Only the server knows its resources.
func (s *Screen) checkLive() error {
	ns, selector := s.Parameters["ns"], s.Parameters["selector"]
	hasOtherCharacters := strings.Trim(ns, "abcdefghijklmnopqrstuvwxyz0123456789-") != ""
	if hasOtherCharacters || strings.Trim(ns, "-") != ns || len(ns) > maxNamespace {
		return badOption("ns", "screen.namespace", "value", strconv.Quote(shortened(ns)))
	}
	if _, isValid := labelselector.Parse(selector); !isValid {
		return badOption("selector", "screen.selector", "value", strconv.Quote(shortened(selector)))
	}
	return nil
}

// isInClass reports whether the screen has no figure. s can be nil.
func (s *Screen) isInClass() bool {
	return s != nil && slices.Contains([]string{Start, Live, Quiz}, s.Name)
}

func (d *drafter) openScreen() error {
	if d.Source.Screen.isInClass() { // its card needs nothing from the host
		return nil
	}
	shown, err := d.host.Screen(*d.Source.Screen, d.Options)
	d.screen, d.out.Alt = &shown, cmp.Or(d.out.Alt, shown.Alt)
	return err
}

// screenImage draws a screen as a short clip. A PNG, and the image that stands for a preview, show one moment.
func (d *drafter) screenImage(o Options) (encoded, error) {
	f := d.screen.Film
	look := clipfile.Options{Format: o.Format, Lang: o.Lang, Theme: cmp.Or(o.Theme, light), Size: f.Low}
	switch o.Layout {
	case PhoneLayout:
		look.Size = f.Phone
	case "wide":
		look.Size = f.Wide
	}
	if !o.IsAnimation() {
		shapes, w, h, sentence := f.StillFrame(look)
		return d.encodePicture(film.Picture{Shapes: shapes, W: w, H: h, Title: f.Title, Desc: sentence}, o)
	}
	// A GIF counts in hundredths of a second. It has a frame at each end.
	fitsUpload := (f.Length / (MaxUploadFrames - 2)).Truncate(10*time.Millisecond) + 10*time.Millisecond
	look.Tick = max(animation.FrameTime, fitsUpload)
	job := clipfile.NewFilm(f, "", look)
	if o.Format != SVG {
		return d.encodeClip(&Clip{clipFrames{job}, job.W, job.H}, o)
	}
	var svg string
	for svg == "" && d.ctx.Err() == nil {
		svg, _, _, _ = job.Next()
	}
	return encoded{data: []byte(svg), w: job.W, h: job.H}, d.ctx.Err()
}

type clipFrames struct{ job *clipfile.Job }

func (c clipFrames) Next() (film.Picture, time.Duration, bool) {
	shapes, stays, ok := c.job.Frame()
	return film.Picture{Shapes: shapes, W: c.job.W, H: c.job.H}, stays, ok
}
