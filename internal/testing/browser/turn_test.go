//go:build browser

package browser

import "testing"

func TestAClassTakesTurnsOnAProjector(t *testing.T) {
	t.Parallel()
	url, _ := classServer(t)
	o := Options{Width: 640, Height: 360, ReducedMotion: true, Allow: []string{"WebSocket connection"}}
	presenter := Open(t, url+"/#class=ABC234&lead=the-secret-of-the-presenter&s=owns&turn=more&present=1&lang=en", o).Ready()
	o.Width, o.Height = 390, 844
	attendee := Open(t, url+"/#class=ABC234&lang=en", o)

	presenter.Click("turn-delete")
	attendee.Wait(`location.hash.includes('turn=delete')`)
	presenter.Wait(`[...document.querySelectorAll('.turn button, [data-act=step]')].map(e => e.getBoundingClientRect())
		.every(r => r.width > 0 && r.right <= innerWidth && r.bottom <= innerHeight)`)

	attendee.Click("class-more")
	attendee.Click("turn-fewer")
	attendee.Wait(`location.hash.includes('turn=fewer')`)
	presenter.Click("step")
	attendee.Wait(`!location.hash.includes('turn=')`)
}
