package upstream

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

func TestInfoHasTheAPIServersTime(t *testing.T) {
	date := time.Date(2020, 1, 2, 3, 4, 5, 0, time.UTC)
	c, _ := cluster(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Date", date.Format(http.TimeFormat))
		answer(w, http.StatusOK, `{"gitVersion":"v1.37.2"}`)
	}, Options{})
	if got := c.Info(t.Context()).ClusterTime; !got.Truncate(time.Hour).Equal(date.Truncate(time.Hour)) {
		t.Errorf("the cluster's time is %v, want %v", got, date)
	}
}

func TestLocalFlagsWorkInAnotherTerminal(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	for _, c := range []struct {
		options  Options
		variable string
		want     []string
	}{
		{Options{}, "", nil},
		{Options{Kubeconfig: "a"}, "b", []string{"--kubeconfig", filepath.Join(dir, "a")}},
		{Options{}, "b", []string{"--kubeconfig", filepath.Join(dir, "b")}},
		{Options{}, "a" + string(os.PathListSeparator) + "b", nil},
		{Options{As: "ann", AsGroups: []string{"dev"}}, "", []string{"--as", "ann", "--as-group", "dev"}},
	} {
		t.Setenv("KUBECONFIG", c.variable)
		if got := localFlags(c.options); !slices.Equal(got, c.want) {
			t.Errorf("%+v with KUBECONFIG=%s: got %q, want %q", c.options, c.variable, got, c.want)
		}
	}
}
