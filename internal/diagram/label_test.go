package diagram

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

func numberedKeys(format string, n int) (keys []string) {
	for i := range n {
		keys = append(keys, fmt.Sprintf(format, i))
	}
	return keys
}

func TestALabelIsTheWholeNameUpToFortyCharacters(t *testing.T) {
	forty := strings.Repeat("abcd-", 8)
	keys := map[string]string{
		"shop/storefront-7d9f8b6c5-x2x9k": "storefront-7d9f8b6c5-x2x9k",
		"shop/" + forty:                   forty,
		"生产/订单服务":                         "订单服务",
		"shop/web":                        "shop/web",
		"blog/web":                        "blog/web",
		"":                                `""`,
		"monitoring/prometheus-kube-prometheus-stack-prometheus-0": "prometheus-kube-promethe…ck-prometheus-0",
	}
	var all []string
	for key := range keys {
		all = append(all, key)
	}
	legend := NewLegend(all)
	for key, want := range keys {
		if got := legend.Label(key); got != want || legend.Token(key).Label != want {
			t.Errorf("%q has the label %q, want %q", key, got, want)
		}
	}
}

func TestDifferentKeysNeverShareALabel(t *testing.T) {
	long := func(n int) string { return strings.Repeat("a", n/2) + "%d" + strings.Repeat("z", n/2) }
	for name, keys := range map[string][]string{
		"63 characters":  numberedKeys(long(62), 9),
		"253 characters": numberedKeys(long(252), 9),
		"namespaces":     numberedKeys("team-%d/config", 200),
		"lookalikes":     {"pIn", "pln", "c\u0430t", "cat", " a", "a"},
		"10,000 keys":    numberedKeys("shop/"+long(60), 10_000),
	} {
		for _, legend := range []*Legend{NewLegend(keys[:min(len(keys), scannedKeys)]), {}} {
			owners := map[string]string{}
			for _, key := range keys[:min(len(keys), maxLabels)] {
				label := legend.Label(key)
				text, _, _ := strings.Cut(label, "#")
				if other, taken := owners[look(label)]; taken || utf8.RuneCountInString(text) > LongestName {
					t.Fatalf("%s: %q has the label %q, as has %q", name, key, label, other)
				}
				owners[look(label)] = key
			}
			for _, key := range keys {
				legend.Label(key)
			}
			if n := len(legend.labels.owners); n > maxLabels {
				t.Errorf("%s: the legend holds %d labels", name, n)
			}
		}
	}
}

func TestAShortFormShowsWhereTwoNamesDiffer(t *testing.T) {
	const start, end = "customer-notification-service-region-", "-production-canary-worker"
	legend := NewLegend([]string{start + "eu" + end, start + "us" + end})
	for _, region := range []string{"eu", "us"} {
		if label := legend.Label(start + region + end); !strings.Contains(label, "-"+region+"-") {
			t.Errorf("%q does not show %s", label, region)
		}
	}
}

func TestATokenHoldsItsWholeLabel(t *testing.T) {
	for _, name := range []string{"a", "db", "web", "checkout-service", "storefront-7d9f8b6c5-x2x9k", strings.Repeat("m", 40), "订单服务副本-0"} {
		for _, size := range []float64{SmallToken, 28, LargeToken} {
			var c draw.Canvas
			NewLegend([]string{name}).Token(name).Paint(&c, layout.Point{}, size)
			body, written := Bounds(&c.Out[0]), ""
			for i := range c.Out[1:] {
				line := &c.Out[1+i]
				written += line.Runs[0].Text
				if body.Union(Bounds(line)) != body || line.Size < LabelSize {
					t.Errorf("%v does not suit %v", line, body)
				}
			}
			if hasTwoLines := len(c.Out) == 3; written != name || hasTwoLines != (size == LargeToken && len(name) > 20) {
				t.Errorf("%s at %v px is written as %v", name, size, c.Out[1:])
			}
		}
	}
}
