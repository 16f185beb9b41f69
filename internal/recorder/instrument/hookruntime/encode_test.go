package hookruntime

import (
	"math"
	"strconv"
	"testing"
)

func TestNumbersMatchStrconv(t *testing.T) {
	for n := range int64(10_001) { // every value of each half of appendDigits
		for _, v := range []int64{n, -n, n * 10_000, n * 10_001, n*10_000 - 1, math.MaxInt64 - n, math.MinInt64 + n} {
			if got, want := string(appendNumbers([]byte("["), v)), "["+strconv.FormatInt(v, 10)+","; got != want {
				t.Fatalf("got %s, want %s", got, want)
			}
		}
	}
}
