// Command events decodes each argument, a recording directory or a trace, and prints every event with the
// entries of the side tables that it refers to.
package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"

	"github.com/informerscope/informerscope/core/trace"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	for _, path := range os.Args[1:] {
		segments, err := filepath.Glob(path + "/*/*.jsonl")
		check(err)
		if segments == nil {
			segments = []string{path}
		}
		d := trace.NewDecoder()
		for _, name := range segments {
			data, err := os.ReadFile(name)
			check(err)
			_, err = d.Write(data)
			check(err)
			check(d.EndSegment())
		}
		check(d.Close())
		for i, file := range d.Files() {
			printFile(fmt.Sprintf("%s: process %d", filepath.Base(path), i), file.Recorder)
		}
	}
}

func printFile(name string, rec *trace.Recorder) {
	fmt.Printf("%s\tevents=%d values=%v\n", name, rec.Len(), rec.Process.Values)
	for i, part := range rec.Parts()[1:] {
		c := rec.Components()[rec.ComponentOf(uint16(i+1))]
		fmt.Printf("%s, part %d\t%q\n", name, i+1, []string{part.Name, part.Kind, c.Kind, c.Name, c.Resource, c.Cluster})
	}
	for seq := rec.Oldest(); seq <= rec.Len(); seq++ {
		e := rec.Event(seq)
		fmt.Printf("%s, event %d (%s)\t%s", name, seq, e.Op, rec.Line(e))
		if e.Op.Info().Object && e.Val != 0 {
			object := rec.Object(e.Val)
			printField("body", object.Body)
			printField("node", object.Node)
			printField("status", rec.Text(rec.Meta(e.Val).Status))
		}
		if e.Op.Info().A == "diff" {
			for _, change := range rec.Diff(e.A).Changes {
				printField("change", fmt.Sprintf("%s %s: %s -> %s", change.Kind, change, change.Old, change.New))
			}
		}
		if code := rec.Code(rec.SiteOf(seq)); code != nil {
			fmt.Printf(" blocks=%d ran=%d", len(code.Blocks), len(code.Ran))
		}
		fmt.Println()
	}
}

func printField(name, value string) {
	if value != "" {
		fmt.Printf(" %s=%q", name, value)
	}
}
