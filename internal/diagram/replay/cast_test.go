package replay

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestEmptyInformersGetTheLastRows(t *testing.T) {
	o := newOperator()
	o.c.Watch("Owns", o.Informer("CronJob", ""))
	secrets, pods := o.Informer("Secret", ""), o.Informer("Pod", "")
	unmapped := o.c.Watch("Owns", secrets)
	o.c.Watch("Owns", pods)
	secrets.Store(secrets.Put("shop/tls"), trace.NoteInitial)
	unmapped.Run()
	pods.Deliver(pods.Put("shop/web-1"))

	p := New(sourceOf(o.Rec), 1)
	var rows []string
	for _, id := range p.Informers() {
		rows = append(rows, p.Source().Analysis.ObjectKind(id))
	}
	if want := []string{"Website", "Pod", "Secret", "CronJob"}; !slices.Equal(rows, want) {
		t.Errorf("the rows are %v, want %v", rows, want)
	}
}
