package upstream

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// Each file in testdata has the functions of a version that a release has listed: name, first line, last line and
// checksum. Never edit one.
func TestEveryLineThatWasListedCanBeLocated(t *testing.T) {
	for _, m := range []Module{ClientGo, ControllerRuntime} {
		if _, err := os.Stat("testdata/" + m.Name + "@" + m.Version + ".txt"); err != nil {
			t.Errorf("save the functions of %s for later upgrades: %v", m, err)
		}
	}
	files, _ := os.ReadDir("testdata") // the loop above reports a missing folder
	for _, file := range files {
		table, err := os.ReadFile("testdata/" + file.Name())
		if err != nil {
			t.Fatal(err)
		}
		_, version, _ := strings.Cut(strings.TrimSuffix(file.Name(), ".txt"), "@")
		for row := range strings.Lines(string(table)) {
			var old Func
			if _, err := fmt.Sscan(row, &old.Name, &old.First, &old.Last, &old.Sum); err != nil {
				t.Fatal(err)
			}
			if err := checkLines(old, version); err != nil {
				t.Errorf("%s of %s needs a mapping in renumberings: %v", old.Name, version, err)
			}
		}
	}
}

// checkLines checks that the first line of an old function is found, and every line if its text is unchanged.
func checkLines(old Func, version string) error {
	for line := old.First; line <= old.Last; line++ {
		f, got, err := Locate(Find(old.Name), fmt.Sprint(line, "@", version))
		if err != nil {
			return err
		}
		if want := f.First + line - old.First; got != want {
			return fmt.Errorf("line %d is now %d, not %d", line, want, got)
		}
		if f.Sum != old.Sum {
			break
		}
	}
	return nil
}

func TestCitedLinesSurviveAnUpgrade(t *testing.T) {
	listed, known := ClientGo, renumberings
	t.Cleanup(func() { ClientGo, renumberings = listed, known })
	ClientGo.Version = "v0.99.0"
	if checkLines(*Named("Typed.Add"), listed.Version) == nil {
		t.Error("a new version passes without a mapping")
	}

	// The function moves down by five lines, and two lines replace line 15.
	f := &Func{Name: "F", First: 15, Last: 26}
	renumberings = []renumbering{{module: ClientGo.Path, from: "v0.37.2", to: "v0.99.0", moves: map[string][]move{"F": {{10, 14, 15}, {16, 20, 22}}}}}
	for cited, want := range map[string]int{"10": 15, "16": 22, "16@v0.37.2": 22, "16@v0.99.0": 16, "15": 0, "21": 0, "16@v0.50.0": 0} {
		if _, got, err := Locate([]*Func{f}, cited); got != want || (err == nil) != (want > 0) {
			t.Errorf("%s: got line %d and %v, want %d", cited, got, err, want)
		}
	}
	for line, want := range map[int]string{15: "10", 20: "20@v0.99.0", 26: "20"} {
		if got := f.Cite(line); got != want {
			t.Errorf("line %d is cited as %s, want %s", line, got, want)
		}
	}
}
