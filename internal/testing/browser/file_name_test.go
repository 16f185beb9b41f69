//go:build browser

package browser

import (
	"fmt"
	"testing"
)

func TestTheCodePaneShowsItsWholeFileName(t *testing.T) {
	t.Parallel()
	const name = `document.querySelector(".loop-tabs .tabbar > code")`
	const faults = `(() => {
		const name = ` + name + `, box = name.getBoundingClientRect(), bar = name.parentElement.getBoundingClientRect();
		const isWhole = box.width > 0 && name.scrollWidth <= name.clientWidth + 1 && box.right <= bar.right + 1;
		return isWhole ? [] : [name.textContent + " is cut"];
	})`
	p := Open(t, Serve(t).URL+"/#s=status-loop&step=10", Options{ReducedMotion: true})
	p.Wait(fmt.Sprintf("%s?.textContent === %q", name, "filtered/widget_controller.go"))
	for _, size := range [][2]int64{{1366, 768}, {640, 360}, {390, 844}} {
		checkAt(p, "file-name", Options{Width: size[0], Height: size[1]}, faults)
	}
}
