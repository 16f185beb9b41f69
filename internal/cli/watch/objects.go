package watch

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/fields"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/kube/resourcename"
	"github.com/informerscope/informerscope/server/gate"
)

// parseArguments takes resources, or objects as KIND/NAME. Like kubectl, it does not take both.
func (s *scope) parseArguments(args []string) error {
	for _, arg := range args {
		for _, part := range splitArgument(arg) {
			resource, err := resourcename.Normalize(part)
			kind, name, _ := strings.Cut(part, "/")
			isName := name != "" && !strings.Contains(name, "/")
			if err != nil && isName { // v1/pods is a resource
				resource, err = resourcename.Normalize(kind)
				s.objects = append(s.objects, name)
			}
			if err != nil {
				return cli.UsageError{Err: err}
			}
			s.names = append(s.names, resource)
		}
	}
	if len(s.objects) > 0 && len(s.objects) != len(s.names) {
		return cli.Usagef("specify either resources, such as deploy,pods, or objects, such as deploy/web svc/web")
	}
	return nil
}

// splitArgument splits a list at its commas. A single KIND/NAME stays whole, because a name can contain a comma.
func splitArgument(arg string) []string {
	kind, _, _ := strings.Cut(arg, "/")
	isObject := strings.Count(arg, "/") == 1 && !strings.Contains(kind, ",") && !resourcename.Version.MatchString(kind)
	if isObject {
		return []string{arg}
	}
	return strings.Split(arg, ",")
}

// target is a resource to watch.
type target struct {
	resource gate.Resource
	only     []string // the names of its objects; none means all
}

// includes reports whether the object with a name is watched.
func (t target) includes(name string) bool { return len(t.only) == 0 || slices.Contains(t.only, name) }

// narrow adds a field selector to a query, if there is one for the objects. A selector cannot list several names.
func (t target) narrow(query url.Values) url.Values {
	if len(t.only) == 1 {
		query.Set("fieldSelector", "metadata.name="+fields.EscapeValue(t.only[0]))
	}
	return query
}

// checkObjects fails if a named object does not exist, because a mistyped name would look like a quiet object.
func (w *watcher) checkObjects(ctx context.Context, t target) error {
	for _, name := range t.only {
		f := follower{watcher: w, target: target{t.resource, []string{name}}}
		_, err := f.currentVersion(ctx)
		for f.isWarmingUp(err) && sleep(ctx, throttledFor(err)) {
			_, err = f.currentVersion(ctx)
		}
		what := fmt.Sprintf("%s %q", t.resource.Kind, name)
		if t.resource.Namespaced {
			what += " in namespace " + w.namespace
		}
		if err != nil {
			return fmt.Errorf("cannot list %s: %s", what, describe(err))
		}
		if f.empty {
			return fmt.Errorf("there is no %s", what)
		}
	}
	return nil
}
