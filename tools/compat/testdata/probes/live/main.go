// Command live prints what the attachments of each argument, a trace, restore of the Live view. The headlines are the
// file's own text, so they are not our wording.
package main

import (
	"crypto/sha256"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/replay"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	for _, path := range os.Args[1:] {
		file, err := os.Open(path)
		check(err)
		rec, err := trace.ReadJSON(file)
		check(err)
		saved, err := replay.Saved(rec)
		check(err)
		name := filepath.Base(path)
		fmt.Printf("%s: attachments\t%d, from Live: %v\n", name, len(rec.Attachments()), saved != nil)
		if saved != nil {
			printView(name, saved)
		}
	}
}

func printView(name string, saved *replay.Source) {
	fmt.Printf("%s: view\tchain=%v start=%s workers=%d colours=%v\n", name, saved.IsChain, saved.Start.Format(time.RFC3339Nano), saved.Workers, saved.Colours)
	rec, events := saved.System.Recorder(), sha256.New()
	for i, c := range rec.Components()[1:] {
		fmt.Printf("%s: component %d\t%s %q\n", name, i+1, c.Kind, c.Resource)
	}
	var headlines [2]string
	for e := range rec.Range(1, rec.Len()) {
		fmt.Fprintln(events, e.At, e.Op.String(), rec.Text(e.Key), rec.ActorName(e.Actor))
		if f := saved.Facts[e.Val]; e.Op == trace.StorePut && f != nil {
			fmt.Printf("%s: event %d\t%s state=%q reason=%q group=%q node=%q parent=%q\n", name, e.Seq, rec.Text(e.Key), f.Status.State, f.Status.Reason, f.Group, f.Node, f.Parent)
		}
		at := time.Duration(e.At)
		if now := [2]string{saved.Headline(at, "en"), saved.Headline(at, "zh")}; now != headlines {
			headlines = now
			fmt.Printf("%s: headline at event %d\t%q\n", name, e.Seq, now)
		}
	}
	fmt.Printf("%s: played events\t%d:%.4x\n", name, rec.Len(), events.Sum(nil))
}
