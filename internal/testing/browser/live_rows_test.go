//go:build browser

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/diagram/flow"
)

func TestLiveSelectsARowAndItsLinkKeepsIt(t *testing.T) {
	t.Parallel()
	p, _ := liveDemo(t, "", Options{Width: 1366, Height: 768, ReducedMotion: true})
	click := func(id string) {
		t.Helper()
		p.Wait(fmt.Sprintf(`informerscope.where(%q)`, id))
		at := Eval[[]float64](p, fmt.Sprintf(`((box, [x, y]) => [box.x + x, box.y + y])(stage.getBoundingClientRect(), informerscope.where(%q))`, id))
		p.ClickAt(at[0], at[1])
	}
	showsOnly := func(pods string) {
		t.Helper()
		p.Wait(stageSays(pods) + "&&" + stageSays("Show all") + "&& !" + stageSays("inventory-sync"))
	}
	click(flow.RowPrefix + "shop/recommender")
	p.Wait(`location.hash === '#p=live&workload=shop%2Frecommender'`)
	showsOnly("recommender-")
	p.Reload()
	showsOnly("recommender-")
	p.Key(kb.Escape)
	p.Wait(`location.hash === '#p=live' && ` + stageSays("inventory-sync"))

	// A phone folds some rows, and the fold leads to a menu that has them all.
	p.Emulate(Options{Width: 390, Height: 844, ReducedMotion: true})
	p.Wait(`document.querySelector('.app.phone')`)
	p.Settle()
	click(flow.FoldID)
	p.Wait(`(menu => menu === document.activeElement && menu.getBoundingClientRect().bottom <= innerHeight)(document.querySelector('#live-workload'))`)
	choose(p, "workload", "shop/frontend")
	showsOnly("frontend")
	p.Wait(`location.hash === '#p=live&workload=shop%2Ffrontend'`)
	p.Key(kb.Escape)
	p.Wait(`location.hash === '#p=live'`)
}
