package input

import (
	"errors"
	"io"
	"io/fs"
	"strconv"
)

// maxValue limits one object in JSON input, in bytes. The decoder holds a whole object in memory.
const maxValue = 16 << 20

// checkSize refuses a file that is larger than limit without reading it, if r knows its size.
func checkSize(r io.Reader, limit int) error {
	if file, ok := r.(fs.File); ok {
		if info, err := file.Stat(); err == nil && info.Size() > int64(limit) {
			return tooLarge(limit)
		}
	}
	return nil
}

// CheckSize refuses a file whose content is larger than limit, without interpreting it. Size is that of the
// stored file, and r reads it.
func CheckSize(r io.Reader, size int64, limit int) error {
	if size > int64(limit) {
		return tooLarge(limit)
	}
	f, err := Open(r, limit)
	if err == nil && f.Encoding != "" {
		_, err = io.Copy(io.Discard, f.text)
	}
	if m, ok := errors.AsType[*Message](err); ok && m.Key == "input.large" {
		return err
	}
	return nil // reading the file reports any other error
}

func tooLarge(limit int) error { return message("input.large", "max", strconv.Itoa(limit>>20)) }
