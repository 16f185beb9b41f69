package hookruntime

import "context"

// The annotations of a queue that explain why its keys wait. Package analysis reads them.
const (
	remarkAwaitWrite = "AwaitWrite"
	remarkSawWrite   = "SawWrite"
)

// AwaitWrite records only the waits of reconciles.
func (r *recorder) AwaitWrite(ctx context.Context) func() {
	leave := r.Adopt(ctx)
	r.annotateReconcile(remarkAwaitWrite)
	return func() {
		r.annotateReconcile(remarkSawWrite)
		leave()
	}
}

func (r *recorder) annotateReconcile(remark string) {
	defer r.lock().unlock()
	if s := r.scope(); s.queue != nil {
		r.emit(traceEvent{op: opAnnotation, part: &s.queue.part, key: s.key, cause: s.seq, actor: s.actor, val: r.text(remark)})
	}
}
