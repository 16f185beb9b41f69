package main

import (
	"archive/zip"
	"os"
	"path"
	"path/filepath"
)

// check is one part of the record.
type check struct {
	name    string
	fixture string // below storedDir, or "" if the check reads none
	list    func(cli) (facts string, err error)
}

var checks = []check{
	{"commands", "", cli.commands},
	{"exit-codes", "", cli.exitCodes},
	{"variables", "", cli.variables},
	{"routes", "", cli.routes},
	{"links", "", cli.links},

	{"scenarios", "77551e4/stored.json.gz", cli.scenarios},  // scenarios, translations, trace format 1
	{"progress", "77551e4/progress.txt", cli.progress},      // scores
	{"scenarios", "7d711ee1/stored.json.gz", cli.scenarios}, // exercises, control loops, trace format 2
	{"recordings", "7d711ee1/files.zip", cli.recordings},    // no level of hooks
	{"recordings", "78b2f0a2/files.zip", cli.recordings},    // hooks: 2
	{"watches", "78b2f0a2/shared.zip", cli.watches},         // watch format 1
	{"cuts", "78b2f0a2/shared.zip", cli.cuts},
	{"evidence", "c484c951/evidence.zip", cli.evidence}, // hooks: 3, scans
	{"details", "88867d14/details.zip", cli.details},    // direct calls, object fields
	{"authored", "ba6ce9cb/authored.zip", cli.authored}, // loads, source notes
	{"evidence", "2f4f3834/evidence.zip", cli.evidence}, // hooks: 4
	{"programs", "2f4f3834/programs.zip", cli.programs}, // the folders of "run --figure"
	{"clips", "2f4f3834/clips.zip", cli.clips},
	{"outputs", "2f4f3834/posts.zip", cli.unrecordedOutputs}, // blocks, output folders

	{"scenarios", "08dd1d12/stored.json.gz", cli.scenarios},
	{"progress", "08dd1d12/progress.txt", cli.progress},
	{"recordings", "08dd1d12/files.zip", cli.recordings}, // hooks: 5
	{"analyze", "08dd1d12/files.zip", cli.analyzeFields},
	{"watches", "08dd1d12/shared.zip", cli.watches},
	{"cuts", "08dd1d12/shared.zip", cli.cuts},
	{"posts", "08dd1d12/posts.zip", cli.posts},
	{"adapters", "08dd1d12/posts.zip", cli.adapters},
	{"outputs", "08dd1d12/posts.zip", cli.outputs},
	{"runs", "08dd1d12/runs.zip", cli.runs},    // saved runs, and the op that hooks: 5 adds
	{"live", "08dd1d12/live.zip", cli.live},    // traces of Live's kinds, and of "record"
	{"class", "08dd1d12/class.zip", cli.class}, // plan and results format 1
}

// id is the check's name, with the release of its fixture.
func (k check) id() string {
	if k.fixture == "" {
		return k.name
	}
	return k.name + "-" + path.Dir(k.fixture)
}

func (k check) file() string { return k.id() + ".txt" }

// observe returns the facts that a checkout gives. An archive is extracted first, so a check can change its files.
func (k check) observe(tree checkout) (string, error) {
	work, err := os.MkdirTemp(tree.tmp, k.name)
	if err != nil {
		return "", err
	}
	c := cli{checkout: tree, work: work}
	if c.files, err = filepath.Abs(filepath.Join(storedDir, k.fixture)); err != nil {
		return "", err
	}
	if path.Ext(k.fixture) == ".zip" {
		archive, err := zip.OpenReader(c.files)
		if err != nil {
			return "", err
		}
		defer archive.Close()
		c.files = filepath.Join(work, "files")
		if err := os.CopyFS(c.files, archive); err != nil {
			return "", err
		}
	}
	return k.list(c)
}

// scenarios lists what the stored scenario files, translations and traces contain.
func (c cli) scenarios() (string, error) { return c.probe("files", c.files) }

// progress lists the entries of a browser's stored progress that survive loading.
func (c cli) progress() (string, error) { return c.probe("app", "progress", c.files) }

// links lists the step that each link opens, the link parameters and the replies of the embed protocol.
func (c cli) links() (string, error) { return c.probe("app", "links") }

// routes lists the HTTP routes of "serve".
func (c cli) routes() (string, error) { return c.probe("routes") }
