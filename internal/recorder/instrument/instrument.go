// Package instrument inserts recording hooks into the source of client-go and controller-runtime.
// Package gobuild passes the result to the go command.
package instrument

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"go/ast"
	"io/fs"
	"path"
	"strings"

	"github.com/informerscope/informerscope/internal/text/redact"
)

//go:embed glue hook/*.go hookruntime/*.go hookruntime/*.s
var sources embed.FS

const (
	clientGoModule = "k8s.io/client-go"
	// workqueueDir is in every build that has a queue, an informer or a REST client.
	workqueueDir = "util/workqueue"
	hookDir      = "informerscope/hook"
	runtimeDir   = "informerscope/hookruntime"
	// linkDir only imports the runtime. Its export data changes only with the runtime's imports, so
	// other changes to the runtime do not recompile the importers of workqueue.
	linkDir = "informerscope/link"
)

// A Library is a module that can be instrumented.
type Library struct {
	Module string
	// Package is a directory that every controller built on the module imports.
	Package string
	// Oldest and Newest are the supported minor versions of major version 0.
	Oldest, Newest int
	files          []file
	faults, figure bool
	version        string // only for a figure
}

// WithFaults returns the library with the code that injects faults. Only the runtime differs, so unless the
// library is vendored, no other package is compiled again.
func (l Library) WithFaults() *Library {
	l.faults = true
	return &l
}

type file struct {
	path     string
	optional bool   // only some versions of the package have the file
	glue     string // a file in glue/ to add to the package
	rules    []rule
}

// Layout says where the hook packages go in client-go.
type Layout int

const (
	// Separate adds new packages, whose directories must exist.
	Separate Layout = iota
	// Merged adds files to util/workqueue, because a vendored module cannot gain packages.
	Merged
)

// Instrument returns the changed and added files of the module, by slash-separated path. It skips
// packages that the module lacks, as in a vendor directory, and fails if a hook point is missing.
func (l *Library) Instrument(module fs.FS, layout Layout) (map[string][]byte, error) {
	out := map[string][]byte{}
	for _, f := range l.files {
		text, err := fs.ReadFile(module, f.path)
		if errors.Is(err, fs.ErrNotExist) {
			if others, _ := fs.Glob(module, path.Dir(f.path)+"/*.go"); f.optional || len(others) == 0 {
				continue
			}
		}
		if err != nil {
			return nil, err
		}
		s, err := parse(f.path, text)
		if err != nil {
			return nil, err
		}
		for _, r := range f.rules {
			if err := s.apply(r); err != nil {
				return nil, fmt.Errorf("%s: %w", f.path, err)
			}
		}
		out[f.path] = s.edited()
		if f.glue != "" {
			name := path.Dir(f.path) + "/informerscope.go"
			if out[name] != nil { // the package has a second glue file
				name = path.Dir(f.path) + "/informerscope_" + f.glue + ".go"
			}
			if out[name], err = sources.ReadFile("glue/" + f.glue + ".go.txt"); err != nil {
				return nil, err
			}
		}
	}
	if l.Module == clientGoModule {
		if err := l.addRuntime(out, layout); err != nil {
			return nil, err
		}
	}
	for name, text := range out {
		if path.Ext(name) != ".go" {
			continue
		}
		s, err := parse(name, text)
		if err != nil {
			return nil, err
		}
		s.importHook(layout, path.Dir(name))
		out[name] = s.edited()
	}
	return out, nil
}

// addRuntime adds the hook packages and the code that starts recording.
func (l *Library) addRuntime(out map[string][]byte, layout Layout) error {
	add := func(name string, text []byte) {
		if layout == Merged {
			name = workqueueDir + "/informerscope_" + path.Base(name)
		}
		out[name] = text
	}
	names, _ := fs.Glob(sources, "hook*/*") // the pattern is valid
	for _, name := range names {
		isForFaults, isForFigure := strings.HasPrefix(name, "hookruntime/provoke"), strings.HasPrefix(path.Base(name), "program")
		isUnused := isForFaults && !l.faults || isForFigure && !l.figure
		if isUnused || strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := sources.ReadFile(name)
		if err != nil {
			return err
		}
		// The export data lists imports in the order of their first use, so the fault code must sort last.
		add(path.Join(path.Dir(hookDir), strings.Replace(name, "/provoke", "/z_provoke", 1)), text)
	}
	names, _ = fs.Glob(redact.Source, "*")
	for _, name := range names {
		text, err := redact.Source.ReadFile(name)
		if err != nil {
			return err
		}
		add(runtimeDir+"/redact_"+name, bytes.Replace(text, []byte("package redact"), []byte("package hookruntime"), 1))
	}
	start := "hook.Active = StartRecording()"
	if l.figure {
		start += fmt.Sprintf("; hook.Program = startCallLog(hook.Active, %q)", l.version)
	}
	if l.faults {
		start += "; hook.Faults = startProvoking(hook.Active)"
	}
	add(runtimeDir+"/init.go", []byte("package hookruntime\n\nfunc init() { "+start+" }\n"))
	if layout == Separate {
		const importer = "package %s\n\nimport _ \"" + clientGoModule + "/%s\"\n"
		add(linkDir+"/link.go", fmt.Appendf(nil, importer, "link", runtimeDir))
		add(workqueueDir+"/informerscope_link.go", fmt.Appendf(nil, importer, "workqueue", linkDir))
	}
	return nil
}

// importHook resolves the references to package hook in a file of dir, and those to package redact, whose files
// are part of the runtime.
func (s *source) importHook(layout Layout, dir string) {
	home := hookDir
	if layout == Merged {
		home = workqueueDir
	}
	used, redacts := false, false
	for n := range ast.Preorder(s.file) {
		switch n := n.(type) {
		case *ast.ImportSpec:
			isRedact := strings.HasSuffix(n.Path.Value, `/informerscope/internal/text/redact"`)
			redacts = redacts || isRedact
			if isRedact || strings.HasSuffix(n.Path.Value, `/internal/recorder/instrument/hook"`) {
				s.edits = append(s.edits, edit{n.Pos(), n.End(), `_ "unsafe"`})
			}
		case *ast.SelectorExpr:
			if id, ok := n.X.(*ast.Ident); ok && id.Name == "hook" {
				used = true
				if dir == home {
					s.edits = append(s.edits, edit{n.Pos(), n.Sel.Pos(), ""})
				}
			} else if ok && redacts && id.Name == "redact" {
				s.edits = append(s.edits, edit{n.Pos(), n.Sel.Pos(), ""})
			}
		}
	}
	if name := s.file.Name; dir == home {
		s.edits = append(s.edits, edit{name.Pos(), name.End(), path.Base(home)})
	} else if used {
		s.insert(name.End(), fmt.Sprintf("; import hook %q", clientGoModule+"/"+home))
	}
}
