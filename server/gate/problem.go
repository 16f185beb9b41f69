package gate

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Problem is a reason to refuse or to fail a request. A client is told nothing else;
// each becomes a metav1.Status whose cause carries ID and Next.
type Problem struct {
	ID         string              // short and stable, for the page to translate and for people to search
	Code       int                 // HTTP status
	Reason     metav1.StatusReason // what client-go looks at
	Text       string              // what was seen and what was expected
	Next       string              // what to do
	RetryAfter int                 // seconds; 0 says nothing about when to come back
}

// Error is the ID and the text; it makes a *Problem an error that a Source can return.
func (p *Problem) Error() string { return p.ID + ": " + p.Text }

// Is reports whether target is a Problem with the same ID. The texts can differ.
func (p *Problem) Is(target error) bool {
	other, ok := target.(*Problem)
	return ok && p != nil && other != nil && p.ID == other.ID
}

// Refusals of the gate itself.
var (
	ErrURITooLong = &Problem{"URITooLong", http.StatusRequestURITooLong, "RequestURITooLong",
		"the request line is longer than 8 KiB", "use a shorter selector", 0}
	ErrHeadersTooLarge = &Problem{"HeadersTooLarge", http.StatusRequestHeaderFieldsTooLarge, "RequestHeadersTooLarge",
		"the request's headers are larger than 32 KiB", "send fewer or smaller headers", 0}
	ErrHost = &Problem{"HostNotServed", http.StatusMisdirectedRequest, "MisdirectedRequest",
		"the Host header is not allowed", "open the URL that informerscope printed, or start it with --host NAME:PORT", 0}
	ErrBody = &Problem{"BodyRefused", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"requests must not have a body", "send a plain GET", 0}
	ErrTarget = &Problem{"TargetRefused", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"the request target must be a path", "send a path that begins with /", 0}
	ErrMethod = &Problem{"MethodNotAllowed", http.StatusMethodNotAllowed, metav1.StatusReasonMethodNotAllowed,
		"only GET is served", "this server is read-only; use kubectl to change the cluster", 0}
	ErrCrossSite = &Problem{"CrossSite", http.StatusForbidden, metav1.StatusReasonForbidden,
		"cross-site requests for cluster data are not allowed", "open the URL that informerscope printed", 0}
	ErrOrigin = &Problem{"OriginRefused", http.StatusForbidden, metav1.StatusReasonForbidden,
		"the Origin header does not match this server", "open the URL that informerscope printed", 0}
	ErrToken = &Problem{"TokenRefused", http.StatusUnauthorized, metav1.StatusReasonUnauthorized,
		"the token is missing or invalid (kubectl sends no token over plain HTTP: start informerscope with --write-kubeconfig)", "open the URL that informerscope printed: it ends in #token=…", 0}
	ErrPath = &Problem{"PathRefused", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"the path has an empty or dot segment, an invalid character, or an escape outside the object's name", "use a Kubernetes API path such as /api/v1/namespaces/default/pods", 0}
	ErrNotServed = &Problem{"NotServed", http.StatusForbidden, metav1.StatusReasonForbidden,
		"this path is not served; the proxy supports get, list and watch, without subresources", "see /informerscope/v1/info for the available resources", 0}
	ErrNoFile = &Problem{"NoSuchFile", http.StatusNotFound, metav1.StatusReasonNotFound,
		"file not found", "open / for the web app", 0}
	ErrNoClass = &Problem{"NoClass", http.StatusNotFound, metav1.StatusReasonNotFound,
		"this server is not hosting a class", "start informerscope serve with --class", 0}
	ErrResource = &Problem{"ResourceNotAllowed", http.StatusForbidden, metav1.StatusReasonForbidden,
		"this resource is not served", "see /informerscope/v1/info for the available resources, or start the server with --resources", 0}
	ErrParameter = &Problem{"ParameterRefused", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"a query parameter is unknown, repeated, or not supported on this path", "use the list and watch parameters of the Kubernetes API", 0}
	ErrParameterValue = &Problem{"ParameterInvalid", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"a query parameter's value is not valid", "use decimal numbers, true or false, and kubectl's selector syntax", 0}
	ErrFieldSelector = &Problem{"FieldSelectorUnsupported", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"the field selector uses a field that is not supported for this resource", "select by metadata.name or metadata.namespace, or use a label selector", 0}
	ErrCombination = &Problem{"ParametersContradict", http.StatusUnprocessableEntity, metav1.StatusReasonInvalid,
		"invalid combination of resourceVersion, resourceVersionMatch and sendInitialEvents", "sendInitialEvents needs watch and resourceVersionMatch=NotOlderThan; resourceVersionMatch needs a resourceVersion", 0}
	ErrAccept = &Problem{"NotAcceptable", http.StatusNotAcceptable, metav1.StatusReasonNotAcceptable,
		"only application/json is served", "send Accept: application/json", 0}
	ErrUpgrade = &Problem{"UpgradeRefused", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"invalid upgrade request; only watches and classes accept a WebSocket handshake", "add watch=true, and offer a second subprotocol in addition to the bearer token", 0}
	ErrTooManyStreams = &Problem{"TooManyStreams", http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests,
		"too many watches are open on this server", "close a tab, or retry later", 1}
	ErrTooManyLists = &Problem{"TooManyLists", http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests,
		"too many concurrent list requests", "retry in a second", 1}
	ErrStopping = &Problem{"Stopping", http.StatusServiceUnavailable, metav1.StatusReasonServiceUnavailable,
		"the server is stopping", "start informerscope again", 1}
	ErrInternal = &Problem{"Internal", http.StatusInternalServerError, metav1.StatusReasonInternalError,
		"internal server error", "check informerscope's log", 0}
)

