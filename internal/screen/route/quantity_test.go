package route

import "testing"

func TestLinksTakeEverySpellingOfAValue(t *testing.T) {
	for typed, plain := range map[string]string{
		"changes=120/min&workers=３&takes=1.5秒&fail=20 percent": "changes=2&workers=3&takes=1500&fail=20",
		"takes=2*time.Second":                     "takes=2s",
		"s=dirty-and-processing&t=1 min&speed=2x": "s=dirty-and-processing&t=1m0s&speed=2",
		"p=play&seed=1,000&step=２":                "p=play&seed=1000&step=2",
	} {
		got, problems := Parse(typed)
		if want, _ := Parse(plain); len(problems) > 0 || got.String() != want.String() {
			t.Errorf("%s: got %s and %v, want %s", typed, got.String(), problems, want.String())
		}
	}
	for link, want := range map[string]string{"takes=1.500": "1.5 / 1500", "t=1:30": "1m30s / 1h30m", "seed=2.000": "2 / 2000"} {
		if _, problems := Parse(link); len(problems) != 1 || problems[0].Want != want {
			t.Errorf("%s: got %v, want the readings %s", link, problems, want)
		}
	}
}
