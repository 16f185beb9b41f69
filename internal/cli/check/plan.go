package check

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/cli/planfile"
	"github.com/informerscope/informerscope/internal/text"
)

// checkPlan reads a post as serve --plan does. A class cannot show everything that a post can.
func (c checker) checkPlan(name string) (verdict, error) {
	p, _, err := (&planfile.File{Name: name}).Read() // blocksIn has printed the warnings
	if err != nil {
		return failed, err
	}
	if spans := p.Timetable(); !c.quiet {
		fmt.Fprintf(c.out, "ok    %s  a class plan; stops: %d, estimated minutes: %d\n", text.Visible(name), len(spans), spans[len(spans)-1].Until())
	}
	return passed, nil
}
