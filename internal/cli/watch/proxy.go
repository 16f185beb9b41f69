package watch

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// checkProxy reports what the proxy hides. It returns an error if the proxy cannot watch the chosen namespaces.
func (w *watcher) checkProxy() error {
	if w.proxy == nil {
		return nil
	}
	served := w.proxy.Namespaces
	switch {
	case len(served) == 0, slices.Contains(served, w.namespace):
	case len(served) == 1 && w.namespace == "":
		w.notify(changes.NoticeProxyNamespace, served[0], nil)
	default:
		return cli.Usagef("this kubeconfig points to informerscope serve --only-namespaces %s: choose one of those namespaces with -n", strings.Join(served, ","))
	}
	w.notify(changes.NoticeProxy, "", nil)
	if len(w.names) == 0 {
		var names []string
		for _, r := range w.proxy.Resources {
			names = append(names, r.String())
		}
		w.notify(changes.NoticeProxyResources, strings.Join(names, ", "), nil)
	}
	if w.proxy.MetadataOnly {
		w.notifyNeeded(!w.metadataSuffices, changes.NoticeProxyMetadata, "", nil)
	}
	return nil
}
