package sim

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/trace"
)

// The Command of a call has its object in Key, as "ns/a@5", so that "Add a" reads the same for a workqueue and
// for a structure. Text holds that object's YAML, or the arguments of any other call.

const (
	maxListed  = 5000 // objects of Replace or Config.Known
	maxWord    = 300  // bytes that name one of them
	maxInLabel = 6    // objects that a step's label names
)

var (
	callPunctuation = strings.NewReplacer("(", " ", ")", " ", "[", " ", "]", " ", ",", " ", `"`, " ")
	listVersion     = regexp.MustCompile(`\], *"?\d*"?\)`) // the second parameter of Replace, which has no effect
	repeatCount     = regexp.MustCompile(` x([1-9]\d*)$`)
)

// isCall reports whether only a structure takes the command.
func (c Command) isCall() bool {
	switch {
	case c.Actor != "":
		return false
	case c.Verb == "Add":
		return c.Node != "" || c.Text != ""
	case c.Verb == "Get":
		return c.Key != ""
	}
	return verbs[c.Verb] == nil && methodNamed(c.Verb) != nil
}

// looksLikeCall is isCall for a command's text.
func looksLikeCall(text string) bool {
	name, rest, _ := strings.Cut(strings.TrimSpace(text), " ")
	switch name {
	case "Add":
		return strings.Contains(rest, " node=") || strings.Contains(rest, " | ")
	case "Get":
		return rest != ""
	}
	m := methodNamed(name)
	return m != nil && m.name == name && verbs[name] == nil
}

// parseCall reads a call of a structure, or of either one if structure is "".
func parseCall(structure, text string) (c Command, err error) {
	text = strings.TrimSpace(text)
	end := strings.IndexAny(text+" ", " (")
	name, rest := text[:end], text[end:]
	name = name[strings.LastIndex(name, ".")+1:] // as in fifo.Pop()
	m := methodNamed(name)
	if m == nil || structure != "" && m.help(structure) == "" {
		return c, noMethod(structure, name)
	}
	c.Verb = m.name
	want := func(what string) error { return fmt.Errorf("sim: %s: expected %s", text, what) }
	switch m.takes {
	case lookupArguments:
		if inner, ok := strings.CutPrefix(rest, "("); ok {
			rest = strings.Replace(strings.TrimSuffix(inner, ")"), ",", " ", 1)
		}
		return parseCommand(m.name + " " + rest)
	case indexSpec:
		spec := strings.Trim(rest, " ()")
		if strings.Count(spec, "(") > strings.Count(spec, ")") && strings.Contains(spec, "split(") {
			spec += ")" // it closes split, not the call
		}
		c.Text = objectfields.ExpandIndex(spec)
		return c, CheckIndex(c.Text)
	case objectList:
		words := strings.Fields(callPunctuation.Replace(listVersion.ReplaceAllString(rest, "")))
		if c.Text = strings.Join(words, " "); c.Text == "nil" {
			c.Text = ""
		}
		return c, CheckObjects(words)
	}
	takesName := m.takes == oneName || m.takes == oneObject
	if count := repeatCount.FindStringSubmatch(rest); count != nil && (count[0] != rest || !takesName) {
		if c.Times, _ = strconv.Atoi(count[1]); c.Times > MaxTimes {
			return c, want("x1 to x" + strconv.Itoa(MaxTimes))
		}
		rest = strings.TrimSuffix(rest, count[0])
	}
	if m.takes == oneObject {
		rest, c.Text, _ = strings.Cut(rest, " | ")
	}
	words := strings.Fields(callPunctuation.Replace(rest))
	switch all := strings.ToLower(strings.Join(words, " ")); {
	case takesName:
		err = c.readName(words, m.takes == oneObject, want)
	case m.takes == noArguments:
		return c, formNone.read(&c, words, want)
	case all == "errrequeue" || all == "requeue":
		c.Text = errRequeue
	case all != "" && all != "process":
		return c, want("Pop or Pop ErrRequeue")
	}
	return c, err
}

// readName reads an object's name and its node. "Add a b" probably means two objects, so a node needs node=
// unless it is named like one.
func (c *Command) readName(words []string, takesNode bool, want func(string) error) error {
	if len(words) == 2 && takesNode {
		node, isNamed := strings.CutPrefix(words[1], "node=")
		if stem := strings.TrimRight(node, "-0123456789"); isNamed || stem == "n" || stem == "node" {
			c.Node, words = node, words[:1]
		}
	}
	switch {
	case len(words) != 1 && takesNode:
		return want("one object, as in " + c.Verb + " a node=n1")
	case len(words) != 1:
		return want("one object, as in " + c.Verb + " a")
	}
	c.Key = words[0]
	if err := CheckObjects(words); err != nil {
		return err
	}
	return objectfields.CheckYAML(c.Text)
}

// CheckObjects returns an error if words cannot be Config.Known.
func CheckObjects(words []string) error {
	_, err := parseObjects(words)
	return err
}

// parseObjects reads objects and ranges such as k{1..12}.
func parseObjects(words []string) (all []Command, err error) {
	for _, word := range words {
		names, err := objectfields.Spread(word)
		if err != nil {
			return nil, err
		}
		if len(all)+len(names) > maxListed {
			return nil, fmt.Errorf("sim: more than %d objects: remove some", maxListed)
		}
		for _, name := range names {
			o, err := parseObject(name)
			if err != nil {
				return nil, err
			}
			all = append(all, o)
		}
	}
	return all, nil
}

// parseObject reads [namespace/]name[@rv[/node]].
func parseObject(word string) (o Command, err error) {
	key, version, hasVersion := strings.Cut(word, "@")
	err = formObject.read(&o, []string{key}, func(string) error { return errNoObject })
	o.RV, o.Node, _ = strings.Cut(version, "/")
	badVersion := hasVersion && trace.Number(o.RV) == 0
	if err != nil || badVersion || len(word) > maxWord {
		return o, fmt.Errorf("sim: %q: expected an object, as in a, shop/a, a@5 or a@5/n1", word)
	}
	return o, nil
}

// Argument returns the one object that Index or the call of a structure passes, in the fields that an update
// command would have. If there is no such object, Name is "".
func (c Command) Argument() (o Command, err error) {
	switch {
	case c.Verb == "Index":
		o.Verb = "update"
		err = formObject.read(&o, strings.Fields(query(c.Verb, c.Text).Value), func(what string) error {
			return fmt.Errorf("sim: %s: expected %s", c, what)
		})
	case c.Key != "":
		o, err = parseObject(c.Key)
		if o.Text = c.Text; c.Node != "" {
			o.Node = c.Node
		}
	}
	o.Verb, o.Body = c.Verb, c.Body
	return o, err
}

func printCall(c Command, word func(string)) {
	word(c.Key)
	if c.Node != "" {
		word("node=" + c.Node)
	}
	if c.Key != "" && c.Text != "" {
		word("|")
	}
	word(c.Text)
}

// callLabel returns the label of a call's step, such as "Replace(a, c, d)".
func (c Command) callLabel() string {
	text, _, _ := strings.Cut(c.Text, "=")
	words := strings.Fields(strings.ReplaceAll(" "+text, " default/", " "))
	switch {
	case c.Key != "":
		words = []string{c.Key}
	case c.Verb == "Pop" && text != "":
		return "Pop(): " + text
	case len(words) > maxInLabel:
		words = slices.Replace(words, maxInLabel-1, len(words), "…")
	}
	return c.Verb + "(" + strings.Join(words, ", ") + ")"
}
