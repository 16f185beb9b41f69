package plan

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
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
	Text string // the bytes of the file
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
	// A file that is not in UTF-8 counts too, so that Read can name the cause.
	text, _ := charset.Decode([]byte(source[:min(len(source), MaxBytes)]))
	// An indented block counts too, because a file that is not a plan reaches attendees whole.
	outline := post.ReadLooseOutline(text)
	for _, p := range shownParts(outline.Parts) {
		if p.Block != nil {
			n++
		}
	}
	isText := func(p post.Part) bool { return p.Block == nil && strings.TrimSpace(p.Text) != "" }
	return n, outline.Front.Source != "" || slices.ContainsFunc(outline.Parts, isText)
}

// Read reads a plan, and runs each of its scenarios once. The error has a line for each mistake, which starts with
// its place, as in "week3.md:12:".
func Read(source Source) (*Plan, error) {
	r := &reader{Source: source, plan: &Plan{Format: Format, File: path.Base(strings.ReplaceAll(source.Name, `\`, "/"))}}
	if len(source.Text) > MaxBytes {
		return nil, r.problem(1, "plan.large", "size", MaxBytes>>20)
	}
	text, notUTF8 := charset.Decode([]byte(source.Text))
	if notUTF8 != nil {
		return nil, errors.New((&post.EncodingError{Name: r.Name, Line: notUTF8.Line}).In(r.Lang))
	}
	outline := post.ReadOutline(source.Name, text)
	parts := shownParts(outline.Parts)
	if err := r.checkBlockCount(parts); err != nil {
		return nil, err
	}
	r.readMinutes(outline.Front)
	r.readStops(r.takeTitle(declaredTitle(outline), parts))
	if len(r.errors) == 0 && len(r.plan.JSON()) > MaxBytes {
		r.errors = append(r.errors, r.problem(1, "plan.large", "size", MaxBytes>>20))
	}
	if len(r.errors) > 0 {
		return nil, errors.Join(r.errors...)
	}
	return r.plan, nil
}

// reader reads one plan.
type reader struct {
	Source
	plan   *Plan
	errors []error
}

func (r *reader) problem(line int, key string, args ...any) error {
	return errors.New(r.Name + ":" + strconv.Itoa(line) + ": " + figure.NewProblem(key, args...).In(r.Lang))
}

func (r *reader) checkBlockCount(parts []post.Part) error {
	blocks := slices.DeleteFunc(slices.Clone(parts), func(p post.Part) bool { return p.Block == nil })
	switch {
	case len(blocks) == 0:
		return r.problem(1, "plan.empty")
	case len(blocks) > MaxStops:
		return r.problem(blocks[MaxStops].Line, "plan.long", "most", MaxStops)
	}
	return nil
}

func (r *reader) readMinutes(front frontmatter.Matter) {
	value := front.Get("minutes")
	if value == (frontmatter.Value{}) {
		return
	}
	typed, _, _ := strings.Cut(value.Text, "#") // YAML sees no comment without a space before it
	minutes, err := quantity.Count(typed)
	if length, notDuration := quantity.Duration(typed); notDuration == nil && length%time.Minute == 0 {
		minutes, err = int(length/time.Minute), nil
	}
	isInRange := 1 <= minutes && minutes <= maxMinutes
	if err != nil || !isInRange || value.IsCollection {
		r.errors = append(r.errors, r.problem(front.Line("minutes"), "plan.minutes", "value", strconv.Quote(shortName(value.Text)), "most", maxMinutes))
	}
	r.plan.Minutes = minutes
}

// declaredTitle returns the title in the front matter on one line, or "".
func declaredTitle(outline post.Outline) string {
	return strings.ReplaceAll(strings.TrimSpace(outline.Front.Get("title").Text), "\n", " ")
}

// titleIndex returns the index of the heading that is the title, or -1. That is a first heading whose level no other has.
func titleIndex(parts []post.Part, hasDeclared bool) int {
	i := slices.IndexFunc(parts, func(p post.Part) bool { return p.Level > 0 || p.Block != nil })
	if i < 0 || parts[i].Level == 0 {
		return -1
	}
	isPeer := func(p post.Part) bool { return p.Level > 0 && p.Level <= parts[i].Level }
	isAboveAll := !slices.ContainsFunc(parts[i+1:], isPeer)
	if isAboveAll && (parts[i].Level == 1 || !hasDeclared) {
		return i
	}
	return -1
}

// takeTitle sets the title, and returns the parts without the heading that is the title. If every stop has a heading of
// the same level, the file's name is the title.
func (r *reader) takeTitle(declared string, parts []post.Part) []post.Part {
	title := declared
	if i := titleIndex(parts, declared != ""); i >= 0 {
		title = cmp.Or(declared, parts[i].Text)
		parts = slices.Delete(parts, i, i+1)
	}
	r.plan.Title = shortName(cmp.Or(title, strings.TrimSuffix(r.plan.File, path.Ext(r.plan.File))))
	return parts
}

// findStops returns the indexes of the blocks, and of the parts at which their stops start. The last heading above a
// block names it, so all text between that heading and the next such heading belongs to the stop.
func findStops(parts []post.Part) (blocks, starts []int) {
	heading := -1
	for i, p := range parts {
		switch {
		case p.Level > 0:
			heading = i
		case p.Block != nil && heading >= 0:
			blocks, starts, heading = append(blocks, i), append(starts, heading), -1
		case p.Block != nil:
			blocks, starts = append(blocks, i), append(starts, i)
		}
	}
	return blocks, starts
}

// readStops makes a stop of each block.
func (r *reader) readStops(parts []post.Part) {
	blocks, starts := findStops(parts)
	starts = append(starts, len(parts))
	r.plan.About = joinText(parts[:starts[0]])
	section, inSection := "", 0
	for n, at := range blocks {
		own := parts[starts[n]:starts[n+1]]
		if inSection++; own[0].Level > 0 {
			section, inSection = shortName(own[0].Text), 1
			own = own[1:]
		}
		stop := &Stop{Name: section, Notes: joinText(own)}
		if section != "" && inSection > 1 {
			stop.Name += " (" + strconv.Itoa(inSection) + ")"
		}
		if len(stop.Notes) > MaxNotes {
			r.errors = append(r.errors, r.problem(parts[at].Line, "plan.notes", "size", MaxNotes>>10))
		}
		if err := r.readStop(stop, parts[at].Block); err != nil {
			r.errors = append(r.errors, err)
			continue
		}
		r.plan.Stops = append(r.plan.Stops, stop)
	}
}

// joinText returns the Markdown of some parts without their blocks. A heading at the end belongs to the next stops.
func joinText(parts []post.Part) string {
	var lines []string
	length := 0
	for _, p := range parts {
		switch {
		case p.Block != nil:
			lines = append(lines, "")
		case p.Level > 0:
			lines = append(lines, strings.Repeat("#", p.Level)+" "+p.Text)
		default:
			if lines = append(lines, p.Text); strings.TrimSpace(p.Text) != "" {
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
