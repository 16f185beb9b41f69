package site

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"hash/crc32"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/andybalholm/brotli"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

// packedExts are those of files that get smaller; pictures in PNG and fonts are packed already.
var packedExts = []string{".html", ".js", ".css", ".json", ".svg", ".wasm", ".xml", ".txt", ".md", ".iq", ".ts"}

// little is from where on a file is worth packing, in bytes: a packet holds as much.
const little = 1400

// packed reports whether the file is another one's packed twin.
func packed(name string) bool { return path.Ext(name) == ".br" || path.Ext(name) == ".gz" }

// largeFile is the size in bytes from which a file is compressed in chunks, to report progress.
const largeFile = 1 << 19

// pack adds NAME.br and NAME.gz for each file that benefits from compression.
func (s *site) pack(ctx context.Context) error {
	names := slices.DeleteFunc(s.tree.Names(), func(name string) bool {
		return len(s.tree.Get(name)) < little || !slices.Contains(packedExts, path.Ext(name)) || s.staysUncompressed(name)
	})
	slices.SortStableFunc(names, func(a, b string) int { return len(s.tree.Get(b)) - len(s.tree.Get(a)) }) // slowest first
	others := &meter{report: s.Progress, label: "compressing pages, scripts and images"}
	// A writer allocates tables that are far larger than most files, so small files share writers.
	// Quality 11 is too slow for anything but the binaries.
	quality := min(s.Quality, 9)
	writers := sync.Pool{New: func() any { return brotli.NewWriterLevel(nil, quality) }}
	var work []func() error
	for _, name := range names {
		size := len(s.tree.Get(name))
		if path.Ext(name) == ".wasm" {
			wasm := &meter{report: s.Progress, label: "compressing " + path.Base(name), total: size}
			work = append(work, func() error { return s.compress(ctx, name, apparchive.BrotliWriter(nil, s.Quality), wasm) })
			continue
		}
		others.total += size
		work = append(work, func() error {
			if size >= largeFile {
				return s.compress(ctx, name, brotli.NewWriterLevel(nil, quality), others)
			}
			w := writers.Get().(*brotli.Writer)
			defer writers.Put(w)
			return s.compress(ctx, name, w, others)
		})
	}
	s.Progress("writing .br and .gz copies (--fast is quicker)")
	return each(ctx, work)
}

// staysUncompressed reports whether a file's compressed copies are not worth the extra files:
// a duplicate under serve's URL, or a lesson's file in an embed-only folder.
func (s *site) staysUncompressed(name string) bool {
	if s.EmbedOnly {
		return !strings.HasPrefix(name, v1) || strings.HasPrefix(name, s.app+"dist/stills/")
	}
	// A server would still send a copy of the worker after its owner has deleted it.
	return strings.HasPrefix(name, serveFolder) || name == worker
}

// compress adds the .br and .gz copies of one file.
func (s *site) compress(ctx context.Context, name string, w *brotli.Writer, progress *meter) error {
	data := s.tree.Get(name)
	var br bytes.Buffer
	w.Reset(&br)
	for chunk := range slices.Chunk(data, largeFile) {
		if err := ctx.Err(); err != nil {
			return err
		}
		if _, err := w.Write(chunk); err != nil {
			return err
		}
		progress.add(len(chunk))
	}
	if err := w.Close(); err != nil {
		return err
	}
	s.tree.Put(name+".br", br.Bytes())
	if s.tree.Get(name+".gz") == nil {
		s.tree.Put(name+".gz", gzipped(data, s.gzipLevel()))
	}
	return nil
}

// gzipLevel returns the gzip level that corresponds to the Brotli quality.
func (s *site) gzipLevel() int { return min(max(s.Quality, gzip.BestSpeed), gzip.BestCompression) }

// gzipped compresses data at a valid gzip level. Writing to memory cannot fail.
func gzipped(data []byte, level int) []byte {
	var b bytes.Buffer
	z, _ := gzip.NewWriterLevel(&b, level)
	_, _ = z.Write(data)
	_ = z.Close()
	return b.Bytes()
}

// gzippedWasm returns a binary or a part in gzip format.
func (s *site) gzippedWasm(name string, wasm []byte) []byte {
	if gz := s.builtGzip(name, wasm); gz != nil {
		return gz
	}
	return gzipped(wasm, s.gzipLevel())
}

// builtGzip returns the build's .gz copy of a binary, or nil unless the checksum in its trailer shows that it is current.
func (s *site) builtGzip(name string, wasm []byte) []byte {
	gz, err := fs.ReadFile(s.Web, name+".gz")
	if err == nil && len(gz) > 8 && binary.LittleEndian.Uint32(gz[len(gz)-8:]) == crc32.ChecksumIEEE(wasm) {
		return gz
	}
	return nil
}

// Size is the number of all bytes.
func (t *Tree) Size() (n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, data := range t.files {
		n += len(data)
	}
	return n
}
