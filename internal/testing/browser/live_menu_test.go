//go:build browser

package browser

import "testing"

func TestLiveOpensOnDeploymentsAndItsLinksKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	p, _ := liveDemo(t, "", Options{Width: 1366, Height: 768})
	chosen(p, "resource", deploymentChain)
	p.Wait(`/^12 Deployments, \d+ ReplicaSets, \d+ Pods$/.test(document.querySelector('.titled span').innerText)`)
	p.Wait(`(e => e.scrollWidth <= e.clientWidth)(document.querySelector('.titled')) && location.hash === '#p=live'`)

	// Without the resource, this link would be read as the key of a Pod.
	openDetails(p)
	p.Wait(`document.querySelector('table.state [data-key]')`)
	Eval[bool](p, `(document.querySelector('table.state [data-key]').click(), true)`)
	p.Wait(`location.hash.includes('key=') && location.hash.includes('res=apps')`)

	for _, parameter := range []string{"key=shop%2Fdb-0", "selector=app%3Ddb", "index=byImage=.spec.containers[*].image"} {
		Eval[bool](p, `(location.hash = '#p=live', true)`)
		chosen(p, "resource", deploymentChain)
		Eval[bool](p, `(location.hash = '#p=live&`+parameter+`', true)`)
		chosen(p, "resource", "pods")
	}
}
