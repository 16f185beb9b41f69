package history

import (
	"bytes"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// maxBackOffs limits the containers of one Pod whose back-off is remembered.
const maxBackOffs = 8

// BackOff is the last time that a container was seen in CrashLoopBackOff.
type BackOff struct {
	Path     string // of its restart count
	Restarts int
	At       time.Time
	Current  bool // the Pod's latest state shows it
}

func (o *Record) noteBackOffs(status []byte) {
	const reason = "CrashLoopBackOff"
	life := o.Life
	for i := range life.BackOffs {
		life.BackOffs[i].Current = false
	}
	if !bytes.Contains(status, []byte(reason)) {
		return
	}
	for _, list := range []string{"initContainerStatuses", "containerStatuses"} {
		for _, container := range rawjson.Elements(rawjson.Lookup(status, list)) {
			if rawjson.Text(container, "state", "waiting", "reason") != reason {
				continue
			}
			b := BackOff{Path: "status." + list + "[name=" + name(container, "name") + "].restartCount", At: o.Changes.Last().At, Current: true}
			b.Restarts, _ = strconv.Atoi(rawjson.Text(container, "restartCount")) // a missing count is 0
			others := slices.DeleteFunc(life.BackOffs, func(old BackOff) bool { return old.Path == b.Path })
			life.BackOffs = appendLatest(others, b, maxBackOffs)
		}
	}
}

// noteUses sets Life.Used in the objects that a Pod names. It takes each state of a pending Pod, because those
// objects can be created after the Pod.
func (s *Store) noteUses(o *Record, pod Object) {
	if !o.Life.RunsOnce && !bytes.Contains(pod.json, []byte(`"claimName"`)) {
		return
	}
	for _, r := range referencesOf(pod) {
		if used := s.objects[r.Target]; used != nil && (o.Life.RunsOnce || r.Target.IsClaim()) {
			used.Life.Used = true
		}
	}
}
