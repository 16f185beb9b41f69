//go:build cluster && unix

package command

import (
	"crypto/rand"
	"encoding/base64"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"

	"golang.org/x/term"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

const (
	prompt      = `printf 'Password: ' >&2; read answer && [ "$answer" = sesame ] || exit 3`
	installHint = "Install the plugin:\n\n  brew install example/tap/login"
)

// clusterCommands has every command that reads a cluster, and a part of its output that shows that it did.
var clusterCommands = map[string]string{
	"serve --resources csidrivers":                 "msg=serving", // the name needs discovery
	"record namespaces --for 1s -o -":              "kube-system",
	"watch configmaps --for 1ms --serve=false":     "watching 1 resource",
	"why namespace/default --request-timeout 1.9s": "Namespace default",
}

// withPlugin returns a kubeconfig whose plugin runs a script, and then prints the read-only account's token. The
// script can set $more to further fields of the status.
func withPlugin(t *testing.T, c *testcluster.Cluster, command, mode, script string) string {
	config := c.ReadOnlyConfig()
	plugin := writeFile(t, `%s
printf '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"%s"%%s}}' "$more"`, script, config.BearerToken)
	return writeFile(t, `{current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
clusters: [{name: c, cluster: {server: %q, certificate-authority-data: %s}}],
users: [{name: u, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: %s, args: [%q], interactiveMode: %s, installHint: %q}}}]}`,
		c.URL, base64.StdEncoding.EncodeToString(config.CAData), command, plugin, mode, installHint+strings.Repeat(" x", 200)+" END")
}

func testSignIn(t *testing.T, c *testcluster.Cluster) {
	var checks sync.WaitGroup
	defer checks.Wait()
	check := func(name string, f func(*testing.T)) { checks.Go(func() { t.Run(name, f) }) }
	for command, success := range clusterCommands {
		name, _, _ := strings.Cut(command, " ")
		with := func(kubeconfig string) []string { return append(strings.Fields(command), "--kubeconfig", kubeconfig) }
		check(name+" prompts and waits", func(t *testing.T) {
			mode := "IfAvailable"
			if name == "serve" || name == "why" {
				mode = "Always"
			}
			tty := openTerminal(t)
			p := start(t, tty, with(withPlugin(t, c, "sh", mode, prompt))...)
			p.await("Password: ")
			p.await(`waiting for the exec credential plugin "sh"`) // by now, the request timeout has passed
			tty.typeIn("sesame\n")
			p.await(success)
			if name != "serve" {
				p.expectExit(0)
			}
			if out := p.output(); strings.Count(out, "Password: ") != 1 || strings.Contains(out, c.ReadOnlyConfig().BearerToken) {
				t.Errorf("it prompted again, or printed the token:\n%s", out)
			}
		})
		check(name+" is interrupted", func(t *testing.T) {
			tty := openTerminal(t)
			before := must(term.GetState(int(tty.device.Fd())))
			p := start(t, tty, with(withPlugin(t, c, "sh", "Always", "stty -echo; "+prompt))...)
			p.await("Password: ")
			tty.typeIn("\x03")
			p.expectExit(1, "informerscope: interrupted")
			if after := must(term.GetState(int(tty.device.Fd()))); *after != *before {
				t.Error("the terminal's echo is still off")
			}
		})
		check(name+" lacks the plugin", func(t *testing.T) {
			p := start(t, nil, with(withPlugin(t, c, "no-such-plugin", "Never", ""))...)
			p.expectExit(1, `the exec credential plugin "no-such-plugin" is not installed`, "brew install example/tap/login", " END")
			if strings.Contains(p.output(), "API server") {
				t.Errorf("the API server is blamed:\n%s", p.output())
			}
		})
	}
	check("serve has no terminal", func(t *testing.T) {
		s := start(t, nil, "serve", "--kubeconfig", withPlugin(t, c, "sh", "Always", prompt)).awaitServer()
		s.await("needs a prompt, but standard input is not a terminal")
		s.expect("/api/v1/pods", http.StatusBadGateway, "CredentialPluginPrompt")
		s.expect("/version", http.StatusServiceUnavailable, "CredentialPluginPrompt")
	})
}

func testCompletionDoesNotPrompt(t *testing.T, c *testcluster.Cluster) {
	const throughDevice = `if (printf 'Password: ' >/dev/tty); then read answer </dev/tty; fi; if [ -t 0 ]; then ` + prompt + `; fi`
	tty := openTerminal(t)
	args := []string{"__complete", "watch", "--kubeconfig", withPlugin(t, c, "sh", "IfAvailable", throughDevice), "-n", "kube-s"}
	p := startProgram(t, tty, "sh", append([]string{"-c", `"$@"; exit`, "sh", os.Args[0]}, args...)...) // a shell leads the session
	p.expectExit(0, "kube-system")
	if strings.Contains(p.output(), "Password") {
		t.Errorf("the plugin prompted:\n%s", p.output())
	}
}

func testPromptAfterExpiry(t *testing.T, c *testcluster.Cluster) {
	const expiring = `; more=",\"expirationTimestamp\":\"$(date -u -d '+8 seconds' +%FT%TZ)\""`
	kubeconfig := withPlugin(t, c, "sh", "Always", prompt+expiring)
	tty, watchTTY := openTerminal(t), openTerminal(t)
	watch := start(t, watchTTY, "watch", "pods", "--serve=false", "--kubeconfig", kubeconfig)
	watchTTY.typeIn("sesame\n")
	watch.await("watching 1 resource") // so its credentials expire first
	p := start(t, tty, "serve", "--kubeconfig", kubeconfig)
	tty.typeIn("sesame\n")
	s := p.awaitServer()
	s.expect("/api/v1/namespaces", http.StatusOK, "kube-system")
	eventually(t, "the credentials expire", func() bool { // Services are forbidden, so each new namespace causes a request
		_, body := s.get("/api/v1/namespaces/n" + strings.ToLower(rand.Text()) + "/services")
		return strings.Contains(body, "CredentialPluginPrompt")
	})
	s.await(`needs a prompt: start informerscope again in a terminal`)
	s.expect("/informerscope/v1/info", http.StatusOK, `"reason":"CredentialPluginPrompt"`)
	s.expect("/api/v1/namespaces", http.StatusOK, "kube-system")
	if strings.Count(s.output(), "Password: ") != 1 {
		t.Errorf("the plugin prompted again:\n%s", s.output())
	}
	watchTTY.typeIn("\x03")
	watch.expectExit(0, "Cannot watch the cluster: the kubeconfig's exec credential plugin needs a prompt")
}
