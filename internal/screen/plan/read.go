package plan

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// The limits of a plan.
const (
	MaxBytes   = 8 << 20 // with the files that it names
	MaxStops   = 500
	MaxNotes   = 64 << 10 // bytes, for one stop
	MaxAnswers = 8        // of a question; the server holds no vote on more
	maxName    = 200      // characters of a heading; the rest is cut
	maxMinutes = 24 * 60
)

// Source is the file of a plan.
type Source struct {
	Name string // for messages
	Text string
	// Folder has the files that the blocks name. It is nil for a file that was dropped on the app.
	Folder fs.FS
	// Lang is the language of the errors.
	Lang string

	isBuiltIn bool // its scenarios are tested, so reading need not run them
}

// IsMarkdown reports whether a file has the extension of a plan.
func IsMarkdown(name string) bool {
	return slices.Contains([]string{".md", ".markdown", ".mdx"}, strings.ToLower(path.Ext(name)))
}

// CountBlocks returns the number of blocks in a Markdown file, and whether it has any other text. It returns 0 for a
// file with another extension.
func CountBlocks(name, source string) (n int, hasText bool) {
	if !IsMarkdown(name) {
		return 0, false
	}
	// A file in UTF-16 counts too, so that Read can name the cause.
	lines := splitLines(strings.ReplaceAll(source[:min(len(source), MaxBytes)], "\x00", ""))
	_, first := readFrontMatter(lines)
	var blocks []string
	for _, p := range readParts(name, lines, first) {
		if p.block != nil {
			blocks = append(blocks, p.text)
		}
	}
	// The parts leave out comments and front matter, which are text too.
	return len(blocks), !slices.Equal(strings.Fields(strings.Join(lines, "\n")), strings.Fields(strings.Join(blocks, "\n")))
}

