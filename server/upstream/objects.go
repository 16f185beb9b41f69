package upstream

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/url"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// List implements hub.Upstream.
func (c *Cluster) List(ctx context.Context, of hub.Collection, from hub.ListFrom) (hub.Page, error) {
	ctx, cancel := context.WithTimeout(ctx, c.listTime)
	defer cancel()
	resource, err := c.complete(ctx, of.Resource)
	if err != nil {
		return hub.Page{}, err
	}
	of.Resource = resource // with its kind, which the items of a list can lack
	if api, ok := c.Describe(resource); ok && api.Verbs != nil && !slices.Contains(api.Verbs, "watch") {
		return hub.Page{}, gate.ErrNotWatchable
	}
	q := url.Values{}
	set(q, "resourceVersion", from.RV)
	if from.Exact {
		q.Set("resourceVersionMatch", "Exact")
	}
	if from.Limit > 0 {
		q.Set("limit", strconv.FormatInt(from.Limit, 10))
	}
	set(q, "continue", from.Continue)
	page := hub.Page{Form: c.form(resource)}
	err = c.read(ctx, target(of), q.Encode(), c.accept(true), func(dec *json.Decoder) error { return c.decodeList(dec, of, from, &page) })
	if err != nil {
		return hub.Page{}, err
	}
	if _, err := strconv.ParseUint(page.RV, 10, 64); err != nil {
		return hub.Page{}, c.failed(ctx, gate.ErrNotKubernetes, err)
	}
	return page, nil
}

// parse makes an object of what came. Of metadata alone nothing else is kept, whatever the cluster sent: what stands
// between may pass over what was asked for.
func (c *Cluster) parse(of hub.Collection, raw []byte) (*hub.Object, error) {
	event, err := c.parseEvent(of, "", raw)
	return event.Object, err
}

func (c *Cluster) parseEvent(of hub.Collection, eventType string, raw []byte) (hub.Event, error) {
	if !c.metadataOnly {
		return of.ParseEvent(eventType, raw)
	}
	var only struct {
		Metadata json.RawMessage `json:"metadata"`
	}
	err := json.Unmarshal(raw, &only)
	if err == nil {
		raw, err = json.Marshal(only)
	}
	if err != nil {
		return hub.Event{}, err
	}
	return of.ParseEvent(eventType, raw)
}

func set(q url.Values, name, value string) {
	if value != "" {
		q.Set(name, value)
	}
}

// Identity implements hub.Upstream: the namespace kube-system is made with the cluster, and never again.
func (c *Cluster) Identity(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.listTime)
	defer cancel()
	var ns struct {
		Metadata struct {
			UID string `json:"uid"`
		} `json:"metadata"`
	}
	err := c.read(ctx, "/api/v1/namespaces/kube-system", "", "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json",
		func(dec *json.Decoder) error { return dec.Decode(&ns) })
	return ns.Metadata.UID, err
}

// form is what the cluster calls the objects of r.
func (c *Cluster) form(r gate.Resource) hub.Form {
	if c.metadataOnly {
		return hub.Form{Kind: "PartialObjectMetadata", APIVersion: "meta.k8s.io/v1", Named: true}
	}
	return hub.Form{Kind: r.Kind, APIVersion: r.APIVersion(), Named: !slices.Contains(gate.BuiltIn, r)}
}

// read reads a whole answer: one that breaks off is an error, however politely it was broken off.
func (c *Cluster) read(ctx context.Context, path, query, accept string, decode func(*json.Decoder) error) error {
	resp, err := c.get(ctx, path, query, accept)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	dec := json.NewDecoder(resp.Body)
	err = decode(dec)
	if err == nil {
		// Reading on to the end shows a body that is longer, or cut short, and lets the connection be used again.
		if _, more := dec.Token(); !errors.Is(more, io.EOF) {
			err = errors.New("the response is truncated or has data after the JSON value")
		}
	}
	var shape *json.UnmarshalTypeError
	switch {
	case err == nil:
		return nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return c.failed(ctx, gate.ErrSlow, err)
	case errors.As(err, &shape), errors.Is(err, errNotAList):
		return c.failed(ctx, gate.ErrNotKubernetes, err)
	}
	return c.failed(ctx, gate.ErrIncomplete, err)
}
