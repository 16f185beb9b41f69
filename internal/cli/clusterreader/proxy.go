package clusterreader

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
)

// CheckProxy returns an error if the server is "informerscope serve", and hides what a question needs.
// Resource is "" for the overview of a namespace.
func (r *Reader) CheckProxy(resource, namespace string) error {
	if r.proxy == nil {
		return nil
	}
	const start = "this kubeconfig points to informerscope serve"
	of, served := r.Resolve(resource)
	isLimited := len(r.proxy.Namespaces) > 0
	mayBeNamespaced := resource == "" || of.Namespaced || !served
	isInside := slices.Contains(r.proxy.Namespaces, namespace) && mayBeNamespaced
	switch {
	case r.proxy.MetadataOnly:
		return errors.New(start + " --metadata-only, which hides every spec and status; start it without that flag")
	case isLimited && !isInside:
		return fmt.Errorf("%s --only-namespaces %s, which hides all other objects", start, strings.Join(r.proxy.Namespaces, ","))
	case resource != "" && !served && isLimited:
		return fmt.Errorf("%s --only-namespaces, which does not serve %q; it serves only the namespaced resources in --resources", start, resource)
	case resource != "" && !served:
		return fmt.Errorf("%s, which does not serve %q; check the name, or add it to --resources", start, resource)
	}
	return nil
}

// noteUnserved adds a gap for a kind that the proxy hides. It returns false for any other server.
func (r *Reader) noteUnserved(group, kind string) bool {
	if r.proxy == nil {
		return false
	}
	resource := strings.ToLower(kind)
	if kind != "Endpoints" {
		resource = analysis.Plural(resource)
	}
	r.addGap(blocking.Gap{Kind: blocking.GapUnserved, What: strings.TrimSuffix(resource+"."+group, ".")})
	return true
}

// noteProxyScan adds a gap if a search of all resources reaches only those that the proxy serves.
func (r *Reader) noteProxyScan() blocking.Coverage {
	if r.proxy == nil {
		return blocking.Complete
	}
	for _, of := range r.proxy.Resources {
		r.addGap(blocking.Gap{Kind: blocking.GapProxy, What: of.String()})
	}
	return blocking.Partial
}
