//go:build browser

package browser

import (
	"fmt"
	"slices"
	"testing"
)

func TestBackAndForwardVisitTheViewsOfLive(t *testing.T) {
	t.Parallel()
	p, _ := liveDemo(t, "&side=metrics", Options{Width: 1366, Height: 768})
	views := []struct{ act, value, shows string }{
		{"", "", stageSays("inventory-sync") + "&&" + stageSays("ReplicaSet") + "&& !" + stageSays("Show all")},
		{"workload", "shop/recommender", stageSays("Show all")},
		{"resource", "pods", `document.querySelector('.kick').innerText.includes('pods in all')`},
		{"namespace", "kube-system", `document.querySelector('.kick').innerText.includes('pods in') && document.querySelector('[data-act=namespace]').value === 'kube-system'`},
		{"selector", "app in (coredns, x)", `document.querySelector('[data-act=selector]').value === 'app in (coredns, x)'`},
	}
	var links []string
	for _, view := range views {
		if view.act != "" {
			p.Wait(fmt.Sprintf(`(field => !field.options || [...field.options].some(o => o.value === %q))(document.querySelector('[data-act=%s]'))`, view.value, view.act))
			choose(p, view.act, view.value)
			p.Wait(fmt.Sprintf(`location.hash !== %q`, links[len(links)-1]))
		}
		p.Wait(view.shows)
		links = append(links, Eval[string](p, "location.hash"))
	}
	visit := func(direction string, i int) {
		t.Helper()
		Eval[bool](p, "(history."+direction+"(), true)")
		p.Wait(fmt.Sprintf(`location.hash === %q && %s`, links[i], views[i].shows))
	}
	for i := range slices.Backward(views[:len(views)-1]) {
		visit("back", i)
	}
	chosen(p, "namespace", "")
	chosen(p, "selector", "")
	for i := range views[1:] {
		visit("forward", i+1)
	}
}
