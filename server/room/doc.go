// Package room is a class: one who presents, and those who follow.
//
//	presenter → show (a link, and its open poll), poll, file, reveal
//	followers → vote, lost, browse, solved
//	speaker   → press; it gets the presenter's cue (see speaker.go)
//	Room      → each its view: the moment shown, the question, counts
//
// Room is pure: a message and the time go in, a view comes out. Class is the shell: a WebSocket each, one
// JSON text frame a message.
//
// Promises. Nothing that a follower sends reaches another page but as a number that was counted here.
// A view is all there is to know, so whoever lags gets the newest one and no queue grows; whoever comes late or
// comes back needs nothing else. Votes and flags belong to a seat, which outlives its connection
// (see seat.go). Attendees get a scenario only up to its next question (see files.go). Nothing is written to disk: the
// presenter keeps the ballots across a restart (see poll.go). Everything has a named limit.
package room
