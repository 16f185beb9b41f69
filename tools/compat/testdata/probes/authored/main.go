// Command authored opens load scenarios, source notes and direct calls in the web app, without a browser. It prints
// what each scenario in a folder, and each link in its links.txt, means.
//
// It prints no caption, no suggested fix and no line of client-go.
package main

import (
	"context"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

var (
	dir      = os.Args[1]
	listings = extract.File(context.Background(), nil, os.Stderr)
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// stored returns the text of a file, or "" if there is none.
func stored(name string) string {
	data, err := os.ReadFile(filepath.Join(dir, name))
	if !os.IsNotExist(err) {
		check(err)
	}
	return string(data)
}

func main() {
	names, err := fs.Glob(os.DirFS(dir), "*.iq")
	check(err)
	for _, name := range names {
		printFile(name)
	}
	for link := range strings.FieldsSeq(stored("links.txt")) {
		printLink(link)
	}
	for _, f := range upstream.Funcs {
		for _, name := range f.Names() {
			fmt.Printf("function %s names %s\tlines %s to %s\n", name, f.Name, f.Cite(f.First), f.Cite(f.Last))
		}
	}
}

// app is the web app on a site that serves the stored files.
type app struct{ *router.Router }

func open(link string) app {
	a := app{router.New(screen.Env{Text: text.In})}
	a.send(router.Preferred{Prefs: screen.Prefs{Lang: "en"}})
	a.send(router.Resized{W: 1600, H: 900, BoxW: 1100, BoxH: 650})
	a.send(screen.Opened{Hash: link})
	return a
}

func (a app) send(msg screen.Msg) {
	for _, asked := range a.Update(time.Time{}, msg) {
		switch e := asked.(type) {
		case files.Fetch:
			file, err := files.ReadFile(e.Name, stored(e.Name), nil)
			a.send(files.FileRead{N: e.N, Name: e.Name, File: file, Err: err})
		case files.Beside:
			a.send(files.Translation{From: e.From, Name: e.Name, Text: stored(e.Name)})
		case effect.Get:
			if e.What == stage.ListingsWhat {
				a.send(effect.Got{What: e.What, Code: 200, Body: []byte(listings)})
			}
		}
	}
}

// printPage prints the open page, and reports whether it opened without an error.
func (a app) printPage(name string) bool {
	if a.Bad && a.Notice() != "" {
		fmt.Printf("%s\terror\n", name)
		return false
	}
	fmt.Printf("%s\t%s embed=%v\n", name, a.Hash.Page, a.Hash.Embed)
	return true
}

func printFile(name string) {
	a := open("#src=" + name)
	if !a.printPage(name) {
		return
	}
	if a.Hash.Page == route.LoadPage {
		file, _ := loadfile.Read(name, stored(name)) // the app has read it
		fmt.Printf("%s: title\t%q\n", name, file.Title)
		a.printLoad(name)
		return
	}
	last := a.Head().Line.Last()
	fmt.Printf("%s: steps\t%d, with %d failed assertions\n", name, last, len(a.Head().Run.Failures))
	for step := range last + 1 {
		a.send(stage.Seek{N: step})
		a.printState(fmt.Sprintf("%s, step %d", name, step))
	}
	if !strings.Contains(stored(name), "@@note") {
		return
	}
	for _, lang := range []string{"en", "zh"} {
		a = open("#code=client-go&src=" + name + "&lang=" + lang)
		for step := 1; step <= last; step++ {
			a.send(stage.Seek{N: step})
			a.printListing(fmt.Sprintf("%s in %s, step %d", name, lang, step))
		}
	}
}

func printLink(link string) {
	a := open(link)
	if !a.printPage(link) {
		return
	}
	if a.Hash.Page == route.LoadPage {
		fmt.Printf("%s: playback\tt=%q speed=%q try=%q\n", link, a.Hash.Frame.At, route.Own(a.Hash, route.LoadSpeed), route.Own(a.Hash, route.LoadTry))
		a.printLoad(link)
		return
	}
	fmt.Printf("%s: position\tstep=%d line=%q\n", link, a.Head().Step, a.Hash.Line)
	a.printState(link)
	if a.Hash.Func != "" || a.Hash.Line != "" {
		a.printListing(link)
	}
}

// printLoad prints each setting as a fact of its own, so that a later release can add settings.
func (a app) printLoad(name string) {
	file, problem := loadfile.Read(name, a.Load.Scenario())
	if problem != nil {
		log.Fatalf("%s: the app cannot read the file that it saves: %v", name, problem)
	}
	s := file.Settings
	fmt.Printf("%s: question\t%s\n", name, s.Question)
	for _, field := range load.Fields {
		fmt.Printf("%s: %s\t%s\n", name, field.Name, field.Get(&s))
	}
	// A time that the end of the run cuts short is left out, because "duration: auto" can choose another end.
	r := load.Simulate(s)
	if r.Unseen == 0 {
		fmt.Printf("%s: the change waits\t%v from %v\n", name, r.Change.Wait.Round(time.Millisecond), r.Change.At.Round(time.Millisecond))
	}
	if r.Unfinished == 0 {
		fmt.Printf("%s: all objects are reconciled\t%v\n", name, r.Drain.Round(time.Millisecond))
	}
	if s.Duration != load.Auto {
		fmt.Printf("%s: totals\treconciles=%d depth=%d peak=%d\n", name, r.Reconciles, r.Depth, r.PeakDepth)
	}
}

func (a app) printState(name string) {
	fmt.Printf("%s: state\t%s\n", name, a.Shown().Line("q", "d", "p", "F", "S", "I", "found", "synced"))
}

// printListing prints the function in the source panel, and the author's notes with the lasting names of their lines.
func (a app) printListing(name string) {
	panel := a.Source.SourcePanel()
	if panel == nil || panel.Step == nil || panel.Step.Func(panel.Position) == nil {
		return
	}
	shown := panel.Step.At(panel.Position, listing.Options{Lang: a.Lang()})
	fmt.Printf("%s: listing\t%s", name, shown.Func.Name)
	for _, row := range shown.Rows {
		if row.Author != "" {
			fmt.Printf(" %s=%q", shown.Func.Cite(row.Number), row.Author)
		}
	}
	fmt.Println()
}
