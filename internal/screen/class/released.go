package class

// Status has fields of [Model] under the names that player.Player.ClassScreen has released. Nothing here reads it.
type Status struct {
	Code, State, Why      string
	Leads, Follows, Large bool
	Vote, LostAt          int
	Room                  Room
}

// SetOlderNames fills in m.Status.
func SetOlderNames(m *Model) {
	m.Status = Status{
		Code: m.Code, State: m.State, Why: m.Why, Leads: m.Leads, Follows: m.Follows, Large: m.Large,
		Vote: m.Vote, LostAt: m.LostAt, Room: m.View,
	}
}
