package analyze

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchcut"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// entries passes the entries of a watch to a function, in order.
type entries func(each func(watchfile.Entry)) error

func listed(list []watchfile.Entry) entries {
	return func(each func(watchfile.Entry)) error {
		for _, entry := range list {
			each(entry)
		}
		return nil
	}
}

// keepsWatch reports whether the output is the watch in the input. The formats trace and perfetto instead
// hold a simulated controller that plays the watch, and a trace also carries the watch itself.
func (e *export) keepsWatch(cmd *cobra.Command, in *recordings.Input) (bool, error) {
	isWatch, saved := in.IsWatch()
	if isWatch && (saved || e.cuts()) && e.format != htmlFormat && !cmd.Flags().Changed("format") {
		e.format = watchFormat
	}
	keeps := e.format == watchFormat || e.format == htmlFormat
	switch {
	case !isWatch && e.format == watchFormat:
		return false, cli.Usagef(`--format watch needs kubectl's output or a file from "informerscope watch -o"`)
	case !isWatch:
		return false, nil
	case !keeps && e.cuts():
		return false, cli.Usagef("--format %s: a cut of a watch has the format watch or html", e.format)
	case e.format == traceFormat:
		e.carried = watchToCarry(in)
		return false, nil
	case !keeps:
		fmt.Fprintln(cmd.ErrOrStderr(), "note: use --format watch to keep the writers and the findings")
		return false, nil
	case e.codeDir != "" || e.process != "":
		return false, cli.Usagef("--source and --process apply only to a recording of a controller, not to a watch")
	}
	return true, nil
}

func (e *export) exportWatch(cmd *cobra.Command, in *recordings.Input, p *progress) error {
	read := entries(in.Watch)
	if e.cuts() {
		whole := watchcut.New()
		err := read(whole.Add)
		if p.finish(); err != nil {
			return printable(err)
		}
		part, err := e.cutWatch(whole, watchreport.Report{Tracker: whole.Tracker, Name: in.Other.Path, Lang: "en"})
		if err != nil {
			return err
		}
		read = listed(part)
	}
	p.w = io.Discard // writing shows its own progress
	name := filepath.Base(in.Other.Path)
	if e.anonymise {
		read, name = anonymised(read, e.names), anonymousWatch
	}
	return e.save(cmd, func(w io.Writer) (result exported, err error) {
		if e.format == htmlFormat {
			result.events, err = writeWatchHTML(w, e.app, read, name, e.pageLang(cmd), e.keepCredentials)
		} else {
			result.events, err = writeWatch(w, read, nil, e.keepCredentials)
		}
		e.notify(cmd, in.Notices)
		result.objects = true
		return result, err
	})
}

// cutWatch returns the selected part of a watch. A controller is a writer, and stands for the objects that
// it changed.
func (c *cutFlags) cutWatch(whole *watchcut.Watch, r watchreport.Report) ([]watchfile.Entry, error) {
	if c.test != "" {
		return nil, errTestInWatch
	}
	if c.finding > 0 {
		if _, _, err := r.Document().Locate(c.finding); err != nil {
			return nil, err
		}
		return whole.Finding(whole.Tracker.Findings()[c.finding-1]), nil
	}
	var objects watchcut.Objects
	if c.key != "" {
		object, err := r.Object(c.key)
		if err != nil {
			return nil, err
		}
		objects = whole.WithDependents(watchcut.Objects{object: true})
	}
	if c.controller != "" {
		written, err := r.ChangedBy(c.controller)
		if err != nil {
			return nil, err
		}
		both := watchcut.Objects{}
		for _, object := range written {
			if c.key == "" || objects[object] {
				both[object] = true
			}
		}
		if objects = both; len(both) == 0 {
			return nil, fmt.Errorf("%q did not change %q or its dependents; it changed %s", c.controller, c.key, text.Visible(written[0].String()))
		}
	}
	start, end := whole.Tracker.Period()
	if start.IsZero() && (c.since != "" || c.until != "") {
		return nil, fmt.Errorf("%s has no changes with a time, so --since and --until select nothing; with kubectl, add --show-managed-fields", r.Name)
	}
	from, to, err := c.period(start, int64(end.Sub(start)))
	if err != nil {
		return nil, err
	}
	var since, until time.Time
	if from > 0 {
		since = start.Add(time.Duration(from))
	}
	if to < math.MaxInt64 {
		until = start.Add(time.Duration(to))
	}
	if part := whole.Between(objects, since, until); part != nil && to >= 0 {
		return part, nil
	}
	return nil, fmt.Errorf("nothing that you selected happened in that time. The watch has: %s", describePeriod("", start.UTC(), int64(end.Sub(start))))
}

