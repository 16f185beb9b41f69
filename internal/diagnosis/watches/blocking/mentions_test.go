package blocking

import (
	"fmt"
	"testing"
	"time"
)

func failing(message string) string {
	return `"status":{"conditions":[{"type":"Ready","status":"False","message":"` + message + `"}]},`
}

func TestAnObjectThatAMessageNamesIsFollowed(t *testing.T) {
	widget := func(message string) Object { return object(t, widgets+" Widget w", "", failing(message)) }
	gadget := object(t, "example.org/v1 Gadget g-1", "", failing("no disk"))
	child := object(t, "v1 Pod a Widget/w", "", pending)
	says(t, "Look first at Gadget shop/g-1|named in a message|no disk|→ Pod shop/a", widget("waiting for Gadget g-1"), gadget, child)
	says(t, "Look first at Pod shop/b|!named in a message", widget("Pod b is down"), child, object(t, "v1 Pod b Widget/w", "", pending))
	says(t, "Look first at Pod shop/a|!Gadget shop/g-2", widget("waiting for Gadget g-2"), gadget, child)
	says(t, "!Look first|Pod shop/p · named in a message · Owned by Job shop/j · ready|spec.nodeName: n",
		widget("Pod p has the lock"), object(t, "v1 Pod p Job/j", "", `"spec":{"nodeName":"n"},`+ready))
	says(t, "Look first at Gadget shop/g-1", widget("Gadget g-1 failed"), object(t, "example.org/v1 Gadget g-1", "", failing("Widget w failed")))

	// An Event can be out of date, so its object is listed but does not block.
	event := object(t, "v1 Event e", "", `"type":"Warning","message":"Gadget g-1 failed","involvedObject":{"uid":"w"},`)
	says(t, "!Look first|Gadget shop/g-1 · named in a message · blocked", widget(""), event, gadget)
}

func TestAFailedWebhookLeadsToItsPods(t *testing.T) {
	says(t, "Look first at Pod shop/hook-0|Service shop/hook · named in a message",
		object(t, widgets+" Widget w", "", failing(`failed calling webhook: Post https://hook.shop.svc:443/mutate: connection refused`)),
		object(t, "v1 Service hook", "", `"spec":{"selector":{"app":"hook"}},`), object(t, "v1 Pod hook-0", `"labels":{"app":"hook"},`, pending))
}

// Each object names the three before it, so the paths to the first one are too many to walk.
func TestAWebOfMentionsHasOneRoot(t *testing.T) {
	s := snapshotOf()
	for i := range 200 {
		message := fmt.Sprintf("waits for Widget w%d, Widget w%d and Widget w%d", i-1, i-2, i-3)
		s.Add(object(t, fmt.Sprintf("%s Widget w%d", widgets, i), "", failing(message)))
	}
	v := s.Overview("", func(int, int) bool { return true })
	if len(v.Causes) != 1 || v.First.Name != "w0" || len(v.Causes[0].Waiting) != 199 {
		t.Errorf("%+v", v.Causes)
	}
	last, _ := s.Object(v.Causes[0].Waiting[198])
	if lines := Follow(s, last, false).Lines("en", time.Time{}, false); len(lines) > 40 {
		t.Errorf("%d lines:\n%s", len(lines), textOf(lines))
	}
}
