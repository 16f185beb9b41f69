// Command files writes and reads the files that users keep. It compiles against every release.
//
//	write   prints scenario files, translations and traces as one JSON object
//	read    opens each file of that object, given on standard input, and prints what it contains
//	scores  prints a score for each lesson, the oldest form of browser progress
package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
)

var parse = scenarios.Parse

func main() {
	switch os.Args[1] {
	case "write":
		write()
	case "read":
		read()
	case "scores":
		for _, l := range scenarios.List() {
			fmt.Println(l.ID + ":1/2")
		}
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func write() {
	files := map[string]string{}
	for _, glob := range []string{"*.iq", "*.zh.md", "lessons/*.iq", "lessons/*.zh.md", "exercises/*.iq", "exercises/*.zh.md"} {
		names, err := filepath.Glob("scenarios/" + glob)
		check(err)
		for _, name := range names {
			text, err := os.ReadFile(name)
			check(err)
			files[name] = string(text)
		}
	}
	for _, l := range scenarios.List() {
		for _, engine := range l.Engines {
			run, err := l.Run(engine)
			check(err)
			var b strings.Builder
			check(run.Recorder.WriteJSON(&b))
			files["traces/"+l.ID+"."+engine+".jsonl"] = b.String()
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(files))
}

func read() {
	var files map[string]string
	check(json.NewDecoder(os.Stdin).Decode(&files))
	for _, name := range slices.Sorted(maps.Keys(files)) {
		switch filepath.Ext(name) {
		case ".iq":
			fmt.Printf("%s\t%s\n", name, readScenario(name, files[name], files[strings.TrimSuffix(name, ".iq")+".zh.md"]))
		case ".jsonl":
			fmt.Printf("%s\t%s\n", name, readTrace(files[name]))
		}
	}
}

func readScenario(name, text, translation string) string {
	l, err := parse(name, text)
	if err != nil {
		return err.Error()
	}
	if err := l.Translate(name, "zh", translation); err != nil {
		return err.Error()
	}
	return fmt.Sprintf("steps=%d failures=%q untranslated=%q", len(l.Items)-1, l.Check(), l.Missing("zh"))
}

// readTrace returns a hash of the events, and a hash of the queue and the cache after each event.
func readTrace(text string) string {
	rec, err := trace.ReadJSON(strings.NewReader(text))
	if err != nil {
		return err.Error()
	}
	events, states, s := sha256.New(), sha256.New(), state.New(rec)
	restarts := 0
	for seq := rec.Oldest(); seq <= rec.Len(); seq++ {
		e := rec.Event(seq)
		fmt.Fprintln(events, e.At, e.Op.String(), rec.Text(e.Key), rec.ActorName(e.Actor), e.A, e.B, e.Before, e.After)
		s.Apply(e)
		fmt.Fprintln(states, s.Line("q", "d", "p", "heap", "F", "S"))
		if strings.Contains(e.Op.String(), "restart") {
			restarts++
		}
	}
	return fmt.Sprintf("events=%d:%.4x states=%.4x restarts=%d", rec.Len(), events.Sum(nil), states.Sum(nil), restarts)
}
