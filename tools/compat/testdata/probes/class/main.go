// Command class opens the files of a class in a folder, and prints every value that it reads from them.
//
//	week3.md, mine.iq, mine.zh.md  a plan, and the scenario that it names
//	informerscope.plan             that plan, as the presenter's browser stored it
//	informerscope.votes            the results, as that browser stored them
//	results.csv                    the results, as the presenter downloaded them
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
)

var dir = os.Args[1]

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
	written, err := plan.Read(plan.Source{Name: "week3.md", Text: stored("week3.md"), Folder: os.DirFS(dir), Lang: "en"})
	check(err)
	printPlan("week3.md", written)

	app := router.New(screen.Env{Text: text.In, Kept: stored})
	app.Update(time.Time{}, screen.Opened{Hash: "#p=teach"})
	if kept := app.Course.OwnPlan(); kept != nil {
		printPlan("stored plan", kept)
	}
	classes := app.Class.Results.Classes()
	printValue("stored results", classes)
	for i, class := range classes {
		fmt.Printf("class %d has the rows of results.csv\t%v\n", i+1, class.CSV() == stored("results.csv"))
	}
}

func printPlan(name string, p *plan.Plan) {
	printValue(name, json.RawMessage(p.JSON()))
	for i, stop := range p.Stops {
		var asked []string
		for _, q := range stop.Questions() {
			asked = append(asked, q.ID()) // the results name a question by this
		}
		fmt.Printf("%s, stop %d\tpage=%s scenario=%v questions=[%s]\n", name, i+1, stop.Hash().Page, stop.Lesson() != nil, strings.Join(asked, " "))
	}
}

// printValue prints each string, number and boolean of a value's JSON as a fact of its own, so that a later release can
// add fields.
func printValue(name string, value any) {
	data, err := json.Marshal(value)
	check(err)
	var decoded any
	check(json.Unmarshal(data, &decoded))
	printLeaves(name+" ", decoded)
}

func printLeaves(path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			printLeaves(path+"."+name, value[name])
		}
	case []any:
		for i, item := range value {
			printLeaves(fmt.Sprintf("%s[%d]", path, i), item)
		}
	default:
		fmt.Printf("%s\t%#v\n", path, value)
	}
}
