package serve

import (
	"context"
	"net"
	"net/url"
	"strings"
	"testing"
)

func TestSharingARealClusterWarns(t *testing.T) {
	cluster := "--kubeconfig " + write(t, kubeconfig(brokenServer(t), ""))
	for args, want := range map[string]string{
		cluster + " -n shop --class --public":                                `namespaces="all namespaces" content="full objects, with credentials masked"`,
		cluster + " --class --public --only-namespaces shop --metadata-only": `namespaces=shop content="names, labels and annotations, with credentials masked"`,
		cluster + " --class":      "",
		cluster:                   "",
		"--demo --class --public": "",
	} {
		said, log := startedAloud(t, strings.Fields(args+" --listen 127.0.0.1:0")...)
		base, _, _ := strings.Cut(said[strings.Index(said, "http"):], "#")
		status(t, base+"healthz", "") // startup logging is complete once a request is served
		if got := log.String(); strings.Contains(got, "real cluster data") != (want != "") || !strings.Contains(got, want) {
			t.Errorf("serve %s logged %s, want warning %q", args, got, want)
		}
	}
}

func TestAClassOnANetworkOpensOnlyADemo(t *testing.T) {
	t.Setenv("INFORMERSCOPE_TOKEN", "")
	stock := bind
	t.Cleanup(func() { bind = stock })
	bind = func(ctx context.Context, network, _ string) (net.Listener, error) {
		return stock(ctx, network, "127.0.0.1:0")
	}
	for source, want := range map[string]int{"--demo": 200, "--kubeconfig " + write(t, kubeconfig(brokenServer(t), "")): 401} {
		said, _ := startedAloud(t, strings.Fields(source+" --class --listen 0.0.0.0:0")...)
		presenter, attendees, _ := strings.Cut(said, "\n")
		link, err := url.Parse(strings.Fields(presenter)[1])
		if err != nil {
			t.Fatal(err)
		}
		if got := status(t, "http://127.0.0.1:"+link.Port()+"/api/v1/pods", ""); got != want {
			t.Errorf("%s: without a token, the status is %d, want %d", source, got, want)
		}
		if strings.Contains(presenter, "token=") != (want == 401) || strings.Contains(attendees, "token=") {
			t.Errorf("%s: the links are\n%s", source, said)
		}
	}
}

func TestOnlyNamespaces(t *testing.T) {
	url := started(t, "--demo", "--only-namespaces", "shop,default", "--listen", "127.0.0.1:0")
	for path, want := range map[string]int{"namespaces/shop/pods": 200, "namespaces/default/pods": 200,
		"namespaces/kube-system/pods": 403, "pods": 200, "pods?watch=true": 403, "nodes": 403, "namespaces": 403} {
		if got := status(t, url+"api/v1/"+path, ""); got != want {
			t.Errorf("GET %s = %d, want %d", path, got, want)
		}
	}
	code, said := try(t, built, "serve", "--kubeconfig", write(t, kubeconfig(brokenServer(t), "")), "--resources", "po,no", "--only-namespaces", "shop")
	if code != 2 || !strings.Contains(said, "nodes is cluster-scoped") {
		t.Errorf("exit %d: %s", code, said)
	}
}
