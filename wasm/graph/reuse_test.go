package graph

import (
	"reflect"
	"testing"

	"github.com/informerscope/informerscope/wasm/draw"
)

// Changing any number or flag of a shape must give the same triangles as a mesh that has seen nothing.
func TestAReusedShapeHasTheTrianglesOfANewOne(t *testing.T) {
	for _, kind := range []draw.Kind{draw.Rect, draw.Circle, draw.Arc, draw.Path} {
		base := draw.Shape{Kind: kind, X: 30, Y: 30, W: 40, H: 30, R: 9, Frac: .4, Fill: draw.Dirty, Stroke: draw.Text, StrokeWidth: 2, Dash: [2]float64{3, 3},
			Hatch: draw.Text, HatchPitch: 6, HatchWidth: 1, ClipX: 25, ClipY: 25, ClipW: 30, ClipH: 30, ClipR: 8,
			Segs: []draw.Seg{{Op: 'M', X: 20, Y: 20}, {Op: 'L', X: 60, Y: 25}, {Op: 'L', X: 40, Y: 60}, {Op: 'Z'}}}
		var used mesh
		check := func(what string, s draw.Shape, pal draw.Palette, scale float64) {
			used.build([]draw.Shape{base}, draw.Light(), 1, 0, 0, nil)
			got, want := used.build([]draw.Shape{s}, pal, scale, 0, 0, nil), new(mesh).build([]draw.Shape{s}, pal, scale, 0, 0, nil)
			if len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
				t.Errorf("kind %v: wrong triangles after a change of %s", kind, what)
			}
		}
		check("nothing", base, draw.Light(), 1)
		if _, _, ok := used.reuse.find(&base); !ok {
			t.Errorf("kind %v: an unchanged shape is not reused", kind)
		}
		check("the palette", base, draw.Dark(), 1)
		check("the scale", base, draw.Light(), 2)
		for i := range reflect.TypeOf(base).NumField() {
			s := base
			switch field := reflect.ValueOf(&s).Elem().Field(i); field.Kind() {
			case reflect.Float64:
				field.SetFloat(field.Float() + .01)
			case reflect.Uint8:
				field.SetUint(field.Uint() + 1)
			case reflect.Bool:
				field.SetBool(true)
			case reflect.Array:
				field.Index(0).SetFloat(5)
			case reflect.Slice:
				field.Set(field.Slice(0, max(field.Len()-1, 0)))
			}
			check(reflect.TypeOf(base).Field(i).Name, s, draw.Light(), 1)
		}
	}
}
