//go:build slow

package demo

import (
	"context"
	"net"
	"reflect"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"

	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// patience bounds each wait for the informers. On a busy machine they fall behind, and back off before each relist.
const patience = 3 * time.Minute

// serve serves d and returns a client-go client for it.
func serve(t *testing.T, d *Demo) *kubernetes.Clientset {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	g, err := gate.New(gate.Config{Source: hub.New(t.Context(), d, nil), Hosts: []string{l.Addr().String()}, Token: "sesame-sesame", Idle: 100 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	s := g.Server()
	go func() { _ = s.Serve(l) }() // ends with Close below
	t.Cleanup(func() { _ = s.Close() })
	client, err := kubernetes.NewForConfig(&rest.Config{
		Host: "http://" + l.Addr().String(), BearerToken: "sesame-sesame", QPS: -1,
		ContentConfig: rest.ContentConfig{ContentType: "application/json"},
	})
	if err != nil {
		t.Fatal(err)
	}
	return client
}

// Real client-go informers follow the demo, through lists, watches, an expired version and a restart of
// theirs, and end with what the demo has.
func TestClientGoInformersFollowTheDemo(t *testing.T) {
	d := New(1)
	client := serve(t, d)
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	factory := informers.NewSharedInformerFactory(client, 0)
	following := map[string]cache.SharedIndexInformer{
		"pods": factory.Core().V1().Pods().Informer(), "nodes": factory.Core().V1().Nodes().Informer(),
		"deployments": factory.Apps().V1().Deployments().Informer(), "replicasets": factory.Apps().V1().ReplicaSets().Informer(),
		"statefulsets": factory.Apps().V1().StatefulSets().Informer(), "daemonsets": factory.Apps().V1().DaemonSets().Informer(),
		"cronjobs": factory.Batch().V1().CronJobs().Informer(),
		"jobs":     factory.Batch().V1().Jobs().Informer(), "services": factory.Core().V1().Services().Informer(), "namespaces": factory.Core().V1().Namespaces().Informer(),
	}
	added, updated, deleted := 0, 0, 0
	_, err := following["pods"].AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(any) { added++ }, UpdateFunc: func(any, any) { updated++ }, DeleteFunc: func(any) { deleted++ },
	})
	if err != nil {
		t.Fatal(err)
	}
	shop := informers.NewSharedInformerFactoryWithOptions(client, 0, informers.WithNamespace("shop"),
		informers.WithTweakListOptions(func(o *metav1.ListOptions) { o.LabelSelector = "app=cart" }))
	cart := shop.Core().V1().Pods().Informer()
	factory.Start(ctx.Done())
	shop.Start(ctx.Done())
	for kind, ok := range factory.WaitForCacheSync(waitFor(t)) {
		if !ok {
			t.Fatalf("the informer of %v has not synced after %v", kind, patience)
		}
	}
	if !cache.WaitForCacheSync(waitFor(t), cart.HasSynced) {
		t.Fatalf("the informer of the cart's pods has not synced after %v", patience)
	}
	// Half an hour in steps: informers read along.
	for m := 1; m <= 30; m++ {
		d.Advance(warmUp + time.Duration(m)*time.Minute)
		time.Sleep(5 * time.Millisecond) // lets them; how far they get does not matter
		if m > 15 {
			continue
		}
		// An informer that falls behind lists again and misses updates, so that of the Pods keeps up at first.
		pods := listed(t, d, "pods", "", "")
		for end := time.Now().Add(patience); !same(following["pods"].GetStore(), pods) && time.Now().Before(end); {
			time.Sleep(10 * time.Millisecond)
		}
	}
	want := map[string][]runtimeObject{}
	for name := range following {
		want[name] = listed(t, d, name, "", "")
	}
	deadline := time.Now().Add(patience)
	for name, informer := range following {
		for !same(informer.GetStore(), want[name]) {
			if time.Now().After(deadline) {
				t.Fatalf("the informer of %s has %v, want %v", name, keys(informer.GetStore().List()), want[name])
			}
			time.Sleep(10 * time.Millisecond)
		}
	}
	wantCart := listed(t, d, "pods", "shop", "app=cart")
	for !same(cart.GetStore(), wantCart) {
		if time.Now().After(deadline) {
			t.Fatalf("the informer of the cart's pods has %v, want %v", keys(cart.GetStore().List()), wantCart)
		}
		time.Sleep(10 * time.Millisecond)
	}
	cancel()
	factory.Shutdown() // the handler counts are ours now
	if added-deleted != len(want["pods"]) || updated < added {
		t.Errorf("%d pods added, %d updated, %d deleted; want %d left and more updates than additions", added, updated, deleted, len(want["pods"]))
	}
	t.Logf("%d pods added, %d updated, %d deleted", added, updated, deleted)
}

func waitFor(t *testing.T) <-chan struct{} {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	return ctx.Done()
}

func same(store cache.Store, want []runtimeObject) bool {
	if len(store.ListKeys()) != len(want) {
		return false
	}
	for _, w := range want {
		got, ok, _ := store.GetByKey(w.key)
		if !ok || got.(metav1.Object).GetResourceVersion() != w.rv || string(got.(metav1.Object).GetUID()) != w.uid {
			return false
		}
	}
	return true
}

func keys(objects []any) []string {
	var all []string
	for _, o := range objects {
		m := o.(metav1.Object)
		all = append(all, m.GetNamespace()+"/"+m.GetName()+"@"+m.GetResourceVersion())
	}
	return all
}

// client-go's discovery sees the resources that are served.
func TestDiscoveryNamesWhatIsServed(t *testing.T) {
	client := serve(t, New(1))
	groups, lists, err := client.Discovery().ServerGroupsAndResources()
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]bool{}
	for _, l := range lists {
		for _, r := range l.APIResources {
			found[l.GroupVersion+" "+r.Name+" "+r.Kind] = r.Namespaced
		}
	}
	want := map[string]bool{}
	for _, r := range resources {
		want[r.APIVersion()+" "+r.Resource+" "+r.Kind] = r.Namespaced
	}
	if !reflect.DeepEqual(found, want) || len(groups) != 3 {
		t.Errorf("discovery = %v in %d groups, want %v in 3", found, len(groups), want)
	}
	v, err := client.Discovery().ServerVersion()
	if err != nil || v.GitVersion != kubernetesVersion || v.Major != "1" || v.Minor != "37" {
		t.Errorf("version = %v, %v, want %s", v, err, kubernetesVersion)
	}
}

// What is rendered is what Kubernetes' own types hold: nothing is lost when they read it.
func TestRenderedObjectsAreKubernetesObjects(t *testing.T) {
	d := New(2)
	client := serve(t, d)
	pods, err := client.CoreV1().Pods("").List(context.Background(), metav1.ListOptions{})
	if err != nil || len(pods.Items) == 0 {
		t.Fatalf("List() = %d pods, %v", len(pods.Items), err)
	}
	for _, p := range pods.Items {
		one, err := client.CoreV1().Pods(p.Namespace).Get(context.Background(), p.Name, metav1.GetOptions{})
		if err != nil || !equality.Semantic.DeepEqual(*one, p) {
			t.Errorf("pod %s by itself and in the list differ (%v)", p.Name, err)
		}
		if p.CreationTimestamp.IsZero() || p.UID == "" || p.ResourceVersion == "" || len(p.Spec.Containers) != 1 {
			t.Errorf("pod %s lacks what every pod has: %+v", p.Name, p.ObjectMeta)
		}
	}
}
