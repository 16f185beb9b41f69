//go:build browser && cluster

package browser

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// widgetsOfOneTeam has a CRD, a Widget with a Pod and a ConfigMap, and a user who may read only their namespace.
var widgetsOfOneTeam = []struct{ resource, manifest string }{
	{"customresourcedefinitions.v1.apiextensions.k8s.io", `{kind: CustomResourceDefinition, metadata: {name: widgets.example.com},
		spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget},
		versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`},
	{"roles.v1.rbac.authorization.k8s.io", `{kind: Role, metadata: {namespace: default, name: read},
		rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list, watch]}]}`},
	{"rolebindings.v1.rbac.authorization.k8s.io", `{kind: RoleBinding, metadata: {namespace: default, name: read},
		roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: read}, subjects: [{kind: User, name: jane}]}`},
	{"widgets.v1.example.com", `{kind: Widget, metadata: {namespace: default, name: blue}}`},
	{"configmaps.v1.", `{kind: ConfigMap, metadata: {namespace: default, name: blue, ` + ownedByBlue + `}}`},
	{"pods.v1.", `{kind: Pod, metadata: {namespace: default, name: blue, ` + ownedByBlue + `}, spec: {containers: [{name: main, image: none}]}}`},
}

const ownedByBlue = `ownerReferences: [{apiVersion: example.com/v1, kind: Widget, name: blue, uid: "1", controller: true}]`

// noteErrors keeps every error that the head of the Live view shows, however briefly.
const noteErrors = `window.errors = []; new MutationObserver(() => {
	const head = document.querySelector('.live-head')?.textContent ?? '';
	if (/Could not list|Cannot watch/.test(head)) errors.push(head);
}).observe(document, {subtree: true, childList: true, characterData: true});`

func TestAUserOfOneNamespaceFindsACustomResourceOnARealAPIServer(t *testing.T) {
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{Log: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Stop() })
	client := dynamic.NewForConfigOrDie(cluster.AdminConfig())
	for _, step := range widgetsOfOneTeam {
		var o unstructured.Unstructured
		if err := yaml.Unmarshal([]byte(strings.ReplaceAll(step.manifest, "\t", " ")), &o.Object); err != nil {
			t.Fatal(err)
		}
		resource, _ := schema.ParseResourceArg(step.resource)
		o.SetAPIVersion(resource.GroupVersion().String())
		create := func() error {
			_, err := client.Resource(*resource).Namespace(o.GetNamespace()).Create(t.Context(), &o, metav1.CreateOptions{})
			return err
		}
		err := create()
		for end := time.Now().Add(patience); apierrors.IsNotFound(err) && time.Now().Before(end); err = create() {
			time.Sleep(100 * time.Millisecond) // a new CRD is served after a moment
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	// If the kubeconfig named the namespace, the view would not have to ask.
	config, kubeconfig := clientcmd.GetConfigFromFileOrDie(cluster.AdminKubeconfig), filepath.Join(t.TempDir(), "kubeconfig")
	config.Contexts[config.CurrentContext].Namespace = ""
	if err := clientcmd.WriteToFile(*config, kubeconfig); err != nil {
		t.Fatal(err)
	}
	url := startServer(t, "--kubeconfig", kubeconfig, "--as", "jane", "--resources", "po,deploy,rs,cm,widgets.v1.example.com")
	p := Open(t, url+"&p=live", Options{Width: 1366, Height: 768, ReducedMotion: true, Before: noteErrors + axeSource(t), Allow: []string{"Failed to load resource"}}).Ready()
	answer := func(namespace string) {
		t.Helper()
		p.Wait(`document.activeElement.id === 'live-answer'`)
		Eval[bool](p, `(document.activeElement.select(), true)`)
		p.Key(namespace + kb.Enter)
	}
	has(p, "#live-question", "may not list Deployments in all namespaces")
	if found := p.violations(); len(found) > 0 {
		t.Errorf("axe found %q", found)
	}
	answer("kube-system")
	has(p, "#live-question", "may not list Deployments in kube-system")
	answer("default")
	has(p, ".kick", "0 Deployments, 0 ReplicaSets, 1 Pod")

	const widgets = "example.com/v1/widgets,pods,configmaps"
	p.Wait(`document.querySelector('[data-act=resource] option').text === 'Widgets and what they own'`)
	choose(p, "resource", widgets)
	has(p, ".kick", "1 Widget, 1 Pod, 1 ConfigMap")
	if shown := Eval[[]string](p, "errors"); len(shown) > 0 {
		t.Errorf("the view showed the errors %q", shown)
	}
}
