//go:build browser

package web

import (
	"bytes"
	"encoding/json"
	"go/scanner"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// The lessons program has only some folders of internal/text/locales. No string in its source may be
// the key of an omitted message, or the start of one.
func TestTheLessonsProgramOmitsOnlyUnusedMessages(t *testing.T) {
	lessons, diagnosis := readFile(t, "dist/app.wasm"), readFile(t, "dist/diagnosis.wasm")
	omitted := map[string]string{}
	catalogs, _ := filepath.Glob("../internal/text/locales/*/en.json")
	for _, name := range catalogs {
		data := readFile(t, name)
		if !bytes.Contains(diagnosis, data) {
			t.Fatalf("diagnosis.wasm lacks %s; run make wasm", name)
		}
		if bytes.Contains(lessons, data) {
			continue
		}
		if err := json.Unmarshal(data, &omitted); err != nil {
			t.Fatal(err)
		}
	}
	if len(omitted) == 0 {
		t.Fatal("app.wasm has every message")
	}

	// The program imports these files, but the linker drops the functions that look the messages up.
	unlinked := map[string]string{
		"changes/words.go":    "watches/changes.Words.",
		"explain/finding.go":  "explain.(*Explainer).Summary",
		"explain/faults.go":   "explain.(*Explainer).Fault",
		"explain/overview.go": "explain.(*Explainer).Overview",
		"explain/steps.go":    "explain.(*Explainer).Steps",
	}
	for _, function := range unlinked {
		if bytes.Contains(lessons, []byte(function)) || !bytes.Contains(diagnosis, []byte(function)) {
			t.Errorf("want %s in diagnosis.wasm only", function)
		}
	}
	// These files complete a prefix only to the keys that match.
	completions := map[string]*regexp.Regexp{
		"search/index.go":       regexp.MustCompile(`^(changes|analysis\.finding)\.[^.]+\.title$`),
		"course/teach_cases.go": regexp.MustCompile(`^viewer\.case-\d+$`),
	}
	for _, path := range lessonsSources(t) {
		name := filepath.Base(filepath.Dir(path)) + "/" + filepath.Base(path)
		if unlinked[name] != "" {
			continue
		}
		for _, literal := range stringsIn(readFile(t, path)) {
			// Package explain puts this prefix before the keys in its source.
			if strings.HasPrefix(name, "explain/") && literal == "analysis." {
				continue
			}
			if strings.HasPrefix(name, "explain/") && !strings.HasPrefix(literal, "analysis.") {
				literal = "analysis." + literal
			}
			for key := range omitted {
				completes := strings.HasPrefix(key, literal) && (completions[name] == nil || completions[name].MatchString(key))
				if key == literal || completes {
					t.Errorf("%s can ask for %q; move it to a folder that locales/files_ondemand.go lists", path, key)
					break
				}
			}
		}
	}
}

// lessonsSources returns the Go files that the lessons program takes from this module.
func lessonsSources(t *testing.T) []string {
	const format = `{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}`
	cmd := exec.Command("go", "list", "-deps", "-tags=ondemand", "-f", format, "../wasm")
	cmd.Env = append(cmd.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n")
}

// stringsIn returns the string literals of a Go file that contain a dot, as every key does.
func stringsIn(source []byte) (literals []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	for {
		_, kind, quoted := s.Scan()
		if kind == token.EOF {
			return literals
		}
		if kind == token.STRING && strings.Contains(quoted, ".") {
			literal, _ := strconv.Unquote(quoted)
			literals = append(literals, literal)
		}
	}
}

func readFile(t *testing.T, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return data
}
