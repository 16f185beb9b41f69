package home

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/text"
)

func TestAPostsGraphGrowsForItsWorkloadsAndWorkers(t *testing.T) {
	const names = "storefront,checkout-api,payments-worker,inventory-service,recommendation-engine,notification-dispatcher," +
		"user-profile,search-indexer,cart-cache,order-history,image-resizer,fraud-detection"
	link := demo.ParseLink(map[string]string{"names": names, "workers": "3"}, func(id, name, _, _ string) { t.Fatal(id, name) })
	for _, size := range []demo.Size{demo.Compact.For(link), Narrowed(demo.Tall.For(link))} {
		m := New(link)
		m.AdvanceTo(12 * time.Second)
		var words []string
		for _, s := range m.Frame(Env{Lang: "en", Text: text.For("en").Text, Size: size}).Shapes {
			if s.Kind == draw.Words {
				words = append(words, s.Runs[0].Text)
			}
		}
		for want := range strings.SplitSeq(names+",W1,W2,W3", ",") {
			if !strings.Contains(strings.Join(words, ""), want) {
				t.Fatalf("%v: %s is missing in %q", size, want, words)
			}
		}
	}
}
