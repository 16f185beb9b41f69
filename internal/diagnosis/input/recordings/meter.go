package recordings

import (
	"context"
	"io"

	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
)

// meter reports progress, and stops reading when the context ends or memory runs low.
type meter struct {
	ctx         context.Context
	progress    Progress
	memory      *memoryGuard // nil while nothing is kept
	done, total int64
}

type readerFunc func(p []byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// watch returns a file that cannot be read after the context has ended.
func (m *meter) watch(file segments.File) segments.File {
	open := file.Open
	file.Open = func() (io.ReadCloser, error) {
		r, err := open()
		if err != nil {
			return nil, err
		}
		read := readerFunc(func(p []byte) (int, error) {
			if err := m.ctx.Err(); err != nil {
				return 0, err
			}
			return r.Read(p)
		})
		if at, ok := r.(io.ReaderAt); ok {
			return openFile{read, at, r}, nil
		}
		return struct {
			io.Reader
			io.Closer
		}{read, r}, nil
	}
	return file
}

func (m *meter) start(processes []*segments.Process) {
	m.done, m.total = 0, 0
	for _, p := range processes {
		for _, s := range p.Segments {
			m.total += s.Size
		}
	}
}

// count returns a reader that reports its progress. A total that proves too small becomes 0.
func (m *meter) count(r io.Reader) io.Reader {
	return readerFunc(func(p []byte) (int, error) {
		if err := m.ctx.Err(); err != nil {
			return 0, err
		}
		if err := m.memory.check(m.done); err != nil {
			return 0, err
		}
		n, err := r.Read(p)
		if m.done += int64(n); m.done > m.total {
			m.total = 0
		}
		if m.progress != nil {
			m.progress(m.done, m.total)
		}
		return n, err
	})
}
