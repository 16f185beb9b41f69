package tools_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The browser tests fail without web/dist. A checkout that has been used hides a missing prerequisite.
func TestTargetsThatRunBrowserTestsBuildTheWebApp(t *testing.T) {
	included, err := filepath.Glob("../build/make/*.mk")
	if err != nil {
		t.Fatal(err)
	}
	rule := regexp.MustCompile(`(?m)^([a-z][^:=\n]*):([^=#\n]*)(?:#.*)?\n((?:\t.*\n)*)`)
	browserTest := regexp.MustCompile(`(?m)(?:_TEST\)|\$\(GO\) test) .*\./internal/testing/browser`)
	prerequisites := map[string][]string{}
	var testTargets []string
	for _, name := range append(included, "../Makefile") {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range rule.FindAllStringSubmatch(string(text), -1) {
			for target := range strings.FieldsSeq(m[1]) {
				prerequisites[target] = append(prerequisites[target], strings.Fields(m[2])...)
				if browserTest.MatchString(m[3]) {
					testTargets = append(testTargets, target)
				}
			}
		}
	}
	var buildsApp func(target string) bool
	buildsApp = func(target string) bool {
		return target == "wasm" || slices.ContainsFunc(prerequisites[target], buildsApp)
	}
	if !slices.Contains(testTargets, "smoke") {
		t.Fatalf("found only the targets %q", testTargets)
	}
	for _, target := range testTargets {
		if !buildsApp(target) {
			t.Errorf("make %s runs browser tests, so it needs the prerequisite wasm", target)
		}
	}
}
