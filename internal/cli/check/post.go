package check

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/posts"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// blocksIn returns the code blocks of a post, or of the posts in a folder.
func blocksIn(name string, warnings io.Writer) (blocks []subject) {
	folder, err := posts.NewFolder(name, post.Any)
	if err != nil {
		return []subject{{err: err}}
	}
	warn := func(warning string) { fmt.Fprintln(warnings, "warning:", text.Visible(warning)) }
	pages, err := folder.Pages(warn)
	for _, page := range pages {
		for _, warning := range page.Warnings() {
			warn(warning)
		}
		all := slices.Clone(page.Blocks)
		for _, skipped := range page.Skipped {
			if skipped.Block != nil { // some generators draw it
				all = append(all, skipped.Block)
			}
		}
		slices.SortFunc(all, func(a, b *post.Block) int { return a.Line - b.Line })
		for _, b := range all {
			blocks = append(blocks, subject{page: page, block: b})
		}
		switch isPlan, unclear := page.IsPlan(); {
		case isPlan:
			blocks = append(blocks, subject{plan: page.Name})
			if unclear != nil { // serve --plan takes it, but render does not
				warn(unclear.Error())
			}
		case unclear != nil:
			blocks = append(blocks, subject{err: unclear})
		}
	}
	if err != nil {
		blocks = append(blocks, subject{err: err})
	}
	return blocks
}

// subjectsOfFile returns the blocks of a post. Any other file is one scenario, which may be pasted with its fence.
func (f flags) subjectsOfFile(name string, warnings io.Writer) []subject {
	if post.IsMarkdown(name) {
		blocks := blocksIn(name, warnings)
		updatesPaste := f.update && len(blocks) == 1 && blocks[0].block != nil && blocks[0].page.IsPastedScenario()
		if len(blocks) > 0 && !updatesPaste {
			return blocks
		}
		if len(blocks) == 0 && posts.IsPost(name) {
			return []subject{{err: fmt.Errorf("%s has no figures: start a code block with ```%s", name, figure.Language)}}
		}
	}
	return []subject{{name: name}}
}

// checkBlock checks that a block can be drawn, and then checks its scenario like a file.
func (c checker) checkBlock(page posts.Page, b *post.Block) (verdict, error) {
	job, err := page.Job(b, figure.Options{})
	if err != nil {
		return failed, err
	}
	job.Purpose = figure.Trial
	drawing, err := figure.DrawGuarded(c.oracles.ctx, job, c.host)
	if err != nil {
		return failed, job.Explain(err)
	}
	if broken := b.BrokenLinks(&drawing.Figure, job.Options.Lang); broken != nil {
		return failed, errors.New(strings.Join(broken, "\n"))
	}
	source := scenarioIn(job.Source.Data)
	for _, warning := range drawing.Warnings {
		// The check of a scenario prints that scenario's warnings itself.
		if isOfScenario := source != "" && strings.HasPrefix(warning, job.Source.Name+":"); !isOfScenario {
			fmt.Fprintln(c.out, "warning:", text.Visible(b.Locate(warning)))
		}
	}
	if source == "" {
		if !c.quiet {
			fmt.Fprintf(c.out, "ok    %s:%d  %s\n", text.Visible(page.Name), b.Line, text.Visible(cmp.Or(job.Source.BuiltIn, b.Settings["file"], b.Settings["screen"], "a trace")))
		}
		return passed, nil
	}
	name := figure.ScenarioName
	if file := b.Settings["file"]; file != "" {
		name = b.Place() + ": " + file
	}
	var report strings.Builder
	inner := c
	inner.out, inner.update, inner.blockEngines = &report, false, strings.ToLower(b.Settings["engine"])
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
	if l, _ = l.OnEngine(option); option == "" || !l.IsShort() {
		return l
	}
	return l.OnEngines(slices.DeleteFunc(slices.Clone(l.OnAnySide().Engines), func(engine string) bool { return !strings.Contains(option, engine) })...)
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
