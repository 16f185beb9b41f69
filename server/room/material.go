package room

import (
	"encoding/json"
	"slices"
)

// This file has the teacher's plan, which only the presenter gets.

// MaxUpload limits a presenter's message with a scenario, a poll or a cue, in bytes. The largest scenario fits with its
// translation, even if JSON escapes every character.
const MaxUpload = 16 << 20

// material is what a room holds of the teacher's own.
type material struct {
	plan        json.RawMessage
	planProblem string
	planIsDue   bool // the presenter's connection has not had this plan
}

// SetPlan gives the presenter a plan, as JSON. If the plan's file is broken, pass nil and the problem: the presenter
// then keeps the previous plan.
func (r *Room) SetPlan(plan []byte, problem string) {
	m := &r.material
	if plan != nil {
		m.plan, m.planIsDue = plan, true
	}
	m.planProblem = problem
	r.forPresenter++
}

// withPlan adds the plan to the presenter's frame once, because it is far larger than a view.
func (m *material) withPlan(frame []byte) []byte {
	if !m.planIsDue || m.plan == nil {
		return frame
	}
	m.planIsDue = false
	return slices.Concat(frame[:len(frame)-1], []byte(`,"plan":`), m.plan, []byte("}"))
}

// SetPlan is [Room.SetPlan].
func (c *Class) SetPlan(plan []byte, problem string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.tell(c.room.news, c.room.forPresenter)
	c.room.SetPlan(plan, problem)
}
