package gocode

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// selector returns the Go selector for a path, and the quoted key if the field is a map entry.
func selector(variable, path string) (field, key string) {
	section, name, nested := strings.Cut(path, ".")
	field = variable + "." + exported(section)
	switch {
	case !nested:
		return field, ""
	case section == "spec" || section == "status":
		return field + "." + exported(name), ""
	}
	return field, strconv.Quote(name)
}

// conversions returns the code around a read and a write of a field whose Go type is not the script's.
func conversions(kind, path string) (read, write string) {
	switch kind + " " + path {
	case "Pod status.phase":
		return "string(%)", "corev1.PodPhase(%)"
	case "Deployment spec.replicas", "ReplicaSet spec.replicas", "StatefulSet spec.replicas":
		return "int(ptr.Deref(%, 0))", "ptr.To(int32(%))"
	case "Deployment status.readyReplicas", "ReplicaSet status.readyReplicas", "StatefulSet status.readyReplicas":
		return "int(%)", "int32(%)"
	case "Deployment status.observedGeneration", "ReplicaSet status.observedGeneration", "StatefulSet status.observedGeneration", kind + " generation":
		return "int(%)", "int64(%)"
	}
	if kind == "Secret" && strings.HasPrefix(path, "data.") {
		return "string(%)", "%"
	}
	return "%", "%"
}

func get(variable, kind, path string) string {
	field, key := selector(variable, path)
	if key != "" {
		field += "[" + key + "]"
	}
	read, _ := conversions(kind, path)
	return strings.Replace(read, "%", field, 1)
}

func (g *generator) set(variable, kind, path string, x *script.Expr) {
	field, key := selector(variable, path)
	if key != "" {
		g.print("%s = withKey(%s, %s, %s)", field, field, key, expr(x))
		return
	}
	_, write := conversions(kind, path)
	g.print("%s = %s", field, strings.Replace(write, "%", expr(x), 1))
}

func compare(a, op, b string, t script.Type) string {
	if t == script.Time {
		return strings.TrimRight(op, "=") + a + ".Time.Equal(" + b + ".Time)"
	}
	return a + " " + op + " " + b
}

// operand prints x, in parentheses if it binds less tightly than least.
func operand(x *script.Expr, least int) string {
	op := x.Op
	switch {
	case op == "expecting", op == "err", op == "!" && x.X.Op == "err":
		op = "==" // printed as comparisons
	}
	if n := script.Precedence(op); n > 0 && n < least {
		return "(" + expr(x) + ")"
	}
	return expr(x)
}

func expr(x *script.Expr) string {
	switch x.Op {
	case "literal":
		switch x.Type {
		case script.String:
			return strconv.Quote(x.Text)
		case script.Time:
			return "metav1.MicroTime{}"
		}
		return x.Type.Format(x.Text)
	case "field":
		return get(x.Var, x.Kind, x.Text)
	case "len":
		return "len(" + x.Var + ".Items)"
	case "deleting":
		return "!" + x.Var + ".DeletionTimestamp.IsZero()"
	case "hasFinalizer":
		return "controllerutil.ContainsFinalizer(" + x.Var + ", " + strconv.Quote(x.Text) + ")"
	case "name":
		return "req.Name"
	case "i", "attempt":
		return x.Op
	case "now":
		return "metav1.NowMicro()"
	case "nowSeconds":
		return "metav1.NewMicroTime(time.Now().Truncate(time.Second))"
	case "expecting":
		return "r.creates.get(req.NamespacedName)+r.deletes.get(req.NamespacedName) > 0"
	case "err":
		return "err != nil"
	case "NotFound", "Conflict", "AlreadyExists", "Forbidden":
		return "apierrors.Is" + x.Op + "(err)"
	case "string":
		if x.X.Type == script.Time {
			return expr(x.X) + ".Format(metav1.RFC3339Micro)"
		}
		return "fmt.Sprint(" + expr(x.X) + ")"
	case "!":
		if x.X.Op == "err" {
			return "err == nil"
		}
		return strings.TrimPrefix("!"+operand(x.X, script.Precedence("+")), "!!")
	}
	n := script.Precedence(x.Op)
	return compare(operand(x.X, n), x.Op, operand(x.Y, n+1), x.X.Type)
}

func duration(d time.Duration) string { return strings.TrimPrefix(quantity.GoExpression(d), "1 * ") }
