package diagram

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

func TestATokenKeepsThePartOfItsNameThatDiffers(t *testing.T) {
	for _, c := range []struct {
		keys  string
		width float64
		want  string
	}{
		{"shop/web,shop/rice,shop/invoice,shop/订单服务", 70, "web rice invoice 订单服务"},
		{"web,invoice,order,web-1", SmallToken, "w i… o… w-1"},
		{"shop/web,blog/web,blog/db", 90, "shop/web blog/web db"},
		{"production/coredns,monitoring/coredns", 110, "prod…/coredns moni…/coredns"},
		{"payment-gateway,inventory-sync", 70, "payme… invento…"},
		{"payment-gateway-a,payment-gateway-b", 70, "paym…a paym…b"},
		{"web-7d9f8c-x2k4p,web-7d9f8c-m4zzq,prometheus-12", 90, "web…x2k4p we…m4zzq promet…12"},
		{"customer-eu-database,customer-us-database", 90, "cust…-eu-… cust…-us-…"},
	} {
		keys := strings.Split(c.keys, ",")
		legend := NewLegend(keys)
		var got []string
		for _, key := range keys {
			got = append(got, legend.Token(key).Fit(SmallToken, c.width).Tag)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s in %v px: got %q, want %s", c.keys, c.width, got, c.want)
		}
	}
}

func TestNamesStayDistinctAndInsideTheirTokens(t *testing.T) {
	for name, keys := range map[string][]string{
		"one character": numberedKeys(strings.Repeat("a", 126)+"%d"+strings.Repeat("z", 126), 10),
		"Chinese":       numberedKeys("生产/订单服务%d副本控制器", 30),
		"namespaces":    numberedKeys("team-%d/config", 200),
		"words":         {"web", "weekly", "invoice", "order", "orders", "web-1", "worker-2", "nightly", "no-op"},
		"odd":           {"", " ", "/", "ns/", "…", "a…", "ab", "abcdefgh", "abcdefgh ", "\xff\xfe\xfd\xfc", "😀😀😀"},
	} {
		legend := NewLegend(keys[:min(len(keys), scannedKeys)])
		owners := map[string]string{}
		for width := SmallToken; width < 2*MaxTokenW; width += 13 {
			for _, key := range keys {
				token := legend.Token(key).Fit(SmallToken, width)
				if other, taken := owners[token.Tag]; taken && other != key {
					t.Fatalf("%s: %q and %q are both %q", name, key, other, token.Tag)
				}
				owners[token.Tag] = key
				if w := token.Width(SmallToken); w > width || draw.TextWidth(token.Tag, TagSize, true, false) > w {
					t.Fatalf("%s: %q takes a token of %v px in %v px", name, token.Tag, w, width)
				}
			}
		}
		for _, word := range []string{"we", "in", "or", "no", "w1", "w2"} {
			if key, taken := owners[word]; taken {
				t.Errorf("%s became %s", key, word)
			}
		}
	}
}

func TestAKeyHasTheSameColourInEveryRun(t *testing.T) {
	alone := NewLegend([]string{"web"}).Ink("web")
	for _, keys := range [][]string{{"web-0", "web"}, {"b", "c", "default/web"}} {
		if got := NewLegend(keys).Ink(keys[len(keys)-1]); got != alone {
			t.Errorf("among %q, web is %v, want %v", keys, got, alone)
		}
	}
}
