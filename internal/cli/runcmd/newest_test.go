//go:build (recorder || trials) && unix

package runcmd

import (
	"flag"
	"slices"
	"strings"
	"testing"
)

var prereleases = flag.Bool("prereleases", false, "ask the module proxy for the newest versions, including prereleases, and test them")

func TestReplayOnTheNewestSupportedVersion(t *testing.T) {
	v := supported[len(supported)-1]
	p := v.project(t).with("informer").with("queue")
	p.checkInformerReplay("shared", v.fifo, "-mod=mod")
	if !slices.ContainsFunc(p.checkQueueReplay("-mod=mod"), func(s queueState) bool { return s.Paused }) {
		t.Error("the queue was paused at no checkpoint")
	}
}

func TestNewestPublishedVersions(t *testing.T) {
	if !*prereleases {
		t.Skip("needs -prereleases")
	}
	newest := func(module string) string {
		versions := strings.Fields(project{TB: t, dir: t.TempDir()}.do("go", "list", "-m", "-versions", module+"@latest"))
		for i := len(versions) - 1; ; i-- {
			if strings.HasPrefix(versions[i], "v0.") { // client-go also has old tags, up to v11
				return versions[i]
			}
		}
	}
	t.Run("client-go", func(t *testing.T) {
		v := release{clientGo: newest("k8s.io/client-go")}
		t.Log(v.clientGo)
		p := v.project(t).with("queue").with("informer")
		newTypeChecker().check(p)
		p.checkQueueReplay("-mod=mod")
		p.checkInformerReplay("shared", "coalesced", "-mod=mod")
	})
	t.Run("controller-runtime", func(t *testing.T) {
		// go list raises client-go to the version that controller-runtime requires.
		v := release{clientGo: supported[0].clientGo, controllerRuntime: newest("sigs.k8s.io/controller-runtime")}
		t.Log(v.controllerRuntime)
		newTypeChecker().check(v.project(t))
	})
}
