package analyze

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
)

const stuckList = `apiVersion: v1
kind: List
items:
- {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web, namespace: shop, uid: u1}, spec: {replicas: 1}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web-x, namespace: shop, uid: u2, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u1}]}
  status: {containerStatuses: [{name: app, state: {waiting: {reason: ErrImagePull}}}]}
`

func TestWhyFollowsTheObjectsOfAList(t *testing.T) {
	if code, out, errs := run(t, stuckList, "why", "-", "rs/web"); code != 0 || !strings.Contains(out, "Look first at Pod shop/web-x") || !strings.Contains(out, "ErrImagePull") {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
	_, out, _ := run(t, stuckList, "why", "-", "rs/web", "--json")
	var got struct {
		Object struct{ Name string }
		State  blocking.Story
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil || got.Object.Name != "web" || len(got.State.Blocking) != 1 || got.State.Blocking[0].UID != "u2" {
		t.Errorf("%v in\n%s", err, out)
	}
}

func TestWhyWithAContextDoesNotMentionAFile(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	if got := expectWhy(t, "deploy/web --context typo", 1, "cannot read deploy/web from a cluster"); strings.Contains(got, "no such file or directory,") {
		t.Error(got)
	}
}

func TestWhyWithoutAFileOrAClusterNamesBoth(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	if code, _, errs := run(t, "", "why", "deploy/web"); code != 1 || !strings.Contains(errs, "no such file") || !strings.Contains(errs, "kubeconfig") {
		t.Errorf("exit %d: %s", code, errs)
	}
	if code, _, errs := run(t, stuckList, "why", "-", "rs/web", "--context", "prod"); code != 2 || !strings.Contains(errs, "applies only to a cluster") {
		t.Errorf("exit %d: %s", code, errs)
	}
}
