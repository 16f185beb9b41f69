package walk

import "github.com/informerscope/informerscope/core/trace"

// informer adds the informer's calls that start with the next event, if there are any.
func (w *walker) informer(e trace.Event) {}
