package scenarios

import "testing"

// BenchmarkLessons parses and runs the built-in lessons. None of them gives its objects fields.
func BenchmarkLessons(b *testing.B) {
	for _, kind := range []string{"pipeline", "loop"} {
		b.Run(kind, func(b *testing.B) {
			for b.Loop() {
				for _, builtIn := range List() {
					if (builtIn.Program() != nil) != (kind == "loop") {
						continue
					}
					text, _ := Files(builtIn.ID + ".iq")
					l, err := Parse(builtIn.File, text)
					if err != nil || l.Check() != nil {
						b.Fatalf("%s does not hold: %v", builtIn.ID, err)
					}
				}
			}
		})
	}
}
