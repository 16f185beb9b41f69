//go:build !ondemand

package core

import (
	"embed"
	"io/fs"
)

// files are those with an anchor: a test holds that none is missing and none too many.
//
//go:embed cluster/cluster.go cluster/skip.go cluster/trouble.go cluster/watch.go
//go:embed machine/delay.go machine/deltafifo.go machine/index.go machine/informer_handlers.go machine/limiter.go machine/limiter_bucket.go
//go:embed machine/limiter_exponential.go machine/limiter_maxof.go machine/listener.go
//go:embed machine/population.go machine/priority.go machine/priority_wait.go machine/queue.go machine/queue_pause.go machine/realfifo.go
//go:embed machine/reflector_list.go machine/reflector_pages.go machine/reflector_step.go machine/reflector_watch.go
//go:embed sim/detector.go sim/indexer.go sim/other_kind.go sim/restart.go sim/structure.go sim/transform.go sim/worker.go sim/world.go
//go:embed machine/limiter_fastslow.go sim/limiter.go sim/queue.go sim/internal/factory/factory.go sim/internal/waitingloop/loop.go
var files embed.FS

// eachFile calls visit with the path and the text of each file.
func eachFile(visit func(name, text string)) {
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := files.ReadFile(name)
		if err == nil {
			visit("core/"+name, string(text))
		}
		return err
	})
	if err != nil {
		panic("core: the embedded source: " + err.Error())
	}
}
