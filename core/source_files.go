//go:build !ondemand

package core

import "embed"

// files are those with an anchor: a test holds that none is missing and none too many.
//
//go:embed cluster/cluster.go cluster/skip.go cluster/trouble.go cluster/watch.go
//go:embed machine/delay.go machine/deltafifo.go machine/index.go machine/informer_handlers.go machine/limiter.go machine/limiter_bucket.go
//go:embed machine/limiter_exponential.go machine/limiter_maxof.go machine/listener.go
//go:embed machine/population.go machine/priority.go machine/priority_wait.go machine/queue.go machine/realfifo.go
//go:embed machine/reflector_list.go machine/reflector_pages.go machine/reflector_step.go machine/reflector_watch.go
//go:embed sim/detector.go sim/indexer.go sim/restart.go sim/transform.go sim/worker.go sim/world.go
//go:embed machine/limiter_fastslow.go sim/limiter.go sim/queue.go sim/internal/factory/factory.go sim/internal/waitingloop/loop.go
var files embed.FS

// eachFile calls visit with the path and the text of each file.
func eachFile(visit func(name, text string)) {
	for _, dir := range []string{"cluster", "machine", "sim", "sim/internal/factory", "sim/internal/waitingloop"} {
		entries, err := files.ReadDir(dir)
		if err != nil {
			panic("core: the embedded source: " + err.Error())
		}
		for _, e := range entries {
			if e.IsDir() {
				continue
			}
			text, err := files.ReadFile(dir + "/" + e.Name())
			if err != nil {
				panic("core: the embedded source: " + err.Error())
			}
			visit("core/"+dir+"/"+e.Name(), string(text))
		}
	}
}
