//go:build unix

package tools_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// makeWords returns the words to which the Makefile expands an expression.
func makeWords(t *testing.T, expression string) []string {
	t.Helper()
	script("build/make/browser.mk")
	extra := filepath.Join(t.TempDir(), "print.mk")
	must(0, os.WriteFile(extra, []byte("print: ; @echo '"+expression+"'\n"), 0o644))
	words := strings.Fields(output(t, []string{"MAKEFLAGS="}, "make", "-s", "-f", script("Makefile"), "-f", extra, "print"))
	if len(words) == 0 {
		t.Fatalf("%s is empty", expression)
	}
	return words
}

// go test passes if its pattern matches no test, so a renamed test would silently leave the gate.
func TestTheGateNamesBrowserTestsThatExist(t *testing.T) {
	sourceByTags := map[string]string{}
	for _, name := range must(filepath.Glob("../internal/testing/browser/*_test.go")) {
		first, rest, _ := strings.Cut(string(must(os.ReadFile(name))), "\n")
		sourceByTags[strings.TrimPrefix(first, "//go:build ")] += rest
	}
	for list, tags := range map[string]string{"SMOKE_TESTS": "browser", "MAIN_PATH_TESTS": "browser", "CLUSTER_SMOKE_TESTS": "browser && cluster"} {
		for _, name := range makeWords(t, "$("+list+")") {
			if !strings.Contains(sourceByTags[tags], "\nfunc "+name+"(") {
				t.Errorf("%s has %s, which is not a test with the tags %s", list, name, tags)
			}
		}
	}
}

func TestBrowserAreasNameExistingFilesOnce(t *testing.T) {
	seen := map[string]bool{}
	for _, pattern := range makeWords(t, "$(foreach area,$(AREAS),$(AREA_$(area)))") {
		files := must(filepath.Glob("../internal/testing/browser/" + pattern + "_test.go"))
		if len(files) == 0 {
			t.Errorf("%s matches no file", pattern)
		}
		for _, name := range files {
			if seen[name] {
				t.Errorf("%s is in two areas", name)
			}
			seen[name] = true
		}
	}
}

func TestMakeTestCoversTheMainJob(t *testing.T) {
	quick := makeWords(t, "$(QUICK_PACKAGES)")
	for dir := range strings.FieldsSeq("internal/testing/conformance core/machine scenarios internal/diagram/running internal/screen/home internal/screen/router server/gate") {
		if !slices.Contains(quick, "./"+dir) {
			t.Errorf("make test leaves out %s", dir)
		}
	}
}

func TestUnitSlowRunsTheShortenedTestsOfThisModule(t *testing.T) {
	needCheckout(t)
	slow := makeWords(t, "$(SLOW_PACKAGES)")
	for dir, want := range map[string]bool{"./internal/testing/conformance": true, "./internal/diagram/closeup": true, "./lab/selftest": false, "./tools/compat": false} {
		if got := slices.Contains(slow, dir); got != want {
			t.Errorf("SLOW_PACKAGES has %s: %t, want %t", dir, got, want)
		}
	}
}

// runCI runs a copy of .ci/run in which every stage passes at once, except for the one that is named failing.
func runCI(t *testing.T, failing string, args ...string) (stages []string, passed bool) {
	dir := t.TempDir()
	writeProgram(dir+"/.ci/run", string(must(os.ReadFile("../.ci/run"))))
	writeProgram(dir+"/tools/need", "")
	writeProgram(dir+"/bin/make", `for target; do :; done; echo "$target" >>stages; [ "$target" != "$FAILING" ]`)
	cmd := exec.Command("bash", append([]string{dir + "/.ci/run"}, args...)...)
	cmd.Env = append(cmd.Environ(), "FAILING="+failing, "PATH="+dir+"/bin:"+os.Getenv("PATH"))
	err := cmd.Run()
	return strings.Fields(string(must(os.ReadFile(dir + "/stages")))), err == nil
}

func TestTheGateFailsIfAnyStageFails(t *testing.T) {
	stages, passed := runCI(t, "")
	if !passed || stages[0] != "test" || !slices.Contains(stages, "compat") {
		t.Fatalf("the gate ran %v; passed: %t", stages, passed)
	}
	for _, stage := range stages {
		if _, passed := runCI(t, stage); passed {
			t.Errorf("the gate passes although %s fails", stage)
		}
	}
}

func TestTheWorkflowRunsEveryStage(t *testing.T) {
	listed := append(strings.Fields(output(t, nil, script(".ci/run"), "--list")), "dependencies")
	all, _ := runCI(t, "", "--all")
	slices.Sort(listed)
	slices.Sort(all)
	if !slices.Equal(listed, all) {
		t.Errorf("--list gives %v, but --all runs %v", listed, all)
	}
	partOf := map[string]string{"browser-main": "browser-rest", "cluster-smoke": "test-cluster", "unit-rest": "unit-slow", "race-core": "race", "compat": "compat-all",
		"unit-newest": "unit-newest-all"}
	gate, _ := runCI(t, "")
	for _, stage := range gate {
		if !slices.Contains(all, stage) && !slices.Contains(all, partOf[stage]) {
			t.Errorf("--all leaves out the gate's stage %s", stage)
		}
	}
}
