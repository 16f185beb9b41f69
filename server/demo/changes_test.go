package demo

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/server/hub"
)

func TestANamespaceThatIsNotServedHasANotice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := hub.New(t.Context(), New(1), nil).RestrictTo("shop")
		h.Changes(t.Context(), "", 0)
		time.Sleep(time.Second)
		isFailure := func(n changes.Notice) bool {
			return n.Reason == changes.NoticeFailed && slices.Contains(n.Subjects(), "pods")
		}
		for namespace, served := range map[string]bool{"shop": true, "bank": false} {
			s := h.Changes(t.Context(), namespace, 0)
			if slices.ContainsFunc(s.Notices, isFailure) == served || (len(s.Watches) > 0) != served {
				t.Errorf("%s has the notices %v and the watches %v", namespace, s.Notices, s.Watches)
			}
		}
	})
}
