package tools_test

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/informerscope/informerscope"

// Kubernetes' typed clients and its field manager both import this package.
const openAPI = "github.com/google/gnostic-models/openapiv2"

// One new import can add two minutes to the first make test.
func TestMakeTestLeavesOutExactlyTheHeavyPackages(t *testing.T) {
	makefile, err := os.ReadFile("../Makefile")
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`(?m)^HEAVY_PACKAGES = (.*)$`).FindSubmatch(makefile)
	if line == nil {
		t.Fatal("the Makefile does not set HEAVY_PACKAGES")
	}
	listed := slices.Sorted(strings.FieldsSeq(string(line[1])))

	// Go's test cache does not see what go list reads, so this test reads the source too.
	packages(t)
	format := `{{range .Deps}}{{if and (eq . "` + openAPI + `") (not $.ForTest)}}{{$.ImportPath}}{{end}}{{end}}`
	out, err := exec.Command("go", "list", "-C", "..", "-test", "-f", format, "./...").CombinedOutput()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	var heavy []string
	for name := range strings.Lines(string(out)) {
		if dir, ok := strings.CutPrefix(strings.TrimSpace(name), module+"/"); ok {
			heavy = append(heavy, strings.TrimSuffix(dir, ".test"))
		}
	}
	slices.Sort(heavy)
	if heavy = slices.Compact(heavy); !slices.Equal(heavy, listed) {
		t.Errorf("these packages or their tests import %s:\n%v\nbut HEAVY_PACKAGES in the Makefile lists:\n%v\nGive the test file the build tag slow, or update the list.", openAPI, heavy, listed)
	}
}
