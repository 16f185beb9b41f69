//go:build browser

package browser

import "testing"

// In which orders can it go on? What breaks a promise is found and picked, each state can be looked at by
// mouse and by keyboard, and an order that is chosen is played.
func TestTheOrdersOfALessonAreExplored(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	p := Open(t, site.URL+"/#s=done-without-get&predict=0", Options{}).Ready()
	p.Click("lesson-menu")
	p.Click("menu-orders")
	p.Wait(`document.querySelector('#orders[open] [data-fault]')`)
	p.Wait(`document.querySelector('[data-role=orders-known]').innerText.includes('All interleavings')`)
	if known := Eval[string](p, `document.querySelector('[data-role=orders-known]').innerText`); known != "56 states, 84 steps. All interleavings were explored. Some interleavings cause the problems listed below." {
		t.Errorf("it says %q", known)
	}
	way := `document.querySelector('#orders .state > p').innerText`
	p.Wait(way + ` === 'The state after 2 steps. Invariant violated: a key is in the queue at most once'`)
	p.Shot("orders")

	// A click on the first state, and from there by what can be next.
	p.Settle()
	box := Eval[[]float64](p, `(b => [b.left, b.top])([...document.querySelectorAll('#orders-graph circle')].reduce((a, b) => a.getBoundingClientRect().left < b.getBoundingClientRect().left ? a : b).getBoundingClientRect())`)
	p.ClickAt(box[0]+4, box[1]+4)
	p.Wait(way + ` === 'The initial state.'`)
	next := `[...document.querySelectorAll('#orders [data-take]')]`
	if names := Eval[[]string](p, next+`.map(b => b.innerText)`); len(names) != 3 || names[0] != "Add a" {
		t.Errorf("next can be %q, want Add a first, and two workers' Get", names)
	}
	Eval[bool](p, `(`+next+`[0].focus(), true)`)
	p.Key("\r")
	p.Wait(way + ` === 'The state after one step.'`)

	// The order that breaks the promise becomes a future of the playground.
	Eval[bool](p, `(document.querySelector('#orders [data-fault]').click(), true)`)
	p.Wait(way + `.startsWith('The state after 2 steps.')`)
	Eval[bool](p, `(document.querySelector('[data-act=orders-play]').click(), true)`)
	p.Wait(`location.hash.includes('p=play') && location.hash.includes('if=')`)
	p.Wait(`document.querySelector('[data-act=undo]') && !document.querySelector('#orders[open]')`)
	p.Click("step")
	p.Click("step")
	p.Wait(`location.hash.includes('step=2') && document.querySelector('.side').innerText.includes('a key is in the queue at most once')`)
	for _, e := range p.Errors() {
		t.Error(e)
	}
}

func twoWorkersAndThreeKeys(t *testing.T) *Page {
	t.Helper()
	p := playground(t, "&z=worker+W1+%3D+get%2C+ok%3Bworker+W2+%3D+get%2C+ok%3Bauto+on%3BAdd+a%3BAdd+b%3BAdd+c&step=3", Options{})
	p.Wait(`document.querySelector('[data-act=orders]:not([hidden])')`)
	return p
}

func exploreAll(p *Page) {
	p.T.Helper()
	p.Click("orders")
	p.Wait(`document.querySelector('[data-role=orders-known]')?.innerText.includes('All interleavings were explored')`)
}

func TestTwoWorkersAndThreeKeysAreExploredCompletely(t *testing.T) {
	p := twoWorkersAndThreeKeys(t)
	exploreAll(p)
	if said := Eval[string](p, `document.querySelector('[data-role=orders-known]').innerText`); said[len(said)-len("or leaves a key unprocessed."):] != "or leaves a key unprocessed." {
		t.Errorf("it says %q", said)
	}
}

// The picked state is in view, however many there are: the beginning, while the states that are found move it; where an
// order ends, and a step before it.
func TestThePickedStateIsInView(t *testing.T) {
	// Not parallel: an exploration ends after 20 seconds, however few states it has found by then.
	site := Serve(t)
	p := Open(t, site.URL+"/#p=play&set=workers:3&z=worker+W1+%3D+get%2C+ok%3Bworker+W2+%3D+get%2C+ok%3Bworker+W3+%3D+get%2C+ok%3Bauto+on%3BAdd+a%3BAdd+b%3BAdd+c%3BAdd+d&step=4",
		Options{Width: 1280, Height: 800}).Ready()
	p.Wait(`document.querySelector('[data-act=orders]:not([hidden])')`)
	// The picked state has a ring around it, which is the largest circle.
	const large = `document.querySelector('#orders-graph').scrollHeight > 2 * document.querySelector('#orders-graph').clientHeight`
	const inView = `(() => {
		const g = document.querySelector('#orders-graph'), all = [...g.querySelectorAll('circle')].map(c => c.getBoundingClientRect());
		const at = all.reduce((a, b) => b.width > a.width ? b : a), box = g.getBoundingClientRect();
		return at.left > box.left + 8 && at.right < box.right - 8 && at.top > box.top + 8 && at.bottom < box.bottom - 8;
	})()`
	way := `document.querySelector('#orders .state > p').innerText`
	// What frames show while states are found and the beginning is picked. There have to be some: the page stays alive.
	Eval[bool](p, `(() => {
		window.framesOfOrders = {many: 0, out: 0};
		const look = () => {
			if (document.querySelector('#orders[open] #orders-graph circle') && `+way+` === 'The initial state.' && `+large+`) {
				framesOfOrders.many++;
				if (!(`+inView+`)) framesOfOrders.out++;
			}
			requestAnimationFrame(look);
		};
		requestAnimationFrame(look);
		return true;
	})()`)
	p.Click("orders")
	p.Wait(large) // 1 s on a quiet machine, of 6 until all are found
	p.Shot("orders-many")
	p.Wait(way + ` !== 'The initial state.'`)
	if seen := Eval[[]int](p, `[framesOfOrders.many, framesOfOrders.out]`); seen[0] < 5 || seen[1] > 0 {
		t.Errorf("%d frames showed many states and the beginning picked, in %d it was out of view", seen[0], seen[1])
	}
	p.Wait(inView)
	for range 3 {
		Eval[bool](p, `(document.querySelector('[data-act=orders-back]').click(), true)`)
		Eval[string](p, "actions.rendered()")
		p.Wait(inView)
	}
}
