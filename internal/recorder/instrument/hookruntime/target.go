package hookruntime

import (
	"net/url"
	"strings"
)

// apiTarget is what the URL of a request names.
type apiTarget struct {
	cluster, resource, namespace, name, subresource string
	selector, fieldManager                          string
	dryRun                                          bool
	// secrets means that the bodies can hold Secrets, even if the URL is not understood.
	secrets bool
}

// parseTarget returns no resource for other URLs, such as those of discovery. BasePath is the path in the
// server's URL, which can look like a path of the API.
func parseTarget(u *url.URL, basePath string) apiTarget {
	cluster, path := u.Host, u.Path
	if base := strings.Trim(basePath, "/"); base != "" && strings.HasPrefix(path, "/"+base+"/") {
		cluster, path = cluster+"/"+base, path[len(base)+1:]
	}
	target := parsePath(cluster, strings.Split(strings.Trim(path, "/"), "/"))
	if u.RawQuery != "" {
		query := u.Query()
		target.selector = strings.Trim(query.Get("labelSelector")+","+query.Get("fieldSelector"), ",")
		target.fieldManager, target.dryRun = query.Get("fieldManager"), query.Get("dryRun") != ""
	}
	return target
}

func parsePath(cluster string, all []string) apiTarget {
	parts, group := all, ""
	for ; len(parts) > 0 && !startsAPI(parts); parts = parts[1:] {
		cluster += "/" + parts[0] // a proxy serves several clusters under prefixes
	}
	start := len(all) - len(parts)
	if len(parts) > 0 && parts[0] == "apis" {
		group, parts = "."+parts[1], parts[1:]
	}
	if len(parts) < 3 {
		return apiTarget{secrets: mentionsSecrets(all)}
	}
	target := apiTarget{cluster: cluster}
	if parts = parts[2:]; len(parts) > 2 && parts[0] == "namespaces" && parts[2] != "status" && parts[2] != "finalize" {
		target.namespace, parts = shortKey(parts[1]), parts[2:]
	}
	if len(parts) > 3 && parts[2] == "proxy" {
		behind := cluster + "/" + strings.Join(all[start:len(all)-len(parts)+3], "/")
		inner := parsePath(behind, parts[3:])
		if inner.resource != "" && group != "" { // the core group's proxies lead to Pods and Nodes
			return inner
		}
		target.secrets = inner.secrets
	}
	parts = append(parts[:len(parts):len(parts)], "", "")
	target.resource, target.name, target.subresource = shortKey(parts[0]+group), parts[1], shortKey(parts[2])
	target.secrets = target.secrets || target.resource == "secrets" || parts[0] == "watch" && mentionsSecrets(parts)
	return target
}

// startsAPI reports whether a path starts with /api/v1 or /apis/GROUP/VERSION.
func startsAPI(parts []string) bool {
	return len(parts) > 1 && parts[0] == "api" && parts[1] == "v1" || len(parts) > 2 && parts[0] == "apis"
}

func mentionsSecrets(parts []string) bool {
	for _, part := range parts {
		if part == "secrets" {
			return true
		}
	}
	return false
}
