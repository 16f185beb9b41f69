//go:build browser && cluster && install

package browser

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

func output(t *testing.T, dir string, env []string, args ...string) string {
	t.Helper()
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%q: %v\n%s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// TestInstall installs the committed HEAD in each supported way and uses it from an empty directory.
func TestInstall(t *testing.T) {
	const module, version = "github.com/informerscope/informerscope", "v0.0.1-check"
	repo := t.TempDir()
	output(t, repo, nil, "git", "clone", "-q", Root(t), ".")
	output(t, repo, nil, "git", "checkout", "-qB", "main")
	output(t, repo, nil, "git", "config", "user.name", "test")
	output(t, repo, nil, "git", "config", "user.email", "test@example.com")
	// A separate module cache keeps the test's tag out of the user's cache.
	env := []string{
		"GOMODCACHE=" + t.TempDir(), "GOPRIVATE=" + module,
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://" + repo + ".insteadOf", "GIT_CONFIG_VALUE_0=https://" + module,
	}
	t.Cleanup(func() { output(t, repo, env, "go", "clean", "-modcache") })
	install := func(t *testing.T, ref string) string {
		dir := t.TempDir()
		output(t, dir, append(env, "GOBIN="+dir), "go", "install", module+"/cmd/informerscope@"+ref)
		return dir
	}

	t.Run("clone", func(t *testing.T) {
		clone, dir := t.TempDir(), t.TempDir()
		output(t, clone, nil, "git", "clone", "-q", "--config", "core.autocrlf=true", repo, ".")
		output(t, clone, nil, "make", "install", "GOBIN="+dir)
		if err := os.RemoveAll(clone); err != nil {
			t.Fatal(err)
		}
		useInstalled(t, dir)
	})
	t.Run("commit", func(t *testing.T) {
		dir := install(t, output(t, repo, nil, "git", "rev-parse", "HEAD"))
		cache := "INFORMERSCOPE_CACHE=" + t.TempDir()
		onlyGo := "PATH=" + filepath.Join(output(t, repo, nil, "go", "env", "GOROOT"), "bin")
		serveInstalled(t, dir, append(os.Environ(), env[0], cache, onlyGo), "--demo")
		useInstalled(t, dir, cache, env[0]) // no PATH, so the second use cannot build
	})
	t.Run("tag", func(t *testing.T) {
		output(t, repo, nil, "make", "release-tag", "VERSION="+version)
		if files := output(t, repo, nil, "git", "ls-files", "web/dist"); files != "web/dist/.keep" {
			t.Errorf("main has built files: %s", files)
		}
		tagged := t.TempDir()
		output(t, tagged, nil, "git", "clone", "-q", "--branch", version, repo, ".")
		output(t, tagged, nil, "go", "test", "-vet=off", "-run", "TestNoTrackedFileHasUpstreamText", "./internal/listing/extract")
		useInstalled(t, install(t, version), env[0]) // the listings come from the module cache
	})
	t.Run("archive", func(t *testing.T) {
		dir := t.TempDir()
		output(t, repo, nil, "tools/release/run", version, dir, "-only", runtime.GOOS+"/"+runtime.GOARCH)
		output(t, dir, nil, "tar", "-xzf", "informerscope_"+version+"_"+runtime.GOOS+"_"+runtime.GOARCH+".tar.gz")
		if got := output(t, dir, nil, "./informerscope", "--version"); !strings.Contains(got, version) {
			t.Errorf("--version = %q, want %s", got, version)
		}
		useInstalled(t, dir)
	})
}

func serveInstalled(t *testing.T, dir string, env []string, args ...string) string {
	cmd := exec.Command(filepath.Join(dir, "informerscope"), append([]string{"serve", "--listen", "127.0.0.1:0"}, args...)...)
	cmd.Dir, cmd.Env = t.TempDir(), append([]string{}, env...)
	return startCommand(t, cmd)
}

// useInstalled shows Live on a real kube-apiserver, plays a lesson, reads a listing, opens the editor and
// downloads the lab.
func useInstalled(t *testing.T, dir string, env ...string) {
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Stop() })
	url := serveInstalled(t, dir, env, "--kubeconfig", cluster.ReadOnlyKubeconfig)
	p := Open(t, url+"&p=live&res=pods", Options{ReducedMotion: true}).Ready()
	if _, err := dynamic.NewForConfigOrDie(cluster.AdminConfig()).Resource(pods).Namespace("default").Create(t.Context(), pod("installed"), metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	openDetails(p)
	p.Wait(`document.querySelector('table.state [data-row$="installed"]')`)

	Eval[string](p, `location.hash = '#p=lesson&s=dirty-and-processing&step=1&code=0'`)
	p.Wait(`document.querySelector('table.state [data-row="a"]')`)
	p.Click("step")
	p.Wait(`document.querySelector('table.state [data-row="a"]').innerText.includes('W1')`)

	const field = "shuttingDown" // only the source of Add has this name
	Eval[string](p, `location.hash = '#p=lesson&s=dirty-and-processing&step=1&code=client-go'`)
	p.Wait(`document.querySelector('.source-lines')?.textContent.includes('.` + field + `')`)
	play := exec.Command(filepath.Join(dir, "informerscope"), "play", "dirty-and-processing", "--code")
	play.Dir, play.Env = t.TempDir(), append([]string{}, env...)
	if out, err := play.CombinedOutput(); err != nil || !strings.Contains(string(out), "."+field) {
		t.Errorf("play --code prints no source: %v\n%s", err, out)
	}

	Eval[string](p, `location.hash = '#p=edit'`)
	p.Wait(`[...document.querySelectorAll('*')].some(e => (e.shadowRoot ?? e).querySelector('.cm-editor'))`)

	downloadLab(t, p)
}
