package files

import (
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// A link may bring a scenario or a trace of its author's: by the address of its file, or whole, packed into
// the link. What another site has is fetched once the reader agrees, without telling it who asks.

type (
	// Fetch gets a file by its address, without the reader's token, and answers with FileRead or FileLost.
	Fetch struct {
		N               int
		Name, URL, Site string
	}
	// Unpack unpacks the text of a link, and its translation where there is one: deflate, in base64 for addresses; it
	// answers as Fetch does.
	Unpack struct {
		N           int
		Text, Prose string
	}
	// Beside gets the translation that may lie beside the file of a link, and answers with Translation. That there is
	// none is no fault.
	Beside struct{ From, Name, URL string }
	// Translation is that of the file that the link From brought; "" where there is none. Why says why it is not known
	// whether there is one.
	Translation struct{ From, Name, Text, Why string }
	// Agree says that the reader wants the file that another site has.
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

// Name is what the text of a link is called, and proseName its translation.
func (Unpack) Name() string { return "link.iq" }

const proseName = "link.zh.md"

func (Agree) do(ld *Loader) {
	if ld.foreign != "" {
		ld.fetch(ld.foreign)
	}
}

// Foreign is the address of a file that another site has, while the reader is asked; "" is none.
func (ld *Loader) Foreign() string { return ld.foreign }

// Missing reports whether the file that the link brings is not here yet.
func (ld *Loader) Missing() bool {
	return ld.Hash.FromLink() && (ld.File() == nil || ld.File().from != ld.Hash.Source())
}

// Bring gets the file of the link, or asks the reader first.
func (ld *Loader) Bring() {
	ld.SetHead(nil)
	*ld.file = nil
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

// SrcAddress is where the page is, and where the file of the link is.
func (ld *Loader) SrcAddress() (here, at *url.URL, err error) {
	here, err = url.Parse(ld.Env.Base)
	if err != nil {
		here = &url.URL{}
	}
	at, err = here.Parse(ld.Hash.Src)
	return here, at, err
}

// BesideIt asks, once, for the translation beside the scenario that the link brought from somewhere, where the reader
// reads it; and whoever edits the text, in any language, so that a new one does not take its place.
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
	if strings.HasPrefix(strings.TrimSpace(m.Text), "<") { // some hosts answer with a page of theirs for what is not there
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

// tellIn tells the file's lesson in the language of its translation, or says why that cannot be read.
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

// brought shows the file that the link brought.
func (ld *Loader) brought(f *File) {
	*ld.file = f
	f.from = ld.Hash.Source()
	ld.Say(nil, false)
	ld.tellIn(f, proseName)
	switch {
	case f.Lesson == nil:
		ld.Hash.Page, ld.Hash.Lesson = "trace", ""
	case ld.Has().Commands:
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

// Awaits reports whether the file of the link is on its way: there will be a picture that is not here yet.
func (ld *Loader) Awaits() bool {
	isHeldUp := ld.foreign != "" || ld.Bad
	return ld.Missing() && !ld.Has().Editor && !isHeldUp
}
