package recordings

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func folderOfPods(t *testing.T, names ...string) string {
	t.Helper()
	dir, files := t.TempDir(), fstest.MapFS{}
	for _, name := range names {
		pod := "$ kubectl get pod\napiVersion: v1\nkind: Pod\nmetadata:\n  \x1b[36mresourceVersion\x1b[0m: \"1\"\n  name: " + name
		files["namespaces/shop/"+name] = &fstest.MapFile{Data: []byte(pod)}
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestADumpInPlaceOfARecordingSuggestsWhy(t *testing.T) {
	for _, names := range [][]string{{"a.yaml"}, {"a.yaml", "b.yml"}, {"a.txt", "b.txt"}} {
		if _, err := Open(t.Context(), folderOfPods(t, names...), nil); err == nil || !strings.Contains(err.Error(), "informerscope why") {
			t.Errorf("%v: got %v", names, err)
		}
	}
}

func TestAFolderOfPastesIsADump(t *testing.T) {
	in, err := Find(t.Context(), folderOfPods(t, "a.yaml", "catalog.txt", "logs.txt"), nil, OrObjects)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	if f, err := in.ReadObjects(); err != nil || f.Objects.Len() != 2 || len(f.Objects.Damaged) > 0 {
		t.Errorf("got %+v, %v", f, err)
	}
}
