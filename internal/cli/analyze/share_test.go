package analyze

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestCutting(t *testing.T) {
	record(t, synthetic.Workload(20000), operator("shop/api"))
	for flags, want := range map[string]string{
		"--finding 1":                   "1. warning [hot-loop]",
		"--finding 1 --anonymise":       "1. warning [hot-loop]",
		"--key api":                     "widget · 1 key · 13 reconciles",
		"--controller kind01":           "kind01 ·",
		"--since -1s":                   "cut of a longer recording",
		"--until 2026-01-02T03:04:06Z":  "cut of a longer recording",
		"--since 1ms --key widget/api ": "cut of a longer recording",
	} {
		_, file, stderr := run(t, "", strings.Fields("export rec -o - "+flags)...)
		_, got, _ := run(t, file, "analyze", "-")
		if !strings.Contains(got, want) || strings.Contains(flags, "kind01") && strings.Contains(got, "hot-loop") {
			t.Errorf("%s: %s%s", flags, got, stderr)
		}
	}
	expect(t, map[string]string{
		"export rec -o x --finding 99":          "1 1. [hot-loop]",
		"export rec -o x --finding 0":           "2 numbered from 1",
		"export rec -o x --finding 1 --key api": "2 remove --key",
		"export rec -o x --key nothing":         "1 Recorded keys include",
		"export rec -o x --controller nothing":  "1 recorded controllers include",
		"export rec -o x --since 9h":            "1 manager-1 0s to ",
		"export rec -o x --since yesterday":     "2 such as 30s",
	})
	if left, _ := filepath.Glob("*"); len(left) != 1 {
		t.Errorf("a failed export left %v", left)
	}
}

func TestAnInterruptedExportLeavesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	var file bytes.Buffer
	if err := synthetic.Write(&file, 30000); err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	root, stderr := &cobra.Command{Use: "informerscope"}, &strings.Builder{}
	root.AddCommand(Commands(htmlreport.App{})...)
	stdin := io.MultiReader(io.LimitReader(&file, int64(file.Len()/2)), interrupter(interrupt), &file)
	code := cli.Run(ctx, root, []string{"export", "-", "-o", "bug.jsonl.gz"}, stdin, io.Discard, stderr)
	if left, _ := os.ReadDir("."); code != 1 || len(left) > 0 || stderr.String() != "informerscope: interrupted\n" {
		t.Errorf("exit %d, %q, files %v", code, stderr, left)
	}
}

type interrupter func()

func (f interrupter) Read([]byte) (int, error) {
	f()
	return 0, io.EOF
}

func TestAnnotationsPointIntoTheRepository(t *testing.T) {
	root := t.TempDir()
	source := filepath.Join(root, "internal", "a,b", "widget.go")
	rec := operator("shop/web").Rewrite(func(role, s string) string {
		if role == "file" {
			return source
		}
		return s
	})
	var file strings.Builder
	if err := errors.Join(rec.WriteJSON(&file), os.MkdirAll(filepath.Dir(source), 0o700), os.Mkdir(root+"/.git", 0o700), os.WriteFile(source, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Dir(source))
	for format, want := range map[string]string{
		"github":   `(?m)^::warning file=internal/a%2Cb/widget.go,line=\d+,title=1\. .*\[hot-loop\]::.*status\.lastSync.*%0AFix: `,
		"markdown": "(?s)### 1\\. Warning: .*Cause.*`internal/a,b/widget.go:\\d+`.*How to fix it.*```mermaid\nsequenceDiagram\n",
	} {
		code, got, _ := run(t, file.String(), "analyze", "-", "--format", format, "--fail-on", "hot-loop")
		if code != 1 || !regexp.MustCompile(want).MatchString(got) || strings.Contains(got, root) {
			t.Errorf("%s: exit %d:\n%s", format, code, got)
		}
		_, got, _ = run(t, file.String(), "analyze", "-", "--format", format, "--anonymise", "--all")
		if private := regexp.MustCompile(`shop|idget|lastSync|manager \(pid|.manager. ·`).FindString(got); private != "" || !strings.Contains(got, "hot-loop") {
			t.Errorf("%s with --anonymise has %q:\n%s", format, private, got)
		}
	}
}

func TestRecordedTextStartsNoWorkflowCommand(t *testing.T) {
	record(t, operator("shop/web").Rewrite(func(role, s string) string {
		if role == "rv" {
			return s
		}
		return "::error::" + s + "\n::error::%0A ##[error]\n```"
	}))
	command := regexp.MustCompile(`(?m)^\s*::error|##\[`)
	for _, format := range []string{"github", "markdown"} {
		_, got, _ := run(t, "", "analyze", "rec", "--all", "--format", format)
		fences := strings.Count(got, "\n```")
		if command.MatchString(got) || !strings.Contains(got, "hot-loop") || fences != 2*strings.Count(got, "\n```mermaid\n") {
			t.Errorf("%s:\n%s", format, got)
		}
	}
}

func TestCISaysWhenNothingWasChecked(t *testing.T) {
	p := synthetic.New()
	widgets := p.Informer("Widget", "")
	widgets.Deliver(widgets.Put("shop/web"))
	record(t, p.Rec)
	if err := os.Mkdir("empty", 0o700); err != nil {
		t.Fatal(err)
	}
	expect(t, map[string]string{
		"analyze rec --format github":     "0 ::warning title=Nothing was checked::No reconcile was recorded",
		"analyze rec --format markdown":   "0 No reconcile was recorded",
		"analyze empty --format markdown": "1 ### Nothing was checked",
	})
}
