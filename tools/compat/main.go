// Command compat records what a release of Informerscope exposes. The tests of this module compare
// the working tree with those records; run them with "make compat".
//
// To record a release, check it out in another directory and run, in tools/compat:
//
//	go run . CHECKOUT testdata/releases/NAME
//
// A record has these files:
//
//	api-GOOS.txt    Go declarations of every importable package, for apidiff
//	stored.json.gz  scenario files, translations and traces, as the release wrote them
//	stored.txt      the events and final state that the release read from them
//	progress.txt    browser progress with every lesson completed
//	app.txt         the step that each link opens, link parameters and the embed protocol
//	commands.txt    commands and flags
//	routes.txt      HTTP routes of "serve"
//	files.zip       recordings, exports and control loop scenarios, as the release wrote them
//	analyze.txt     the fields of "analyze --json" and their types
//	behaviour.txt   exit codes, environment variables, viewer links and the contents of files.zip
//	shared.zip      cuts of recordings, saved watches and their cuts, as the release wrote them
//	cuts.txt        the finding of each cut, by kind and severity
//	watches.txt     the contents of the saved watches, and the JSON fields and exit codes for watches
//	evidence.zip    recordings with lines, tests and faults, a watch with a scan, and kubectl's output
//	evidence.txt    their events and exit codes, and the fields of "why --json" and "analyze --json"
//	details.zip     recordings of direct calls and fakes, and scenarios and traces with object fields and lookups
//	details.txt     each of their events, their exit codes, and the fields of "why --json"
//	authored.zip    load scenarios, scenarios with source notes or direct calls, and links to them
//	authored.txt    their settings, computed times, states and exit codes, and the line of each note
//	posts.zip       Markdown posts, the requests of the generators' adapters, and folders that render wrote
//	posts.txt       the kind of figure that each option and format of a code block gives, and exit codes
//	adapters.txt    the fields and figures of each reply, as the released adapters read them
//	outputs.txt     the state of those folders after render has written the same and edited posts into them
//	programs.zip    recordings of "run --figure"
//	programs.txt    their steps, events and exit codes
//	clips.zip       a recording, a trace and kubectl's output
//	clips.txt       the formats of their clips, the flags that change a clip, and exit codes
//	names.txt.gz    the exported names of wasm/ and server/; testdata/new-names.txt lists later ones
//	accepted.txt    changes that are allowed; this file is not generated
//
// With -data-only, the generated files from app.txt on are left out. Use it for a release whose links
// and commands a later release supersedes. Records hold identifiers and events, never wording. They
// hold a finding only for a file that was made to show it, and no names, hashes or sizes of figures.
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

func main() {
	dataOnly := flag.Bool("data-only", false, "record only the Go API and stored data")
	flag.Parse()
	if flag.NArg() != 2 {
		fmt.Fprintln(os.Stderr, "usage: compat [-data-only] CHECKOUT OUTPUT")
		os.Exit(2)
	}
	if err := record(flag.Arg(0), flag.Arg(1), *dataOnly); err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

// record writes the record of the checkout in dir to the directory out.
func record(dir, out string, dataOnly bool) error {
	tmp, err := os.MkdirTemp("", "compat")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return err
	}
	c := newCheckout(dir, tmp)
	type file struct {
		name string
		make func() (string, error)
	}
	files := []file{
		{"stored.json.gz", func() (string, error) { return c.probe("files", "", "write") }},
		{"stored.txt", func() (string, error) { return c.readStored(out) }},
	}
	for _, p := range platforms {
		files = append(files, file{p.file(), func() (string, error) { return c.exportAPI(p) }})
	}
	if dataOnly {
		files = append(files, file{"progress.txt", func() (string, error) { return c.probe("files", "", "scores") }})
	} else {
		command, err := c.newCLI()
		if err != nil {
			return err
		}
		files = append(files,
			file{"progress.txt", func() (string, error) { return c.probe("app", "", "write-progress") }},
			file{"app.txt", func() (string, error) { return c.probe("app", "", "links") }},
			file{"commands.txt", func() (string, error) { return c.commands("./server") }},
			file{"routes.txt", func() (string, error) { return c.probe("routes", "") }},
			file{"files.zip", command.storeFiles},
			file{"analyze.txt", func() (string, error) { return command.observe(out, "files.zip", cli.analyzeFields) }},
			file{"behaviour.txt", func() (string, error) { return command.observe(out, "files.zip", cli.behaviour) }},
			file{"shared.zip", command.storeShared},
			file{"cuts.txt", func() (string, error) { return command.observe(out, "shared.zip", cli.cuts) }},
			file{"watches.txt", func() (string, error) { return command.observe(out, "shared.zip", cli.watches) }},
			file{"evidence.zip", command.storeEvidence},
			file{"evidence.txt", func() (string, error) { return command.observe(out, "evidence.zip", cli.evidence) }},
			file{"details.zip", command.storeDetails},
			file{"details.txt", func() (string, error) { return command.observe(out, "details.zip", cli.details) }},
			file{"authored.zip", command.storeAuthored},
			file{"authored.txt", func() (string, error) { return command.observe(out, "authored.zip", cli.authored) }},
			file{"posts.zip", command.storePosts},
			file{"posts.txt", func() (string, error) { return command.observe(out, "posts.zip", cli.posts) }},
			file{"adapters.txt", func() (string, error) { return command.observe(out, "posts.zip", cli.adapters) }},
			file{"outputs.txt", func() (string, error) { return command.observe(out, "posts.zip", cli.outputs) }},
			file{"programs.zip", command.storePrograms},
			file{"programs.txt", func() (string, error) { return command.observe(out, "programs.zip", cli.programs) }},
			file{"clips.zip", command.storeClips},
			file{"clips.txt", func() (string, error) { return command.observe(out, "clips.zip", cli.clips) }},
			file{"names.txt.gz", c.exportedNames})
	}
	for _, f := range files {
		text, err := f.make()
		if err != nil {
			return fmt.Errorf("%s: %w", f.name, err)
		}
		if err := writeFixture(filepath.Join(out, f.name), text); err != nil {
			return err
		}
	}
	return nil
}
