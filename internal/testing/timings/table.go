package timings

import (
	"fmt"
	"strings"
	"time"
)

// Cost is what one run took. A process has PeakMB, and a page has Drawn and LongestTask.
type Cost struct {
	CPU         time.Duration // of a process, or of a page's main thread
	PeakMB      float64
	Drawn       time.Duration // elapsed
	LongestTask time.Duration // CPU time
}

// Table collects rows in Markdown. The zero value is empty.
type Table struct{ rows strings.Builder }

// Add adds a row. The zero Cost stands for a run that has failed.
func (t *Table) Add(feature string, through Interface, size string, c Cost) {
	fmt.Fprintf(&t.rows, "| %s | %s | %s |", feature, through, size)
	switch {
	case c == Cost{}:
		t.rows.WriteString(" failed | | | |\n")
	case c.Drawn == 0:
		fmt.Fprintf(&t.rows, " %.2f s | %.0f MB | | |\n", c.CPU.Seconds(), c.PeakMB)
	default:
		fmt.Fprintf(&t.rows, " %.2f s | | %.2f s | %d ms |\n", c.CPU.Seconds(), c.Drawn.Seconds(), c.LongestTask.Milliseconds())
	}
}

func (t *Table) String() string {
	return "| Feature | Interface | Size | CPU time | Peak memory | Until drawn | Longest task |\n|---|---|---|---|---|---|---|\n" + t.rows.String()
}
