package changefeed

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// configMap is an object whose keys each belong to the manager that last changed them.
type configMap struct {
	name         string
	uid          int
	data, owners map[string]string
}

func (c *configMap) set(manager, key string, value any) {
	c.data[key], c.owners[key] = fmt.Sprint(value), manager
}

func (c *configMap) json(version int) []byte {
	var managed []any
	for _, manager := range []string{"a", "b", "c"} {
		keys := map[string]any{}
		for key, owner := range c.owners {
			if owner == manager {
				keys["f:"+key] = struct{}{}
			}
		}
		if len(keys) > 0 {
			managed = append(managed, map[string]any{"manager": manager, "fieldsV1": map[string]any{"f:data": keys}})
		}
	}
	meta := map[string]any{"name": c.name, "uid": fmt.Sprint(c.uid), "resourceVersion": fmt.Sprint(version), "managedFields": managed}
	if c.name != "owner" {
		meta["ownerReferences"] = []any{map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner"}}
	} else {
		meta["generation"] = version
	}
	raw, _ := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": c.data})
	return raw
}

// behaviours are what writers do to an object, in step i of an episode.
var behaviours = []func(c *configMap, i int, random *rand.Rand){
	func(c *configMap, i int, _ *rand.Rand) { c.set([]string{"a", "b"}[i%2], "shared", i%2) },
	func(c *configMap, i int, _ *rand.Rand) { c.set([]string{"a", "b", "c"}[i%3], "shared", i%3) },
	func(c *configMap, i int, _ *rand.Rand) { c.set("a", "shared", 100+i) },
	func(c *configMap, _ int, _ *rand.Rand) { c.set("a", "at", time.Now().Format(time.RFC3339Nano)) },
	func(c *configMap, i int, _ *rand.Rand) { c.set("b", "phase", i%3) },
	func(c *configMap, _ int, random *rand.Rand) { c.set("c", "gauge", random.IntN(4)) },
	func(c *configMap, _ int, _ *rand.Rand) { c.uid++ },
}

func TestALiveWatchAndItsFileHaveTheSameFindings(t *testing.T) {
	kinds := map[string]bool{}
	for seed := range uint64(20) {
		synctest.Test(t, func(t *testing.T) {
			live, saved := watchRandomly(t, rand.New(rand.NewPCG(seed, 0)))
			file, err := input.Open(bytes.NewReader(saved), input.MaxCLI)
			if err != nil {
				t.Fatal(err)
			}
			read := changes.New()
			if err := file.Watch(func(e watchfile.Entry) { e.Apply(read) }); err != nil {
				t.Fatal(err)
			}
			want, _ := json.Marshal(live)
			if got, _ := json.Marshal(read.Findings()); !bytes.Equal(got, want) {
				t.Errorf("seed %d:\nfile %s\nlive %s", seed, got, want)
			}
			for _, f := range live {
				kinds[f.Kind] = true
			}
		})
	}
	if len(kinds) < 3 {
		t.Errorf("the streams have only the findings %v", kinds)
	}
}

// watchRandomly feeds random episodes to a Feed that is read at random times.
func watchRandomly(t *testing.T, random *rand.Rand) (found []changes.Finding, saved []byte) {
	feed, version := Live(0), 0
	add := func(e watchfile.Entry) {
		feed.Do(e.Apply)
		saved = new(watchfile.Encoder).Append(saved, e)
	}
	add(watchfile.Marked(time.Now(), watchfile.Mark{Version: watchfile.Version}))
	var objects []*configMap
	for _, name := range []string{"owner", "child"} {
		objects = append(objects, &configMap{name: name, data: map[string]string{}, owners: map[string]string{}})
	}
	for range 10 {
		c, behave := objects[random.IntN(len(objects))], behaviours[random.IntN(len(behaviours))]
		pause := []time.Duration{20 * time.Millisecond, time.Second, 20 * time.Second}[random.IntN(3)]
		for i := range random.IntN(70) {
			time.Sleep(pause)
			behave(c, i, random)
			version++
			object, err := changes.ParseObject(c.json(version), changes.Type{})
			if err != nil {
				t.Fatal(err)
			}
			add(watchfile.Entry{Event: changes.Event{Type: changes.TypeModified, At: time.Now(), Object: object}})
			if random.IntN(8) == 0 {
				feed.Summary(0)
			}
		}
	}
	add(watchfile.Marked(time.Now(), watchfile.Mark{}))
	feed.Do(func(t *changes.Tracker) { found = t.Findings() })
	return found, saved
}
