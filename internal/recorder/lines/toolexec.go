package lines

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/goname"
	"github.com/informerscope/informerscope/internal/text/charset"
)

// ToolFlag, as the first argument, makes any program that imports this package act as the -toolexec wrapper.
const ToolFlag = "-informerscope-toolexec"

// flagPrefix starts the compiler flag that selects packages. The compiler ignores -I, but the flag is part
// of the build cache's key, so a build without it never gets a rewritten package.
const flagPrefix = "-I=informerscope-lines-"

//go:embed declarations.go direct.go failures.go rewrite.go tests.go toolexec.go
var sources embed.FS

// The go command starts the wrapper for every package. Running it from init skips the initialization of
// most of the program.
func init() {
	if len(os.Args) > 2 && os.Args[1] == ToolFlag {
		os.Exit(wrap(os.Args[2:], os.Getenv("TOOLEXEC_IMPORTPATH")))
	}
}

// CompilerFlag returns the word for -gcflags that makes the wrapper rewrite the packages of the modules.
// It changes with the rewriter's source.
func CompilerFlag(modules []string) string {
	version := sha256.New()
	version.Write([]byte(runtime.Version())) // of the parser
	version.Write([]byte(goname.Source))
	files, _ := sources.ReadDir(".") // embedded files can be read
	for _, f := range files {
		text, _ := sources.ReadFile(f.Name())
		version.Write(text)
	}
	return fmt.Sprintf("%s%.6x,%s", flagPrefix, version.Sum(nil), strings.Join(modules, ","))
}

// wrap runs a tool of the go command, and returns its exit code.
func wrap(command []string, importPath string) int {
	var modules []string
	command = slices.DeleteFunc(command, func(arg string) bool {
		list, ok := strings.CutPrefix(arg, flagPrefix)
		if ok {
			modules = strings.Split(list, ",")[1:]
		}
		return ok
	})
	importPath, _, _ = strings.Cut(importPath, " ") // as in "p [p.test]"
	if importPath == TestingPackage && modules != nil {
		return compileTesting(command)
	}
	if !isSelected(importPath, modules) {
		return run(command)
	}
	c := newCompilation(command)
	changed, err := c.rewrite()
	if err == nil && changed == nil {
		return run(command)
	}
	if err == nil {
		if err = tryCompile(changed); err == nil {
			return 0
		}
	}
	// The user must see errors in their own code exactly as the compiler reports them.
	unchanged, failure := c.with(c.files, fmt.Appendf(nil, registration, c.name, "", importPath))
	if (failure != nil || tryCompile(unchanged) != nil) && run(command) != 0 {
		return 1
	}
	fmt.Fprintf(os.Stderr, "informerscope: this package is built unchanged, so its lines and tests are not recorded: %v\n", err)
	return 0
}

// isSelected reports whether a package belongs to one of the modules, and not to a library that has hooks
// or that the hooks call.
func isSelected(importPath string, modules []string) bool {
	isIn := func(module string) bool {
		return strings.HasPrefix(importPath+"/", module+"/") || importPath == module+"_test"
	}
	libraries := []string{"k8s.io/client-go", "k8s.io/apimachinery", "k8s.io/api", "sigs.k8s.io/controller-runtime/pkg"}
	return slices.ContainsFunc(modules, isIn) && !slices.ContainsFunc(libraries, isIn)
}

