package hookruntime

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

// FuzzBody checks that no body makes the parsers panic, and that they agree with encoding/json.
func FuzzBody(f *testing.F) {
	secret := corev1.Secret{TypeMeta: metav1.TypeMeta{Kind: "Secret"}, Data: map[string][]byte{"a": []byte("long enough")}}
	list := &corev1.SecretList{TypeMeta: metav1.TypeMeta{Kind: "SecretList"}, Items: []corev1.Secret{secret, secret}}
	for _, seed := range [][]byte{asJSON(testPod()), asProto(testPod()), asJSON(list), asProto(list), asProto(&secret),
		[]byte(` { "a" : [ 1 , "]\"," , {"b":[]} ] , "c":"\\" } `), []byte(`[{"path":"/data","value":{"a":"YQ=="}}]`), []byte(`{"a":"\`), []byte("k8s\x00\x12\xff")} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var secrets secretSet
		secrets.addBody(data)
		secrets.addJSON(data, 0)
		secrets.addValue(data[:len(data)/2])
		secrets.redact(string(data), maxValueBytes)
		describeWrite(apiTarget{}, hook.APIRequest{Method: "POST", Body: data})
		describeResponse(apiTarget{}, "", data)
		countItems(data)

		var members map[string]json.RawMessage
		if json.Unmarshal(data, &members) == nil && members != nil {
			found := map[string][]byte{}
			findJSONMember(data, func(key, value []byte) bool {
				var name string
				must(t, json.Unmarshal(slices.Concat([]byte(`"`), key, []byte(`"`)), &name))
				found[name] = value
				return false
			})
			for name, want := range members {
				if !bytes.Equal(found[name], want) || len(found) != len(members) {
					t.Fatalf("member %q is %s, want %s", name, found[name], want)
				}
			}
		}
		var want, items []json.RawMessage
		if json.Unmarshal(data, &want) == nil {
			eachJSONItem(bytes.TrimSpace(data), func(item []byte) { items = append(items, item) })
			if !slices.EqualFunc(items, want, func(a, b json.RawMessage) bool { return bytes.Equal(a, b) }) {
				t.Fatalf("items %s, want %s", items, want)
			}
		}
	})
}

func TestAResponseGivesOnlyItsControllingOwner(t *testing.T) {
	for controls, want := range map[bool][3]string{true: {"ReplicaSet", "rs", "o"}, false: {}} {
		pod := testPod()
		*pod.OwnerReferences[0].Controller = controls
		for _, body := range [][]byte{asJSON(pod), asProto(pod)} {
			var v objectVersion
			v.readOwner(body)
			if got := [3]string{v.ownerKind, v.ownerName, v.ownerUID}; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	}
}
