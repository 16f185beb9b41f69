// Package scene draws a state, and the motion from one state to the next.
//
// Build returns the shapes of one moment, and Trips says how to get to the next moment.
// Package internal/diagram/pipeline lays out and paints the diagram. Compare and Queues put its parts
// side by side, and Lifecycle and Slope draw the figures of the inspector.
//
// Colours are roles, and texts come from View.Text, so nothing here knows a theme, a language or a font.
package scene
