package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// goRewriter turns lines such as q.Add("tea") into commands, one line at a time. It evaluates nothing, and refuses
// any Go that has no exact command.
type goRewriter struct {
	lines     []string
	structure string // the scenario's lone structure, or ""
	hasID     bool

	actors []string // receivers that are no Go variables

	queue, store      string // the variables that were used so far
	hasDefaultLimiter bool   // the queue was constructed with client-go's default rate limiter
	keys              goKeys
}

var errUnsupportedGo = errors.New("a scenario cannot run this line of Go")

// rewriteGo replaces the Go lines with commands and comments. declared are the declarations of a control loop, in
// which only comments are Go.
func (p *parser) rewriteGo(lines, declared []string) error {
	g := &p.goLines
	g.lines, g.hasID = lines, headerIn(lines, "id") != nil
	if slices.ContainsFunc(lines, hasReceiver) { // spares most scenarios a second parse
		g.actors = actorsIn(lines)
	}
	g.structure = structureIn(lines)
	for i, line := range lines {
		var err error
		switch text := trimSpace(line); {
		case pasted.IsGoComment(text):
			lines[i] = pasted.Comment + " " + text
		case declared == nil:
			err = g.rewrite(i, text)
		}
		if err != nil {
			p.line = i + 1
			return p.fail("%w; to run the code as a program, use %s", err, figureCommand)
		}
	}
	if line := g.keys.assignWorkers(lines, headerIn(lines, "workers")); line != 0 {
		p.line = line
		return p.fail("each worker holds a key that a later line uses: add a name to the workers header")
	}
	return nil
}

// rewrite replaces the line with index i, if it is Go.
func (g *goRewriter) rewrite(i int, text string) error {
	c, ok := readGoCall(text)
	if !ok {
		if isGoStatement(text) && !isStep(normalized(text)) {
			return errUnsupportedGo
		}
		return nil
	}
	usesVariable := len(c.args) > 0 && g.keys.isBound(c.args[0])
	isOwnSyntax := c.receiver == "" || g.isActor(c)
	if isOwnSyntax && !usesVariable {
		if g.callsGoFunction(c) {
			return errUnsupportedGo
		}
		if stepSuffix.MatchString(c.suffix) {
			g.lines[i] = c.text
		}
		return nil
	}
	command, err := g.command(i, c)
	switch {
	case err == nil:
		g.lines[i] = c.wait + command + c.suffix
	case g.hasID && len(c.names) == 0 && isCall(g.structure, c.text):
		g.lines[i], err = c.text, nil // stored scenarios can have fifo.Add(a)
	}
	return err
}

// callsGoFunction reports whether a call is like println(x), and neither a command nor a mistyped one.
func (g *goRewriter) callsGoFunction(c goCall) bool {
	isFunction := c.receiver == "" && unicode.IsLower(rune(c.method[0]))
	isCommand := c.method == "error" || resemblesStep(c.method) || isCall(g.structure, c.text)
	return isFunction && !isCommand
}

// command returns the command for a call on the line with index i.
func (g *goRewriter) command(i int, c goCall) (string, error) {
	for _, name := range c.names {
		g.keys.unbind(name)
	}
	queriesInformer := structureOfVariable(c.receiver) == state.LoneIndexer && lookup.IsVerb(c.method)
	switch {
	case !stepSuffix.MatchString(c.suffix):
	case c.receiver == "time" && c.method == "Sleep":
		if c.wait == "" && c.suffix == "" {
			wait, err := goDuration(c.args)
			return "+" + wait, err
		}
	case c.receiver == "workqueue" && strings.Contains(c.method, "New"):
		return pasted.Comment, g.construct(c)
	case g.structure != "", queriesInformer:
		return g.storeCommand(c)
	case c.receiver == "", g.isQueue(c.receiver):
		return g.queueCommand(i, c)
	}
	return "", errUnsupportedGo
}

// useVariable remembers the variable of a call in *used. The diagram has room for only one.
func useVariable(used *string, name string) error {
	*used = cmp.Or(*used, name)
	if name != "" && name != *used {
		return fmt.Errorf("a scenario cannot show both %s and %s", *used, name)
	}
	return nil
}

var (
	queueConstructor = regexp.MustCompile(`^(Typed)?New(Typed|Named)?(DelayingQueue|RateLimitingQueue)?$`)
	defaultLimiter   = regexp.MustCompile(`^workqueue\.Default(Typed)?ControllerRateLimiter(\[.+\])?\(\)$`)
)

