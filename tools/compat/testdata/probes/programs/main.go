// Command programs reads each argument, a folder or a file of "run --figure", and prints its steps without their wording.
package main

import (
	"fmt"
	"log"
	"os"
	"path"
	"path/filepath"
	"time"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/program/steps"
)

// maxSteps is above the length of every stored program.
const maxSteps = 200

func main() {
	for _, dir := range os.Args[1:] {
		recording, err := program.Read(dir)
		if err != nil {
			log.Fatal(err)
		}
		name, all := filepath.Base(dir), steps.Of(recording, maxSteps).Steps
		fmt.Printf("%s\tsteps=%d ending=%q\n", name, len(all), recording.Ending.Kind)
		for i, p := range recording.Recorded {
			fmt.Printf("%s, process %d\thooks=%d records=%d\n", name, i, p.Trace.Process.Hooks, len(p.Records))
		}
		for _, source := range recording.Sources {
			fmt.Printf("%s, source %s\t%d bytes\n", name, source.Name, len(source.Text))
		}
		for n := 1; n < len(all); n++ {
			fmt.Printf("%s, step %d\t", name, n)
			printStep(all[n], n)
		}
	}
}

func printStep(step steps.Step, n int) {
	fmt.Printf("%v method=%q worker=%q", time.Duration(step.At), step.Method, step.Worker)
	for _, line := range step.Lines {
		fmt.Printf(" %s:%d%q", path.Base(line.File), line.Line, line.Result.Names)
	}
	rec := step.Scene.Trace
	for seq := step.Scene.Ends[n-1] + 1; seq <= step.Scene.Ends[n]; seq++ {
		e := rec.Event(seq)
		fmt.Printf(" %s(%s)", e.Op, rec.Text(e.Key))
	}
	fmt.Println()
}
