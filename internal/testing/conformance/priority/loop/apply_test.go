//go:build cluster

package loop

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Two managers apply random keys of a ConfigMap while a user patches it. The simulated server and
// kube-apiserver must agree on each conflict, on the data, and on whether there is a new version.
func TestApplyMatchesKubeAPIServer(t *testing.T) {
	config := startCluster(t).AdminConfig()
	config.QPS = -1
	c, seen := must(client.New(config, client.Options{})), map[string]int{}
	for seed := *seedFlag; seed < *seedFlag+*sequencesFlag; seed++ {
		r, s, log := rand.New(rand.NewPCG(seed, 0)), &apiserver.Server{}, ""
		empty := &apiserver.Object{Kind: "ConfigMap", Namespace: "default", Name: fmt.Sprint("seed-", seed)}
		var stored *object
		for range writesPerSequence {
			sent, manager, force := empty, pick(r, "one", "one", "two", "user"), r.IntN(3) == 0
			for range 1 + r.IntN(3) {
				sent = sent.With("data."+pick(r, "x", "y", "z"), pick(r, "a", "b"))
			}
			ours, theirs, err := apiserver.Response{}, toReal(sent), error(nil)
			theirs.SetResourceVersion("")
			if manager == "user" && stored != nil {
				base := s.Get(empty.Kind, empty.Key())
				theirs, f := stored.DeepCopy(), sent.Fields[0]
				setField(theirs, f.Path, f.Value)
				ours, err = s.Patch(base, base.With(f.Path, f.Value), false), c.Patch(t.Context(), theirs, client.MergeFrom(stored))
			} else {
				options := []client.ApplyOption{client.FieldOwner(manager)}
				if force {
					options = append(options, client.ForceOwnership)
				}
				ours, err = s.Apply(sent, manager, force), c.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(theirs), options...)
			}
			before := stored
			stored = newObject(empty.Kind)
			check(c.Get(t.Context(), client.ObjectKeyFromObject(theirs), stored))
			unchanged := before != nil && before.GetResourceVersion() == stored.GetResourceVersion()
			log += fmt.Sprintln(manager, sent.Fields, "force:", force, err)
			got := fmt.Sprint(ours.Reason, len(ours.Events) == 0, s.Get(empty.Kind, empty.Key()).Fields)
			if want := fmt.Sprint(string(apierrors.ReasonForError(err)), unchanged, toSimulated(stored).Fields); got != want {
				t.Fatalf("seed %d:\n%ssimulated:      %s\nkube-apiserver: %s", seed, log, got, want)
			}
			seen[fmt.Sprint(ours.Code, ours.NoOp())]++
		}
	}
	if t.Log(seen); len(seen) < 4 {
		t.Errorf("want creates, changes, no-ops and conflicts, got %v", seen)
	}
}
