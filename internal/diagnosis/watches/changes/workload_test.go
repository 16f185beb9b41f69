package changes

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"time"
)

const kcm = controllerManager

type fields = map[string]any

func checksum(i int) string { return fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, i))) }

// app is a Deployment that uses a ConfigMap and a Secret, with what Kubernetes does for it.
type app struct {
	w                                       *world
	deployment, config, secret, pod, served *thing
	revision                                int
}

func newApp(w *world, name string, owner *thing) *app {
	a := &app{w: w, config: w.create("user", "ConfigMap", name, nil), secret: w.create("user", "Secret", name, nil), served: w.create(kcm, "Endpoints", name, nil)}
	a.config.set("user", "data.mode", "first")
	a.secret.set("user", "data.password", "first")
	a.deployment = w.create("user", "Deployment.apps", name, owner)
	a.roll("user", "spec.template.metadata.annotations", fields{"sum": checksum(-1), "at": w.now, "nonce": "aB3dE", "n": "1"},
		"spec.template.spec.volumes", []any{fields{"name": "v", "configMap": fields{"name": name}}},
		"spec.template.spec.containers", []any{fields{"name": "app", "image": "app:0", "envFrom": []any{fields{"secretRef": fields{"name": name}}}}})
	w.wait(time.Minute)
	return a
}

// roll changes the Deployment, and replaces its Pod.
func (a *app) roll(writer string, pairs ...any) {
	a.deployment.set(writer, pairs...)
	a.revision++
	set := a.w.create(kcm, "ReplicaSet.apps", fmt.Sprint(a.deployment.GetName(), "-", a.revision), a.deployment)
	old := a.pod
	a.pod = a.w.create(kcm, "Pod", set.GetName()+"-1", set)
	a.served.set(kcm, "subsets", []any{fields{"targetRef": fields{"name": a.pod.GetName()}}})
	if old != nil {
		old.send(TypeDeleted)
	}
}

// annotate sets an annotation of the Pod template.
func (a *app) annotate(writer, key string, value any) {
	a.roll(writer, "spec.template.metadata.annotations."+key, value)
}

func (a *app) restart(writer string) {
	a.roll(writer, "spec.template.metadata.annotations", fields{"kubectl.kubernetes.io/restartedAt": a.w.now})
}

// links returns one line for each link of the first finding, and one with the kinds of its symptoms.
func (w *world) links() string {
	f, lines := w.Findings()[0], []string{}
	for _, l := range f.Cascade {
		said := Words{Lang: "en"}.Link(l)
		lines = append(lines, strings.Join([]string{said.Writer, strings.TrimSpace(said.Kind + " " + said.Name), said.Change, said.Relation, said.Evidence}, "|"))
		if chinese := fmt.Sprint(Words{Lang: "zh"}.Link(l)); strings.Contains(chinese, "changes.") || len(l.Times) == 0 || len(l.Times) > maxTimes {
			w.tb.Errorf("the link %s has %d times", chinese, len(l.Times))
		}
	}
	var symptoms []string
	for _, s := range f.Symptoms {
		symptoms = append(symptoms, fmt.Sprint(s.Severity, " ", s.Kind, " ", s.Object.Kind))
	}
	return strings.Join(append(lines, "symptoms: "+strings.Join(symptoms, ", ")), "\n")
}
