package loop

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strconv"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// server answers the real client's requests in memory, from its own apiserver.Server.
type server struct {
	apiserver.Server
	forbidden map[string]bool // "list Secret"
	events    []apiserver.Event
}

func (s *server) publish(r apiserver.Response) apiserver.Response {
	s.events = append(s.events, r.Events...)
	return r
}

func (s *server) list(kind string, selector labelselector.Selector) *unstructured.UnstructuredList {
	list := newList(kind)
	list.SetResourceVersion(strconv.FormatInt(s.RV(), 10))
	for _, o := range s.List(kind, selector) {
		list.Items = append(list.Items, *toReal(o))
	}
	return list
}

var requestVerbs = map[string]string{"GET": "get", "POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}

// serve handles a request for a path whose last segments are name and subresource.
func (s *server) serve(req *http.Request, kind, name, subresource string) *http.Response {
	var body []byte
	if req.Body != nil {
		body = must(io.ReadAll(req.Body))
	}
	verb, stored, update := requestVerbs[req.Method], s.Get(kind, name), s.Update
	if verb == "get" && name == "" {
		verb = "list"
	}
	if subresource == "status" {
		update = s.UpdateStatus
	}
	r := apiserver.Response{Code: 200, Object: stored}
	switch {
	case s.forbidden[verb+" "+kind]:
		r = apiserver.Response{Code: 403, Reason: "Forbidden"}
	case verb == "list":
		return respond(200, s.list(kind, nil))
	case verb == "create":
		o := decode(body)
		r = apiserver.Response{Code: 422, Reason: apiserver.Invalid}
		if len(validation.NameIsDNSSubdomain(o.Name+o.GenerateName, o.Name == "")) == 0 {
			r = s.Create(o)
		}
	case verb == "update":
		r = update(decode(body))
	case req.Header.Get("Content-Type") == "application/apply-patch+yaml":
		query := req.URL.Query()
		r = s.Apply(decode(body), query.Get("fieldManager"), query.Get("force") == "true")
	case stored == nil:
		r = apiserver.Response{Code: 404, Reason: apiserver.NotFound}
	case verb == "patch":
		r = update(decode(must(jsonpatch.MergePatch(must(json.Marshal(toReal(stored))), body))))
	case verb == "delete":
		r = s.Delete(kind, name)
	}
	if s.publish(r).OK() {
		return respond(r.Code, toReal(r.Object))
	}
	return respond(r.Code, metav1.Status{
		TypeMeta: metav1.TypeMeta{Kind: "Status", APIVersion: "v1"},
		Status:   metav1.StatusFailure, Code: int32(r.Code), Reason: metav1.StatusReason(r.Reason),
	})
}

// transport serves the resources in kinds, which maps plurals to kinds. It opens no connection.
func (s *server) transport(kinds map[string]string) roundTripper {
	return func(req *http.Request) (*http.Response, error) {
		if err := req.Context().Err(); err != nil {
			return nil, err
		}
		_, path, _ := strings.Cut(req.URL.Path, "/v1/")
		parts := strings.Split(path+"//", "/")
		return s.serve(req, kinds[parts[0]], parts[1], parts[2]), nil
	}
}

func decode(body []byte) *apiserver.Object {
	u := &object{}
	check(u.UnmarshalJSON(body))
	return toSimulated(u)
}

func respond(code int, body any) *http.Response {
	return &http.Response{
		StatusCode: code,
		Header:     http.Header{"Content-Type": {"application/json"}},
		Body:       io.NopCloser(bytes.NewReader(must(json.Marshal(body)))),
	}
}
