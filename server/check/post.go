package check

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// blocksIn returns the code blocks of a post, or of the posts in a folder.
func blocksIn(name string, warnings io.Writer) (blocks []subject) {
	folder, err := posts.NewFolder(name)
	if err != nil {
		return []subject{{err: err}}
	}
	pages, err := folder.Pages(func(problem error) { fmt.Fprintln(warnings, "warning:", text.Visible(problem.Error())) })
	for _, page := range pages {
		for _, b := range page.Blocks {
			blocks = append(blocks, subject{page: page, block: b})
		}
	}
	if err != nil {
		blocks = append(blocks, subject{err: err})
	}
	return blocks
}

// subjectsOfFile returns the blocks of a post. Any other file is one scenario, which may be pasted with its fence.
func (f flags) subjectsOfFile(name string) []subject {
	if post.IsMarkdown(name) {
		blocks := blocksIn(name, io.Discard)
		updatesPaste := f.update && len(blocks) == 1 && blocks[0].err == nil && blocks[0].page.IsPastedScenario()
		if len(blocks) > 0 && !updatesPaste {
			return blocks
		}
	}
	return []subject{{name: name}}
}

// checkBlock checks that a block can be drawn, and then checks its scenario like a file.
func (c checker) checkBlock(page posts.Page, b *post.Block) (verdict, error) {
	job, err := page.Job(b, nil)
	if err != nil {
		return failed, err
	}
	if err := c.renderer.Try(c.oracles.ctx, job); err != nil {
		return failed, errors.New(b.Explain(err.Error()))
	}
	source := scenarioIn(job.Data)
	if source == "" {
		if !c.quiet {
			fmt.Fprintf(c.out, "ok    %s:%d  %s\n", text.Visible(page.Name), b.Line, text.Visible(cmp.Or(job.BuiltIn, b.Options["file"], "a trace")))
		}
		return passed, nil
	}
	name := post.ScenarioName
	if file := b.Options["file"]; file != "" {
		name = b.Errorf("%s", file).Error()
	}
	var report strings.Builder
	inner := c
	inner.out, inner.update, inner.blockEngines = &report, false, b.Options["engine"]
	result, err := inner.checkScript(cli.Script{Name: name, Text: source})
	fmt.Fprint(c.out, b.InPost(report.String()))
	if result == failed && c.update {
		fmt.Fprintln(c.out, "--update does not change a post: copy the actual values into it")
	}
	if err != nil {
		err = errors.New(b.InPost(err.Error()))
	}
	return result, err
}

// onEngines returns a short scenario on the engines that its block draws. render has accepted the option.
func onEngines(l *scenarios.Lesson, option string) *scenarios.Lesson {
	if option == "" || !l.IsShort() {
		return l
	}
	drawn := *l
	drawn.Engines = slices.DeleteFunc(slices.Clone(l.OnAnySide().Engines), func(engine string) bool { return !strings.Contains(option, engine) })
	return &drawn
}

// scenarioIn returns the text of a file, or "" if it is not a scenario.
func scenarioIn(data []byte) string {
	file, err := input.Open(bytes.NewReader(data), input.MaxCLI)
	if err != nil {
		return ""
	}
	source, _ := file.Text(scenarios.MaxBytes)
	return source
}
