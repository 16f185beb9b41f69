package diagnosis

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"path"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/dump"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer"
	"github.com/informerscope/informerscope/internal/ui/link"
)

const (
	// headSize is how much of a file identifies it.
	headSize = 64 << 10
	// splitAbove is the size from which a file is offered in parts.
	splitAbove = 64 << 20
	// chunkSize is the most bytes that the viewer gets between two turns.
	chunkSize = 256 << 10
	// maxKept limits the objects that are kept for a cut of a watch, in bytes.
	maxKept = watchtrace.MaxFile
)

// readFiles reads the files of a message. It returns the rest of the work, or nil for other messages.
func (a *App) readFiles(m Msg, r *Reply) (finish func()) {
	switch {
	case m.Action == "read":
		return a.read(m)
	case m.Action == "sample":
		return a.readSample(m)
	case m.Action == "standalone":
		return a.readStandaloneAssets(m)
	case m.Action == "report":
		return a.readReportFiles(m)
	case m.Action == "identify" && len(m.Files) == 1:
		r.Used = canOpen(m.Files[0])
	case m.Action == "convert" && len(m.Files) == 1:
		var converted bytes.Buffer
		about, _ := json.Marshal(input.Convert(&converted, m.Files[0].reader(), watchtrace.MaxFile)) // it has only strings and numbers
		r.Used, r.Value, r.Data = true, string(about), converted.Bytes()
	default:
		return nil
	}
	return func() {}
}

// canOpen reports whether a file is an archive, a recording or a watch. The lessons program takes the rest.
func canOpen(f File) bool {
	head, _ := io.ReadAll(io.LimitReader(f.reader(), headSize)) // the lessons program reports an unreadable file
	if segments.Holds(head) {
		return true
	}
	in, err := input.Open(bytes.NewReader(head), input.MaxCLI)
	return err == nil && in.IsWatch()
}

// reading is one pass over the files of a stream.
type reading struct {
	*App
	process       string
	stream        int
	scanned, size int64 // of the files as they are stored
	done, total   int64 // of the chosen segments
}

// errStale ends a reading whose stream has been replaced or stopped.
var errStale = context.Canceled

// send passes a message to the viewer. The effects of a reading's messages are only redraws, which turn asks for.
func (r *reading) send(action, value string, x float64) {
	if r.stream == r.App.stream {
		r.viewer.Update(viewer.Msg{Action: action, Value: value, X: x})
	}
}

// read passes the process m.Value of some files to the viewer, or a watch to "Who changes what".
func (a *App) read(m Msg) (finish func()) {
	r := &reading{App: a, stream: m.Stream, process: m.Value}
	files := make([]segments.File, len(m.Files))
	for i, f := range m.Files {
		r.size += f.Size
		files[i] = segments.File{Path: f.Path, Size: f.Size, Open: func() (io.ReadCloser, error) {
			return section{io.NewSectionReader(scanning{f.Open(), r}, 0, f.Size)}, nil
		}}
	}
	w, err := r.run(files)
	return func() {
		switch message, known := errors.AsType[*input.Message](err); {
		case m.Stream != a.stream:
		case known:
			r.send("failed", strings.TrimRight(message.In(a.lang()), ".。"), 0)
		case err != nil:
			r.send("failed", err.Error(), 0)
		case w != nil:
			to := a.viewer.Link()
			w.source, a.watch = to.Source, w
			w.alone = len(m.Files) == 1 && w.name == path.Base(m.Files[0].Path) && w.entries != nil
			a.viewer.Close(to.Source)
			if !a.viewer.Hidden {
				a.setLink(link.ChangesPage, to, "replace")
				a.navigate(true)
			}
		}
		a.redraw()
	}
}

type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

// scanning reports the progress of a reading until the segments are known.
type scanning struct {
	file io.ReaderAt
	*reading
}

func (s scanning) ReadAt(p []byte, offset int64) (int, error) {
	if s.turn(); s.stream != s.App.stream {
		return 0, errStale
	}
	if s.scanned += int64(len(p)); s.total == 0 {
		s.send("progress", "", min(1, float64(s.scanned)/float64(max(s.size, 1))))
	}
	return s.file.ReadAt(p, offset)
}

