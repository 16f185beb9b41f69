package programfigure

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/release"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// clientGo returns the version whose source the figure shows, which is that of its first scene.
func (f *Figure) clientGo() string { return f.program.Steps[0].Scene.ClientGo }

// FindPatch lets readers step into a patch release of client-go that package release does not know. find can
// return nil.
func (f *Figure) FindPatch(find func(version string) *release.Release) {
	if f.release == nil {
		f.release = find(f.clientGo())
	}
}

// Walk implements codefigure.Program.
func (f *Figure) Walk(n int) *walk.Walk {
	step, line := f.program.Steps[n], f.Scene(n).Line
	before := line.At(n - 1)
	w := &walk.Walk{Start: walk.Moment{Seq: before.Seq}}
	if step.Walks && f.release != nil && step.Scene.ClientGo == f.clientGo() {
		own := slices.DeleteFunc(line.Events(n), func(e trace.Event) bool { return e.Seq > step.OwnEnd })
		if lines := walk.OfProgram(before, own, step.MayBePlain); f.release.Adapt(lines) {
			w = lines
		}
	}
	w.End = walk.Moment{Seq: line.Step(n).End}
	return w
}

// versionNotice says why the figure has no lines of client-go, or returns "".
func (f *Figure) versionNotice() string {
	const cannot = "readers cannot step into client-go, because "
	version := f.clientGo()
	switch {
	case f.release != nil:
		return ""
	case release.IsPatch(version):
		return cannot + "the source of " + version + " is missing; to get it, run: go mod download " + upstream.ClientGo.Path + "@" + version
	}
	return cannot + "the program uses " + cmp.Or(version, "its own copy") + " and the listings are those of " +
		upstream.ClientGoVersion + " and the minor version before it"
}
