package scenarios

import (
	"strings"
	"testing"
)

const bothQueuesHeader = "id: x\nqueue: client-go priority\n\n"

func TestPrefixedCommandRunsOnOneQueue(t *testing.T) {
	l := parsed(t, bothQueuesHeader+`step adds {
  priority: +1s Add k{1..2}
  Add a
  client-go: Add b
  AddAfter c 1s
}
----
client-go: q=[a b]  heap=[c@1s]
priority: q=[k1 k2 a]  heap=[c@2s]
`)
	for _, failure := range l.Check() {
		t.Error(failure)
	}
}

func TestMisplacedQueuePrefixIsRejected(t *testing.T) {
	for text, want := range map[string]string{
		"id: x\n\nstep s {\n  priority: Add a\n}\n":           "x.iq:4: a command for one queue needs both queues",
		bothQueuesHeader + "Add a\npriority: Add b\n":         "x.iq:5: a command for one queue must be inside a group",
		bothQueuesHeader + "step s {\n  priority: Add a\n}\n": `x.iq:6: the group "s" has no command for both queues`,
	} {
		if _, err := Parse("x.iq", text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q) = %v, want %q", text, err, want)
		}
	}
}

func TestLessonsHoldAndAreVerifiedOnTheirSecondQueue(t *testing.T) {
	for _, l := range List() {
		if len(l.Queues) < 2 {
			continue
		}
		for _, failure := range l.Check() {
			t.Error(failure)
		}
		for _, side := range l.Sides() {
			if _, ok := l.On(side.Queue).Verified(side.Engine); !ok {
				t.Errorf("%s is not verified on %v: run the conformance tests with -lessons.update", l.ID, side)
			}
		}
	}
}
