package feed

import "testing"

func TestInvalidSummaryListsAreFaults(t *testing.T) {
	const list = `{"kind":"PodList","metadata":{"resourceVersion":"9"},"items":[{"metadata":{"namespace":"d","name":"a"},"spec":{"nodeName":"n1"}}]}`
	a, err := Listed(1, 200, []byte(list), "")
	if err != nil || a.RV != "9" || len(a.List) != 1 || a.List[0].Key() != "d/a" || a.List[0].Node != "n1" || a.List[0].Body != "" {
		t.Fatalf("got %+v, %v", a, err)
	}
	invalid := []string{`<html>`, `{"kind":"Status"}`, `{"kind":"PodList","items":[null]}`, `{"kind":"PodList","items":[{}]}`}
	for n := range len(list) {
		invalid = append(invalid, list[:n])
	}
	for _, body := range invalid {
		if a, err := Listed(1, 200, []byte(body), ""); err == nil || a.Fault.Code == 0 || a.List != nil {
			t.Errorf("%s: got %+v, %v; want a fault", body, a, err)
		}
	}
}

func TestCustomObjectsMayReuseFieldNames(t *testing.T) {
	for _, field := range []string{`"spec":{"nodeName":["x"]}`, `"spec":7`, `"code":"x"`, `"message":{}`, `"reason":[]`} {
		object := `{` + field + `,"metadata":{"name":"a"}}`
		if a, _, err := DecodeEvent([]byte(`{"type":"ADDED","object":` + object + `}`)); err != nil || a.Obj.Name != "a" {
			t.Errorf("event with %s: %+v, %v", field, a, err)
		}
	}
}
