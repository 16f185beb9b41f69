//go:build browser && cluster

package browser

import (
	"os"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

func TestLiveRecoversWhenTheKubeconfigGetsANewToken(t *testing.T) {
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cluster, err := testcluster.Start(ctx, testcluster.Options{Log: t.Output()})
	must(err)
	t.Cleanup(func() { cluster.Stop() })
	create := func(name string) {
		t.Helper()
		_, err := dynamic.NewForConfigOrDie(cluster.AdminConfig()).Resource(pods).Namespace("default").Create(ctx, pod(name), metav1.CreateOptions{})
		must(err)
	}
	create("before")
	path := cluster.ReadOnlyKubeconfig
	config, err := clientcmd.LoadFromFile(path)
	must(err)
	context := config.Contexts[config.CurrentContext]
	p := openLiveURL(t, startServer(t, "--kubeconfig", path)+"&p=live&res=pods&ns=default", Options{Width: 1366, Height: 768})
	hasObjects(p, 1)

	// A token belongs to its account's UID. An open watch outlives it, so the API server restarts.
	const account = "informerscope-read-only"
	accounts := typedcorev1.NewForConfigOrDie(cluster.AdminConfig()).ServiceAccounts("default")
	must(accounts.Delete(ctx, account, metav1.DeleteOptions{}))
	_, err = accounts.Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: account}}, metav1.CreateOptions{})
	must(err)
	renewed, err := accounts.CreateToken(ctx, account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	must(err)
	cluster.StopAPIServer()
	must(cluster.StartAPIServer(ctx))
	has(p, headline, "Renew them for this context of the kubeconfig; you do not need to restart anything.")
	p.Shot("credentials-rejected")
	create("meanwhile")

	must(os.Remove(path))
	has(p, headline, "the kubeconfig is missing")

	config.AuthInfos[context.AuthInfo].Token = renewed.Status.Token
	config.Clusters[context.Cluster].Server = "https://127.0.0.1:1"
	must(clientcmd.WriteToFile(*config, path))
	has(p, headline, "Restart Informerscope to use it.")
	p.Shot("credentials-other-cluster")
	hasObjects(p, 1)

	config.Clusters[context.Cluster].Server = cluster.URL
	must(clientcmd.WriteToFile(*config, path))
	corrected := time.Now()
	hasObjects(p, 2)
	t.Log("Live has recovered after", time.Since(corrected))
	p.Wait(`!/stale|credentials/.test(document.querySelector('` + headline + `').innerText)`)
	create("after")
	hasObjects(p, 3)
}
