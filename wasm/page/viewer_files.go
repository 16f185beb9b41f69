package page

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"strings"

	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/input/segments"
	"github.com/informerscope/informerscope/internal/ui/viewer"
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

const (
	// headSize is how much of a file says whether it is a recording.
	headSize = 64 << 10
	// Reads of a blob start small, because most files of a folder are only identified.
	minBlobRead, maxBlobRead = 32 << 10, 2 << 20
	// splitAbove is the size from which a file is offered in parts.
	splitAbove = 64 << 20
)

// isRecording reports whether data is the start of an archive or of a trace in format 2. The player
// refuses a newer format, and keeps the current page.
func isRecording(data string) bool { return segments.Holds([]byte(data[:min(len(data), headSize)])) }

// await blocks until a promise settles. It must not be called from a JavaScript callback.
func await(promise app.Value) (result app.Value, err error) {
	done := make(chan struct{})
	settled(promise, func(v app.Value) {
		result = v
		close(done)
	}, func(reason app.Value) {
		err = errors.New(reason.Get("message").String())
		close(done)
	})
	<-done
	return result, err
}

// blobReader reads a Blob through a window, because each read takes a turn of the event loop.
type blobReader struct {
	blob, signal app.Value
	size, start  int64
	window       []byte
	progress     func(done float64)
}

func (b *blobReader) ReadAt(p []byte, offset int64) (n int, _ error) {
	for n < len(p) {
		at := offset + int64(n)
		if at >= b.size || at < 0 {
			return n, io.EOF
		}
		if at < b.start || at >= b.start+int64(len(b.window)) {
			if err := b.move(at); err != nil {
				return n, err
			}
		}
		n += copy(p[n:], b.window[at-b.start:])
	}
	return n, nil
}

func (b *blobReader) move(to int64) error {
	if b.signal.Get("aborted").Bool() {
		return context.Canceled
	}
	size := minBlobRead
	if to == b.start+int64(len(b.window)) {
		size = min(max(2*len(b.window), minBlobRead), maxBlobRead)
	}
	if size == maxBlobRead {
		b.progress(float64(to) / float64(b.size))
	}
	size = int(min(int64(size), b.size-to))
	buffer, err := await(b.blob.Call("slice", to, to+int64(size)).Call("arrayBuffer"))
	if err != nil {
		return err
	}
	if size > cap(b.window) {
		b.window = make([]byte, size)
	}
	b.start, b.window = to, b.window[:size]
	app.CopyBytesToGo(b.window, window().Get("Uint8Array").New(buffer))
	return nil
}

type openBlob struct{ *io.SectionReader }

func (openBlob) Close() error { return nil }

// readFiles implements Sink.read of web/viewer-source.js.
func (p *Page) readFiles(_ app.Value, args []app.Value) any {
	entries, sink, deliver, done, lang := args[0], args[1], args[2], args[3], p.Lang()
	stream := &fileStream{deliver: deliver, buffer: make([]byte, 256<<10)}
	progress := func(done float64) {
		if stream.done == 0 { // afterwards, the stream knows better
			sink.Call("send", "progress", "", done)
		}
	}
	files := make([]segments.File, entries.Length())
	for i := range files {
		blob := entries.Index(i).Get("file")
		size := int64(blob.Get("size").Float())
		files[i] = segments.File{Path: entries.Index(i).Get("path").String(), Size: size, Open: func() (io.ReadCloser, error) {
			return openBlob{io.NewSectionReader(&blobReader{blob: blob, signal: sink.Get("signal"), size: size, progress: progress}, 0, size)}, nil
		}}
	}
	go func() {
		var message *input.Message
		switch err := p.streamFiles(files, sink, stream); {
		case errors.As(err, &message):
			done.Invoke(strings.TrimRight(message.In(lang), ".。"))
		case err != nil:
			done.Invoke(err.Error())
		default:
			done.Invoke("")
		}
	}()
	return nil
}

// streamFiles passes the process that the sink asks for to the viewer.
func (p *Page) streamFiles(files []segments.File, sink app.Value, s *fileStream) error {
	finder := &segments.Finder{SplitAbove: splitAbove, PieceBytes: viewer.TailBytes}
	set, err := finder.Find(files, len(files) != 1)
	if err != nil {
		return err
	}
	if all := set.Processes; len(all) == 1 && !all[0].Segments[0].IsRecording() {
		set.Other = &all[0].Segments[0].File // a trace can carry a watch
	}
	if set.Other != nil {
		if passed, err := p.passWatch(set.Other, sink); passed || err != nil {
			return err
		}
	}
	if choices := set.Choices(viewer.TailBytes); len(choices) > 0 {
		choice, _ := segments.Choose(choices, sink.Get("process").String())
		names := []string{choice.Name}
		for _, c := range choices {
			names = append(names, c.Name)
		}
		sink.Call("send", "processes", strings.Join(names, "/"))
		if choice.Partial {
			sink.Call("send", "skipped")
		}
		for _, segment := range choice.Segments {
			s.total += segment.Size
		}
		for _, segment := range choice.Segments {
			cut, err := s.copy(segment)
			if err != nil || s.stopped {
				return err
			}
			if sink.Call("send", "segment"); cut {
				set.Notices = append(set.Notices, segments.CutOff(segment.File.Path))
			}
		}
	}
	notices, _ := json.Marshal(set.Notices) // strings always encode
	sink.Call("send", "notices", string(notices))
	sink.Call("send", "loaded")
	return nil
}

type fileStream struct {
	deliver     app.Value
	buffer      []byte
	done, total int64
	stopped     bool // the viewer takes no more
}

func (s *fileStream) copy(segment *segments.Segment) (cut bool, err error) {
	r, err := segment.Open()
	if err != nil {
		return false, err
	}
	defer r.Close()
	for err == nil && !s.stopped {
		var n int
		n, err = io.ReadFull(r, s.buffer)
		s.done += int64(n)
		array := window().Get("Uint8Array").New(n)
		app.CopyBytesToJS(array, s.buffer[:n])
		more, failed := await(s.deliver.Invoke(array, min(1, float64(s.done)/float64(s.total))))
		if failed != nil {
			return false, failed
		}
		s.stopped = !more.Bool()
	}
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		err = nil
	}
	return r.Cut, err
}
