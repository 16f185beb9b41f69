// Package timings lists the features that make timings measures, makes their inputs, and prints the table.
// TestTimings in package browser runs them.
package timings

import (
	"encoding/json"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// Interface is a way to use a feature.
type Interface string

// The interfaces. The last three run in a browser.
const (
	Command   Interface = "command"
	NPM       Interface = "npm"
	Plugin    Interface = "plugin"
	ScriptTag Interface = "script"
	Editor    Interface = "editor"
	App       Interface = "app"
)

// The features whose use of the app is not that of opening their input.
const (
	TryIt         = "try-it"
	BuiltInLesson = "built-in-lesson"
)

// Feature is one kind of work.
type Feature struct {
	Name  string
	Usual int // the size of a small input; 0 if the size cannot change
	Unit  string
	// Blocks returns the input's code blocks, which are also the post in/post.md. Otherwise Files returns its files.
	Blocks func(size int) []string
	Files  func(size int) map[string]string
	Args   string // of the command
	// RunsTwice adds a row for a second run with the same input.
	RunsTwice  bool
	Interfaces []Interface
}

// Sizes returns the usual size, and ten times that.
func (f Feature) Sizes() []int {
	if f.Usual == 0 {
		return []int{1}
	}
	return []int{f.Usual, 10 * f.Usual}
}

// Input returns the content of each file of the input.
func (f Feature) Input(size int) map[string]string {
	switch {
	case f.Blocks != nil:
		return map[string]string{"in/post.md": Post(f.Blocks(size))}
	case f.Files != nil:
		return f.Files(size)
	}
	return nil
}

const render = "render in -o out"

var (
	onlyCommand = []Interface{Command}
	commands    = []Interface{Command, NPM}
	builds      = []Interface{Command, NPM, Plugin}
	posts       = []Interface{Command, NPM, Plugin, ScriptTag}
	previews    = []Interface{Command, NPM, Plugin, ScriptTag, Editor}
	everywhere  = []Interface{Command, NPM, Plugin, ScriptTag, Editor, App}
	viewers     = []Interface{Command, App}
)

// Features are in the order of the table.
var Features = []Feature{
	{Name: "workqueue", Usual: 3, Unit: "Pods", Blocks: block("", workqueue), Args: render, Interfaces: everywhere},
	{Name: "informer", Usual: 12, Unit: "Pods", Blocks: block("", informer), Args: render, Interfaces: everywhere},
	{Name: "sequence", Usual: 3, Unit: "Pods", Blocks: block("view: sequence\n", workqueue), Args: render, Interfaces: previews},
	{Name: "control-loop", Usual: 3, Unit: "objects", Blocks: block("", controlLoop), Args: render, Interfaces: everywhere},
	{Name: "load", Usual: 1000, Unit: "objects", Blocks: block("", load), Args: render, Interfaces: everywhere},
	{Name: "lesson", Usual: 6, Unit: "steps", Blocks: block("", lesson), Args: render, Interfaces: everywhere},
	{Name: "still-image", Usual: 12, Unit: "Pods", Blocks: block("format: png\n", informer), Args: render, Interfaces: builds},
	{Name: "gif", Usual: 3, Unit: "Pods", Blocks: block("format: gif\nplain: true\n", workqueue), Args: render, Interfaces: builds},
	{Name: "post", Usual: 3, Unit: "blocks", Blocks: blocks, Args: render, RunsTwice: true, Interfaces: posts},
	{Name: "folder", Usual: 500, Unit: "files", Files: folder, Args: render, RunsTwice: true, Interfaces: builds},
	{Name: "check", Usual: 3, Unit: "blocks", Blocks: blocks, Args: "check in", Interfaces: commands},
	{Name: "check-plan", Usual: 3, Unit: "stops", Files: file("plan.md", plan), Args: "check plan.md", Interfaces: commands},
	{Name: "open-plan", Usual: 3, Unit: "stops", Files: file("plan.md", plan), Interfaces: []Interface{App}},
	{Name: "site", Usual: 6, Unit: "steps", Files: file("in/shop.iq", lesson), Args: "site -o out --scenarios in --lessons shop --lang en", Interfaces: onlyCommand},
	{Name: "play", Usual: 12, Unit: "Pods", Files: file("in.iq", informer), Args: "play in.iq", Interfaces: onlyCommand},
	{Name: "analyze", Usual: 20_000, Unit: "events", Files: file("in.jsonl", recording), Args: "analyze in.jsonl", Interfaces: viewers},
	{Name: "why-recording", Usual: 20_000, Unit: "events", Files: file("in.jsonl", recording), Args: "why in.jsonl " + synthetic.HotKey, Interfaces: onlyCommand},
	{Name: "export", Usual: 20_000, Unit: "events", Files: file("in.jsonl", recording), Args: "export in.jsonl -o out.jsonl.gz", Interfaces: onlyCommand},
	{Name: "play-dump", Usual: 120, Unit: "Pods", Files: file("in.json", jsonDump), Args: "play in.json", Interfaces: onlyCommand},
	{Name: "why-json-dump", Usual: 1000, Unit: "Pods", Files: file("in.json", jsonDump), Args: "why in.json", Interfaces: viewers},
	{Name: "why-yaml-dump", Usual: 1000, Unit: "Pods", Files: file("in.yaml", yamlDump), Args: "why in.yaml", Interfaces: viewers},
	{Name: TryIt, Usual: 3, Unit: "Pods", Blocks: block("", workqueue), Args: render, Interfaces: []Interface{App}},
	{Name: BuiltInLesson, Unit: "lesson", Interfaces: []Interface{App}},
}

func block(options string, scenario func(int) string) func(int) []string {
	return func(size int) []string { return []string{options + scenario(size)} }
}

func file(name string, content func(int) string) func(int) map[string]string {
	return func(size int) map[string]string { return map[string]string{name: content(size)} }
}

func plan(stops int) string { return "---\nplan: true\ntitle: Queues\n---\n\n" + Post(blocks(stops)) }

func recording(events int) string {
	var b strings.Builder
	_ = synthetic.Write(&b, events) // a builder accepts every write
	return b.String()
}

func jsonDump(pods int) string {
	data, _ := json.MarshalIndent(dump(pods), "", "    ") // it is plain data
	return string(data)
}

func yamlDump(pods int) string {
	data, _ := yaml.Marshal(dump(pods)) // it is plain data
	return string(data)
}
