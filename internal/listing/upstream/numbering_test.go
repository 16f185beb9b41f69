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

// checkLines checks that each line of an old function is found, and at its old place if the text is unchanged.
func checkLines(old Func, version string) error {
	f := Named(old.Name)
	for line := old.First; line <= old.Last; line++ {
		got, err := Locate(Find(old.Name), fmt.Sprint(line, "@", version))
		if err != nil {
			return err
		}
		keepsPlace := f != nil && f.Sum == old.Sum || line == old.First
		if want := got.Func.First + line - old.First; keepsPlace && got.Number != want {
			return fmt.Errorf("line %d is now %d, not %d", line, want, got.Number)
		}
	}
	return nil
}

func TestANewVersionNeedsAMapping(t *testing.T) {
	listed := ClientGo
	t.Cleanup(func() { ClientGo = listed })
	ClientGo.Version = "v0.99.0"
	if checkLines(*Named("Typed.Add"), listed.Version) == nil {
		t.Error("a new version passes without a mapping")
	}
}

func TestCitedLinesSurviveAnUpgrade(t *testing.T) {
	for cited, want := range map[string]string{
		"Typed.Add:245":                 "264",
		"Typed.Add:245@v0.37.2":         "264",
		"Typed.Add:249":                 "268", // both versions have the line
		"Typed.Add:249@v0.38.0":         "249",
		"Typed.Add:264":                 "264", // only the later version has it
		"Typed.Pause:330":               "330",
		"Typed.Get:268":                 "287", // rewritten
		"threadSafeMap.Transaction:286": "296", // the call of addLocked
		"threadSafeMap.Transaction:288": "296",
		"RealFIFO.PopBatch:533":         "521 533@v0.37.2", // removed
		"reconcileHandler:515@v0.25.2":  "515",
		"Typed.Add:264@v0.37.2":         "Typed.Add has no line 264",
		"Typed.Add:271":                 "as in Typed.Add:246@v0.38.0",
		"Typed.Add:245@v0.50.0":         "are unknown",
	} {
		name, line, _ := strings.Cut(cited, ":")
		found, err := Locate(Find(name), line)
		got := strings.TrimSpace(fmt.Sprint(found.Number, " ", found.Removed))
		if got != want && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: got %s and %v, want %s", cited, got, err, want)
		}
	}
	if got := Named("Typed.Add").Cite(264); got != "245" {
		t.Errorf("a line that links know as 245 is cited as %s", got)
	}
}

func TestEveryCitationLeadsBackToItsLine(t *testing.T) {
	for _, f := range Funcs {
		for line := f.First; line <= f.Last; line++ {
			if got, err := Locate([]*Func{f}, f.Cite(line)); got != (Line{Func: f, Number: line}) {
				t.Errorf("%s:%d is cited as %s, which is %v, %v", f.Name, line, f.Cite(line), got, err)
			}
		}
	}
}