// run returns a watch, or else delivers a recording.
func (r *reading) run(files []segments.File) (*watch, error) {
	finder := &segments.Finder{SplitAbove: splitAbove, PieceBytes: viewer.TailBytes, Objects: true}
	set, err := finder.Find(files, len(files) != 1)
	if err != nil {
		return nil, err
	}
	if all := set.Processes; len(all) == 1 && !all[0].Segments[0].IsRecording() {
		set.Other = &all[0].Segments[0].File // a trace can carry a watch
	}
	if len(set.Objects) > 0 {
		if w, err := r.readDump(set); w != nil || err != nil {
			return w, err
		}
	}
	if set.Other != nil {
		if w, err := r.readOther(set.Other); w != nil || err != nil {
			return w, err
		}
	}
	if choices := set.Choices(viewer.TailBytes); len(choices) > 0 {
		choice, _ := segments.Choose(choices, r.process)
		if r.process == link.AllProcesses {
			choice = set.All(r.process, viewer.TailBytes)
		}
		names := []string{choice.Name}
		for _, c := range choices {
			names = append(names, c.Name)
		}
		r.send("processes", strings.Join(names, "/"), 0)
		if choice.Partial {
			r.send("skipped", "", 0)
		}
		for _, segment := range choice.Segments {
			r.total += segment.Size
		}
		buffer := make([]byte, chunkSize)
		for _, segment := range choice.Segments {
			cut, err := r.deliver(segment, buffer)
			if err != nil || !r.viewer.Loading() {
				return nil, err
			}
			if r.send("segment", "", 0); cut {
				set.Notices = append(set.Notices, segments.CutOff(segment.File.Path))
			}
		}
	}
	notices, _ := json.Marshal(set.Notices) // strings always encode
	r.send("notices", string(notices), 0)
	r.send("loaded", "", 0)
	return nil, nil
}

// deliver passes a segment to the viewer until the viewer takes no more, and reports whether it is cut off.
func (r *reading) deliver(segment *segments.Segment, buffer []byte) (cut bool, err error) {
	in, err := segment.Open()
	if err != nil {
		return false, err
	}
	defer in.Close()
	for err == nil && r.viewer.Loading() {
		var n int
		n, err = io.ReadFull(in, buffer)
		if r.turn(); r.stream != r.App.stream {
			return false, errStale
		}
		r.viewer.Write(buffer[:n])
		r.done += int64(n)
		r.send("progress", "", min(1, float64(r.done)/float64(max(r.total, 1))))
	}
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		err = nil
	}
	return in.Cut, err
}

func (r *reading) readOther(file *segments.File) (*watch, error) {
	in, err := file.Open()
	if err != nil {
		return nil, err
	}
	defer in.Close()
	r.scanned, r.readsWatch = 0, true
	defer func() { r.readsWatch = false }()
	w, err := readWatch(in, path.Base(file.Path), r.turn)
	if err == nil && w != nil && w.list != nil {
		w.objects = newObjectScreen(w.list.Objects, r.goesOn)
	}
	return w, err
}

// watch is a watch that has been read from a file.
type watch struct {
	source, name string
	alone        bool // it is the only file, is in no archive, and is small enough for the player
	tracker      *changes.Tracker
	entries      []watchfile.Entry // nil if they would take more than maxKept bytes

	// These are nil unless there is one version of each object.
	list    *dump.File
	objects *objectScreen
	isDump  bool // it has several files, and the tracker is empty
}

// readWatch returns nil and no error if the content is not a watch.
func readWatch(r io.Reader, name string, turn func()) (*watch, error) {
	f, err := input.Open(r, input.MaxCLI)
	if err != nil || !f.IsWatch() {
		return nil, err
	}
	w, size := &watch{name: name, tracker: changes.New(), list: dump.NewFile(name)}, 0
	err = f.Watch(func(e watchfile.Entry) {
		turn()
		e.Apply(w.tracker)
		if w.list != nil && w.list.Lists(e) {
			w.list.Add(e)
		} else {
			w.list = nil
		}
		w.entries = append(w.entries, e)
		if size += len(e.Object.JSON()); size > maxKept {
			w.entries = nil
		}
	})
	return w, err
}

// watchOf returns the watch that has been read from a source, or nil.
func (a *App) watchOf(source string) *watch {
	if a.watch != nil && a.watch.source == source {
		return a.watch
	}
	return nil
}
