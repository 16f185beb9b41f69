package replay

import (
	"github.com/informerscope/informerscope/core/owners"
	"github.com/informerscope/informerscope/core/trace"
)

// Owners returns Source.Owner for a trace of one informer. It reads the events once.
func Owners(rec *trace.Recorder) func(key string) string {
	known := owners.Of(rec)
	if len(known) == 0 {
		return owners.Guess
	}
	return func(key string) string { return known[key].Name }
}
