package rules

import "strings"

// isTeardownError reports whether a test binary could not connect to its own API server. A suite can stop envtest
// and leave its manager running.
func (p *Pass) isTeardownError(message string) bool {
	if !p.IsTest() || !strings.Contains(message, "refused") {
		return false
	}
	for i := range p.Rec.Components() {
		if server := p.Rec.Components()[i].Cluster; server != "" && strings.Contains(message, "dial tcp "+server+":") {
			return true
		}
	}
	return false
}
