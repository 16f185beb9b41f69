package demo

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// oldestMinor is the oldest Kubernetes 1.x whose envtest binaries are used without being named.
const oldestMinor = 30

// Binaries returns envtest's etcd and kube-apiserver from KUBEBUILDER_ASSETS, or else the newest
// that are installed. If there are none, it builds them, once.
func Binaries(ctx context.Context) (testcluster.Binaries, error) {
	if dir := os.Getenv("KUBEBUILDER_ASSETS"); dir != "" {
		return binariesIn(dir)
	}
	if dir := newestEnvtest(envtestStores()); dir != "" {
		log.Printf("using the envtest binaries in %s; to use others, set KUBEBUILDER_ASSETS", dir)
		return binariesIn(dir)
	}
	return testcluster.Build(ctx, os.Stderr)
}

func binariesIn(dir string) (b testcluster.Binaries, err error) {
	if dir, err = filepath.Abs(dir); err == nil {
		b.Etcd, err = exec.LookPath(filepath.Join(dir, "etcd"))
	}
	if err == nil {
		b.APIServer, err = exec.LookPath(filepath.Join(dir, "kube-apiserver"))
	}
	if err != nil {
		return b, fmt.Errorf("%s does not hold envtest's etcd and kube-apiserver: %w", dir, err)
	}
	return b, nil
}

// envtestStores returns setup-envtest's default store, and the bin/k8s that Kubebuilder's Makefile
// fills, in the working directory and its parents up to the root of the repository.
func envtestStores() []string {
	home, _ := os.UserHomeDir() // without one, the store is not found
	data := cmp.Or(os.Getenv("XDG_DATA_HOME"), filepath.Join(home, ".local", "share"))
	store := filepath.Join(data, "kubebuilder-envtest")
	switch runtime.GOOS {
	case "darwin":
		store = filepath.Join(home, "Library", "Application Support", "io.kubebuilder.envtest")
	case "windows":
		store = filepath.Join(os.Getenv("LocalAppData"), "kubebuilder-envtest")
	}
	stores := []string{filepath.Join(store, "k8s")}
	dir, _ := os.Getwd()
	for local := []string(nil); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		local = append(local, filepath.Join(dir, "bin", "k8s"))
		// Outside the repository, a directory such as /tmp/bin may belong to another user.
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			return append(stores, local...)
		}
	}
	return append(stores, filepath.Join("bin", "k8s"))
}

// newestEnvtest returns the directory, such as STORE/1.34.1-linux-amd64, of the newest complete set
// of binaries for this system, or "".
func newestEnvtest(stores []string) (newest string) {
	var bestMinor, bestPatch int
	for _, store := range stores {
		entries, _ := os.ReadDir(store) // most stores do not exist
		for _, entry := range entries {
			var minor, patch int
			var system string
			_, _ = fmt.Sscanf(entry.Name(), "1.%d.%d-%s", &minor, &patch, &system)
			dir := filepath.Join(store, entry.Name())
			usable := system == runtime.GOOS+"-"+runtime.GOARCH && minor >= oldestMinor
			if _, err := binariesIn(dir); usable && err == nil && cmp.Or(minor-bestMinor, patch-bestPatch) > 0 {
				newest, bestMinor, bestPatch = dir, minor, patch
			}
		}
	}
	return newest
}
