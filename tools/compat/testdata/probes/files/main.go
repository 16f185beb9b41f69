// Command files opens the scenario files, translations and traces in a compressed JSON object from names to contents,
// and prints what each contains.
package main

import (
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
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

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	file, err := os.Open(os.Args[1])
	check(err)
	object, err := gzip.NewReader(file)
	check(err)
	var files map[string]string
	check(json.NewDecoder(object).Decode(&files))
	for _, name := range slices.Sorted(maps.Keys(files)) {
		switch filepath.Ext(name) {
		case ".iq":
			fmt.Printf("%s\t%s\n", name, readScenario(name, files[name], files[strings.TrimSuffix(name, ".iq")+".zh.md"]))
		case ".jsonl":
			fmt.Printf("%s\t%s\n", name, readTrace(files[name]))
		}
	}
}

func parse(name, text string) (*scenarios.Lesson, error) {
	if !scenarios.IsExercise(text) {
		return scenarios.Parse(name, text)
	}
	x, err := scenarios.ParseExercise(name, text)
	if err != nil {
		return nil, err
	}
	if failures := x.Check(); len(failures) > 0 {
		return nil, errors.New(strings.Join(failures, "; "))
	}
	return x.Lesson, nil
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
