package assets

import (
	"bytes"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"testing"
	"testing/fstest"
)

func TestSimilarImagesShareTheirBytes(t *testing.T) {
	const images = 50
	common := make([]byte, 2000)
	rand.NewChaCha8([32]byte{}).Read(common)
	web := fstest.MapFS{}
	for i := range images {
		web[fmt.Sprintf("dist/stills/lesson/%d.svg", i)] = &fstest.MapFile{Data: fmt.Appendf(nil, "<svg>%x %d</svg>", common, i)}
	}
	archive, err := Pack(web)
	if limit := images * len(common) / 2; err != nil || len(archive) > limit {
		t.Fatalf("Pack() = %d bytes, %v, want at most %d", len(archive), err, limit)
	}
	mounted := Mount(fstest.MapFS{}, archive)
	for name, want := range web {
		if got, err := fs.ReadFile(mounted, name); err != nil || !bytes.Equal(got, want.Data) {
			t.Errorf("%s differs after packing (error: %v)", name, err)
		}
	}
}
