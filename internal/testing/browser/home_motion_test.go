//go:build browser

package browser

import "testing"

// This is what make run starts.
func TestTheDemoOpensOnAMovingGraph(t *testing.T) {
	t.Parallel()
	p := openHome(t, startServer(t, "--demo"), Options{WebGL: true, Width: 800, Height: 600})
	picture := p.Picture()
	for range 3 {
		picture = p.PictureAfter(picture)
	}
	homeRuns(p)
}
