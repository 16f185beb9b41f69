package vocabulary

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clitest"
)

// apiSources returns the declarations of the API's stable versions, by directory.
func apiSources(t *testing.T) map[string]string {
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/api", "k8s.io/apimachinery").Output()
	if err != nil {
		t.Fatal(err)
	}
	api, machinery, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	files, err := filepath.Glob(filepath.Join(api, "*", "v[0-9]", "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	sources := map[string]string{}
	for _, file := range append(files, filepath.Join(machinery, "pkg/apis/meta/v1/types.go")) {
		if strings.Contains(filepath.Base(file), "generated") || strings.HasSuffix(file, "_test.go") {
			continue
		}
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		sources[filepath.Dir(file)] += string(data)
	}
	return sources
}

// Run with -update after upgrading k8s.io/api.
func TestVocabularyMatchesTheAPI(t *testing.T) {
	classes := map[string][]string{}
	add := func(class, word string) { classes[class] = append(classes[class], word) }
	find := func(pattern, text string) [][]string {
		return regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1)
	}
	var all string
	for dir, source := range apiSources(t) {
		all += source
		for _, m := range find(`^const GroupName = "(.*)"`, source) {
			add("word", strings.TrimPrefix(m[1]+"/"+filepath.Base(dir), "/"))
		}
	}
	for _, m := range find(`^(?:const |\t)[A-Z]\w* +(?:\w+ +)?= "([\w./-]+)"|^type (\w+) struct \{\n(?:\t//.*\n)*\t(?:metav1\.)?TypeMeta`, all) {
		add("word", m[1]+m[2])
	}
	classOf := map[string]string{"int32": "number", "int64": "number", "IntOrString": "number", "Time": "time", "MicroTime": "time", "ResourceList": "resources"}
	for _, m := range find(`^type (\w+) string`, all) {
		classOf[m[1]] = "enum"
	}
	for _, m := range find(`^\t(?:\w+ +)?(\S+) +.(?:[^\n]* )?json:"(\w+)`, all) {
		goType, field := m[1], m[2]
		add("field", field)
		class := classOf[goType[strings.LastIndexAny(goType, "*].")+1:]]
		if strings.HasPrefix(goType, "map[string]") {
			class = "map"
		}
		// These fields are constants in a few types, but users choose them in most.
		if class != "" && (class != "enum" || !slices.Contains([]string{"name", "value", "values"}, field)) {
			add(class, field)
		}
	}
	var b strings.Builder
	for _, class := range slices.Sorted(maps.Keys(classes)) {
		slices.Sort(classes[class])
		for _, line := range cli.Wrap(strings.Join(slices.Compact(classes[class]), " "), 120) {
			b.WriteString(class + " " + line + "\n")
		}
	}
	clitest.Golden(t, "../vocabulary.txt", b.String())
}
