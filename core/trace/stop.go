package trace

// InformerStopped is a flag of HandlerDel, in After. Nobody removed the handler: the informer has
// stopped, and has discarded the handler's pending notifications.
const InformerStopped uint8 = 1

// Discards reports whether e is a HandlerDel with the flag InformerStopped.
func (e *Event) Discards() bool { return e.Op == HandlerDel && e.After&InformerStopped != 0 }
