package loop

// Intro simplifies the diagram for "Start here", which adds one part at a time. The zero value changes nothing.
type Intro struct {
	Kind string // the only kind whose watch is drawn; it also turns off versions, priorities and Go names

	// The parts that are not introduced yet. Their room stays free, and tokens pass it without a stop.
	NoWatch, NoInformer, NoQueue, NoReconcile bool
}
