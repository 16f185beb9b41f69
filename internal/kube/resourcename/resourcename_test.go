package resourcename

import "testing"

func TestVersionsOfCustomResources(t *testing.T) {
	for name, want := range map[string]string{
		"resources.azure.com/v1api20200601/resourcegroups": "resourcegroups.v1api20200601.resources.azure.com",
		"example.com/stable/widgets":                       "widgets.stable.example.com",
		"v1/pods":                                          "pods.v1.",
		"pod/web":                                          "",
	} {
		if got, _ := Normalize(name); got != want {
			t.Errorf("Normalize(%q) = %q, want %q", name, got, want)
		}
	}
	for name, want := range map[string]bool{"v1api20200601storage": true, "v1beta20210501": true, "v2": true, "velero": false} {
		if Version.MatchString(name) != want {
			t.Errorf("Version matches %q: %t", name, !want)
		}
	}
}
