package scenarios

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestErrorsAreTranslated(t *testing.T) {
	for source, want := range map[string]string{
		"id: x\n\nupdat p1\n":                            `未知的命令 "updat"（是否想写 "update"？）`,
		"id: x\n\nstep a is b: use c {\n":                `分组 "a is b: use c" 没有结束：请添加一行 }`,
		"id: x\n\ncontroller c {\nFor Pdo\n}\n\nstart\n": `未知的类型 "Pdo"（是否想写 "Pod"？）`,
	} {
		var e *Error
		if _, err := Parse("x.iq", source); !errors.As(err, &e) {
			t.Fatalf("%q: got %v, want an *Error", source, err)
		}
		if got := ErrorText("zh", e.Text); !strings.HasSuffix(got, want) {
			t.Errorf("%q: got %s, want %s", e.Text, got, want)
		}
		if ErrorText("en", e.Text) != e.Text {
			t.Errorf("%q changes in English", e.Text)
		}
	}
}

func TestEveryErrorOfTheParserHasATranslation(t *testing.T) {
	// The app does not show the errors of these files.
	skipped := []string{"glossary.go", "save.go", "lesson.go", "reflector.go", "transform.go"}
	call := regexp.MustCompile(`(?:\bfail\w*|Errorf|errors\.New)\((?:[\w.]+, )?("(?:[^"\\]|\\.)*")[,)]`)
	verb := regexp.MustCompile(`%#?[a-zA-Z]`)
	suggestion := regexp.MustCompile(`(\S)%s$`)
	english := regexp.MustCompile(`\b(the|is|are|has|expected|cannot|unknown|use|needs|remove|add|put|only|must|not|already)\b`)
	checked := 0
	for _, dir := range []string{".", "../core/controlloop/script", "../core/controlloop/engine", "../core/sim", "../internal/kube/objectpath", "../core/objectfields", "../core/lookup", "coursefile"} {
		names, _ := filepath.Glob(dir + "/*.go")
		for _, name := range names {
			source, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if strings.HasSuffix(name, "_test.go") || slices.Contains(skipped, filepath.Base(name)) {
				continue
			}
			for _, match := range call.FindAllSubmatch(source, -1) {
				format, _ := strconv.Unquote(string(match[1]))
				got := ErrorText("zh", verb.ReplaceAllString(suggestion.ReplaceAllString(format, "$1"), "X"))
				message, _, _ := strings.Cut(got, "例如")
				if checked++; english.MatchString(message) {
					t.Errorf("%s: add the missing clause to errors.zh.txt: %s", name, got)
				}
			}
		}
	}
	if checked < 200 {
		t.Errorf("found only %d errors", checked)
	}
	for _, pair := range errorClauses["zh"] {
		if strings.Count(pair[0], "*") != strings.Count(pair[1], "*") {
			t.Errorf("%q and %q differ in their number of *", pair[0], pair[1])
		}
	}
}