// What a Source can answer.
var (
	ErrNotFound = &Problem{"NotFound", http.StatusNotFound, metav1.StatusReasonNotFound,
		"the object or resource was not found", "check the name; for a custom resource, check that its CRD is installed", 0}
	ErrNamespace = &Problem{"NamespaceNotAllowed", http.StatusForbidden, metav1.StatusReasonForbidden,
		"the request must name one of the served namespaces", "choose a namespace listed in --only-namespaces", 0}
	ErrNotWatchable = &Problem{"UpstreamNotWatchable", http.StatusMethodNotAllowed, metav1.StatusReasonMethodNotAllowed,
		"this resource cannot be watched", "choose a resource from kubectl api-resources --verbs=list,watch", 0}
	ErrExpired = &Problem{"Expired", http.StatusGone, metav1.StatusReasonExpired,
		"the resourceVersion is too old or unknown", "list again and watch from the list's resourceVersion", 0}
	ErrTooLarge = &Problem{string(metav1.CauseTypeResourceVersionTooLarge), http.StatusGatewayTimeout, metav1.StatusReasonTimeout,
		"the resourceVersion is newer than the cache", "try again in a second, or list without a resourceVersion", 1}
	ErrInvalid = &Problem{"UpstreamInvalid", http.StatusUnprocessableEntity, metav1.StatusReasonInvalid,
		"the API server rejected these parameters", "use the list and watch parameters of the Kubernetes API", 0}
	ErrBadRequest = &Problem{"UpstreamBadRequest", http.StatusBadRequest, metav1.StatusReasonBadRequest,
		"the API server rejected this request", "check the selectors", 0}
	ErrForbidden = &Problem{"UpstreamForbidden", http.StatusForbidden, metav1.StatusReasonForbidden,
		"the kubeconfig's user is not allowed to read this resource in this scope", "request get, list and watch permissions, or choose another namespace", 0}
	ErrCredentials = &Problem{"UpstreamCredentials", http.StatusBadGateway, "UpstreamCredentials",
		"the API server rejected the kubeconfig's credentials", "log in to the cluster again, or correct the context's user in the kubeconfig; no restart is needed", 5}
	ErrThrottled = &Problem{"UpstreamThrottled", http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests,
		"the API server is throttling requests", "wait and retry", 5}
	ErrUnreachable = &Problem{"UpstreamUnreachable", http.StatusServiceUnavailable, metav1.StatusReasonServiceUnavailable,
		"the API server is unreachable", "check the API server and your network connection; no restart is needed", 1}
	ErrGroupUnavailable = &Problem{"UpstreamGroupUnavailable", http.StatusServiceUnavailable, metav1.StatusReasonServiceUnavailable,
		"the resource's API group is unavailable", "check with kubectl get apiservices", 5}
	ErrSlow = &Problem{"UpstreamSlow", http.StatusGatewayTimeout, metav1.StatusReasonTimeout,
		"the API server did not respond within a minute", "retry, or start informerscope with --only-namespaces or --metadata-only to fetch less data", 5}
	ErrTLS = &Problem{"UpstreamTLS", http.StatusBadGateway, "UpstreamTLS",
		"the API server's TLS certificate could not be verified", "renew the certificate, or update the kubeconfig's certificate authority and restart informerscope", 5}
	ErrNotKubernetes = &Problem{"UpstreamNotKubernetes", http.StatusBadGateway, "UpstreamNotKubernetes",
		"the server in the kubeconfig did not return a Kubernetes API response", "check the server's URL in the kubeconfig, and log in if your network has a login portal", 5}
	ErrIncomplete = &Problem{"UpstreamIncomplete", http.StatusBadGateway, "UpstreamIncomplete",
		"the API server's response was truncated", "try again", 1}
	ErrUpstream = &Problem{"UpstreamFailed", http.StatusBadGateway, "UpstreamFailed",
		"the API server returned an error", "try again; the reason is in informerscope's log", 1}
)

