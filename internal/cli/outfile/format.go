package outfile

import (
	"archive/zip"
	"cmp"
	"compress/gzip"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// HasExtension reports whether a file name ends with an extension such as ".gz", in any case.
func HasExtension(name, extension string) bool {
	return strings.EqualFold(filepath.Ext(name), extension)
}

// Uncompressed returns a file name without .gz or .zip.
func Uncompressed(name string) string {
	if HasExtension(name, ".gz") || HasExtension(name, ".zip") {
		return strings.TrimSuffix(name, filepath.Ext(name))
	}
	return name
}

// IsHTML reports whether a name asks for a web page, which can be compressed.
func IsHTML(name string) bool {
	name = Uncompressed(name)
	return HasExtension(name, ".html") || HasExtension(name, ".htm")
}

var otherArchive = regexp.MustCompile(`(?i)\.(tar(\.\w+)?|tgz|xz|zst|bz2|7z|rar)$`)

// CheckFormat returns an error if a name asks for a format that Compress cannot write.
func CheckFormat(name string) error {
	extension := otherArchive.FindString(name)
	if extension == "" {
		return nil
	}
	stem := strings.TrimSuffix(strings.TrimSuffix(name, extension), ".jsonl")
	return fmt.Errorf("cannot write the %s format; use %q or %q", extension, stem+".jsonl.gz", stem+".zip")
}

// Compress calls write with a writer to w that compresses as the file name asks.
func Compress(w io.Writer, name string, write func(io.Writer) error) error {
	switch {
	case HasExtension(name, ".gz"):
		compressed := gzip.NewWriter(w)
		return cmp.Or(write(compressed), compressed.Close())
	case HasExtension(name, ".zip"):
		archive, entry := zip.NewWriter(w), Uncompressed(filepath.Base(name))
		if !strings.Contains(strings.ToLower(entry), ".json") && !IsHTML(entry) {
			entry += ".jsonl"
		}
		compressed, err := archive.CreateHeader(&zip.FileHeader{Name: entry, Method: zip.Deflate, Modified: time.Now()})
		if err != nil {
			return err
		}
		return cmp.Or(write(compressed), archive.Close())
	}
	return write(w)
}
