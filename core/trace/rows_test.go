package trace

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestScanReadsIntegersOfEveryWidth(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 5000 {
		want := make([]int64, 1+random.IntN(columns+2))
		for i := range want {
			want[i] = int64(random.Uint64()) >> random.IntN(64)
		}
		line, err := json.Marshal(want)
		if err != nil {
			t.Fatal(err)
		}
		var w row
		known := min(len(want), columns)
		if n := w.scan(append(line, "\n[1,2,3,4]"[:random.IntN(10)]...)); n != len(line) || !slices.Equal(w.cells[:known], want[:known]) {
			t.Fatalf("%s: read %d bytes as %v", line, n, w.cells)
		}
		at := random.IntN(len(line))
		if line[at] = "/:.e \x00\xb1\xff"[random.IntN(8)]; w.scan(line) != 0 || w.scan(line[:at]) != 0 {
			t.Fatalf("%q or its start was accepted", line)
		}
	}
}
