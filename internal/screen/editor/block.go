package editor

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file reads the text as a code block, and copies it as one.

// example is the text of an empty editor.
const example = "Add tea\nW1 Get\nAdd tea\nW1 Done\n"

// block is the text as a post reads it.
type block struct {
	*figure.Block
	second int // the line that opens another block, or 0
}

func readBlock(text string) block {
	b, second := figure.ReadAlone(text)
	return block{b, second}
}

// hasOptions reports whether the block has a line that a scenario file cannot have.
func (b block) hasOptions() bool {
	_, hasID := b.Settings["id"]
	return len(b.Settings) > 1 || len(b.Settings) == 1 && !hasID
}

// hasSteps reports whether the block has its own scenario, which is not a load.
func (b block) hasSteps() bool { return b.Scenario != "" && !loadfile.Is(b.Scenario) }

// maskedLine stands for a fence or an option. It is a comment in a scenario.
const maskedLine = "#\n"

// numberedScenario returns the block's scenario with each line at its number in the editor.
func (b block) numberedScenario() string {
	var out strings.Builder
	written := 0
	for i, line := range slices.Collect(strings.Lines(b.Scenario)) {
		number := b.Line + b.ScenarioLines()[i]
		out.WriteString(strings.Repeat(maskedLine, number-written-1) + line)
		written = number
	}
	return out.String()
}

// withScenario returns the editor's text after a change to the steps of numberedScenario.
func (b block) withScenario(text, changed string) string {
	was, is := slices.Collect(strings.Lines(text)), slices.Collect(strings.Lines(changed))
	numbered := slices.Collect(strings.Lines(b.numberedScenario()))
	margin := ""
	if b.Line > 0 {
		fence, _ := pasted.CutFence(was[b.Line-1])
		margin = fence.Indent()
	}
	for i := range is {
		// The masks are above the steps, so they have kept their places.
		isMask := i < len(numbered) && !slices.Contains(b.ScenarioLines(), i+1-b.Line)
		if isMask {
			is[i] = was[i]
		} else {
			is[i] = margin + is[i]
		}
	}
	return strings.Join(append(is, was[len(numbered):]...), "")
}

// CodeBlock returns the text as one fenced block.
func (m *Model) CodeBlock() string { return figure.Fenced(readBlock(m.Text).Text) }

type (
	// copyBlock is the message of the main button.
	copyBlock struct{}
	// CopyBlock is the effect that copies the field [BlockID] after the next render. The host answers with [BlockCopied].
	CopyBlock struct{}
	// BlockCopied says whether the browser has allowed that. If not, the field's text is selected.
	BlockCopied struct{ OK bool }
)

func (CopyBlock) String() string { return "copy block" }

func (m *Model) copyBlock(env Env) {
	if m.isUnchecked { // the outcome depends on the problems of this very text
		m.emit(effect.StopTimer(RunTimer))
		m.parseAndRun(env)
	}
	m.copying = m.CodeBlock()
	m.emit(CopyBlock{})
}

func (m *Model) blockCopied(ok bool) {
	if m.isCopyRefused = !ok; !ok {
		m.Said = tell.Message("share.selected")
		return
	}
	m.copying = ""
	m.Said = func(t tell.Teller) string { return t.Tell(m.Copied()) } // the check can end after the copy
	m.emit(effect.Focus{ID: copyID, Stay: true})
}

// Copied returns what to say when [Model.CodeBlock] has been copied. It warns of a block that a post may reject.
func (m *Model) Copied() tell.Saying {
	isDrawDue := m.InPost() && (m.post.isDue || m.post.pending != nil || m.post.isUndrawn())
	switch {
	case len(m.Marks) > 0:
		return tell.Message("edit.copied.broken")
	case m.isUnchecked, m.runner.current != nil, isDrawDue:
		return tell.Message("edit.copied.unchecked")
	}
	return tell.Message("edit.copied")
}
