// Package playground is the screen on which the user gives commands: a sandbox, an exercise or a what-if of a lesson.
//
// An action sits on the part of the diagram that it changes. Room tells the diagram which buttons there can
// be, and the diagram keeps a slot free for them. Pipeline and Loop list the possible actions by slot. The
// view lays each group of buttons over its slot. If a group has no slot, as on a phone, the view lists it
// below the diagram.
package playground
