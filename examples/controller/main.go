// Command controller is a client-go controller that publishes ConfigMaps to a simulated content
// delivery network. Each value of its -bug flag switches on a common mistake.
package main

import (
	"context"
	"fmt"

	"github.com/informerscope/informerscope/examples/internal/demo"
)

const pages = 8

func main() {
	demo.Example{
		Name:  "controller",
		Bugs:  []string{"stuck-worker", "saturated", "never-forgotten", "slow-handler", "relist-storm"},
		Setup: createPages,
		Step:  editPages,
		Run:   run,
	}.Main()
}

func createPages(ctx context.Context, user *demo.User) error {
	for i := range pages {
		page := fmt.Sprintf(`{metadata: {name: page-%d, labels: {publish: "true"}}, data: {revision: "0"}}`, i)
		if err := user.Create(ctx, "/api/v1/{ns}/configmaps", page); err != nil {
			return err
		}
	}
	return nil
}

// editPages edits half of the pages in each step.
func editPages(ctx context.Context, user *demo.User, step int) error {
	for i := step % 2; i < pages; i += 2 {
		path := fmt.Sprintf("/api/v1/{ns}/configmaps/page-%d", i)
		if err := user.Patch(ctx, "editor", path, fmt.Sprintf(`{"data":{"revision":"%d"}}`, step)); err != nil {
			return err
		}
	}
	return nil
}
