package room

import (
	"encoding/json"
	"regexp"
	"slices"
)

// This file has the teacher's own material: the plan, which only the presenter gets, and the scenarios that the
// presenter has shown, which attendees download.

const (
	// MaxUpload limits a presenter's message with a scenario or a cue, in bytes. The largest scenario fits with its
	// translation, even if JSON escapes every character.
	MaxUpload = 16 << 20
	// maxFileBytes limits all scenarios together. The oldest makes room.
	maxFileBytes = 2 * MaxUpload
	maxFiles     = 256
)

var digestForm = regexp.MustCompile(`^[0-9a-f]{32}$`)

type file struct {
	digest string
	data   []byte
}

// material is what a room holds of the teacher's own.
type material struct {
	files []file // oldest first

	plan        json.RawMessage
	planProblem string
	planIsDue   bool // the presenter's connection has not had this plan
}

func (m *material) add(digest string, data []byte) {
	m.files = slices.DeleteFunc(m.files, func(f file) bool { return f.digest == digest })
	m.files = append(m.files, file{digest, data})
	total := 0
	for _, f := range m.files {
		total += len(f.data)
	}
	for total > maxFileBytes || len(m.files) > maxFiles {
		total -= len(m.files[0].data)
		m.files = slices.Delete(m.files, 0, 1)
	}
}

// File returns the JSON of a scenario that the presenter has shown, or nil. Only a link of the class has its digest.
func (r *Room) File(digest string) []byte {
	if i := slices.IndexFunc(r.material.files, func(f file) bool { return same(f.digest, digest) }); i >= 0 {
		return r.material.files[i].data
	}
	return nil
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

// File is [Room.File].
func (c *Class) File(digest string) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.room.File(digest)
}

// SetPlan is [Room.SetPlan].
func (c *Class) SetPlan(plan []byte, problem string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.tell(c.room.news, c.room.forPresenter)
	c.room.SetPlan(plan, problem)
}