// Read reads a plan, and runs each of its scenarios once. The error has a line for each mistake, which starts with
// its place, as in "week3.md:12:".
func Read(source Source) (*Plan, error) {
	r := &reader{Source: source, plan: &Plan{Format: Format, File: path.Base(strings.ReplaceAll(source.Name, `\`, "/"))}}
	if len(source.Text) > MaxBytes {
		return nil, r.problem(1, "plan.large", "size", MaxBytes>>20)
	}
	lines := splitLines(source.Text)
	if i := slices.IndexFunc(lines, isMisencoded); i >= 0 {
		return nil, r.problem(i+1, "plan.encoding")
	}
	fields, first := readFrontMatter(lines)
	parts := readParts(source.Name, lines, first)
	if err := r.checkBlockCount(parts); err != nil {
		return nil, err
	}
	r.readMinutes(fields["minutes"])
	r.readStops(r.takeTitle(fields["title"].value, parts))
	if len(r.errors) == 0 && len(r.plan.JSON()) > MaxBytes {
		r.errors = append(r.errors, r.problem(1, "plan.large", "size", MaxBytes>>20))
	}
	if len(r.errors) > 0 {
		return nil, errors.Join(r.errors...)
	}
	return r.plan, nil
}

func isMisencoded(line string) bool { return !utf8.ValidString(line) || strings.Contains(line, "\x00") }

// reader reads one plan.
type reader struct {
	Source
	plan   *Plan
	errors []error
}

func (r *reader) problem(line int, key string, args ...any) error {
	return errors.New(r.Name + ":" + strconv.Itoa(line) + ": " + figure.NewProblem(key, args...).In(r.Lang))
}

func (r *reader) checkBlockCount(parts []part) error {
	blocks := slices.DeleteFunc(slices.Clone(parts), func(p part) bool { return p.block == nil })
	switch {
	case len(blocks) == 0:
		return r.problem(1, "plan.empty")
	case len(blocks) > MaxStops:
		return r.problem(blocks[MaxStops].line, "plan.long", "most", MaxStops)
	}
	return nil
}

func (r *reader) readMinutes(f field) {
	if f.value == "" {
		return
	}
	number, _, _ := strings.Cut(f.value, "#") // a comment
	minutes, err := quantity.Count(strings.TrimRight(number, " minutes分钟"))
	if err != nil || minutes < 1 || minutes > maxMinutes {
		r.errors = append(r.errors, r.problem(f.line, "plan.minutes", "value", strconv.Quote(shortName(f.value)), "most", maxMinutes))
	}
	r.plan.Minutes = minutes
}

// titleIndex returns the index of the heading that is the title, or -1. That is a first heading whose level no other has.
func titleIndex(parts []part, hasDeclared bool) int {
	i := slices.IndexFunc(parts, func(p part) bool { return p.level > 0 || p.block != nil })
	if i < 0 || parts[i].level == 0 {
		return -1
	}
	isPeer := func(p part) bool { return p.level > 0 && p.level <= parts[i].level }
	isAboveAll := !slices.ContainsFunc(parts[i+1:], isPeer)
	if isAboveAll && (parts[i].level == 1 || !hasDeclared) {
		return i
	}
	return -1
}

// takeTitle sets the title, and returns the parts without the heading that is the title. If every stop has a heading of
// the same level, the file's name is the title.
func (r *reader) takeTitle(declared string, parts []part) []part {
	title := declared
	if i := titleIndex(parts, declared != ""); i >= 0 {
		title = cmp.Or(declared, parts[i].text)
		parts = slices.Delete(parts, i, i+1)
	}
	r.plan.Title = shortName(cmp.Or(title, strings.TrimSuffix(r.plan.File, path.Ext(r.plan.File))))
	return parts
}

// findStops returns the indexes of the blocks, and of the parts at which their stops start. The last heading above a
// block names it, so all text between that heading and the next such heading belongs to the stop.
func findStops(parts []part) (blocks, starts []int) {
	heading := -1
	for i, p := range parts {
		switch {
		case p.level > 0:
			heading = i
		case p.block != nil && heading >= 0:
			blocks, starts, heading = append(blocks, i), append(starts, heading), -1
		case p.block != nil:
			blocks, starts = append(blocks, i), append(starts, i)
		}
	}
	return blocks, starts
}

// readStops makes a stop of each block.
func (r *reader) readStops(parts []part) {
	blocks, starts := findStops(parts)
	starts = append(starts, len(parts))
	r.plan.About = joinText(parts[:starts[0]])
	section, inSection := "", 0
	for n, at := range blocks {
		own := parts[starts[n]:starts[n+1]]
		if inSection++; own[0].level > 0 {
			section, inSection = shortName(own[0].text), 1
			own = own[1:]
		}
		stop := &Stop{Name: section, Notes: joinText(own)}
		if section != "" && inSection > 1 {
			stop.Name += " (" + strconv.Itoa(inSection) + ")"
		}
		if len(stop.Notes) > MaxNotes {
			r.errors = append(r.errors, r.problem(parts[at].line, "plan.notes", "size", MaxNotes>>10))
		}
		if err := r.readStop(stop, parts[at].block); err != nil {
			r.errors = append(r.errors, err)
			continue
		}
		r.plan.Stops = append(r.plan.Stops, stop)
	}
}

// joinText returns the Markdown of some parts without their blocks. A heading at the end belongs to the next stops.
func joinText(parts []part) string {
	var lines []string
	length := 0
	for _, p := range parts {
		switch {
		case p.block != nil:
			lines = append(lines, "")
		case p.level > 0:
			lines = append(lines, strings.Repeat("#", p.level)+" "+p.text)
		default:
			if lines = append(lines, p.text); strings.TrimSpace(p.text) != "" {
				length = len(lines)
			}
		}
	}
	return strings.TrimSpace(strings.Join(lines[:length], "\n"))
}

// shortName returns a heading as plain text of a bounded length.
func shortName(heading string) string {
	// Control characters could reorder the text around the name. The joiners of an emoji stay.
	name := slices.DeleteFunc([]rune(text.Plain(heading)), func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Bidi_Control) })
	if len(name) > maxName {
		return string(name[:maxName]) + "…"
	}
	return string(name)
}