// writeWatch writes a saved watch and returns the number of its events. It also passes the entries to a
// tracker, unless that is nil.
func writeWatch(w io.Writer, read entries, tracker *changes.Tracker, keepCredentials bool) (events int, failed error) {
	lines := watchfile.Encoder{KeepCredentials: keepCredentials}
	var line []byte
	err := read(func(entry watchfile.Entry) {
		isFirst := line == nil
		if line = line[:0]; isFirst && (entry.Mark == nil || entry.Mark.Version == 0) { // kubectl's output
			line = lines.Append(line, watchfile.Marked(time.Time{}, watchfile.Mark{Version: watchfile.Version}))
		}
		if entry.Mark == nil {
			events++
		}
		if tracker != nil {
			entry.Apply(tracker)
		}
		if line = lines.Append(line, entry); failed == nil {
			_, failed = w.Write(line)
		}
	})
	return events, printable(cmp.Or(err, failed))
}

// anonymousWatch replaces the file name of an anonymised watch.
const anonymousWatch = "WATCH"

// anonymised returns a watch with pseudonyms. Pseudonyms can look like hashes to the rules, so the last
// entry lists the findings of the original.
func anonymised(read entries, names *anonymise.Anonymiser) entries {
	return func(each func(watchfile.Entry)) error {
		original := changes.New()
		var credentials redact.Masker // or the file of --mapping would list them
		var failed error
		err := read(func(entry watchfile.Entry) {
			entry.Apply(original)
			if failed == nil {
				entry, failed = anonymiseEntry(names, &credentials, entry)
			}
			if failed == nil {
				each(entry)
			}
		})
		found := original.Genuine("")
		for i := range found {
			found[i].Anonymised = true
			ref := &found[i].Object
			masked := anonymiseType(names, &changes.Type{APIVersion: ref.Group + "/v1", Kind: ref.Kind})
			if ref.Group != "" {
				ref.Group = masked.Group()
			}
			ref.Kind, ref.Namespace, ref.Name = masked.Kind, names.Name(ref.Namespace), names.Name(ref.Name)
		}
		each(watchfile.Marked(time.Time{}, watchfile.Mark{Findings: found}))
		return cmp.Or(err, failed)
	}
}

func anonymiseEntry(names *anonymise.Anonymiser, credentials *redact.Masker, e watchfile.Entry) (watchfile.Entry, error) {
	if e.Mark == nil {
		masked, err := names.Object(credentials.JSON(e.Object.JSON()))
		if err == nil {
			e.Object, err = changes.ParseObject(masked, changes.Type{})
		}
		return e, err
	}
	mark := watchfile.Mark{Version: e.Mark.Version, Watching: anonymiseType(names, e.Mark.Watching), Gap: anonymiseType(names, e.Mark.Gap)}
	if n := e.Mark.Notice; n != nil {
		masked := *n
		masked.Subject, masked.Detail = "…", "…"
		mark.Notice = &masked
	}
	if n := e.Mark.Scan; n != nil { // each resource keeps a name of its own
		mark.Scan = &changes.Notice{Reason: n.Reason, Subject: names.Name(n.Subject), Detail: "…", Needed: n.Needed}
	}
	return watchfile.Marked(e.At, mark), nil
}

func anonymiseType(names *anonymise.Anonymiser, t *changes.Type) *changes.Type {
	if t == nil {
		return nil
	}
	apiVersion, kind := names.Type(t.APIVersion, t.Kind)
	return &changes.Type{APIVersion: apiVersion, Kind: kind}
}
