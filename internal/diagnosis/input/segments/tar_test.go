package segments

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
)

func readMember(member File) (string, error) {
	r, err := member.Open()
	if err != nil {
		return "", err
	}
	defer r.Close()
	data, err := io.ReadAll(r)
	return string(data), err
}

// Package tar cannot write sparse entries, so the archives come from GNU tar with --sparse and --format.
// They hold three files with a hole of 64 KiB, 1 MiB and 1 GiB, and then a regular file.
func TestSparseTarEntries(t *testing.T) {
	withHole := func(size int) string { return "start" + strings.Repeat("\x00", size-len("start")) + "end" }
	for _, name := range []string{"sparse-gnu.tgz", "sparse-pax.tgz"} {
		data, err := os.ReadFile("testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		if !Holds(data) {
			t.Errorf("%s is not recognised as an archive", name)
		}
		members, complete, err := listTar(&Finder{}, Bytes(name, data))
		if err != nil || !complete || len(members) != 4 {
			t.Fatalf("%s: %d members, complete: %t, %v", name, len(members), complete, err)
		}
		for i, want := range map[int]string{0: withHole(64 << 10), 1: withHole(1 << 20), 3: "after"} {
			if got, err := readMember(members[i]); err != nil || got != want {
				t.Errorf("%s: got %d bytes, %v, want %d bytes", members[i].Path, len(got), err, len(want))
			}
		}
		if _, err := readMember(members[2]); !errors.Is(err, errRatio) {
			t.Errorf("%s: got %v, want %v", members[2].Path, err, errRatio)
		}
	}
}

func TestATarThatIsCutOrDamagedKeepsItsEarlierEntries(t *testing.T) {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	var secondHeader int
	for _, name := range []string{"first.jsonl", strings.Repeat("long", 50) + ".log"} {
		secondHeader = b.Len()
		w.WriteHeader(&tar.Header{Name: name, Size: 4})
		io.WriteString(w, "text")
		w.Flush()
	}
	w.Close()
	whole := b.Bytes()
	damaged := bytes.Clone(whole)
	damaged[secondHeader]++
	archives := [][]byte{whole, damaged}
	for size := tarBlock + len("text"); size < len(whole); size += 4 {
		archives = append(archives, whole[:size])
	}
	for _, data := range archives {
		members, complete, err := listTar(&Finder{}, Bytes("x.tar", data))
		if err != nil || len(members) == 0 || complete != bytes.Equal(data, whole) {
			t.Fatalf("%d bytes: %d members, complete: %t, %v", len(data), len(members), complete, err)
		}
		if got, err := readMember(members[0]); err != nil || got != "text" {
			t.Fatalf("%d bytes: the first entry has %q, %v", len(data), got, err)
		}
	}
}
