package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/text"
)

func TestApartUsesSpareRoom(t *testing.T) {
	names := []string{"frontend-7d9f8c6b5-xk2t5", "frontend-7d9f8c6b5-m9qwz"}
	if got := scene.Apart(names[0], names, func(s string) bool { return len([]rune(s)) <= 14 }); got != "frontend…xk2t5" {
		t.Errorf("Apart = %q, want frontend…xk2t5", got)
	}
}

func TestPodNamesShowWorkloadAndSuffix(t *testing.T) {
	pod := func(i int) string { return fmt.Sprintf("shop/frontend-7d9f8c6b5-xk2t%d", i) }
	for _, pods := range []int{2, 3, 5} {
		p := newScript("atomic")
		for i := range pods {
			p.add(pod(i))
		}
		p.get("W1").get("W2").step("two workers are busy")
		for _, v := range []scene.View{{}, {Plan: scene.All}, {Layout: scene.Live}, {Layout: scene.Embed}, {Layout: scene.Phone}} {
			v.Text = text.For("en").Text
			drawn := map[string]string{}
			for _, shape := range scene.Build(p.s, v) {
				for _, r := range shape.Runs {
					drawn[shape.ID] += r.Text
				}
			}
			for i := range pods {
				if got := drawn["key:"+pod(i)]; !strings.HasPrefix(got, "frontend") || !strings.HasSuffix(got, fmt.Sprint("xk2t", i)) {
					t.Errorf("%d pods, layout %d, %q: %s is drawn as %q", pods, v.Layout, v.Plan, pod(i), got)
				}
			}
		}
	}
}
