package loadstudy

import (
	"fmt"
	"io"
)

// batchesPerLine is the work between two lines in a log: a second or two. A short study prints none.
const batchesPerLine = 20

// progress shows how far a study is: on one line of a terminal, or as occasional lines in a log.
type progress struct {
	out       io.Writer
	canRedraw bool
	batches   int
}

// update follows each batch.
func (p *progress) update(line string) {
	p.batches++
	switch {
	case p.canRedraw:
		p.clear()
		fmt.Fprint(p.out, line)
	case p.batches%batchesPerLine == 0:
		fmt.Fprintln(p.out, line)
	}
}

// clear removes the line from a terminal.
func (p *progress) clear() {
	if p.canRedraw {
		fmt.Fprint(p.out, "\r\x1b[K")
	}
}
