package script

import (
	"slices"
	"strconv"
	"strings"
)

// ErrorTests are the operands that test the error of the last try.
var ErrorTests = []string{"err", "NotFound", "Conflict", "AlreadyExists", "Forbidden"}

// Operands are the built-in values and functions.
var Operands = append([]string{"name", "len", "deleting", "hasFinalizer", "expecting", "attempt", "now", "nowSeconds", "i", "true", "false"}, ErrorTests...)

const maxNumber = 1_000_000_000

// Precedence returns how tightly a binary operator binds, or 0 for any other op.
func Precedence(op string) int {
	switch op {
	case "||":
		return 1
	case "&&":
		return 2
	case "==", "!=", "<", "<=", ">", ">=":
		return 3
	case "+", "-":
		return 4
	}
	return 0
}

func text(x *Expr) *Expr {
	if x.Type == String {
		return x
	}
	return &Expr{Op: "string", Type: String, X: x}
}

// typed reads an expression of type t. Any value converts to a string.
func (p *parser) typed(t Type, what string) *Expr {
	x := p.binary(1)
	switch {
	case p.peek() == "=":
		p.expected("== to compare values")
	case t == String:
		return text(x)
	case x.Type != t:
		p.fail("%s must have the type %s, not %s%s", what, t, x.Type, typeHint(x, t))
	}
	return x
}

func typeHint(x *Expr, want Type) string {
	if x.Op == "field" && x.Type == String && x.Text[0] == 's' {
		return ": if the field is not a string, declare it as " + x.Text + ":" + string(want)
	}
	return ""
}

func (p *parser) binary(least int) *Expr {
	x := p.operand()
	for Precedence(p.peek()) >= least {
		op := p.take()
		y := p.binary(Precedence(op) + 1)
		operands, result := Int, Bool
		switch {
		case op == "&&" || op == "||":
			operands = Bool
		case op == "==" || op == "!=":
			if operands = x.Type; x.Type == Time && y.Op == "literal" && y.Text == "" {
				y.Type = Time
			}
		case op == "+" && (x.Type == String || y.Type == String):
			x, y, operands, result = text(x), text(y), String, String
		case op == "+" || op == "-":
			result = Int
		}
		if x.Type != operands || y.Type != operands {
			hint := ""
			if x.Type != y.Type {
				hint = typeHint(x, y.Type) + typeHint(y, x.Type)
			}
			p.fail("%s cannot combine %s and %s%s", op, x.Type, y.Type, hint)
		}
		x = &Expr{Op: op, Type: result, X: x, Y: y}
	}
	return x
}

func (p *parser) operand() *Expr {
	switch token := p.peek(); {
	case p.accept("("):
		x := p.binary(1)
		p.want(")")
		return x
	case p.accept("!"):
		x := p.operand()
		if x.Type != Bool {
			p.fail("! needs a condition, not a value of type %s", x.Type)
		}
		return &Expr{Op: "!", Type: Bool, X: x}
	case strings.HasPrefix(token, `"`):
		value, _ := strconv.Unquote(p.take()) // peek has checked it
		if strings.ContainsFunc(value, func(r rune) bool { return !strconv.IsPrint(r) }) {
			p.fail("%s contains a character that cannot be printed: remove it", token)
		}
		return &Expr{Op: "literal", Type: String, Text: value}
	case token != "" && strings.Contains(digits+"-", token[:1]):
		return &Expr{Op: "literal", Type: Int, Text: FromInt(p.number(-maxNumber, maxNumber))}
	}
	word := p.word("a value")
	if name, path, ok := strings.Cut(word, "."); ok {
		k := p.lookup(name, false)
		f, err := k.Field(path)
		if err != nil && strings.Contains(path, "-") {
			p.fail("%v; to subtract, put spaces around -", err)
		}
		p.check(err)
		return &Expr{Op: "field", Type: f.Type, Var: name, Kind: k.Name, Text: f.Path}
	}
	return p.builtin(word)
}

func (p *parser) builtin(word string) *Expr {
	x := &Expr{Op: word, Type: Bool}
	switch word {
	case "true", "false":
		x.Op, x.Text = "literal", FromBool(word == "true")
	case "name":
		x.Type = String
	case "now", "nowSeconds":
		x.Type = Time
	case "i", "attempt":
		if x.Type = Int; word == "i" && p.loops == 0 {
			p.fail("i has a value only inside repeat or for")
		}
	case "len", "deleting", "hasFinalizer":
		p.want("(")
		if x.Var, x.Kind = p.variable(word == "len"); word == "len" {
			x.Type = Int
		} else if word == "hasFinalizer" {
			p.want(",")
			x.Text = p.quoted("example.com/cleanup")
		}
		p.want(")")
	case "expecting":
	default:
		if !slices.Contains(ErrorTests, word) {
			p.unknown("value", word, append([]string{"a string in double quotes", "a number", "VARIABLE.FIELD"}, Operands...))
		}
		p.needsTry(word)
		if op := p.peek(); word == "err" && (p.accept("!=") || p.accept("==")) {
			if p.want("nil"); op == "==" {
				return &Expr{Op: "!", Type: Bool, X: x}
			}
		}
	}
	return x
}

// Eval returns the value of x. It calls leaf for each operand that is not a literal.
func (x *Expr) Eval(leaf func(*Expr) string) string {
	if x.Op == "literal" {
		return x.Text
	}
	if x.X == nil {
		return leaf(x)
	}
	a := x.X.Eval(leaf)
	switch x.Op {
	case "string":
		return x.X.Type.Format(a)
	case "!":
		return FromBool(a == "")
	case "&&":
		return FromBool(a != "" && x.Y.Eval(leaf) != "")
	case "||":
		return FromBool(a != "" || x.Y.Eval(leaf) != "")
	}
	b := x.Y.Eval(leaf)
	switch x.Op {
	case "==":
		return FromBool(a == b)
	case "!=":
		return FromBool(a != b)
	case "<":
		return FromBool(ToInt(a) < ToInt(b))
	case "<=":
		return FromBool(ToInt(a) <= ToInt(b))
	case ">":
		return FromBool(ToInt(a) > ToInt(b))
	case ">=":
		return FromBool(ToInt(a) >= ToInt(b))
	case "-":
		return FromInt(ToInt(a) - ToInt(b))
	}
	if x.Type == String {
		return a + b
	}
	return FromInt(ToInt(a) + ToInt(b))
}
