package diagnosis

import (
	"strings"
	"testing"
)

func TestDroppedObjectsAreExplained(t *testing.T) {
	const (
		set = "apiVersion: apps/v1\nkind: ReplicaSet\nmetadata: {name: web, namespace: shop, uid: u}\n"
		pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: p, namespace: shop, ownerReferences: [{uid: u}]}\nstatus: {phase: Pending, message: <b>, qosClass: Burstable}\n"
	)
	b := open(t, "#p=controller")
	shows := func(want string) bool {
		return strings.Contains(b.app.View().TextContent(), want)
	}
	expect := func(want string) {
		t.Helper()
		if !shows(want) {
			t.Fatalf("no %q in %s", want, b.app.View().AppendJSON(nil))
		}
	}
	follow := func(label string) {
		t.Helper()
		for _, n := range flatten(b.app.View()) {
			if n.Tag() == "a" && n.TextContent() == label {
				b.visit(n.Get("href"))
				return
			}
		}
		t.Fatalf("no link %q", label)
	}
	folder := []File{fileOf("dump/sets.yaml", []byte(set)), fileOf("dump/pods.yaml", []byte(pod))}
	for _, files := range [][]File{folder, {fileOf("list.yaml", []byte(set+pod))}} {
		b.files = files
		b.page.Files++
		b.send(Msg{Action: "open-files", X: float64(b.page.Files)})
		expect("1. Pod shop/pPhase Pending · <b>")
		follow("ReplicaSet shop/web")
		expect("Look first at Pod shop/p")
		b.send(Msg{Action: "all"})
		expect("qosClass: Burstable")
		b.send(Msg{Action: "search", Value: "po p"})
		follow("pod/shop/p")
		expect("Pod shop/p is blocked")
		follow("Overview")
		expect("2 blocked")
	}
	if follow("Who changes what"); shows("2 blocked") {
		t.Error("the changes of a list cannot be reached")
	}
}
