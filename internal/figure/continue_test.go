package figure_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/tryit"
)

// stored is the data of a figure's calls.
type stored struct {
	starts  []int
	states  [][][3]any // a label, its commands and the number of its result
	results [][2]json.RawMessage
	pieces  []string
	job     string
	first   int // the number of the first step
}

func storedCalls(t *testing.T, text string) (s stored) {
	t.Helper()
	d := mustDraw(t, "code: false\n"+text)
	data := markupOf(t, d, "f-calls.js")
	data = data[strings.Index(data, "[") : strings.LastIndex(data, "]")+1]
	if err := json.Unmarshal([]byte(data), &[]any{&s.starts, &s.states, &s.results, &s.pieces, &s.job}); err != nil {
		t.Fatal(err)
	}
	s.first, _ = strconv.Atoi(attribute(markupOf(t, d, "f.js"), "data-step"))
	return s
}

func (s stored) result(number int) (markup string, state int) {
	var pieces []int
	_ = json.Unmarshal(s.results[number-1][0], &pieces)
	_ = json.Unmarshal(s.results[number-1][1], &state)
	for _, piece := range pieces {
		markup += s.pieces[piece]
	}
	return markup, state
}

type response struct {
	Label, Commands, Markup, Error string
	Calls                          [][2]string
}

func ask(t *testing.T, job string, step int, presses []string, key string) (r response) {
	t.Helper()
	request, _ := json.Marshal(map[string]any{"job": job, "step": step, "presses": presses, "key": key})
	if err := json.Unmarshal([]byte(tryit.Continue(string(request))), &r); err != nil {
		t.Fatal(err)
	}
	return r
}

var paintClass = regexp.MustCompile(` class="c?p\d+"`)

// playableBlocks returns blocks of every kind that takes calls.
func playableBlocks() []string {
	blocks := []string{
		"lang: zh\nAdd shop/cart\nW1 Get", "engine: classic\ncreate soup", "view: tree\nAddAfter a 3s", "file: 我的（一）.iq\nfrom: 1",
		"lesson: backoff-ladder\nplayable: true\nto: 2", "lesson: owns\nplayable: true\nto: 2",
	}
	for i, f := range catalog.All {
		if !testing.Short() || i%6 == 0 {
			blocks = append(blocks, "figure: "+f.ID)
		}
	}
	return blocks
}

// The reader must not see where the stored results end and the app begins.
func TestTheAppContinuesExactlyAsTheStoredResultsDo(t *testing.T) {
	for _, text := range playableBlocks() {
		s := storedCalls(t, "base: https://a.example/\n"+text) // it has both the job and deep results
		random, compared := rand.New(rand.NewPCG(1, 2)), 0
		for i, state := range s.starts {
			var presses []string
			for len(s.states[state]) > 0 && len(presses) < 2 {
				call := s.states[state][random.IntN(len(s.states[state]))]
				if call[2] == 0.0 {
					break
				}
				presses = append(presses, call[1].(string))
				var want string
				want, state = s.result(int(call[2].(float64)))
				got := ask(t, s.job, s.first+i, presses, "")
				hasSameCalls := slices.EqualFunc(got.Calls, s.states[state], func(a [2]string, b [3]any) bool { return a[0] == b[0] && a[1] == b[1] })
				if paintClass.ReplaceAllString(got.Markup, "") != paintClass.ReplaceAllString(want, "") || !hasSameCalls {
					t.Errorf("%q, step %d, %q: the app shows another picture or other calls: %s %q", text, s.first+i, presses, got.Error, got.Calls)
				}
				compared++
			}
		}
		if compared == 0 {
			t.Errorf("%q has no stored result", text)
		}
	}
}

func TestAReaderCanGoOnAndAddKeys(t *testing.T) {
	for _, text := range playableBlocks() {
		s := storedCalls(t, text)
		random, step := rand.New(rand.NewPCG(3, 4)), s.first+len(s.starts)-1
		var presses []string
		r := ask(t, s.job, step, nil, "ｉnvoice ")
		if isClosed := text == "figure: close"; r.Error != "" && !isClosed || r.Error == "" && !strings.Contains(r.Commands, "invoice") {
			t.Errorf("%q: an own key gives %q, %s", text, r.Commands, r.Error)
		}
		if r.Error != "" {
			continue
		}
		for presses = append(presses, r.Commands); len(presses) < 8; {
			if len(r.Calls) == 0 {
				t.Errorf("%q: no call is offered after %q", text, presses)
				break
			}
			presses = append(presses, r.Calls[random.IntN(len(r.Calls))][1])
			if r = ask(t, s.job, step, presses, ""); r.Error != "" {
				t.Errorf("%q, %q: %s", text, presses, r.Error)
				break
			}
		}
	}
}

func TestTheAppRefusesWhatItCannotContinue(t *testing.T) {
	job := storedCalls(t, "workers: W1\nAdd a").job
	for _, key := range []string{"a b", "a; W1 Get", "<b>", "-a", "a/b/c", "a/", " ", strings.Repeat("a", 64)} {
		if r := ask(t, job, 1, nil, key); !strings.HasPrefix(r.Error, "A key has letters") {
			t.Errorf("the key %q gives %q, %s", key, r.Commands, r.Error)
		}
	}
	most := slices.Repeat([]string{"W1 Get", "W1 Done", "Add a", "Add a"}, tryit.MaxPresses/4)
	if r := ask(t, job, 1, most, ""); r.Error != "" || len(r.Calls) == 0 {
		t.Errorf("the last allowed call gives %s", r.Error)
	}
	if r := ask(t, job, 1, append(most, "Add a"), ""); !strings.Contains(r.Error, fmt.Sprint(tryit.MaxPresses)) {
		t.Errorf("one call too many gives %q", r.Error)
	}
	for _, bad := range []string{"", "{}", `{"Scenario":"load: polling"}`, `{"BuiltIn":"gone"}`, `{"Scenario":"{\"kind\":\"List\",\"items\":[]}"}`} {
		if r := ask(t, bad, 1, []string{"Add a"}, ""); r.Error == "" {
			t.Errorf("the job %s gives no error", bad)
		}
	}
	if r := ask(t, job, 2, []string{"Add a"}, ""); r.Error == "" {
		t.Error("a step that does not exist gives no error")
	}
}
