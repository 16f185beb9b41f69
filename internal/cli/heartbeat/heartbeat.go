// Package heartbeat shows that a long simulation is still running.
package heartbeat

import (
	"fmt"
	"io"
	"strconv"
	"sync"
	"time"

	"github.com/informerscope/informerscope/internal/text"
)

const interval = 5 * time.Second

// Start prints a line about a scenario every few seconds, until stop is called. Nothing else may write to out
// in the meantime.
func Start(out io.Writer, name, lang string) (stop func()) {
	done := make(chan struct{})
	var printing sync.WaitGroup
	printing.Go(func() {
		start := time.Now()
		for ticks := time.Tick(interval); ; {
			select {
			case <-done:
				return
			case <-ticks:
				seconds := strconv.Itoa(int(time.Since(start).Seconds()))
				fmt.Fprintln(out, text.For(lang).Text("loadplay.running", "name", text.Visible(name), "seconds", seconds))
			}
		}
	})
	return func() {
		close(done)
		printing.Wait()
	}
}
