package hookruntime

import (
	"context"
	"net/url"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

// apiTarget is what the URL of a request names.
type apiTarget struct {
	cluster, resource, namespace, name, subresource, selector string
	dryRun                                                    bool
}

// parseTarget returns no resource for other URLs, such as those of discovery.
func parseTarget(u *url.URL) (target apiTarget) {
	parts, group := strings.Split(strings.Trim(u.Path, "/"), "/"), ""
	for target.cluster = u.Host; len(parts) > 0 && parts[0] != "api" && parts[0] != "apis"; parts = parts[1:] {
		target.cluster += "/" + parts[0] // a proxy serves several clusters under prefixes
	}
	if len(parts) > 1 && parts[0] == "apis" {
		group, parts = "."+parts[1], parts[1:]
	}
	if len(parts) < 3 {
		return apiTarget{}
	}
	if parts = parts[2:]; len(parts) > 2 && parts[0] == "namespaces" && parts[2] != "status" && parts[2] != "finalize" {
		target.namespace, parts = shortKey(parts[1]), parts[2:]
	}
	parts = append(parts, "", "")
	target.resource, target.name, target.subresource = shortKey(parts[0]+group), parts[1], shortKey(parts[2])
	query := u.Query()
	target.selector = shortKey(strings.Trim(query.Get("labelSelector")+","+query.Get("fieldSelector"), ","))
	target.dryRun = query.Get("dryRun") != ""
	return target
}

func (r *recorder) Request(ctx context.Context, request hook.APIRequest) func(hook.APIResponse) {
	target := parseTarget(request.URL())
	secret := target.resource == "secrets"
	switch {
	case target.resource == "":
		return nil
	case writeVerbs[request.Method] != 0:
	case target.name == "":
		r.listRequest(target)
		return nil
	case secret:
		return func(response hook.APIResponse) { r.secretResponse(response) }
	default:
		return nil
	}
	sent := describeWrite(target, request)
	if secret && sent.before < verbDelete {
		r.secrets.addBody(request.Body)
	}
	defer r.Adopt(ctx)()
	done := r.sendWrite(target, sent)
	if done.cause == 0 {
		return nil
	}
	return func(response hook.APIResponse) {
		text := r.errorText(response.Err)
		if secret && r.secretResponse(response) {
			text = response.Reason
		}
		var v *objectVersion
		if response.Err == nil && sent.before != verbDeleteCollection {
			v, done.after = describeResponse(target, done.key, response.Body)
		}
		defer r.lock().unlock()
		if v != nil {
			done.key, done.val = v.key, r.objectID(v)
		}
		done.a, done.b = int64(response.Code), r.text(text)
		r.emit(done)
	}
}

// secretResponse remembers what a response about a Secret may reveal. It reports whether that
// includes the error, since validation and admission errors can quote the object.
func (r *recorder) secretResponse(response hook.APIResponse) bool {
	if _, kind := openBody(response.Body); kind == "Secret" {
		r.secrets.addBody(response.Body)
	}
	if response.Err == nil || response.Code == 0 || response.Code == 404 || response.Code == 409 {
		return false
	}
	if response.Code == 403 && strings.Contains(response.Err.Error(), ` is forbidden: User "`) {
		return false // authorization does not look at the object
	}
	r.secrets.add(response.Err.Error())
	return true
}

func (r *recorder) listRequest(target apiTarget) {
	defer r.lock().unlock()
	if i := r.scope().informer; i != nil && i.component.Resource == "" {
		i.learnResource(target)
	}
}

func describeWrite(target apiTarget, request hook.APIRequest) traceEvent {
	e := traceEvent{op: opWriteSend, before: writeVerbs[request.Method], after: bitIf(target.dryRun, writeDryRun)}
	body, _ := openBody(request.Body)
	name := target.name
	if e.before == verbDelete {
		e.after |= bitIf(body.field("dryRun", 5).isSet(), writeDryRun)
		if name == "" {
			e.before = verbDeleteCollection
		}
	} else {
		meta := body.field("metadata", 1)
		e.a = rvNumber(meta.field("resourceVersion", 6).text())
		if name == "" {
			name = meta.field("name", 1).text()
		}
		if name == "" {
			name = meta.field("generateName", 2).text()
			e.after |= bitIf(name != "", writeGenerateName)
		}
	}
	if strings.HasPrefix(request.ContentType, "application/apply-patch") {
		e.before = verbApply
	}
	e.key = objectKey(target.namespace, name)
	return e
}

// sendWrite records the request and returns the start of the event for its response.
func (r *recorder) sendWrite(target apiTarget, e traceEvent) traceEvent {
	defer r.lock().unlock()
	id := [2]string{target.cluster, target.resource}
	if e.part = r.servers[id]; e.part == nil {
		name, _, _ := strings.Cut(target.resource, ".")
		e.part = &tracePart{kind: "server", suffix: "-server", component: &traceComponent{Kind: "resource", Name: name, Resource: target.resource, Cluster: target.cluster}}
		if r.definePart(e.part) {
			r.servers[id] = e.part
		}
	}
	s := r.scope()
	e.cause, e.actor, e.val, e.site = s.seq, s.actor, r.text(target.subresource), r.siteID(r.caller())
	return traceEvent{op: opWriteDone, part: e.part, key: e.key, actor: e.actor, cause: r.emit(e)}
}

func describeResponse(target apiTarget, key string, data []byte) (v *objectVersion, flags int64) {
	body, kind := openBody(data)
	if kind == "Status" {
		return &objectVersion{key: key, uid: body.field("details", 5).field("uid", 6).text()}, 0
	}
	meta := body.field("metadata", 1)
	if name := meta.field("name", 1).text(); target.name == "" && name != "" {
		key = objectKey(target.namespace, name)
	}
	v = &objectVersion{
		key:        key,
		uid:        meta.field("uid", 5).text(),
		rv:         meta.field("resourceVersion", 6).text(),
		generation: rvNumber(string(meta.field("generation", 7).data)),
		deleting:   meta.field("deletionTimestamp", 9).isSet(),
	}
	// A Pod without finalizers still exists during its grace period.
	graceful := v.deleting && rvNumber(string(meta.field("deletionGracePeriodSeconds", 10).data)) > 0
	return v, bitIf(v.deleting && !graceful && !meta.field("finalizers", 14).isSet(), writeFinalized)
}
