package player

import (
	"encoding/base64"
	"errors"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/live/watchtrace"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// MaxFile bounds what is read of a file, in bytes.
const MaxFile = watchtrace.MaxFile

// Bounds of a file that is opened, in bytes.
const (
	maxScript  = 1 << 20
	maxTrace   = MaxFile
	maxKeptFor = 2 << 20 // kept for a reload
)

// File is the reader's own file: a scenario or a recorded trace.
type File struct {
	Name, Text string
	Lesson     *scenarios.Lesson // nil of a trace
	rec        *trace.Recorder
	loaded     *input.Trace      // nil for a scenario
	watch      *input.Conversion // nil unless the trace was made from a watch
	announced  bool              // its notices have been shown
	Prose      string            // its translation, where there is one
	from       string            // what the link said that brought it; "" is the reader's own
	packs      int               // the number by which it was packed for a class; 0 is not
	packed     string            // its text, as links carry it; "" until then, and of a trace
}

// ReadFile reads a scenario, a trace or kubectl output. text holds the file's bytes, which may be
// compressed or UTF-16. If slow is not nil, it wraps them in a reader that yields to the browser. A
// scenario that does not parse is returned together with its error, so that it can be edited.
func ReadFile(name, text string, slow func(text string) io.Reader) (*File, error) {
	var r io.Reader = strings.NewReader(text)
	if slow != nil {
		r = slow(text)
	}
	in, err := input.Open(r, MaxFile)
	if err != nil {
		return nil, err
	}
	f := &File{Name: name, Text: text}
	if !in.IsText() {
		if err := f.readTrace(in); err != nil {
			return nil, err
		}
		return f, nil
	}
	if f.Text, err = in.Text(MaxFile + 1); err != nil {
		return nil, err
	}
	if !utf8.ValidString(f.Text) {
		return nil, &input.Message{Key: "input.encoding"}
	}
	f.Lesson, err = editor.Parse(name, f.Text)
	return f, err
}

// trace reports whether the file is a trace or was converted to one.
func (f *File) trace() bool { return f.rec != nil }

// HasComponents reports whether the file is a trace of several queues or informers. The web app opens
// such a trace in the recording viewer.
func (f *File) HasComponents() bool { return f.trace() && len(f.rec.Components()) > 1 }

// maxWarnings limits the scenario warnings shown when a file is opened.
const maxWarnings = 3

// showNotices says once what is missing from an opened file or was assumed, unless an error is shown.
func (p *Player) showNotices(f *File) {
	if f.announced || p.Bad && p.Notice() != "" {
		return
	}
	f.announced = true
	notices := func(t tell.Teller) string {
		var all []string
		if f.loaded != nil {
			for _, m := range f.loaded.Notices {
				all = append(all, inputMessage(m)(t))
			}
		} else if f.Lesson != nil {
			warnings := f.Lesson.Warnings(t.Lang)
			for _, w := range warnings[:min(len(warnings), maxWarnings)] {
				all = append(all, t.Say("input.warning", "line", strconv.Itoa(w.Line), "why", visible(w.Text)))
			}
		}
		return strings.Join(all, t.Say("play.between"))
	}
	if p.Tell(notices) != "" {
		p.say(notices, false)
	}
}

func inputMessage(m *input.Message) tell.Saying {
	return func(t tell.Teller) string { return visible(t.Say(m.Key, m.Args...)) }
}

// prose reports whether it is a translation, by its name.
func (f *File) prose() bool { return strings.HasSuffix(f.Name, "."+editor.Language+".md") }

type (
	// FileChosen says that the reader chose a file of so many bytes.
	FileChosen struct {
		Name string
		Size int
	}
	// FileReading says how much of a file was read, in percent; N is that of Read.
	FileReading struct {
		N       int
		Name    string
		Percent int
	}
	// FileRead brings a file that was read, or why not.
	FileRead struct {
		N    int
		Name string
		File *File
		Err  error
	}
	// FileLost says why a file could not be had at all.
	FileLost struct {
		Name, Why string
		Site      string // whose server was asked for it; "" is the reader's own file
		Shut      bool   // the server answers, and does not say that pages of other sites may read it
		Barred    bool   // the page itself may ask no other site
		Cut       bool   // it came in a link, and breaks off behind Read
		Read      string
	}
)

func (m FileChosen) do(p *Player) {
	most := maxTrace
	if strings.HasSuffix(m.Name, ".iq") || strings.HasSuffix(m.Name, ".txt") {
		most = maxScript
	}
	if m.Size > most {
		p.say(tell.Message("file.large", "file", visible(m.Name), "size", tell.Bytes(m.Size), "max", tell.Bytes(most)), true)
		return
	}
	p.reading++
	p.emit(Read{p.reading})
}

func (m FileReading) do(p *Player) {
	if m.N == p.reading {
		p.say(tell.Message("file.reading", "file", visible(m.Name), "percent", strconv.Itoa(m.Percent)), false)
	}
}

func (m FileLost) do(p *Player) {
	key := "file.unread"
	switch {
	case m.Cut && strings.TrimSpace(m.Read) == "":
		key = "link.damaged"
	case m.Cut:
		lines := strings.Split(strings.TrimRight(m.Read, " \t\r\n"), "\n")
		p.say(tell.Message("link.cut", "line", strconv.Itoa(len(lines)), "text", visible(middle(lines[len(lines)-1], maxShown))), true)
		return
	case m.Barred:
		key = "file.barred"
	case m.Shut:
		key = "file.shut"
	case m.Site != "":
		key = "file.unfetched"
	}
	p.say(tell.Message(key, "file", visible(m.Name), "why", m.Why, "site", visible(m.Site)), true)
}

// do shows a file that was read, or says why not; of several the one that was opened last.
func (m FileRead) do(p *Player) {
	if m.N != p.reading {
		return
	}
	p.reading++ // what it told is over
	if m.N != 0 && m.N == p.host.loads {
		defer p.tellLoaded(m.Err)
		if m.Err != nil {
			return
		}
	}
	if p.edited(m.File, m.N) {
		return
	}
	if f := m.File; f != nil && f.prose() && p.OwnFile() && p.File != nil && p.File.Lesson != nil {
		p.say(nil, false)
		p.File.Prose = f.Text
		p.tellIn(p.File, m.Name)
		return
	}
	err := m.Err
	if err == nil && m.File.Lesson != nil {
		_, err = NewLesson(m.File.Lesson, "", 0)
	}
	if known := (*input.Message)(nil); errors.As(err, &known) {
		p.say(tell.Message("file.bad", "file", visible(m.Name), "why", inputMessage(known)), true)
		return
	}
	if err != nil {
		p.say(tell.Message("file.bad", "file", visible(m.Name), "why", refusal(err)), true)
		p.Reference = errors.As(err, new(*scenarios.Error)) && !strings.HasSuffix(m.Name, ".jsonl") && !strings.HasSuffix(m.Name, ".ndjson")
		return
	}
	if p.Hash.fromLink() && m.N == p.brings {
		p.brought(m.File)
		p.showNotices(m.File)
		return
	}
	p.File = m.File
	if m.N != 0 && m.N == p.restores {
		if p.OwnFile() {
			p.staged().open()
		}
		return
	}
	keep := Keep{Name: fileKey, Tab: true}
	if len(m.File.Text) <= maxKeptFor {
		keep.Text = m.File.Name + "\n" + m.File.Text
		if !utf8.ValidString(m.File.Text) {
			keep.Text = m.File.Name + "\n" + binaryPrefix + base64.StdEncoding.EncodeToString([]byte(m.File.Text))
		}
	}
	p.emit(keep)
	h := p.Hash.elsewhere()
	if p.opensAsChanges(m.File) {
		h.Page, h.Viewer.Source = changesPage, "file"
		p.say(nil, false)
		p.visit(h)
		return
	}
	h.Page, h.File = "trace", true
	if m.File.Lesson != nil {
		h.Page, h.Lesson = "lesson", m.File.Lesson.ID
	}
	p.leave()
	p.Head = nil
	p.Hash.Page = "home" // it is opened anew, even under the same name
	p.opening = true
	p.visit(h)
}

const fileKey = "informerscope.file"

// binaryPrefix marks a stored file as base64, because browser storage holds only text.
const binaryPrefix = "base64:"

// keptFile is the file that a link speaks of: the one open now, or before a reload.
func (p *Player) keptFile() *File {
	if p.File != nil {
		p.showNotices(p.File)
		return p.File
	}
	name, text, ok := strings.Cut(p.kept(fileKey), "\n")
	if !ok {
		return nil
	}
	if encoded, ok := strings.CutPrefix(text, binaryPrefix); ok {
		data, err := base64.StdEncoding.DecodeString(encoded)
		if err != nil {
			return nil
		}
		text = string(data)
	}
	f, err := ReadFile(name, text, nil)
	if errors.Is(err, ErrConvert) && !p.restoring() {
		p.restores = p.convert(name, text)
	}
	if err != nil {
		return nil
	}
	p.File = f
	p.showNotices(f)
	return f
}

// noFile goes home when the link's file is not here.
func (p *Player) noFile() {
	p.say(tell.Message("file.gone"), true)
	p.Hash = Hash{Page: "home", Lang: p.Hash.Lang, Theme: p.Hash.Theme}
	p.opening = false
}