// seen is p with what was seen in place of its text.
func (p *Problem) seen(format string, args ...any) *Problem {
	q := *p
	q.Text = fmt.Sprintf(format, args...)
	return &q
}

// quoted is a stranger's text as an answer may hold it: short and escaped.
func quoted(s string) string {
	if len(s) > 60 {
		return strconv.QuoteToASCII(s[:60]) + "…"
	}
	return strconv.QuoteToASCII(s)
}

// Status is what clients are told of p. resource and name may be empty.
func (p *Problem) Status(resource, name string) metav1.Status {
	return metav1.Status{
		TypeMeta: metav1.TypeMeta{Kind: "Status", APIVersion: "v1"},
		Status:   metav1.StatusFailure,
		Message:  p.Text,
		Reason:   p.Reason,
		Code:     int32(p.Code),
		Details: &metav1.StatusDetails{
			Name: name, Kind: resource, RetryAfterSeconds: int32(p.RetryAfter),
			Causes: []metav1.StatusCause{{Type: metav1.CauseType(p.ID), Message: p.Next}},
		},
	}
}

// JSON is p's Status as an answer has it.
func (p *Problem) JSON(resource string) []byte {
	body, err := json.Marshal(p.Status(resource, ""))
	if err != nil {
		panic(fmt.Sprintf("gate: a Status always encodes: %v", err))
	}
	return body
}

// ErrorLine is the ERROR event that ends a watch because of p.
func (p *Problem) ErrorLine(resource string) []byte {
	return append(append([]byte(`{"type":"ERROR","object":`), p.JSON(resource)...), "}\n"...)
}

func (p *Problem) write(w http.ResponseWriter, resource, name string) {
	body, err := json.Marshal(p.Status(resource, name))
	if err != nil {
		panic(fmt.Sprintf("gate: a Status always encodes: %v", err))
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	switch {
	case p == ErrMethod && h.Get("Allow") == "":
		h.Set("Allow", http.MethodGet)
	case p == ErrToken:
		h.Set("WWW-Authenticate", `Bearer realm="informerscope"`)
	}
	if p.RetryAfter > 0 {
		h.Set("Retry-After", strconv.Itoa(p.RetryAfter))
	}
	w.WriteHeader(p.Code)
	_, _ = w.Write(append(body, '\n')) // a client that has gone is no news
}
