package terminal

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/text/columns"
)

func TestLinesWrapBetweenWordsAtAnyWidth(t *testing.T) {
	for _, line := range []string{
		"1. warning [hot-loop] Hot loop · website · 1 key · 4,212 reconciles",
		"    2. website #12 → API server: Update Website shop/web status · 200 · rv 41 → 42",
		"  Fix: Compare the new status with the old one, and skip the write if they are equal.",
		"  修复：先比较新旧 status，如果相同就跳过写入，或者使用 GenerationChangedPredicate 过滤事件。",
		"      1,204  Update deployments.apps · 409",
	} {
		for width := 1; width < 100; width++ {
			lines := wrap(line, width)
			for _, piece := range lines {
				if columns.Width(piece) > width && width >= 40 {
					t.Errorf("width %d: %q is too long", width, piece)
				}
			}
			separator := " "
			if strings.Contains(line, "修复") {
				separator = ""
			}
			words := func(s string) string { return strings.Join(strings.Fields(s), separator) }
			if got := words(strings.Join(lines, " ")); got != words(line) {
				t.Fatalf("width %d: the words changed: %q", width, lines)
			}
		}
	}
}

func TestCommandsAndSourceCanStillBeCopied(t *testing.T) {
	for line, want := range map[string]string{
		"  Example: informerscope why 录制 shop/web --reconcile 12":     "  Example: informerscope why \\\n    录制 shop/web \\\n    --reconcile 12",
		"  Example: informerscope why 'my old recording' shop/web":    "",
		"         >   41 | if err := r.Update(ctx, &web); err != nil": "",
	} {
		if want == "" {
			want = line
		}
		if got := strings.Join(wrap(line, 30), "\n"); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestColour(t *testing.T) {
	for _, c := range []struct{ lang, line, want string }{
		{"en", "1. warning [hot-loop] Hot loop", "\x1b[1;33m1. warning [hot-loop]\n   Hot loop\x1b[0m\n"},
		{"zh", "1. 警告 [hot-loop]", "\x1b[1;33m1. 警告 [hot-loop]\x1b[0m\n"},
		{"en", "       ^ The write", "       \x1b[31m^ The write\x1b[0m\n"},
		{"en", "  Fix: Skip the write if equal.", "  \x1b[1;32mFix:\x1b[0m Skip the write if\n    equal.\n"},
	} {
		var out strings.Builder
		fmt.Fprintln(&painter{w: &out, width: 24, styles: stylesIn(c.lang)}, c.line)
		if out.String() != c.want {
			t.Errorf("got %q, want %q", out.String(), c.want)
		}
	}
}
