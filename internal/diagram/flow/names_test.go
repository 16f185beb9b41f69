package flow

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

func TestAnImageLosesItsRegistryFirst(t *testing.T) {
	const image = "registry.cn-hangzhou.aliyuncs.com/shop-prod/order-service:v1.8.3"
	for room := 40.0; room < 380; room += 7 {
		got := new(Names).Fit(draw.Regular(image), 13, room)
		if draw.TextWidth(got, 13, false, false) > room {
			t.Errorf("%q is wider than %v px", got, room)
		}
		if room > 150 && !strings.HasSuffix(got, "…/order-service:v1.8.3") {
			t.Errorf("in %v px: got %q", room, got)
		}
	}
}
