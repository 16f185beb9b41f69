package analyze

import (
	"archive/zip"
	"bufio"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/server/cli"
)

// uncompressedName returns a file name without .gz or .zip.
func uncompressedName(name string) string {
	if ext := filepath.Ext(name); strings.EqualFold(ext, ".gz") || strings.EqualFold(ext, ".zip") {
		return strings.TrimSuffix(name, ext)
	}
	return name
}

// save writes a file that only the user can read. An existing file is replaced only on success.
func save(cmd *cobra.Command, name string, write func(io.Writer) error) error {
	if name == "-" {
		return encode(cmd, cmd.OutOrStdout(), name, write)
	}
	var f *os.File
	target := linkTarget(name)
	info, err := os.Lstat(target)
	inPlace := err == nil && !info.Mode().IsRegular() // a pipe or a device
	if inPlace {
		f, err = os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	} else if f, err = os.CreateTemp(filepath.Dir(target), ".export-*"); err == nil {
		defer os.Remove(f.Name())
	}
	if err != nil {
		return cli.NotThere(name, err)
	}
	if err = errors.Join(encode(cmd, f, name, write), f.Close()); err != nil || inPlace {
		return err
	}
	return os.Rename(f.Name(), target)
}

// linkTarget follows symbolic links to a file, which need not exist. It stops at a link such as
// /dev/stdout, which stands for an open file.
func linkTarget(name string) string {
	const maxLinks = 40
	for range maxLinks {
		dir, err := filepath.EvalSymlinks(filepath.Dir(name))
		target, notLink := os.Readlink(name)
		if err != nil || notLink != nil || dir == "/dev" || dir == "/dev/fd" || strings.HasPrefix(dir, "/proc/") {
			break
		}
		if name = target; !filepath.IsAbs(target) {
			name = filepath.Join(dir, target)
		}
	}
	return name
}

func encode(cmd *cobra.Command, w io.Writer, name string, write func(io.Writer) error) (err error) {
	p := newProgress(cmd.ErrOrStderr(), "Writing")
	defer p.finish()
	w = &meteredWriter{ctx: cmd.Context(), w: w, progress: p}
	switch strings.ToLower(filepath.Ext(name)) {
	case ".gz":
		compressed := gzip.NewWriter(w)
		defer func() { err = cmp.Or(err, compressed.Close()) }()
		w = compressed
	case ".zip":
		archive, entry := zip.NewWriter(w), uncompressedName(filepath.Base(name))
		defer func() { err = cmp.Or(err, archive.Close()) }()
		if !strings.Contains(entry, ".json") && filepath.Ext(entry) != ".html" {
			entry += ".jsonl"
		}
		if w, err = archive.CreateHeader(&zip.FileHeader{Name: entry, Method: zip.Deflate, Modified: time.Now()}); err != nil {
			return err
		}
	}
	b := bufio.NewWriterSize(w, 1<<16)
	return cmp.Or(write(b), b.Flush())
}

// meteredWriter reports progress and stops when the context ends.
type meteredWriter struct {
	ctx      context.Context
	w        io.Writer
	progress *progress
	written  int64
}

func (m *meteredWriter) Write(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	m.written += int64(len(p))
	m.progress.update(m.written, 0)
	return m.w.Write(p)
}
