// Package pasted finds the data in text that was copied from a terminal, a chat or an issue. It removes prompts,
// colours, Markdown, prose, margins and kubectl's warnings, and keeps every line's number.
//
// Only an unindented line can end a YAML object, and a JSON string never spans lines. Text inside an object's
// strings is therefore never removed, whatever it looks like.
package pasted

import (
	"cmp"
	"io"
	"strings"
)

const (
	// lookahead is the least text that is known when a line is judged, in bytes. A longer line is judged by its start.
	lookahead = 8 << 10
	maxChunk  = 64 << 10
)

// Cause says why data can be missing at a line.
type Cause uint8

// The causes of a Gap.
const (
	none    Cause = iota
	Stray         // the line is damaged, or another program wrote it into the data
	Failure       // kubectl printed an error
	Elision       // somebody left lines out
	Unclear       // the line belongs to an object that cannot be told from the text around it
)

// Gap is a line at which data can be missing.
type Gap struct {
	Cause Cause
	Line  int    // from 1
	Text  string // can hold a credential
}

// Reader reads the blocks of YAML or JSON in a text, in constant memory. Call Next before reading each block.
type Reader struct {
	in      io.Reader
	report  func(Gap)
	chunk   []byte
	colours colours
	text    string // read from in, but not yet judged
	err     error  // of in
	line    int    // the number of lines before text

	block   *block // nil between blocks
	pending string // judged, but not yet returned
	inLine  bool   // text starts inside a long line
	keeps   bool   // that line is data

	isBelowTop  bool   // prose, a prompt or a block came before
	afterField  bool   // the last line between blocks had a key
	description string // the margin of the nested lines of kubectl describe, while that is skipped
}

// NewReader returns a Reader that calls report for each gap.
func NewReader(in io.Reader, report func(Gap)) *Reader {
	return &Reader{in: in, report: report, chunk: make([]byte, 1<<10)}
}

// Next moves to the next block, after the last one has been read to its end. It returns the block's first line
// and its format, or io.EOF.
func (r *Reader) Next() (line int, isJSON bool, err error) {
	for r.fill(); r.text != ""; r.fill() {
		first, _ := cutLine(r.text)
		margin, content := CutMargin(first)
		isDescribed := r.description != "" && strings.HasPrefix(margin, r.description)
		if r.inLine || content == "" || isDescribed {
			r.advance(first)
			continue
		}
		if r.block = startOf(r.text, !r.isBelowTop); r.block != nil {
			r.isBelowTop, r.afterField, r.description = true, false, ""
			r.block.takesItems = true
			r.text = r.block.margin + r.text[len(margin):]
			line, isJSON = r.line+1, r.block.isJSON
			if r.judge(); r.block != nil {
				return line, isJSON, nil
			}
			first, _ = cutLine(r.text)
		}
		r.note(r.skip(margin, content, r.text[len(first):]), content)
		r.advance(first)
	}
	return 0, false, r.err
}

// skip takes a line between blocks.
func (r *Reader) skip(margin, content, following string) Cause {
	isSentence := strings.Count(content, " ") > 2 && endsIn(content, ":")
	if startsDescription(content) {
		r.description = margin + " "
	} else if isSentence || !strings.Contains(content, ":") || IsPrompt(content) {
		r.description = ""
	}
	endsFragment := r.afterField && content == "---"
	endsItem := content == "}," && startOf(following, false) != nil
	r.afterField = isField(content) && !endsIn(content, ":")
	isLogged := isLog(content) && !IsPrompt(content) && !isFragment(content)
	isDamage := isLogged || isDebris(content) && !IsFence(content)
	switch {
	case IsWarning(content), startsWithAny(content, "#", "%YAML"):
		r.isBelowTop = r.isBelowTop || IsRootPrompt(content)
		return none
	case isFailure(content):
		return Failure
	case endsFragment, endsItem, !r.isBelowTop && isDamage:
		return Stray
	}
	r.isBelowTop = true
	if isElision(content) && startOf(following, false) != nil {
		return Elision
	}
	if isFragment(content) {
		return Unclear
	}
	return none
}

// Read reads the current block. A line that was removed from it is empty or a comment.
func (r *Reader) Read(p []byte) (n int, _ error) {
	for n < len(p) && (r.pending != "" || r.block != nil) {
		if r.pending == "" {
			r.judge()
		}
		copied := copy(p[n:], r.pending)
		r.pending, n = r.pending[copied:], n+copied
	}
	switch {
	case n > 0:
		return n, nil
	case r.AtEnd():
		return 0, r.err
	}
	return 0, io.EOF
}

// AtEnd reports whether nothing follows what has been read.
func (r *Reader) AtEnd() bool { return r.text == "" && r.err != nil }

// judge moves the next lines to pending, or ends the block.
func (r *Reader) judge() {
	r.fill()
	if !r.inLine {
		if size, lines := r.block.plainRun(r.text); lines > 0 {
			r.pending, r.text = r.text[:size], r.text[size:]
			r.line += lines
			return
		}
	}
	line, _ := cutLine(r.text)
	switch {
	case line == "":
		r.block = nil
		return
	case !r.inLine:
		before := r.block.values
		clean, cause := r.block.clean(line, r.text)
		if clean == ended {
			r.block = nil
			return
		}
		r.pending, r.keeps = r.block.renumber(clean, cause, before), clean != removed
		r.note(cause, line)
	case r.keeps:
		r.pending = line
	}
	r.advance(line)
}

func (r *Reader) note(cause Cause, line string) {
	if cause != none {
		_, content := CutMargin(line)
		r.report(Gap{cause, r.line + 1, content})
	}
}

func (r *Reader) advance(line string) {
	r.text = r.text[len(line):]
	last := line[len(line)-1]
	r.inLine = last != '\n' && (last != '\r' || r.text == "")
	if !r.inLine {
		r.line++
	}
}

// fill reads until text is long enough to judge its first line. The chunk grows, because most files are small.
func (r *Reader) fill() {
	for len(r.text) < lookahead && r.err == nil {
		var n int
		n, r.err = r.in.Read(r.chunk)
		var text strings.Builder
		text.Grow(len(r.text) + n)
		text.WriteString(r.text)
		text.Write(r.colours.remove(r.chunk[:n]))
		r.text = text.String()
		if n == len(r.chunk) && n < maxChunk {
			r.chunk = make([]byte, 4*n)
		}
	}
}

// cutLine returns the first line of text with its line break. A carriage return alone is one only if text has no other.
func cutLine(text string) (line, rest string) {
	end := strings.IndexByte(text, '\n') + 1
	if end == 0 {
		end = cmp.Or(strings.IndexByte(text, '\r')+1, len(text))
	}
	return text[:end], text[end:]
}
