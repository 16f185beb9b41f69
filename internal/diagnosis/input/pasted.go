package input

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// maxElisions limits the elisions that are traced to their objects. Later ones only count as damage.
const maxElisions = 10_000

// readBlocks reads the YAML and JSON in a text, whatever was copied with them.
func (w *watchReader) readBlocks(text io.Reader) error {
	w.blocks = pasted.NewReader(text, w.noteGap)
	for {
		line, isJSON, err := w.blocks.Next()
		switch {
		case err == io.EOF:
			return nil
		case err != nil:
		case isJSON:
			err = w.readJSON(w.blocks, line)
		default:
			err = w.readYAML(w.blocks, line)
		}
		if err != nil {
			return err
		}
	}
}

// atEnd reports whether the file ends with the block that has just been read.
func (w *watchReader) atEnd() bool { return w.blocks == nil || w.blocks.AtEnd() }

func (w *watchReader) noteGap(gap pasted.Gap) {
	m := message("input.unclear", "line", strconv.Itoa(gap.Line))
	switch gap.Cause {
	case pasted.Stray:
		w.loss.skip(gap.Line, 1)
		return
	case pasted.Failure:
		m.Key, w.loss.failed = "input.failure", true
		m.Args = append(m.Args, "why", fmt.Sprintf("%.200s", redact.Text(gap.Text)))
	case pasted.Elision:
		m.Key = "input.elision"
		if len(w.elisions) < maxElisions {
			w.elisions = append(w.elisions, gap.Line)
		}
	}
	w.loss.hasGap = true
	w.loss.blame(m)
	w.notice(m.Key, m.Args...)
}

// noteElided remembers that the object with this text, which starts on a line, lacks some of its lines.
func (w *watchReader) noteElided(text []byte, line int) {
	i, _ := slices.BinarySearch(w.elisions, line)
	if i < len(w.elisions) && w.elisions[i] < line+bytes.Count(text, []byte("\n")) {
		w.elided = append(w.elided, line)
	}
}
