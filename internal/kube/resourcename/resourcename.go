// Package resourcename parses the ways in which users name a Kubernetes resource.
package resourcename

import (
	"fmt"
	"regexp"
	"strings"
)

// Version matches an API version such as v1, v2beta1 or v1api20200601.
var Version = regexp.MustCompile(`^v[0-9]+((alpha|beta|api)[0-9][a-z0-9]*)?$`)

var dotted = regexp.MustCompile(`^([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\.|$))+$`)

// Normalize returns name in kubectl's form, NAME[.VERSION][.GROUP]. It also accepts the web app's
// form, [GROUP/]VERSION/NAME. A version in the core group is followed by a dot: "pods.v1.".
func Normalize(name string) (string, error) {
	s := strings.TrimSpace(name)
	if p := strings.Split(s, "/"); len(p) > 2 || len(p) == 2 && Version.MatchString(p[0]) { // a CRD can have any version name
		s = p[len(p)-1] + "." + p[len(p)-2] + "." + strings.Join(p[:len(p)-2], "/")
	}
	if !dotted.MatchString(s) {
		return "", fmt.Errorf("%q is not a resource name: expected names such as pods, deployments.apps or widgets.example.com, separated by commas", name)
	}
	if _, rest, _ := strings.Cut(s, "."); Version.MatchString(rest) {
		s += "."
	}
	return s, nil
}
