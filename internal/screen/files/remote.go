package files

import (
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// A link can contain a file or its URL. A file on another site is fetched anonymously, and only if the user agrees.

type (
	// Fetch downloads a file without the user's token. The shell responds with FileRead or FileLost.
	Fetch struct {
		N               int
		Name, URL, Site string
	}
	// Unpack decodes a link's text and translation (DEFLATE, base64url). The shell responds as it does to Fetch.
	Unpack struct {
		N           int
		Text, Prose string
	}
	// Beside downloads the optional translation next to a link's file. The shell responds with Translation.
	Beside struct{ From, Name, URL string }
	// Translation belongs to the file at From. Text is "" if there is none, and Why is set if the request failed.
	Translation struct{ From, Name, Text, Why string }
	// Agree reports that the user allows the download from another site.
	Agree struct{}
)

func (e Fetch) String() string { return "fetch " + e.URL }

func (e Unpack) String() string {
	if e.Prose != "" {
		return "unpack " + route.Short(e.Text) + " and " + route.Short(e.Prose)
	}
	return "unpack " + route.Short(e.Text)
}

func (e Beside) String() string { return "fetch beside " + e.URL }

// Name returns the file name for a link's text.
func (Unpack) Name() string { return "link.iq" }

const proseName = "link.zh.md"

func (Agree) do(ld *Loader) {
	if ld.foreign != "" {
		ld.fetch(ld.foreign)
	}
}

// Foreign returns the URL of a file on another site while the user is asked about it, or "".
func (ld *Loader) Foreign() string { return ld.foreign }

// Missing reports whether the link's file has not loaded yet.
func (ld *Loader) Missing() bool {
	return ld.Hash.FromLink() && (ld.File() == nil || ld.File().from != ld.Hash.Source())
}

// Bring loads the link's file. If the file is on another site, it asks the user first.
func (ld *Loader) Bring() {
	ld.SetHead(nil)
	ld.file = nil
	ld.foreign = ""
	ld.asked = ""
	ld.reading++
	ld.brings = ld.reading
	if ld.Hash.Packed != "" {
		ld.Emit(Unpack{ld.reading, ld.Hash.Packed, ld.Hash.Prose})
		return
	}
	here, at, err := ld.SrcAddress()
	switch {
	case err != nil || !slices.Contains([]string{"https", "http", here.Scheme}, at.Scheme) || at.User != nil:
		ld.Say(tell.Message("file.address", "address", text.Visible(tell.Middle(ld.Hash.Src, screen.MaxShown))), true)
	case at.Scheme == here.Scheme && at.Host == here.Host:
		ld.fetch(at.String())
	default:
		ld.foreign = at.String()
		ld.Say(tell.Message("file.foreign", "file", text.Visible(tell.Middle(path.Base(at.Path), screen.MaxShown)), "site", text.Visible(at.Host)), false)
	}
}

// SrcAddress returns the URLs of the app and of the link's file.
func (ld *Loader) SrcAddress() (here, at *url.URL, err error) {
	here, err = url.Parse(ld.Env.Base)
	if err != nil {
		here = &url.URL{}
	}
	at, err = here.Parse(ld.Hash.Src)
	return here, at, err
}

// BesideIt requests the translation next to the link's scenario once, if the user reads that language. The editor needs
// it in any language, so that a new translation does not replace it.
func (ld *Loader) BesideIt() {
	from := ld.Hash.Src
	edits := ld.Has().Editor && ld.Editor.Origin() == from
	isOpen := !ld.Has().Editor && ld.hasScenario() && ld.File().from == from
	isNeeded := edits || isOpen && ld.Lang() == screen.Translation
	if from == "" || !isNeeded || ld.asked == from {
		return
	}
	ld.asked = from
	_, at, err := ld.SrcAddress()
	if name, ok := strings.CutSuffix(path.Base(at.Path), ".iq"); err == nil && ok {
		beside := *at
		name += "." + screen.Translation + ".md"
		beside.Path, beside.RawPath = path.Join(path.Dir(at.Path), name), ""
		if edits {
			ld.Editor.AwaitTranslation(from)
		}
		ld.Emit(Beside{from, name, beside.String()})
	}
}

func (m Translation) do(ld *Loader) {
	if strings.HasPrefix(strings.TrimSpace(m.Text), "<") { // some hosts serve an HTML page for a missing file
		m.Text = ""
	}
	f := ld.File()
	edits := ld.Editor.TakeTranslation(m)
	isOpen := ld.Hash.Src == m.From && f != nil && f.from == m.From
	reads := !ld.Has().Editor && isOpen && m.Text != ""
	ld.Quiet = !edits && !reads

	if reads {
		f.Prose = m.Text
		ld.tellIn(f, m.Name)
	}
}

// tellIn applies the file's translation to its lesson, or shows the error.
func (ld *Loader) tellIn(f *File, name string) {
	if f.Lesson == nil || f.Prose == "" {
		return
	}
	if err := f.Lesson.Translate("", screen.Translation, f.Prose); err != nil {
		ld.Say(tell.Message("file.bad", "file", text.Visible(name), "why", screen.Refusal(err)), true)
	}
	ld.Canvas.Forget()
}

func (ld *Loader) fetch(address string) {
	ld.foreign = ""
	name := path.Base(strings.SplitN(address, "?", 2)[0])
	ld.Say(tell.Message("file.coming", "file", text.Visible(name)), false)
	site := ""
	if at, err := url.Parse(address); err == nil {
		site = at.Host
	}
	ld.Emit(Fetch{ld.reading, name, address, site})
}

// brought opens the link's file.
func (ld *Loader) brought(f *File) {
	ld.file = f
	f.from = ld.Hash.Source()
	ld.Say(nil, false)
	ld.tellIn(f, proseName)
	switch {
	case f.Lesson == nil:
		ld.Hash.Page, ld.Hash.Lesson = "trace", ""
	case ld.Has().Commands, ld.Hash.Page == route.HandoutPage:
		ld.Hash.Lesson = f.Lesson.ID
	default:
		ld.Hash.Page, ld.Hash.Lesson = "lesson", f.Lesson.ID
	}
	ld.ResolveStepIDs(f.Lesson)
	ld.Reopen()
	ld.Transport.TakeSpeed()
	if ld.Hash.Turn != "" && ld.Head() != nil {
		ld.Send(stage.OpenDetour{Turn: ld.Hash.Turn})
	}
	ld.Transport.StandAt()
	ld.Transport.Autoplay()
	ld.BesideIt()
}

// Awaits reports whether the link's file is loading, so that a diagram will follow.
func (ld *Loader) Awaits() bool {
	isHeldUp := ld.foreign != "" || ld.Bad
	return ld.Missing() && !ld.Has().Editor && !isHeldUp
}
