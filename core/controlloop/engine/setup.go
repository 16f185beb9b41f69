package engine

import "github.com/informerscope/informerscope/core/controlloop/apiserver"

// Reasons for the errors of controller-runtime's cache.
const (
	CacheNotStarted = "CacheNotStarted"
	NoIndex         = "NoIndex"
)

// setupFailure makes the reads of SetupWithManager. It returns the reason for the first error,
// which ends the program, or "".
func (e *simulation) setupFailure() string {
	for _, c := range e.variant.Controllers {
		switch s := c.Setup; {
		case s == nil:
		case !s.Live && !e.variant.Cache(s.Kind).Disabled:
			return CacheNotStarted
		case e.resource(s.Kind).forbids("get"):
			return "Forbidden"
		case e.server.Get(s.Kind, s.Text) == nil:
			return apiserver.NotFound
		}
	}
	return ""
}
