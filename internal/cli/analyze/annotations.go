package analyze

import (
	"bufio"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/markdown"
	"github.com/informerscope/informerscope/internal/text"
)

// maxAnnotations is how many annotations of each level GitHub keeps for one step.
const maxAnnotations = 10

// github prints one workflow command for each line at fault, or one without a line if there is none.
func (s *shared) github(w io.Writer) error {
	out := bufio.NewWriter(w)
	if s.unchecked() {
		fmt.Fprintln(out, annotation("warning", s.say("shared.unchecked"), "title", s.say("shared.unchecked.title")))
		return out.Flush()
	}
	var warnings, notices [][]string // the annotations of each finding
	for i, section := range s.Sections {
		if limits := section.Limits(); len(limits) > 0 {
			notices = append(notices, []string{annotation("notice", strings.Join(limits, "\n"), "title", section.Title)})
		}
		s.each(i, func(number int, f *evidence.Finding) {
			if f.Severity == evidence.Warning {
				warnings = append(warnings, s.annotations("warning", number, f))
			} else {
				notices = append(notices, s.annotations("notice", number, f))
			}
		})
	}
	s.printWithinLimit(out, "notice", notices)
	s.printWithinLimit(out, "warning", warnings)
	fmt.Fprintln(out, s.say("shared.total", "n", explain.Count(len(warnings))))
	return out.Flush()
}

// printWithinLimit prints the annotations of one level. Each finding gets one before any gets a second, and the
// last one counts the findings that do not fit.
func (s *shared) printWithinLimit(w io.Writer, level string, findings [][]string) {
	shown, spare := len(findings), maxAnnotations-len(findings)
	if s.All {
		spare = math.MaxInt32
	} else if spare < 0 {
		shown, spare = maxAnnotations-1, 0
	}
	for _, lines := range findings[:shown] {
		further := min(len(lines)-1, spare)
		spare -= further
		fmt.Fprintln(w, strings.Join(lines[:1+further], "\n"))
	}
	if more := len(findings) - shown; more > 0 {
		fmt.Fprintln(w, annotation(level, s.more(more), "title", "Informerscope"))
	}
}

func (s *shared) annotations(level string, number int, f *evidence.Finding) (lines []string) {
	title := fmt.Sprintf("%d. %s [%s]", number, f.Title, f.Kind)
	message := append(append([]string{markdown.Message(f, s.Lang)}, f.Facts...), s.say("analysis.report.fix", "value", f.Advice))
	for _, p := range s.repo.faults(f.Steps()) {
		located := append([]string{explain.Join(p.step.Fault, p.step.Label, p.step.Result)}, message...)
		lines = append(lines, annotation(level, strings.Join(located, "\n"), "file", p.path, "line", strconv.Itoa(p.line), "title", title))
	}
	if len(lines) == 0 {
		lines = append(lines, annotation(level, strings.Join(append(message, outsideLines(f.Steps())...), "\n"), "title", title))
	}
	return lines
}

// outsideLines names the lines at fault in files that the repository does not have.
func outsideLines(steps []evidence.Step) (lines []string) {
	for _, step := range steps {
		if step.Fault != "" && len(step.Stack) > 0 {
			lines = append(lines, explain.Join(step.Fault, step.Label, shortPosition(step.Stack[0])))
		}
	}
	return lines
}

func shortPosition(f trace.Frame) string {
	return f.File[strings.LastIndexAny(f.File, `/\`)+1:] + ":" + strconv.Itoa(f.Line)
}

var (
	escapeMessage  = strings.NewReplacer("%", "%25", "\n", "%0A", "##[", "## [")
	escapeProperty = strings.NewReplacer("%", "%25", ":", "%3A", ",", "%2C", "##[", "## [")
)

// annotation returns a workflow command of GitHub Actions. Properties are name and value pairs.
func annotation(level, message string, properties ...string) string {
	var pairs []string
	for i := 0; i < len(properties); i += 2 {
		pairs = append(pairs, properties[i]+"="+escapeProperty.Replace(text.Visible(properties[i+1])))
	}
	return fmt.Sprintf("::%s %s::%s", level, strings.Join(pairs, ","), escapeMessage.Replace(cli.Printable(message)))
}
