package trace

import (
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

func TestScanDiffAgreesWithEncodingJSON(t *testing.T) {
	written, err := json.Marshal(entry{Def: "diff", ID: 120, Diff: Diff{Incomplete: "too many", Changes: []Change{
		{[]string{"status", "[type=Ready]"}, "added", "a", "b", "kubelet", "1x", "2y"}, {Path: []string{""}},
	}}})
	if err != nil {
		t.Fatal(err)
	}
	const noise = "{}[]\",:\\0 9a\x00\xff\n"
	random := rand.New(rand.NewPCG(1, 1))
	for _, valid := range []string{string(written), `{"def":"diff","id":1}`, `{"def":"diff","id":2,"changes":null}`} {
		for round := range 5000 {
			line := []byte(valid + "\n")
			for range min(round, 1+round%2) {
				at := random.IntN(len(line))
				line = slices.Replace(line, at, at+random.IntN(2), []byte{noise[random.IntN(len(noise))]}[:random.IntN(2)]...)
			}
			id, got, n := scanDiff(line)
			if n == 0 && round > 0 {
				continue
			}
			var want entry
			if err := json.Unmarshal(line[:n], &want); err != nil || id != want.ID || !reflect.DeepEqual(got, want.Diff) {
				t.Fatalf("%q: got %d %+v, want %d %+v (%v)", line, id, got, want.ID, want.Diff, err)
			}
		}
	}
}
