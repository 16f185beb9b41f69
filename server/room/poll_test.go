package room

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

const (
	describe = `{"v":1,"type":"poll","poll":%q,"options":2,"data":{},"ballots":%q}`
	ask      = `{"v":1,"type":"show","link":%q,"options":2,"poll":%q}`
)

func TestAPollOutlastsItsLinkAndTheServer(t *testing.T) {
	r, p, _ := class(t, 0)
	must(t, r, p, describe, "q", "")
	must(t, r, p, ask, "s=a&step=1", "q")
	stays, seat := takeSeat(t, r, "", noon)
	leaves, _ := takeSeat(t, r, "", noon)
	must(t, r, stays, vote, 1, 0)
	must(t, r, p, ask, "s=a&step=4", "q")
	must(t, r, leaves, vote, 1, 0)
	must(t, r, p, show, "s=b", 0)
	closed := r.View(p).Results[0]
	if !slices.Equal(closed.Votes, []int{2, 0}) || strings.Contains(closed.Ballots, seat) || r.View(stays).Results != nil {
		t.Fatalf("the presenter gets %+v, and an attendee %+v", closed, r.View(stays))
	}

	r, p, _ = class(t, 0)
	stays, _ = takeSeat(t, r, seat, noon)
	must(t, r, p, describe, "q", closed.Ballots+"damaged!9x")
	must(t, r, p, ask, "s=a&step=4", "q")
	must(t, r, stays, vote, 1, 1)
	must(t, r, p, describe, "q", closed.Ballots)
	if v := r.View(p); !slices.Equal(v.Votes, []int{1, 1}) || v.Followers != 2 {
		t.Errorf("after a restart and a change of mind, the presenter sees %+v", v)
	}
}

func TestAttendeesGetOnlyTheSealedCopy(t *testing.T) {
	const text = "Add a\n? q Who? => W1 | W2\n?! SECRET\nW1 Get\n"
	data, _ := json.Marshal(map[string]string{"name": "a.iq", "text": text})
	digest := scenarios.Digest("a.iq", text, "")
	r, p, _ := class(t, 0)
	attendee, _ := takeSeat(t, r, "", noon)
	must(t, r, p, `{"v":1,"type":"file","digest":%q,"data":%s}`, digest, data)
	for seal, exists := range map[string]bool{"2r": true, "2o": true, "2l": true, "1r": false, "99r": false, "x": false, "": false} {
		must(t, r, p, show, fmt.Sprintf("src=file&files=%s-%s&step=1", digest, seal), 0)
		frame, _ := r.Frame(attendee)
		public, _, _ := filesIn(r.View(attendee).Link)
		all := string(frame) + string(r.File(public))
		if strings.Contains(all, "SECRET") || strings.Contains(all, digest) || r.File(digest) != nil || strings.Contains(all, "Who?") != exists {
			t.Errorf("with the seal %q, an attendee gets %s", seal, all)
		}
	}
	again, _ := enter(r, lead, here, noon)
	if frame, _ := r.Frame(again); !strings.Contains(string(frame), "SECRET") {
		t.Errorf("a presenter in another browser gets %s", frame)
	}
}
