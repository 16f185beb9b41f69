//go:build linux

package tools_test

import (
	"go/ast"
	"go/build"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The race stage chooses packages by their imports, but a go statement needs none.
func TestEveryTestedPackageWithAGoroutineIsRaced(t *testing.T) {
	out, err := exec.Command(script("tools/race-packages")).Output()
	if err != nil {
		t.Fatalf("tools/race-packages: %v", err)
	}
	raced := strings.Fields(string(out))
	for _, dir := range []string{"./internal/testing/conformance", "./internal/cli/watch", "./internal/diagnosis/watches/changefeed"} {
		if !slices.Contains(raced, dir) {
			t.Errorf("tools/race-packages leaves out %s", dir)
		}
	}

	native := build.Default
	native.BuildTags = []string{"slow"}
	others := otherModules(t)
	for dir, files := range packages(t) {
		files = slices.DeleteFunc(slices.Clone(files), func(f file) bool {
			isBuilt, err := native.MatchFile(filepath.Join("..", dir), path.Base(f.name))
			if err != nil {
				t.Fatal(err)
			}
			return !isBuilt
		})
		inOtherModule := slices.ContainsFunc(others, func(root string) bool { return strings.HasPrefix(dir+"/", root+"/") })
		hasTests := slices.ContainsFunc(files, func(f file) bool { return f.test })
		if inOtherModule || !hasTests || slices.Contains(raced, "./"+dir) {
			continue
		}
		for _, f := range files {
			for node := range ast.Preorder(f.ast) {
				if _, ok := node.(*ast.GoStmt); ok {
					t.Errorf("%s starts a goroutine, but tools/race-packages leaves out its package", f.fset.Position(node.Pos()))
				}
			}
		}
	}
}

// go test passes if its pattern matches no test, so a renamed test would silently leave the race stage.
func TestTheRaceStageNamesTestsThatExist(t *testing.T) {
	makefile, err := os.ReadFile("../Makefile")
	if err != nil {
		t.Fatal(err)
	}
	variable := func(name string) string {
		match := regexp.MustCompile(`(?m)^` + name + ` += (.+)`).FindSubmatch(makefile)
		if match == nil {
			t.Fatalf("the Makefile does not set %s", name)
		}
		return string(match[1])
	}
	var tests []string
	all, pattern := packages(t), variable("RACE_PARTIAL_TESTS")
	for dir := range strings.FieldsSeq(variable("RACE_PARTIAL_PACKAGES")) {
		own := testNames(all[path.Clean(dir)])
		if !slices.ContainsFunc(own, regexp.MustCompile(pattern).MatchString) {
			t.Errorf("RACE_PARTIAL_TESTS matches no test of %s", dir)
		}
		tests = append(tests, own...)
	}
	for name := range strings.SplitSeq(pattern, "|") {
		if !slices.ContainsFunc(tests, regexp.MustCompile(name).MatchString) {
			t.Errorf("%s in RACE_PARTIAL_TESTS matches no test", name)
		}
	}
}

func testNames(files []file) (names []string) {
	for _, f := range files {
		for _, decl := range f.ast.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && f.test && strings.HasPrefix(fn.Name.Name, "Test") {
				names = append(names, fn.Name.Name)
			}
		}
	}
	return names
}

// otherModules returns the folder of each module except the main one.
func otherModules(t *testing.T) (dirs []string) {
	for _, name := range sourceFiles(t) {
		if dir, ok := strings.CutSuffix(name, "/go.mod"); ok {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

var requirement = regexp.MustCompile(`(?m)^\t(\S+) (v\S+)`)

// requirements returns the version of each module that dir's go.mod requires.
func requirements(t *testing.T, dir string) map[string]string {
	text, err := os.ReadFile(filepath.Join("..", dir, "go.mod"))
	if err != nil {
		t.Fatal(err)
	}
	versions := map[string]string{}
	for _, match := range requirement.FindAllStringSubmatch(string(text), -1) {
		versions[match[1]] = match[2]
	}
	return versions
}

// With another version of one dependency, Go compiles, vets and lints all of client-go a second time.
func TestModulesThatUseClientGoShareItsCompiledPackages(t *testing.T) {
	const replaced = "v0.0.0"
	ours, compared := requirements(t, "."), 0
	for _, dir := range otherModules(t) {
		theirs := requirements(t, dir)
		if theirs["k8s.io/client-go"] == "" {
			continue
		}
		// The pinned Kubernetes can be newer than the library's minimum, and then has nothing to share.
		if dir == "tools/cluster" && theirs["k8s.io/client-go"] != ours["k8s.io/client-go"] {
			continue
		}
		compared++
		for name, version := range theirs {
			if want := ours[name]; want != "" && version != want && version != replaced {
				t.Errorf("%s/go.mod requires %s %s, but go.mod requires %s: use one version in both", dir, name, version, want)
			}
		}
	}
	if compared == 0 {
		t.Error("no other module requires client-go")
	}
}

func TestFindClusterPrefersInstalledBinaries(t *testing.T) {
	both := pathWith(t, []string{"etcd", "kube-apiserver", "micromamba"})
	for name, c := range map[string]struct{ path, assets, stdout, stderr string }{
		"KUBEBUILDER_ASSETS": {path: both, assets: "/assets", stdout: "/assets\n"},
		"PATH":               {path: both, stdout: both + "\n"},
		"micromamba":         {path: pathWith(t, []string{"kube-apiserver", "micromamba"}), stderr: "kubernetes-server=1.34 etcd"},
		"nothing":            {path: pathWith(t, nil)},
	} {
		t.Run(name, func(t *testing.T) {
			var stderr strings.Builder
			cmd := exec.Command(script("tools/find-cluster"))
			cmd.Env = []string{"HOME=" + t.TempDir(), "PATH=" + c.path, "KUBEBUILDER_ASSETS=" + c.assets}
			cmd.Stderr = &stderr
			stdout, err := cmd.Output()
			if err != nil || string(stdout) != c.stdout {
				t.Errorf("got %q and the error %v, want %q", stdout, err, c.stdout)
			}
			if got := stderr.String(); !strings.Contains(got, c.stderr) || c.stderr == "" && got != "" {
				t.Errorf("got the messages %q, want %q", got, c.stderr)
			}
		})
	}
}
