package live

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/ownership"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file finds the chains of the resource menu.

// ownersWhat identifies the request for the server's graph of owners.
const ownersWhat = "owners"

// findOwners asks the server again, because a custom resource may have got its first children.
type findOwners struct{}

func (findOwners) apply(l *Live) {
	l.quiet = true
	if l.access.isSettled() {
		l.askForOwners()
	}
}

// askForOwners requests the graph of owners, unless the built-in chains cover everything that is served.
func (l *Live) askForOwners() {
	isUnusual := func(r Resource) bool {
		return builtInKinds[r.String()] == "" && !slices.Contains([]string{"nodes", "namespaces", "services"}, r.String())
	}
	if len(l.Info.Resources) < 2 || !slices.ContainsFunc(l.Info.Resources, isUnusual) {
		return
	}
	l.emit(effect.Get{Run: l.life, What: ownersWhat, URL: strings.TrimSuffix("informerscope/v1/owners/"+l.Res.Namespace, "/")})
}

// gotOwners keeps a chain for each served resource that owns others, and has no built-in chain.
func (l *Live) gotOwners(m effect.Got) {
	var graph ownership.Graph
	if m.Code != 200 || json.Unmarshal(m.Body, &graph) != nil {
		return // the menu works without these choices
	}
	var found []string
	for _, r := range l.Info.Resources {
		chain := graph.Chain(r.String(), running.MaxChain)
		if len(chain) > 1 && builtInKinds[r.String()] == "" {
			found = append(found, strings.Join(chain, ","))
		}
	}
	l.quiet = slices.Equal(found, l.foundChains)
	l.foundChains = found
}

// menuChain is a choice of the resource menu that has several kinds.
type menuChain struct{ name, resources string }

// menuChains returns the chains that the menu offers: those of custom resources, and then the built-in ones.
func (l *Live) menuChains() (offered []menuChain) {
	for _, resources := range l.foundChains {
		if kinds, problem := l.parseKinds(resources); problem == nil {
			offered = append(offered, menuChain{l.t("menu.owner", "kinds", l.distinctName(kinds[0])), resources})
		}
	}
	for _, chain := range chains {
		kinds, _ := l.parseKinds(chain.resources)
		// A cluster's chain says how to serve a missing kind. A replay cannot serve more than its file has.
		if l.servesAll(kinds) || l.isServed(kinds[0]) && l.Info.Source != "replay" {
			offered = append(offered, menuChain{l.t(chain.message), chain.resources})
		}
	}
	return offered
}
