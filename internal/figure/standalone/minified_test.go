package standalone

import (
	"testing"
	"testing/fstest"
)

func TestMinifiedAssetsAreUsedOnlyWithTheirSources(t *testing.T) {
	web := fstest.MapFS{}
	for _, name := range AssetFiles() {
		web[name] = &fstest.MapFile{Data: []byte("long\n")}
	}
	sources, err := ReadAssets(web)
	if err != nil {
		t.Fatal(err)
	}
	small, err := sources.Minified(func(_, extension string) (string, error) { return extension, nil })
	if err != nil || small[callsScript] != ".js" || small[callsStyle] != ".css" || small[boldFont] != sources[boldFont] {
		t.Fatalf("got %q and %v", small, err)
	}
	web[AssetsFile] = &fstest.MapFile{Data: []byte(small.String())}
	if got, _ := ReadAssets(web); got != small {
		t.Errorf("after a build, got %q", got)
	}
	web["player/calls.js"].Data = []byte("edited\n")
	if got, _ := ReadAssets(web); got[callsScript] != "edited\n" {
		t.Errorf("after an edit, got %q", got[callsScript])
	}
}
