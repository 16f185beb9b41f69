package serve

import (
	"cmp"
	"log/slog"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/server/gate"
)

// checkNamespaces validates --only-namespaces. An empty value is an error, so that an unset
// shell variable cannot expose the whole cluster.
func (f flags) checkNamespaces() error {
	if !f.given("only-namespaces") {
		return nil
	}
	if len(f.onlyNamespaces) == 0 {
		return cli.Usagef("--only-namespaces is empty: specify at least one namespace, or omit the flag to serve all")
	}
	for _, ns := range f.onlyNamespaces {
		if !namespaceForm.MatchString(ns) {
			return cli.Usagef("--only-namespaces: %q is not a valid namespace: expected a list such as shop,kube-system", ns)
		}
	}
	if f.namespace != "" && !slices.Contains(f.onlyNamespaces, f.namespace) {
		return cli.Usagef("--namespace %s is not served: add it to --only-namespaces", f.namespace)
	}
	return nil
}

// checkScope fails if --only-namespaces excludes a resource that the user asked for.
func (f flags) checkScope(resources []gate.Resource) error {
	if len(f.onlyNamespaces) == 0 || !f.given("resources") && len(resources) > 1 {
		return nil
	}
	for _, r := range resources {
		if !r.Namespaced {
			return cli.Usagef("%s is cluster-scoped and cannot be served with --only-namespaces: remove one of them", r)
		}
	}
	return nil
}

func (f flags) namespaceScope() string {
	return cmp.Or(strings.Join(f.onlyNamespaces, ","), "all namespaces")
}

// warnIfShared says what other people can read if --public opens real data to a class or a network.
func (f flags) warnIfShared(log *slog.Logger, where address, token string) {
	hasOtherReaders := !where.loopback || f.proxied || f.class
	if f.demo || token != "" || !hasOtherReaders {
		return
	}
	content := "full objects, with credentials masked"
	if f.metadataOnly {
		content = "names, labels and annotations, with credentials masked"
	}
	log.Warn("anyone who can connect can read real cluster data; limit it with --only-namespaces, --resources and --metadata-only, or use --demo",
		"namespaces", f.namespaceScope(), "content", content)
}