// construct accepts a constructor that returns the queue which a scenario starts with.
func (g *goRewriter) construct(c goCall) error {
	isPlain := len(c.names) == 1 && c.wait == "" && c.suffix == "" && queueConstructor.MatchString(c.method)
	if !isPlain || g.structure != "" {
		return errUnsupportedGo
	}
	if g.queue != "" {
		return errors.New("a scenario cannot create a second queue")
	}
	g.queue = c.names[0]
	for _, arg := range c.args {
		_, isName := goLiteral(arg)
		switch {
		case defaultLimiter.MatchString(arg):
			g.hasDefaultLimiter = true
		case !isName:
			return errors.New("a scenario takes its rate limiter from the limiter header")
		}
	}
	return nil
}

func (g *goRewriter) queueCommand(i int, c goCall) (string, error) {
	if err := useVariable(&g.queue, c.receiver); err != nil {
		return "", err
	}
	takesKey := slices.Contains([]string{"Add", "AddRateLimited", "Forget", "Done"}, c.method)
	switch {
	case isGet(c.method) && len(c.args) == 0:
		g.keys.bind(i, c)
		return c.method, nil
	case len(c.names) > 0:
	case len(c.args) == 0 && slices.Contains([]string{"ShutDown", "ShutDownWithDrain", "Pause", "Resume"}, c.method):
		return c.method, nil
	case len(c.args) == 1 && takesKey:
		key, err := g.key(i, c)
		return c.method + " " + key, err
	case len(c.args) > 1 && c.method == "AddAfter":
		key, keyErr := g.key(i, c)
		delay, err := goDuration(c.args[1:])
		return c.method + " " + key + " " + delay, cmp.Or(keyErr, err)
	}
	return "", errUnsupportedGo
}

var looksLikeCount = regexp.MustCompile(`^x-?\d+$`)

// key returns the key of a call. For a variable it returns "", because only a run knows the key.
func (g *goRewriter) key(i int, c goCall) (string, error) {
	if g.keys.use(i, c) {
		return "", nil
	}
	key, err := goWord(c.args[0])
	if looksLikeCount.MatchString(key) {
		return "", fmt.Errorf("a scenario cannot use %q as a key", key)
	}
	return key, err
}

var goIdentifier = regexp.MustCompile(`^[A-Za-z_]\w*$`)

// goWord returns the value of a literal that can be one word of a command.
func goWord(arg string) (string, error) {
	value, isLiteral := goLiteral(arg)
	switch {
	case goIdentifier.MatchString(arg):
		return "", fmt.Errorf("unknown variable %s: assign it from a workqueue's Get, or write %q", arg, arg)
	case !isLiteral:
		return "", errUnsupportedGo
	case value == "" || strings.ContainsFunc(value, isSpace) || strings.ContainsAny(value, "\"'`\\()[]{}=|,;"):
		return "", fmt.Errorf("a scenario cannot use %q as a key", value)
	}
	return value, nil
}

// goDuration returns the duration that arguments spell. The parser explains one that is ambiguous or too long.
func goDuration(args []string) (string, error) {
	text := strings.Join(args, ",") // 1,500s
	d, err := quantity.Duration(text)
	switch {
	case errors.Is(err, quantity.ErrSyntax):
		return "", errors.New("expected a duration such as 5*time.Second")
	case err != nil:
		return text, nil
	}
	return d.String(), nil
}

// storeCommand returns the call of a lone structure, or a lookup in the informer's cache.
func (g *goRewriter) storeCommand(c goCall) (string, error) {
	named := structureOfVariable(c.receiver)
	isOtherStructure := named != "" && g.structure != "" && named != g.structure
	isOtherQueue := g.isQueue(c.receiver) && g.structure == state.LoneIndexer
	methods := sim.Methods(cmp.Or(g.structure, state.LoneIndexer))
	hasMethod := slices.ContainsFunc(methods, func(v sim.Verb) bool { return v.Name == c.method })
	if isOtherStructure || isOtherQueue || !hasMethod {
		return "", errUnsupportedGo
	}
	if err := useVariable(&g.store, c.receiver); err != nil {
		return "", err
	}
	args := c.args
	switch {
	case len(args) == 0:
	case c.method == "Pop" && args[0] == "process":
		args = args[1:]
	case c.method == "Replace" && strings.HasPrefix(args[0], "[]") && strings.HasSuffix(args[0], "}"):
		list := strings.Replace(args[0], "interface{}", "any", 1)
		args, _, _ = cutGoList(list[max(strings.Index(list, "{"), 0):])
	}
	words := []string{c.method}
	for _, arg := range args {
		word, err := goWord(arg)
		value, isLiteral := goLiteral(arg)
		switch {
		case arg == "cache.NamespaceIndex":
			word = lookup.NamespaceIndex
		case err != nil && isLiteral && lookup.IsVerb(c.method): // an index value can be any text
			word = `"` + value + `"`
		case err != nil:
			return "", err
		}
		words = append(words, word)
	}
	return strings.Join(words, " "), nil
}
