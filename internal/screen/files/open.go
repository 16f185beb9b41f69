// Package files opens the user's scenarios and traces: from disk, from a URL, or from the link itself.
package files

import (
	"encoding/base64"
	"errors"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// Loader reads files, and opens them on the right screen.
type Loader struct {
	*stage.Stage
	Editor Editor
	// KeepPlace gives a link the place in a class plan from which it is opened.
	KeepPlace func(*route.Hash)

	file    *File
	foreign string      // the URL of a file on another site, while the user is asked about it
	asked   string      // the URL of the scenario whose translation was requested
	loaded  func(error) // see Load

	// Each reading of a file has a number, and only the latest one counts.
	reading  int
	brings   int // reads the link's file
	restores int // converts the file from before a reload
	loads    int // converts the text of Load
}

// Editor takes the scenarios that arrive while it is open.
type Editor interface {
	// TakeScenario takes a file, even if it has errors. isLinked is true for the link's own file.
	TakeScenario(f *File, isLinked bool)
	TakeProse(text string)
	// Origin returns where the edited text came from.
	Origin() string
	AwaitTranslation(from string)
	// TakeTranslation reports whether the editor was waiting for the translation.
	TakeTranslation(Translation) bool
}

// Close asks the router to end the open screen, because a file replaces it.
type Close struct{}

// File returns the open file, or nil.
func (ld *Loader) File() *File { return ld.file }

func (ld *Loader) hasScenario() bool { return ld.File() != nil && ld.File().Lesson != nil }

// Update handles a message of this package, and reports whether msg is one.
func (ld *Loader) Update(msg screen.Msg) bool {
	m, ok := msg.(interface{ do(*Loader) })
	if ok {
		m.do(ld)
	}
	return ok
}

// Load opens a text as a file. If it returns ErrConvert, it calls done after the conversion.
func (ld *Loader) Load(name, text string, done func(error)) error {
	f, err := ReadFile(name, text, nil)
	if errors.Is(err, ErrConvert) {
		ld.loads = ld.Convert(name, text)
		ld.loaded = done
	}
	if err != nil {
		return err
	}
	ld.Quiet = false
	ld.reading++
	FileRead{N: ld.reading, Name: name, File: f}.do(ld)
	return nil
}

// edit gives the file of reading n to an open editor, and reports whether it belongs there.
func (ld *Loader) edit(f *File, n int) bool {
	isScript := f != nil && !f.IsTrace() && len(f.Text) <= MaxScript
	if !ld.Has().Editor || !isScript {
		return false
	}
	ld.Say(nil, false)
	if f.isProse() && n != ld.brings {
		ld.Editor.TakeProse(f.Text)
		return true
	}
	ld.Editor.TakeScenario(f, ld.Hash.FromLink() && n == ld.brings)
	ld.BesideIt()
	return true
}

// FileChosen reports that the user chose a file. Size is in bytes.
type FileChosen struct {
	Name string
	Size int
}

func (m FileChosen) do(ld *Loader) {
	most := MaxFile
	if strings.HasSuffix(m.Name, ".iq") || strings.HasSuffix(m.Name, ".txt") {
		most = MaxScript
	}
	if m.Size > most {
		ld.Say(tell.Message("file.large", "file", text.Visible(m.Name), "size", tell.Bytes(m.Size), "max", tell.Bytes(most)), true)
		return
	}
	ld.reading++
	ld.Emit(effect.Read{N: ld.reading})
}

// FileReading reports the progress of the effect.Read with the same N.
type FileReading struct {
	N       int
	Name    string
	Percent int
}

func (m FileReading) do(ld *Loader) {
	if m.N == ld.reading {
		ld.Say(tell.Message("file.reading", "file", text.Visible(m.Name), "percent", strconv.Itoa(m.Percent)), false)
	}
}

// FileRead is the result of reading a file.
type FileRead struct {
	N    int
	Name string
	File *File
	Err  error
}

// do opens the file, or shows its error. It ignores all but the latest reading.
func (m FileRead) do(ld *Loader) {
	if m.N != ld.reading {
		return
	}
	ld.reading++ // ignore late progress messages
	if m.N != 0 && m.N == ld.loads {
		defer ld.loaded(m.Err)
		if m.Err != nil {
			return
		}
	}
	isLinked := ld.Hash.FromLink() && m.N == ld.brings
	// Neither a link nor a host page may replace the plan that the teacher has stored.
	isChosen := !isLinked && !ld.Hash.Embed
	if isChosen && m.File != nil && ld.isPlan(m.File, m.Err) {
		ld.Send(PlanChosen{Name: m.File.Name, Text: m.File.Text})
		return
	}
	isForEditing := isLinked && ld.Has().Editor
	if m.File != nil && m.File.load != nil && !isForEditing {
		ld.openLoad(*m.File.load, isLinked)
		return
	}
	if ld.edit(m.File, m.N) {
		return
	}
	showsOwnScenario := ld.OwnFile() && ld.hasScenario()
	if showsOwnScenario && m.File != nil && m.File.isProse() {
		ld.Say(nil, false)
		ld.File().Prose = m.File.Text
		ld.tellIn(ld.File(), m.Name)
		return
	}
	err := m.Err
	if err == nil && m.File.Lesson != nil {
		_, err = stage.NewLesson(m.File.Lesson, "", 0)
	}
	if err != nil {
		ld.refuse(m.Name, err)
		return
	}
	if isLinked {
		ld.brought(m.File)
		ld.showNotices(m.File)
		return
	}
	ld.file = m.File
	if m.N != 0 && m.N == ld.restores {
		if ld.OwnFile() {
			ld.Reopen()
		}
		return
	}
	keep := effect.Keep{Name: fileKey, Tab: true}
	if len(m.File.Text) <= maxKeptFor {
		keep.Text = m.File.Name + "\n" + m.File.Text
		if !utf8.ValidString(m.File.Text) {
			keep.Text = m.File.Name + "\n" + binaryPrefix + base64.StdEncoding.EncodeToString([]byte(m.File.Text))
		}
	}
	ld.Emit(keep)
	h := ld.Hash.Elsewhere()
	if ld.opensAsChanges(m.File) {
		h.Page = link.ChangesPage
		h.Viewer.Source = "file"
		ld.Say(nil, false)
		ld.Visit(h)
		return
	}
	h.Page = "trace"
	h.File = true
	if m.File.Lesson != nil {
		h.Page, h.Lesson = "lesson", m.File.Lesson.ID
	}
	ld.KeepPlace(&h)
	ld.Send(Close{})
	ld.SetHead(nil)
	ld.Hash.Page = "home" // it is opened anew, even under the same name
	ld.Opening = true
	ld.Visit(h)
}

// refuse says why a file cannot be opened.
func (ld *Loader) refuse(name string, err error) {
	why := screen.Refusal(err)
	if known := (*input.Message)(nil); errors.As(err, &known) {
		why = inputMessage(known)
	}
	if invalid := (*loadError)(nil); errors.As(err, &invalid) {
		why = LoadProblem(invalid.problem)
	}
	ld.Say(tell.Message("file.bad", "file", text.Visible(name), "why", why), true)
	ld.Reference = errors.As(err, new(*scenarios.Error)) && !strings.HasSuffix(name, ".jsonl") && !strings.HasSuffix(name, ".ndjson")
}

// FileLost reports that a file's contents could not be loaded.
type FileLost struct {
	Name, Why string
	Site      string // the file's host, or "" for a local file
	Shut      bool   // the server responds, but does not allow cross-origin requests
	Barred    bool   // the app's own policy forbids requests to other sites
	Cut       bool   // the link's text is truncated after Read
	Read      string
}

func (m FileLost) do(ld *Loader) {
	key := "file.unread"
	switch {
	case m.Cut && strings.TrimSpace(m.Read) == "":
		key = "link.damaged"
	case m.Cut:
		lines := strings.Split(strings.TrimRight(m.Read, " \t\r\n"), "\n")
		ld.Say(tell.Message("link.cut", "line", strconv.Itoa(len(lines)), "text", text.Visible(tell.Middle(lines[len(lines)-1], screen.MaxShown))), true)
		return
	case m.Barred:
		key = "file.barred"
	case m.Shut:
		key = "file.shut"
	case m.Site != "":
		key = "file.unfetched"
	}
	ld.Say(tell.Message(key, "file", text.Visible(m.Name), "why", m.Why, "site", text.Visible(m.Site)), true)
}

const fileKey = "informerscope.file"

// binaryPrefix marks a stored file as base64, because browser storage holds only text.
const binaryPrefix = "base64:"

// KeptFile returns the open file, or restores the file from before a reload. It returns nil if there is none.
func (ld *Loader) KeptFile() *File {
	if ld.File() != nil {
		ld.showNotices(ld.File())
		return ld.File()
	}
	name, text, ok := strings.Cut(ld.Kept(fileKey), "\n")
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
	if errors.Is(err, ErrConvert) && !ld.Restoring() {
		ld.restores = ld.Convert(name, text)
	}
	if err != nil {
		return nil
	}
	ld.file = f
	ld.showNotices(f)
	return f
}

// NoFile reports that the link's file is missing, and returns to the home page.
func (ld *Loader) NoFile() {
	ld.Say(tell.Message("file.gone"), true)
	ld.Hash = route.Hash{Page: "home", Lang: ld.Hash.Lang, Theme: ld.Hash.Theme}
	ld.Opening = false
}

// FindLesson returns the link's lesson, which is built in or in the user's file, or nil.
func (ld *Loader) FindLesson() *scenarios.Lesson {
	if !ld.Hash.File {
		return route.BuiltIn(ld.Hash.Lesson)
	}
	if f := ld.KeptFile(); f != nil && f.Lesson != nil && f.Lesson.ID == ld.Hash.Lesson {
		return f.Lesson
	}
	return nil
}

// opensAsChanges reports whether a file that the user chose opens on the "Who changes what" screen.
func (ld *Loader) opensAsChanges(f *File) bool {
	if !f.IsWatch() || f.watch.Diagram {
		return false
	}
	return f.watch.Saved || f.watch.Findings > 0 || ld.Hash.Page == link.ChangesPage
}

// Chooser is the button that opens a file; a file can also be dropped on the page.
func (ld *Loader) Chooser() *dom.Node {
	return dom.Label().Class("file").Body(
		dom.Text(ld.T("file.open")),
		dom.Input().Type("file").DataSet("act", "open").Attr("accept", ".iq,.md,.jsonl,.ndjson,.json,.yaml,.yml,.gz,.zip,.tar,.tgz,.kyaml,.txt").OnChange(func(e dom.Event) dom.Msg {
			if files := e.Source.Get("files"); files.Get("length").Int() > 0 {
				ld.Shell.ChooseFile(files.Index(0))
				e.Source.Set("value", "")
			}
			return dom.Redraw{}
		}),
	)
}

// LacksLinkedFile reports whether the link names a scenario or trace that has not loaded, so there is nothing to show.
func (ld *Loader) LacksLinkedFile() bool {
	isMissing := ld.Hash.FromLink() && ld.File() == nil
	showsFile := ld.Hash.Stage() && !ld.Has().Editor && !ld.Has().Commands
	return isMissing && showsFile && ld.Loop.Panel() == nil
}
