package quantity_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

const (
	invalid  = "invalid syntax"
	tooLarge = "value out of range"
)

// check reads spellings, which are separated by | and listed by their result.
func check[T any](t *testing.T, read func(string) (T, error), spellings map[string]string) {
	t.Helper()
	for want, texts := range spellings {
		for text := range strings.SplitSeq(texts, "|") {
			value, err := read(text)
			got := fmt.Sprint(value)
			if ambiguous := quantity.Ambiguous(err); ambiguous != nil {
				got = strings.Join(ambiguous.Readings[:], " or ")
			} else if err != nil {
				got = err.Error()
			}
			if got != want {
				t.Errorf("%q: got %s, want %s", text, got, want)
			}
		}
	}
}

func TestCount(t *testing.T) {
	check(t, quantity.Count, map[string]string{
		"10000":       "10000|10k|10 K|1万|1w|1万个|10,000|10 000|10\u202f000|10'000|10_000|1e4|1E+04|１０，０００|10000.0|+10k|\"10000\"",
		"1100":        "1.1k|0.11万|一千一|int32(1100)|int(1100),",
		"20005":       "两万零五",
		"25000":       "两万五|二万五千",
		"2000000":     "2M|2.000.000|2,000,000|200万",
		"-100":        "-100|−100",
		"10 or 10000": "10.000|１０．０００",
		"1.5 or 1500": "1.500",
		"1.5 or 15":   "1,5",
		invalid:       "|k|1.5|5m|1 2|1..2|NaN|Inf|--1|1e3k|10 pods|万|int(1.5)|int(1|int(n)",
		tooLarge:      "1e30|1e999|99999999999999999999",
	})
}

func TestDecimal(t *testing.T) {
	check(t, quantity.Decimal, map[string]string{
		"0.5": "0.5|.5|0.500|5e-1|0。5", "2.333": "2.333", "1234.5": "1,234.5",
		"1 or 1000": "1.000", "0.25": "0,25|0,250|float32(0.25)|float64(1)/4", invalid: "NaN|+Inf|5%",
	})
}

func TestShares(t *testing.T) {
	check(t, quantity.Percent, map[string]string{"5": "5|5%|5 ％|5.000%|5 percent", invalid: "%|5%%"})
	check(t, quantity.Fraction, map[string]string{"0.2": "0.2|20%|0,2", "1": "1.000"})
}

func TestRate(t *testing.T) {
	check(t, quantity.Rate, map[string]string{
		"20":        "20|float32(20)|rate.Limit(20)|20/s|20 / sec|20 QPS|20rps|20 req/s|1200/min|1.2k per minute|72,000/h|100/5s|1/50ms|20次/秒|每秒 20 次",
		"1 or 1000": "1.000/s", invalid: "/s|20/|20s|1/2", tooLarge: "1/0s|1/-1s",
	})
}

func TestDuration(t *testing.T) {
	check(t, quantity.Duration, map[string]string{
		"1m30s":          "90s|90 S|1.5min|1m 30s|1 minute and 30 seconds|1分30秒|一分半|９０秒|00:01:30|90,000 ms|time.Minute + 30*time.Second|2*time.Minute - 30*time.Second",
		"30s":            "30 * time.Second|time.Second*30|time.Duration(30) * time.Second|time.Minute / 2|(10+20)*time.Second|30 * time.Second,|半分钟|三十秒|3e1s",
		"1h0m0s":         "1h0m0s|1 hr|1个小时|time.Hour|60 * 60 * time.Second|3 / 2 * time.Hour",
		"1.5s":           "1.500s|time.Duration(1.5 * float64(time.Second))",
		"36h0m0s":        "1d12h|1.5 days",
		"-1s":            "-1 sec|-time.Second",
		"0s":             "0|０|0 min",
		"1m30s or 1h30m": "1:30",
		"1.5 or 1500":    "1,500s|1,500 ms",
		"500ms":          "0,5s|0,500 s|五百毫秒",
		"2m0s":           "两分钟|一百二十秒|time.Duration(int64(2)) * time.Minute",
		"1h30m0s":        "1,5h|一个半小时|一小时三十分钟",
		invalid:          "|5|s|1m30|两三秒|1十秒|十十秒|1s,2s|5 months|time.Now()|time.Second*time.Second|time.Second+1|n*time.Second|(time.Second|5 time.Second",
		tooLarge:         "999999999h|time.Second/0",
	})
	inSeconds := func(text string) (time.Duration, error) { return quantity.DurationIn(text, time.Second) }
	check(t, inSeconds, map[string]string{"350ms": "0.35|3.5e-01|350 ms|0.35000000000000003", "1m0s": "1M|60", "1.5 or 1500": "1,500", invalid: "|NaN"})
}

func TestAmbiguousErrorNamesBothReadings(t *testing.T) {
	_, err := quantity.Count("10.000")
	for lang, want := range map[string]string{"en": `"10.000" can mean 10 or 10000`, "zh": "可能是 10，也可能是 10000"} {
		if got := quantity.Ambiguous(err).In(lang); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestRandomTextsGiveAFiniteValueOrAnError(t *testing.T) {
	pieces := strings.Split("1|0|000|e308|.|,| |-|+|*|/|(|)|time.Second|s|ns|k|万|每|:|\xff", "|")
	random := rand.New(rand.NewPCG(1, 2))
	for range 20000 {
		var text strings.Builder
		for range random.IntN(8) {
			text.WriteString(pieces[random.IntN(len(pieces))])
		}
		if n, _ := quantity.Rate(text.String()); math.IsNaN(n) || math.IsInf(n, 0) {
			t.Errorf("Rate(%q) = %v", &text, n)
		}
		if d, err := quantity.Duration(text.String()); err != nil && d != 0 {
			t.Errorf("Duration(%q) = %v, %v", &text, d, err)
		}
	}
}

func TestGoExpressionIsReadBack(t *testing.T) {
	for _, want := range []string{"2 * time.Hour", "1 * time.Minute", "90 * time.Second", "5 * time.Millisecond", "1500 * time.Nanosecond"} {
		d, err := quantity.Duration(want)
		if got := quantity.GoExpression(d); got != want || err != nil {
			t.Errorf("%s is written as %s (%v)", want, got, err)
		}
	}
}
