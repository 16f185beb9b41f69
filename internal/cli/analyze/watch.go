package analyze

import (
	"cmp"
	"io"
	"slices"
	"sync"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// defaultChanges is how many changes "why" shows of a watch.
const defaultChanges = 10

// withWatchKinds adds the kinds of finding that only a watch has.
func withWatchKinds(kinds []string) []string {
	return append(kinds, slices.DeleteFunc(changes.Kinds(), func(kind string) bool { return slices.Contains(kinds, kind) })...)
}

// aboutSimulation reports whether a notice is only about the simulated controller that plays a watch.
func aboutSimulation(m *input.Message) bool {
	return m.Key == "input.imported" || m.Key == "input.kinds" || m.Key == "input.body"
}

// decodeAnonymised reads a watch through a pipe that replaces its names, so that it is never in memory.
func (s *source) decodeAnonymised(cmd *cobra.Command, in *recordings.Input, p *progress) ([]*trace.File, error) {
	r, w := io.Pipe()
	var writer sync.WaitGroup
	var notRead error
	writer.Go(func() {
		_, notRead = writeWatch(w, anonymised(in.Watch, anonymise.New()), nil, false)
		p.finish()
		w.CloseWithError(notRead)
	})
	var files []*trace.File
	masked, err := recordings.FindIn(cmd.Context(), anonymousWatch, r, nil)
	if err == nil {
		files, err = s.decode(cmd, anonymousWatch, masked, newProgress(io.Discard, ""))
	}
	r.CloseWithError(err)
	writer.Wait()
	s.notify(cmd, in.Notices)
	return files, cmp.Or(notRead, err)
}
