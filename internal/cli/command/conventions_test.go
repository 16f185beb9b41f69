package command

import (
	"cmp"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestHelpGroupsEveryCommand(t *testing.T) {
	for _, cmd := range Root().Commands() {
		if cmd.GroupID == "" && !cmd.Hidden && cmd.Name() != "version" {
			t.Errorf("%s is in no group", cmd.Name())
		}
	}
	expect(t, map[string]string{"--help": "0 Debug a controller:\n  run "})
}

func TestSharedFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("KUBECONFIG", "missing")
	expect(t, map[string]string{
		"export status-loop -o json":           "0 not a format, so the output goes to ./json",
		"record pods -o yaml":                  "2 goes to ./yaml",
		"run -o wide -- no-such-program":       "1 goes to ./wide",
		"analyze status-loop --output json":    `0 "findings": [`,
		"analyze status-loop -o report.md":     "2 redirect it with >",
		"analyze status-loop --finding 9":      "1 there is no such finding",
		"watch --format markdwon":              `2 did you mean "markdown"`,
		"watch --fail-on=":                     "2 warning: --fail-on is empty",
		"watch --open --serve=false":           "2 cannot be used together",
		"run --open --serve=false -- true":     "2 cannot be used together",
		"record pods -o x -n a -A":             "2 cannot be used together",
		"record pods -o x -l a=b=c":            "2 --selector",
		"record secrets -o x --demo --as jane": "2 --as has no effect",
		"serve --demo --as jane":               "2 cannot be used together",
		"why pod/a --request-timeout -1s":      "2 expected a duration",
		"why pod/a --request-timeout soon":     "2 expected a duration",
		"why pod/a --anonymise":                "2 only to a recording",
		"why sample --anonymise --field phase": "2 cannot be anonymised",
		"render status-loop --anonymise -o -":  "2 only to a recording",
		"analyze -- sh -c a;b":                 "2 run -- sh -c 'a;b'",
		"__complete run --provoke stale,e":     "0 stale,errors\n",
		"__complete play --engine c":           "0 coalesced\n",
	})
	if _, err := os.Stat("json"); err != nil {
		t.Error(err)
	}
}

func TestSuggestedCommandsQuotePaths(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("a b.iq", []byte("id: mine\n\nAdd a\n----\nq=[b]\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	command(t, "", "export", "sample", "-o", "a b.jsonl")
	for want, args := range map[string][]string{
		"informerscope check --update 'a b.iq'": {"check", "a b.iq"},
		"informerscope play 'a b.iq'":           {"open", "a b.iq"},
		"informerscope why 'a b.jsonl' ":        {"analyze", "a b.jsonl"},
	} {
		if _, stdout, stderr := command(t, "", args...); !strings.Contains(stdout+stderr, want) {
			t.Errorf("%q: got %.600s%s, want %s", args, stdout, stderr, want)
		}
	}
}

func TestOneFindingAsText(t *testing.T) {
	_, out, _ := command(t, "", "analyze", "sample", "--finding", "2")
	if !strings.Contains(out, "\n2. warning [stale-read]") || strings.Count(out, ". warning [") != 1 {
		t.Error(out)
	}
}

func TestAnonymiseTakesRealNamesAndPrintsNone(t *testing.T) {
	private := regexp.MustCompile(`(?i)shop|website|pool|lastSyncTime|BUG `)
	anonymised := func(line string) string {
		code, out, stderr := command(t, "", strings.Fields(line+" --anonymise")...)
		if word := private.FindString(out + stderr); code != 0 || word != "" {
			t.Errorf("%s: exit code %d, private word %q: %s", line, code, word, stderr)
		}
		return out
	}
	reconciles := regexp.MustCompile(`#\d+`)
	for _, line := range []string{"why sample pool/web -n shop", "why sample web --controller website --reconcile 404"} {
		_, plain, _ := command(t, "", strings.Fields(line)...)
		got, want := reconciles.FindAllString(anonymised(line), -1), reconciles.FindAllString(plain, -1)
		if len(want) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s shows the reconciles %v, want %v", line, got, want)
		}
	}
	suggested := regexp.MustCompile(`why RECORDING .*`).FindString(anonymised("analyze sample"))
	anonymised(strings.Replace(suggested, "RECORDING", "sample", 1))
	anonymised("render sample --finding 1 -o -")
	anonymised("render sample --step 300 -o -")
}

// useCluster makes an API server with one Pod the current cluster. The user "slow" never gets a response, and
// only "jane" in the groups a and b may read.
func useCluster(t *testing.T) {
	const pod = `{"kind":"Pod","apiVersion":"v1","metadata":{"name":"web","namespace":"shop","resourceVersion":"1"}}`
	responses := map[string]string{
		"/apis": `{}`,
		"/api/v1": `{"resources":[{"name":"namespaces","kind":"Namespace"},
			{"name":"pods","kind":"Pod","shortNames":["po"],"namespaced":true,"verbs":["list","watch"]}]}`,
		"/api/v1/namespaces":               `{"items":[{"metadata":{"name":"shop"}}]}`,
		"/api/v1/namespaces/shop/pods":     `{"items":[` + pod + `]}`,
		"/api/v1/namespaces/shop/pods/web": pod,
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user := r.Header.Get("Impersonate-User")
		groups := r.Header.Values("Impersonate-Group")
		isAllowed := user == "jane" && slices.Contains(groups, "a") && slices.Contains(groups, "b")
		w.Header().Set("Content-Type", "application/json")
		switch {
		case user == "slow":
			<-r.Context().Done()
		case user == "root":
			w.WriteHeader(http.StatusForbidden)
		case isAllowed, r.URL.Path == "/apis", r.URL.Path == "/api/v1":
			fmt.Fprint(w, cmp.Or(responses[r.URL.Path], "{}"))
		default:
			w.WriteHeader(http.StatusForbidden)
		}
	}))
	t.Cleanup(server.Close)
	t.Chdir(t.TempDir())
	t.Setenv("KUBECONFIG", "config")
	const config = "current-context: c\ncontexts: [{name: c, context: {cluster: c, namespace: shop}}]\nclusters: [{name: c, cluster: {server: %q}}]\n"
	if err := os.WriteFile("config", fmt.Appendf(nil, config, server.URL), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestClusterFlags(t *testing.T) {
	useCluster(t)
	const jane = " --as jane --as-group a --as-group b "
	expect(t, map[string]string{
		"why po/web --request-timeout 0" + jane:       "0 Pod shop/web",
		"why po/web --request-timeout 9 --as joe":     "1 can-i get pods -n shop --context c --as joe",
		"watch po --serve=false --as joe":             `1 joe lacks the verb "list"`,
		"why po/web --as root":                        "1 may not impersonate",
		"watch --as-group a":                          "2 --as-group needs --as",
		"record po -o x":                              "1 informerscope: warning: unlike kubectl, record ignores the context's namespace",
		"why po/web --as slow --request-timeout 20ms": "1 cannot list the cluster's resources",
		"__complete why" + jane + "po/":               "0 po/web\n",
		"__complete why" + jane + "po w":              "0 web\n",
		"__complete watch" + jane + "po/w":            "0 po/web\n",
		"__complete why" + jane + "po/web -n s":       "0 shop\n",
		"__complete serve" + jane + "-n s":            "0 shop\n",
		"__complete why" + jane + "./":                "0 ShellCompDirectiveDefault",
	})
}
