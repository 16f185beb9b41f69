package loop

import "testing"

func TestAShortenedFieldIsStillThatField(t *testing.T) {
	for note, want := range map[string]string{
		"spec.updateStrategy.rollingUpdate.partition: 2": "partition: 2",
		"status.updateRevision: 6956876d89abcdef":        "updateRevision: 6956876d89abcdef",
		"spec.config: checkout-service-settings":         "config: checkout-service-settings",
		`spec.template.data["tls.crt"]: v2`:              `data["tls.crt"]: v2`,
		"finalizers: example.com/cleanup":                "finalizers: cleanup",
		"status.observedGeneration: 1":                   "observedGen.: 1",
	} {
		if got := fitField(note, 125); got != want {
			t.Errorf("%s became %q, want %q", note, got, want)
		}
	}
}
