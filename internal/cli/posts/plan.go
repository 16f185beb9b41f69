package posts

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/scenarios"
)

// This file keeps the notes of a class plan out of everything that is published.

// IsPlan reports whether the page is marked as a class plan, or looks like one. If the author must say which it is,
// unclear says so, and nothing of the page may be published.
func (p Page) IsPlan() (isPlan bool, unclear error) {
	switch mark := p.Mark; {
	case mark.Problem != nil:
		return false, p.problemAt(mark.Line, mark.Problem)
	case mark.IsPlan, mark.IsPost:
		return mark.IsPlan, nil
	}
	blocks := slices.Clone(p.Blocks)
	for _, skipped := range p.Skipped {
		if skipped.Block != nil { // a class has it, even if this generator does not
			blocks = append(blocks, skipped.Block)
		}
	}
	unmarked := func(b *post.Block, key string) error {
		return p.problemAt(b.Line, figure.NewProblem(key, "advice", figure.NewProblem("mark.advice")))
	}
	if i := slices.IndexFunc(blocks, isQuiz); i >= 0 {
		return true, unmarked(blocks[i], "mark.quiz")
	}
	// Blogs use minutes for the reading time, so that alone says nothing.
	if !p.Mark.HasMinutes {
		return false, nil
	}
	if i := slices.IndexFunc(blocks, p.asksQuestion); i >= 0 {
		return true, unmarked(blocks[i], "mark.question")
	}
	return false, nil
}

// RefusePlan returns an error if a site must not publish the page. A generator reads the file itself, so its plugin
// cannot leave out a plan's notes.
func (p Page) RefusePlan() error {
	isPlan, unclear := p.IsPlan()
	if isPlan && unclear == nil {
		return p.problemAt(p.Mark.Line, figure.NewProblem("mark.in-site"))
	}
	return unclear
}

func (p Page) problemAt(line int, problem *figure.Problem) error {
	return fmt.Errorf("%s:%d: %s", p.Name, line, problem.In(p.Lang))
}

func isQuiz(b *post.Block) bool { return strings.EqualFold(b.Settings["screen"], figure.Quiz) }

// asksQuestion reports whether a class would vote at a block. A broken block stops the build by itself.
func (p Page) asksQuestion(b *post.Block) bool {
	job, err := p.Job(b, figure.Options{})
	if err != nil || job.Source.Screen != nil {
		return false
	}
	lesson := scenarios.Find(job.Source.BuiltIn)
	if job.Source.BuiltIn == "" {
		lesson, _ = figure.Parse(job.Source.Name, charset.Text(job.Source.Data))
	}
	return lesson != nil && slices.ContainsFunc(lesson.Items, func(item scenarios.Item) bool { return item.Gate != nil })
}

// withoutNotes returns the page with only what its class sees.
func (p Page) withoutNotes() Page {
	p.Post = p.Excerpt(plan.Outline(p.Name, p.Text()))
	return p
}

// leaveOutNotes replaces each plan among the pages by its public part. It returns the whole plans, and an error for each
// file that may or may not be one.
func (c *copier) leaveOutNotes() (plans []Page, err error) {
	for i, page := range c.pages {
		isPlan, unclear := page.IsPlan()
		if isPlan {
			plans, c.pages[i] = append(plans, page), page.withoutNotes()
		}
		err = errors.Join(err, unclear)
	}
	return plans, err
}

func (c *copier) sayWhatIsLeftOut(plans []Page) {
	for _, page := range plans {
		fmt.Fprintln(c.Log, "note:", text.Visible(figure.NewProblem("mark.left-out", "file", page.Name).In(page.Lang)))
	}
}

// warnOfOldNotes names the earlier copies of plans that the command has not replaced: after an error, because they
// were edited, or because they have another name.
func (c *copier) warnOfOldNotes(plans []Page) {
	if len(plans) == 0 {
		return
	}
	records := c.store.records()
	for _, page := range plans {
		copies := []string{c.target(page)}
		for _, rec := range records {
			isOfPage := isSameFile(c.store.ownerOf(record{Post: rec.Source}), c.in.source(page))
			if name := c.store.ownerOf(rec); isOfPage && !isSameFile(name, copies[0]) {
				copies = append(copies, name)
			}
		}
		slices.Sort(copies)
		for _, name := range copies {
			if old, err := readCopy(name); err == nil && page.hasNotesIn(old) {
				c.warn(figure.NewProblem("mark.old-copy", "copy", name, "file", page.Name).In(page.Lang))
			}
		}
	}
}

// hasNotesIn reports whether a file has a line of text that only the whole plan has.
func (p Page) hasNotesIn(content []byte) bool {
	isPrivate := map[string]bool{}
	for line := range strings.Lines(p.Text()) {
		isPrivate[strings.TrimSpace(line)] = strings.ContainsFunc(line, unicode.IsLetter)
	}
	for line := range strings.Lines(p.withoutNotes().Text()) {
		delete(isPrivate, strings.TrimSpace(line))
	}
	for line := range strings.Lines(string(content)) {
		if isPrivate[strings.TrimSpace(line)] {
			return true
		}
	}
	return false
}
