package gate

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"unicode/utf8"

	validate "k8s.io/apimachinery/pkg/api/validate/content"
)

// route is a path the gate serves beside the page's files. Segments in braces take any name.
type route struct {
	pattern string
	open    bool                                // answers without a token
	query   func(m *match, raw string) *Problem // checks the query string, and stores its parameters in m
	serve   func(g *Gate, w http.ResponseWriter, r *http.Request, m match)
}

// match is what a path said.
type match struct {
	group, version, resource, namespace, name string
	query                                     Query
}

// routes is everything there is. A new route is one row here and one in routes_test.go.
var routes = []route{
	{"/healthz", true, noQuery, (*Gate).serveHealth},
	{"/readyz", true, noQuery, (*Gate).serveReady},
	{"/informerscope/v1/info", false, noQuery, (*Gate).serveInfo},
	{"/informerscope/v1/changes/{name}", false, noQuery, (*Gate).serveChanges},
	{"/informerscope/v1/owners", false, noQuery, (*Gate).serveOwners},
	{"/informerscope/v1/owners/{name}", false, noQuery, (*Gate).serveOwners},
	{"/informerscope/v1/demo/{name}", false, demoQuery, (*Gate).serveDemo},
	{"/informerscope/v1/class", true, noQuery, (*Gate).serveClass},
	{"/informerscope/v1/class/{name}", true, noQuery, (*Gate).serveQR},
	{"/informerscope/v1/class/files/{name}", true, noQuery, (*Gate).serveClassFile},
	{"/version", false, apiQuery, (*Gate).serveVersion},
	{"/api", false, apiQuery, (*Gate).serveVersions},
	{"/apis", false, apiQuery, (*Gate).serveGroups},
	{"/api/{version}", false, apiQuery, (*Gate).serveResources},
	{"/apis/{group}", false, apiQuery, (*Gate).serveGroup},
	{"/apis/{group}/{version}", false, apiQuery, (*Gate).serveResources},
	{"/api/{version}/{resource}", false, apiQuery, (*Gate).serveCollection},
	{"/api/{version}/{resource}/{name}", false, apiQuery, (*Gate).serveObject},
	{"/api/{version}/namespaces/{namespace}/{resource}", false, apiQuery, (*Gate).serveCollection},
	{"/api/{version}/namespaces/{namespace}/{resource}/{name}", false, apiQuery, (*Gate).serveObject},
	{"/apis/{group}/{version}/{resource}", false, apiQuery, (*Gate).serveCollection},
	{"/apis/{group}/{version}/{resource}/{name}", false, apiQuery, (*Gate).serveObject},
	{"/apis/{group}/{version}/namespaces/{namespace}/{resource}", false, apiQuery, (*Gate).serveCollection},
	{"/apis/{group}/{version}/namespaces/{namespace}/{resource}/{name}", false, apiQuery, (*Gate).serveObject},
}

// noQuery accepts no parameters.
func noQuery(_ *match, raw string) *Problem {
	if raw != "" {
		return ErrParameter.seen("this path accepts no query parameters, got %s", quoted(raw))
	}
	return nil
}

// apiQuery accepts the parameters of the Kubernetes API.
func apiQuery(m *match, raw string) (p *Problem) {
	m.query, p = parseQuery(raw)
	return p
}

var plainPath = regexp.MustCompile(`^[a-z0-9./-]*$`)

// ownName matches the names in this server's own routes, such as "fight:on".
var ownName = regexp.MustCompile(`^[A-Za-z0-9._:@-]*$`)

// slashedDiscovery matches a discovery path with the trailing slash that generated clients send.
var slashedDiscovery = regexp.MustCompile(`^/(version|api(/[^/]+)?|apis(/[^/]+){0,2})/$`)

// maxSegment is the longest path segment, apart from an object's name, which only maxURI limits.
const maxSegment = 253

// findRoute finds the route for p, a path that is still percent-encoded. Only a name is decoded, after the route
// is chosen, so an escape cannot change the route.
func findRoute(p string) (route, match, *Problem) {
	if slashedDiscovery.MatchString(p) {
		p = strings.TrimSuffix(p, "/")
	}
	segments := strings.Split(strings.TrimPrefix(p, "/"), "/")
	for _, rt := range routes {
		m, ok := rt.match(segments)
		if !ok {
			continue
		}
		if m.name != "" {
			segments = segments[:len(segments)-1]
			if m.name, ok = m.decodeName(); !ok {
				return route{}, match{}, ErrPath
			}
		}
		for _, s := range segments {
			if !plainPath.MatchString(s) || !isTrimSegment(s) {
				return route{}, match{}, ErrPath
			}
		}
		return rt, m, nil
	}
	if strings.ContainsAny(p, `%\`) {
		return route{}, match{}, ErrPath
	}
	return route{}, match{}, ErrNotServed
}

// isTrimSegment reports whether s is short enough, and has no dot or hyphen at either end.
func isTrimSegment(s string) bool { return len(s) <= maxSegment && strings.Trim(s, ".-") == s }

// decodeName returns the decoded name, and whether it is valid. An object can have any name that Kubernetes allows
// for a Role. The name is only looked up in the cache, and is never sent to the cluster.
func (m match) decodeName() (name string, valid bool) {
	name, err := url.PathUnescape(m.name)
	if err != nil || strings.Contains(m.name, `\`) { // some proxies read an unescaped backslash as a slash
		return "", false
	}
	if m.resource == "" {
		return name, ownName.MatchString(name) && isTrimSegment(name)
	}
	return name, utf8.ValidString(name) && len(validate.IsPathSegmentName(name)) == 0
}

func (rt route) match(segments []string) (match, bool) {
	var m match
	pattern := strings.Split(strings.TrimPrefix(rt.pattern, "/"), "/")
	if len(pattern) != len(segments) {
		return m, false
	}
	for i, want := range pattern {
		got := segments[i]
		switch want {
		case "{group}":
			m.group = got
		case "{version}":
			m.version = got
		case "{resource}":
			m.resource = got
		case "{namespace}":
			m.namespace = got
		case "{name}":
			m.name = got
		default:
			if got != want {
				return m, false
			}
		}
		if got == "" {
			return m, false
		}
	}
	return m, true
}
