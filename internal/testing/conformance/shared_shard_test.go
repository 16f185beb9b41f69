package conformance

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	ours "github.com/informerscope/informerscope/core/cache"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/sharding"
	"k8s.io/apimachinery/pkg/watch"
	theirs "k8s.io/client-go/tools/cache"
)

// webShard matches the names that start with "web", and fails for the name "bad".
type webShard struct{ sharding.Selector }

func (webShard) Empty() bool    { return false }
func (webShard) String() string { return "web" }

func (webShard) Matches(o runtime.Object) (bool, error) {
	name := o.(metav1.Object).GetName()
	if name == "bad" {
		return true, errors.New("no shard")
	}
	return strings.HasPrefix(name, "web"), nil
}

// shardServer lists some names, and then sends events for web-2, db-2 and bad, and a bookmark.
type shardServer struct {
	listsOnly
	names   string
	applied string // the selector that the list says was applied
	asked   []string
}

func (s *shardServer) List(o metav1.ListOptions) (runtime.Object, error) {
	s.asked = append(s.asked, "LIST "+o.ShardSelector)
	list := &metav1.PartialObjectMetadataList{ListMeta: metav1.ListMeta{ResourceVersion: "1"}}
	if s.applied != "" {
		list.ShardInfo = &metav1.ShardInfo{Selector: s.applied}
	}
	for name := range strings.FieldsSeq(s.names) {
		list.Items = append(list.Items, saidPod(name, "1", ""))
	}
	return list, nil
}

func (s *shardServer) Watch(o metav1.ListOptions) (watch.Interface, error) {
	s.asked = append(s.asked, "WATCH "+o.ShardSelector)
	w := watch.NewRaceFreeFake()
	for _, name := range []string{"web-2", "db-2", "bad"} {
		w.Add(new(saidPod(name, "2", "")))
	}
	w.Action(watch.Bookmark, new(saidPod("", "9", "")))
	return w, nil
}

type shardedInformer interface {
	RunWithContext(context.Context)
	LastSyncResourceVersion() string
}

// runShard returns the requests, the cached keys and the resourceVersion of an informer of webShard.
func runShard(t *testing.T, server *shardServer, informer shardedInformer, keys func() []string) string {
	if err := informer.(ours.Shardable).SetShardSelector(webShard{}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go informer.RunWithContext(ctx)
	synctest.Wait()
	if informer.(ours.Shardable).SetShardSelector(nil) == nil {
		t.Errorf("%T accepts a selector after it has started", informer)
	}
	return fmt.Sprint(server.asked, slices.Sorted(slices.Values(keys())), " rv=", informer.LastSyncResourceVersion())
}

// I42: SetShardSelector is in an interface of its own, and does what client-go's does.
func TestAShardedInformerDoesAsClientGos(t *testing.T) {
	quietErrors(t)
	const failed = "[LIST web] [] rv="
	for name, c := range map[string]struct {
		server shardServer
		want   string
	}{
		"ignored":         {shardServer{names: "web-1 db-1"}, "[LIST web WATCH web] [web-1 web-2] rv=9"},
		"applied":         {shardServer{names: "web-1 db-1", applied: "web"}, "[LIST web WATCH web] [db-1 web-1 web-2] rv=9"},
		"another applied": {shardServer{names: "db-1", applied: "db"}, failed},
		"unknown shard":   {shardServer{names: "bad web-1"}, failed},
	} {
		synctest.Test(t, func(t *testing.T) {
			ourServer, theirServer := c.server, c.server
			our := ours.NewSharedInformer(&ourServer, &metav1.PartialObjectMetadata{}, 0)
			if got := runShard(t, &ourServer, our, our.GetStore().ListKeys); got != c.want {
				t.Errorf("%s: ours has %s, want %s", name, got, c.want)
			}
			if linked.Minor() < 38 {
				return // it has no shards
			}
			their := theirs.NewSharedInformer(&theirServer, &metav1.PartialObjectMetadata{}, 0)
			if got := runShard(t, &theirServer, their, their.GetStore().ListKeys); got != c.want {
				t.Errorf("%s: client-go has %s, want %s", name, got, c.want)
			}
		})
	}
}