func run(command []string) int {
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := cmd.Run()
	if err == nil {
		return 0
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() > 0 {
		return exit.ExitCode()
	}
	fmt.Fprintln(os.Stderr, "informerscope:", err)
	return 1
}

// tryCompile shows the compiler's output only if it succeeds.
func tryCompile(command []string) error {
	output, err := exec.Command(command[0], command[1:]...).CombinedOutput()
	if err != nil {
		first, _, _ := bytes.Cut(output, []byte("\n"))
		return fmt.Errorf("%w: %s", err, first)
	}
	_, _ = os.Stdout.Write(output) // such as that of -m
	return nil
}

// compilation is a command line of the compiler.
type compilation struct {
	command, files []string // the files follow the command
	workDir        string   // the go command's temporary directory for the package
	trimPath       string
	name           string // of the package
}

func newCompilation(command []string) *compilation {
	first := len(command)
	for first > 0 && strings.HasSuffix(command[first-1], ".go") {
		first--
	}
	c := &compilation{command: command[:first], files: command[first:]}
	for i := 1; i < first; i++ {
		switch command[i-1] {
		case "-o":
			c.workDir = filepath.Dir(command[i])
		case "-trimpath":
			c.trimPath = command[i]
		}
	}
	return c
}

// rewrite returns the command that compiles the package with markers, or nil if it needs none.
func (c *compilation) rewrite() ([]string, error) {
	var marked []markedFile
	files, ginkgo := slices.Clone(c.files), false
	for i, name := range c.files {
		name, err := filepath.Abs(name)
		if err != nil {
			return nil, err
		}
		s, err := c.parse(name)
		if err != nil {
			return nil, err
		}
		original, text := name, s.text
		if filepath.Dir(name) == c.workDir { // the output of cgo or of the coverage tool
			if original = s.positions.Position(s.file.Package).Filename; original == name {
				continue
			}
			if text, err = os.ReadFile(original); err != nil {
				return nil, err
			}
		}
		switch shown := c.trimmed(original); {
		case strings.HasSuffix(shown, "_test.go"):
			ginkgo = s.markTests() || ginkgo
		case !isGenerated(text):
			marked = append(marked, markedFile{shown, s.markBlocks(len(marked), hash(text))})
		}
		if len(s.edits) > 0 {
			if files[i], err = c.save(i, name, s); err != nil {
				return nil, err
			}
		}
	}
	if slices.Equal(files, c.files) && !ginkgo {
		return nil, nil
	}
	return c.with(files, declarations(c.name, marked, ginkgo))
}

// save writes the edited form of the file with an index and a name, and returns its path.
func (c *compilation) save(i int, name string, s *source) (string, error) {
	path := filepath.Join(c.workDir, fmt.Sprintf("informerscope_%d.go", i))
	return path, os.WriteFile(path, fmt.Appendf(nil, "//line %s:1:1\n%s", name, s.edited()), 0o600)
}

// with returns the command that compiles the files and a first file with the given text.
func (c *compilation) with(files []string, text []byte) ([]string, error) {
	added := filepath.Join(c.workDir, "informerscope.go")
	return slices.Concat(c.command, []string{added}, files), os.WriteFile(added, text, 0o600)
}

func (c *compilation) parse(name string) (*source, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	s := &source{text: charset.TrimMark(text), positions: token.NewFileSet()}
	s.file, err = parser.ParseFile(s.positions, name, s.text, parser.SkipObjectResolution|parser.ParseComments)
	c.name = s.file.Name.Name
	return s, err
}

// trimmed returns the name that a file has in stack traces.
func (c *compilation) trimmed(name string) string {
	for rule := range strings.SplitSeq(c.trimPath, ";") {
		from, to, _ := strings.Cut(rule, "=>")
		if rest, ok := strings.CutPrefix(name, from); ok && from != "" && (rest == "" || os.IsPathSeparator(rest[0])) {
			return filepath.ToSlash(to + rest)
		}
	}
	return filepath.ToSlash(name)
}

// isGenerated also counts a file with a line directive, whose lines belong to another file.
func isGenerated(text []byte) bool {
	header, err := parser.ParseFile(token.NewFileSet(), "", text, parser.PackageClauseOnly|parser.ParseComments)
	return err == nil && ast.IsGenerated(header) || bytes.HasPrefix(text, []byte("//line ")) || bytes.Contains(text, []byte("\n//line "))
}

// hash must match Hash in internal/diagnosis/input/source.
func hash(text []byte) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(bytes.ReplaceAll(charset.TrimMark(text), []byte("\r\n"), []byte("\n"))))
}
