// Package diagram holds what every graph is made of: tokens, the tracks that they follow, and their moves.
//
// A graph is drawn in four stages, which run one way:
//
//  1. Describe. A state becomes the contents of each part, without coordinates.
//  2. Place. Package layout puts the parts in rows and columns, package flow sets their contents, and
//     Tracks join them.
//  3. Plan trips. The events of a step become moves along those tracks.
//  4. Paint. At returns the shapes of one frame, which any renderer can draw.
//
// Package pipeline is the graph of an informer and a workqueue, step by step. Package running is that graph in
// continuous time. Package loop is the closed track of a whole controller. Package closeup draws one structure.
package diagram
