package clusterflags

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/informerscope/informerscope/internal/kube/resourcename"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/upstream"
)

const (
	// completionTime is how long a shell waits for the cluster.
	completionTime = 3 * time.Second
	maxCompletions = 500
	pageSize       = "500"
	metadataList   = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
)

func (c *Connection) completeContexts(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = c.Kubeconfig
	rules.MigrationRules = nil
	config, err := rules.Load()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return slices.Sorted(maps.Keys(config.Contexts)), cobra.ShellCompDirectiveNoFileComp
}

// CompleteNamespaces offers the cluster's namespaces.
func (c *Connection) CompleteNamespaces(cmd *cobra.Command, _ []string, start string) ([]string, cobra.ShellCompDirective) {
	return c.ObjectNames(cmd, "namespaces", start), cobra.ShellCompDirectiveNoFileComp
}

// CompleteObjects completes KIND/NAME after the slash.
func (c *Connection) CompleteObjects(cmd *cobra.Command, _ []string, start string) (objects []string, _ cobra.ShellCompDirective) {
	if kind, prefix, ok := strings.Cut(start, "/"); ok && !strings.Contains(prefix, "/") {
		for _, name := range c.ObjectNames(cmd, kind, prefix) {
			objects = append(objects, kind+"/"+name)
		}
	}
	return objects, cobra.ShellCompDirectiveNoFileComp
}

// ObjectNames returns the names of a kind that have a prefix, in the namespace of -n or of the context. It reads
// only metadata. A shell cannot show an error, so ObjectNames then returns the names that it has so far.
func (c *Connection) ObjectNames(cmd *cobra.Command, kind, prefix string) []string {
	resource, err := resourcename.Normalize(kind)
	ignoresKubeconfig := slices.ContainsFunc([]string{"demo", "replay", "in-cluster"}, cmd.Flags().Changed)
	if err != nil || ignoresKubeconfig {
		return nil
	}
	detachTerminal()
	cluster, err := c.load(c.Options) // without SignIn, a plugin gets no input, and completionTime includes its time
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), completionTime)
	defer cancel()
	all, _, _ := cluster.Discover(ctx) // after an error, no resource is known
	api, known := upstream.Resolve(all, resource)
	if !known {
		return nil
	}
	path := gate.Resource{Group: api.Group, Version: api.Version}.Root()
	if api.Namespaced {
		given, _ := cmd.Flags().GetString("namespace") // every command that reads a cluster has the flag
		namespace := cmp.Or(given, cluster.Namespace(), metav1.NamespaceDefault)
		if CheckNamespace(namespace) != nil {
			return nil
		}
		path += "/namespaces/" + namespace
	}
	return listNames(ctx, cluster, path+"/"+api.Name, prefix)
}

func listNames(ctx context.Context, cluster *upstream.Cluster, path, prefix string) (names []string) {
	query := url.Values{"limit": {pageSize}}
	for len(names) < maxCompletions {
		body, err := cluster.Open(ctx, path, query, metadataList)
		if err != nil {
			break
		}
		var page metav1.PartialObjectMetadataList
		err = json.NewDecoder(body).Decode(&page)
		body.Close()
		for _, item := range page.Items {
			if strings.HasPrefix(item.Name, prefix) && item.Name == text.Visible(item.Name) {
				names = append(names, item.Name)
			}
		}
		if err != nil || page.Continue == "" {
			break
		}
		query.Set("continue", page.Continue)
	}
	return names
}
