package analyze

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/markdown"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/input/excerpt"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// The values of analyze --format.
const (
	textFormat     = "text"
	jsonFormat     = "json"
	markdownFormat = "markdown"
	githubFormat   = "github"
)

// maxDrawn limits the findings with a diagram, so that a report fits in an issue.
const maxDrawn = 10

// shared is a report for other people to read.
type shared struct {
	sections []report.Section
	lang     string
	all      bool
	only     int              // the number of the only finding to print, or 0
	repo     *repository      // nil if paths must not be shown
	code     []excerpt.Lookup // of each section, if Markdown may show source code
}

func (s *shared) say(key string, args ...string) string { return text.In(s.lang, key, args...) }

// each calls visit for the findings to print.
func (s *shared) each(section int, visit func(number int, f *evidence.Finding)) {
	number := 1
	for _, earlier := range s.sections[:section] {
		number += len(earlier.Findings)
	}
	for i := range s.sections[section].Findings {
		if s.only == 0 || s.only == number+i {
			visit(number+i, &s.sections[section].Findings[i])
		}
	}
}

// unchecked reports whether no controller ran, so that the lack of findings means nothing.
func (s *shared) unchecked() bool {
	for _, section := range s.sections {
		if !section.Idle || len(section.Findings) > 0 {
			return false
		}
	}
	return true
}

// startManager is the code that Kubebuilder's test suite lacks.
const startManager = `mgr, err := ctrl.NewManager(cfg, ctrl.Options{Scheme: scheme.Scheme, Metrics: metricsserver.Options{BindAddress: "0"}})
Expect(err).NotTo(HaveOccurred())
Expect((&WidgetReconciler{Client: mgr.GetClient(), Scheme: mgr.GetScheme()}).SetupWithManager(mgr)).To(Succeed())
go func() { defer GinkgoRecover(); Expect(mgr.Start(ctx)).To(Succeed()) }()`

func (s *shared) markdown(w io.Writer) error {
	var blocks []string
	if s.unchecked() {
		blocks = append(blocks, "### "+s.say("shared.unchecked.title"), s.say("shared.unchecked"), "```go\n"+startManager+"\n```")
	}
	drawn := 0
	for i, section := range s.sections {
		var full, brief []string
		s.each(i, func(number int, f *evidence.Finding) {
			if !s.all && s.only == 0 && (f.Severity != evidence.Warning || drawn == maxDrawn) {
				title := s.say("markdown."+string(f.Severity), "title", markdown.Text(f.Title))
				brief = append(brief, fmt.Sprintf("- **%d\\. %s** (%s) %s", number, title, markdown.Code(f.Kind), markdown.Text(markdown.Message(f, s.lang))))
				return
			}
			drawn++
			o := markdown.Options{Lang: s.lang, Number: number, Process: section.Process, Path: s.repo.pathOfFile(f)}
			if i < len(s.code) {
				o.Source = s.code[i]
			}
			full = append(full, strings.TrimSpace(markdown.Finding(f, o)))
		})
		if s.only != 0 && len(full) == 0 {
			continue
		}
		blocks = append(blocks, "**"+markdown.Text(section.Title)+"**")
		if blocks = append(blocks, full...); len(brief) > 0 {
			blocks = append(blocks, strings.Join(brief, "\n"))
		}
		if len(section.Findings) == 0 && !section.Idle {
			blocks = append(blocks, markdown.Text(section.Verdict))
		}
		for _, limit := range section.Limits {
			blocks = append(blocks, "> "+markdown.Text(limit))
		}
	}
	_, err := io.WriteString(w, strings.Join(blocks, "\n\n")+"\n")
	return err
}

// github prints one workflow command for each line at fault, or one without a line if there is none.
func (s *shared) github(w io.Writer) error {
	out, warnings := bufio.NewWriter(w), 0
	if s.unchecked() {
		annotate(out, "warning", s.say("shared.unchecked")+"\n\n"+startManager, "title", s.say("shared.unchecked.title"))
		return out.Flush()
	}
	for i, section := range s.sections {
		if len(section.Limits) > 0 {
			annotate(out, "notice", strings.Join(section.Limits, "\n"), "title", section.Title)
		}
		s.each(i, func(number int, f *evidence.Finding) {
			level := "notice"
			if f.Severity == evidence.Warning {
				level = "warning"
				warnings++
			}
			title := fmt.Sprintf("%d. %s [%s]", number, f.Title, f.Kind)
			message := append(append([]string{markdown.Message(f, s.lang)}, f.Facts...), s.say("analysis.report.fix", "value", f.Advice))
			places := s.repo.faults(f.Steps())
			for _, p := range places {
				lines := append([]string{explain.Join(p.step.Fault, p.step.Label, p.step.Result)}, message...)
				annotate(out, level, strings.Join(lines, "\n"), "file", p.path, "line", strconv.Itoa(p.line), "title", title)
			}
			if len(places) == 0 {
				annotate(out, level, strings.Join(append(message, outsideLines(f.Steps())...), "\n"), "title", title)
			}
		})
	}
	fmt.Fprintln(out, s.say("shared.total", "n", explain.Count(warnings)))
	return out.Flush()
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

// annotate prints a workflow command of GitHub Actions. Properties are name and value pairs.
func annotate(w io.Writer, level, message string, properties ...string) {
	var pairs []string
	for i := 0; i < len(properties); i += 2 {
		pairs = append(pairs, properties[i]+"="+escapeProperty.Replace(text.Visible(properties[i+1])))
	}
	fmt.Fprintf(w, "::%s %s::%s\n", level, strings.Join(pairs, ","), escapeMessage.Replace(cli.Printable(message)))
}
