// Command recordings decodes each argument, a recording directory or an exported file, and prints a
// hash of the events of each process.
package main

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"

	"github.com/informerscope/informerscope/core/trace"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func read(name string) []byte {
	data, err := os.ReadFile(name)
	check(err)
	if filepath.Ext(name) != ".gz" {
		return data
	}
	z, err := gzip.NewReader(bytes.NewReader(data))
	check(err)
	data, err = io.ReadAll(z)
	check(err)
	return data
}

func main() {
	for _, path := range os.Args[1:] {
		segments, err := filepath.Glob(path + "/*/*.jsonl")
		check(err)
		if segments == nil {
			segments = []string{path}
		}
		d := trace.NewDecoder()
		for _, name := range segments {
			_, err := d.Write(read(name))
			check(err)
			check(d.EndSegment())
		}
		check(d.Close())
		for i, file := range d.Files() {
			rec, events := file.Recorder, sha256.New()
			for seq := rec.Oldest(); seq <= rec.Len(); seq++ {
				e := rec.Event(seq)
				fmt.Fprintln(events, e.At, e.Op.String(), rec.Text(e.Key), rec.ActorName(e.Actor), rec.CauseOf(seq), e.Before, e.After)
			}
			fmt.Printf("%s: process %d\t%s events=%d:%.4x\n", filepath.Base(path), i, rec.Process.Program, rec.Len(), events.Sum(nil))
		}
	}
}
