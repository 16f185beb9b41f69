//go:build cluster && unix

package command

import (
	"bufio"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// Tools such as kapp copy a Secret's data into an annotation.
func testSecretAnnotations(t *testing.T, c *testcluster.Cluster) {
	const name, credential, path = "annotated", "madeup", "/api/v1/namespaces/default/secrets"
	secrets := must(kubernetes.NewForConfig(c.AdminConfig())).CoreV1().Secrets("default")
	secret := must(secrets.Create(t.Context(), &corev1.Secret{StringData: map[string]string{"a": credential},
		ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{"kapp.k14s.io/original": credential, "example.com/reason": credential}},
	}, metav1.CreateOptions{}))
	update := func() {
		secret.Annotations["kapp.k14s.io/original"] += "x"
		secret = must(secrets.Update(t.Context(), secret, metav1.UpdateOptions{}))
	}
	check := func(what, output, want string) {
		t.Helper()
		if strings.Contains(output, credential) || strings.Contains(output, `"annotations"`) || !strings.Contains(output, want) {
			t.Errorf("%s must have %q and no annotation:\n%s", what, want, output)
		}
	}
	args := func(line string) []string { return append(strings.Fields(line), "--kubeconfig", c.AdminKubeconfig) }
	run := func(line, want string) {
		t.Helper()
		_, stdout, stderr := called(t, "", append([]string{"informerscope"}, args(line)...)...)
		check(line, stdout+stderr, want)
	}
	content := func(file string) string {
		data, _ := os.ReadFile(file) // it may not exist yet
		return string(data)
	}

	run("serve --resources secrets", "--metadata-only")
	run("record secrets -o -", "--metadata-only")
	run("why secret/"+name+" --all", name)
	run("why secret/"+name+" --json", name)

	trace, saved := filepath.Join(t.TempDir(), "trace.jsonl"), filepath.Join(t.TempDir(), "watch.jsonl")
	server := start(t, nil, args("serve --resources secrets --metadata-only")...).awaitServer()
	watch := start(t, nil, args("watch secrets --serve=false -o "+saved)...)
	record := start(t, nil, args("record secrets --metadata-only -o "+trace)...)
	record.await("recording secrets")
	eventually(t, "watch saves a change", func() bool {
		update()
		return strings.Count(content(saved), "MODIFIED") > 2
	})

	for _, accept := range []string{"", ";as=Table;g=meta.k8s.io;v=v1", ";as=PartialObjectMetadata;g=meta.k8s.io;v=v1", ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"} {
		for _, target := range []string{path, path + "/" + name, "/api/v1/secrets"} {
			request := must(http.NewRequest(http.MethodGet, server.url+target, nil))
			request.Header.Set("Accept", "application/json"+accept+",application/json")
			response := must(http.DefaultClient.Do(request))
			check("GET "+target+accept, string(must(io.ReadAll(response.Body))), name)
			response.Body.Close()
		}
	}
	stream := must(http.Get(server.url + path + "?watch=true&fieldSelector=metadata.name%3D" + name))
	defer stream.Body.Close()
	events := bufio.NewReader(stream.Body)
	check("the first event", must(events.ReadString('\n')), "ADDED")
	update()
	check("the next event", must(events.ReadString('\n')), "MODIFIED")

	for _, p := range []*process{watch, record} {
		must(0, p.cmd.Process.Signal(os.Interrupt))
		p.expectExit(0)
	}
	check("watch", watch.output(), "")
	check("watch -o", content(saved), name)
	check("record", strings.ReplaceAll(content(trace), `\"`, `"`), name)
	_, history, _ := called(t, "", "informerscope", "why", saved, "secret/"+name, "--all")
	check("why FILE", history, name)
	replay := start(t, nil, "serve", "--replay", trace).awaitServer()
	eventually(t, "the replay lists the Secret", func() bool {
		_, body := replay.get(path)
		check("serve --replay", body, "")
		return strings.Contains(body, name)
	})
}
