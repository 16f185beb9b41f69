package instrument

import "strings"

const (
	addEntry   = "priorityqueue.AddWithOpts|priorityqueue.lockedAddWithOpts"
	addRequest = "var hookCall any; if w.hooks != nil { keys := make([]any, len(items)); for i := range items { keys[i] = items[i] }; " +
		"hookCall = w.hooks.AddWithOpts(keys, o.After, o.RateLimited, o.Priority) }"
	doWatch        = "TypedBuilder.doWatch"
	consistentRead = "consistentClient.Get|consistentClient.List"
	sawWrite       = "if hookSaw != nil { hookSaw(); hookSaw = nil }"
	adoptContext   = "if hook.Active != nil { defer hook.Active.Adopt(ctx)() }"
)

func onSource(receiver string) string {
	return `if h := hook.Active; h != nil { defer h.Source(h.FindQueue("", queue), ` + receiver + ".Handler, " + receiver + ".Predicates)(); h.Registering(" + receiver + ") }"
}

func onController(state, fields string) string {
	return onStep("Controller", state, "Of: c, Name: c.Name, "+fields)
}

// onFake records methods of the fake client, with some more fields of hookArguments.
func onFake(methods, httpMethod, fields string) rule {
	client := "c"
	if strings.HasPrefix(methods, "fakeSubResourceClient.") {
		client, fields = "sw.client", "subresource: sw.subResource, "+fields
	}
	arguments := `hookArguments{method: "` + httpMethod + `", object: obj, options: opts, ` + fields + "}"
	return rule{in: methods, optional: true, wrap: "return " + client + ".hookCall(ctx, " + arguments + ", func(ctx context.Context) error { $0 })"}
}

// ControllerRuntime describes the hooks in sigs.k8s.io/controller-runtime.
var ControllerRuntime = &Library{Module: "sigs.k8s.io/controller-runtime", Package: "pkg/internal/controller", Oldest: 19, Newest: 25, files: []file{
	{path: "pkg/internal/controller/controller.go", rules: []rule{
		{in: "Controller.*", at: "c.Queue =", after: on("hook.Active", "FindQueue(c.Name, c.Queue)")},
		{in: "Controller.reconcileHandler", at: "c.Reconcile(ctx)",
			before: "var hookDone func(hook.ReconcileResult); if hook.Active != nil { ctx, hookDone = hook.Active.Reconcile(ctx, string(reconcileID), c.MaxConcurrentReconciles) }",
			after:  "if hookDone != nil { hookDone(hook.ReconcileResult{Requeue: result.Requeue, RequeueAfter: result.RequeueAfter, Err: err, Terminal: errors.Is(err, reconcile.TerminalError(nil))}) }"},
		{in: "Controller.Reconcile", at: "ctrlmetrics.ReconcilePanics.WithLabelValues()", optional: true, before: on("hook.Active", "Panicked(nil, false)")},
		{in: "Controller.Reconcile", at: "panic(r)", optional: true, before: on("hook.Active", "Panicked(r, true)")},
		{in: "Controller.Watch", at: "append(c.startWatches)|src.Start()", optional: true,
			before: onController("Created", "") + "; " + onStep("EventSource", "Created", "Of: src, Controller: c")},
		{in: "Controller.Start", at: "c.initMetrics()", optional: true, before: onController("Started", "")},
		{in: "Controller.Start", at: "c.Started =", optional: true, before: onController("Ready", "")},
		{in: "Controller.Start", at: "return err", optional: true,
			before: "if ctx.Err() == nil { " + onController("Failed", "Err: err") + " } else { " + onController("Ended", "") + " }"},
		{in: "Controller.Start", at: "wg.Wait()", optional: true, after: onController("Ended", "")},
	}},
	{path: "pkg/client/fake/client.go", glue: "fake", optional: true, rules: []rule{
		{in: "fakeClient", before: "hookedFake"},
		{in: "ClientBuilder.Build", at: "fakeClient{}", element: "hookedFake: hookedFake{hookCustomTracker: testing.HookIsCustom(f.objectTracker)}"},
		{in: "ClientBuilder.Build", at: "&fakeClient{}", only: "schemeLock",
			wrap: "func(c *fakeClient) *fakeClient { c.hookSchemeLock = c.schemeLock.RLocker(); return c }($0)"},
		onFake("fakeClient.Get", "GET", "key: &key"),
		onFake("fakeClient.List", "GET", ""),
		onFake("fakeClient.Create", "POST", ""),
		onFake("fakeClient.Update", "PUT", ""),
		onFake("fakeClient.Patch", "PATCH", "patch: patch"),
		onFake("fakeClient.Apply", "PATCH", ""),
		onFake("fakeClient.Delete|fakeClient.DeleteAllOf", "DELETE", ""),
		onFake("fakeSubResourceClient.Get", "GET", ""),
		onFake("fakeSubResourceClient.Create", "POST", ""),
		onFake("fakeSubResourceClient.Update", "PUT", ""),
		onFake("fakeSubResourceClient.Patch", "PATCH", "patch: patch"),
		onFake("fakeSubResourceClient.Apply", "PATCH", ""),
	}},
	{path: "pkg/reconcile/reconcile.go", glue: "reconcile", optional: true, rules: []rule{
		{in: "TypedFunc.Reconcile", optional: true, before: "if hookCalledByTest(ctx) { return hookReconcile(nil, r.Reconcile, ctx, req) }"},
		{in: "objectReconcilerAdapter.Reconcile", optional: true, only: "objReconciler",
			before: "if hookCalledByTest(ctx) { return hookReconcile(a.objReconciler, a.Reconcile, ctx, req) }"},
	}},
	{path: "pkg/manager/manager.go", optional: true, rules: []rule{
		{in: "New", at: "&controllerManager{}", optional: true, wrap: "hook.ReportCreated($0)"},
	}},
	{path: "pkg/manager/internal.go", optional: true, rules: []rule{
		{in: "controllerManager.Start", at: "cm.started =", optional: true,
			after: onStep("Manager", "Started", "Of: cm") + "; defer func() { " + onStep("Manager", "Ended", "Of: cm, Err: err") + " }()"},
	}},
	// envtest does not come here for an existing cluster.
	{path: "pkg/internal/testing/controlplane/apiserver.go", optional: true, rules: []rule{
		{in: "APIServer.Start", at: "s.processState.Start()", optional: true,
			wrap: "func(err error) error { " + on("hook.Faults", "Server(s.SecureServing.HostPort(), err == nil)") + "; return err }($0)"},
		{in: "APIServer.Stop", optional: true, before: on("hook.Faults", "Server(s.SecureServing.HostPort(), false)")},
	}},
	{path: "pkg/builder/controller.go", optional: true, rules: []rule{
		{in: "TypedBuilder.For|TypedBuilder.Owns|TypedBuilder.Watches", optional: true, before: on("hook.Active", "Watching(object)")},
		{in: "TypedBuilder.Build", at: "blder.doController()|blder.doWatch()", optional: true, wrap: "hook.ReportBuilt(blder, blder.name, blder.forInput.object, $0)"},
		{in: doWatch, optional: true, before: `var hookWatch hook.Watch; _ = hookWatch`},
		{in: doWatch, at: "blder.project(blder.forInput.object)", optional: true, before: `hookWatch = hook.Watch{Method: "For", Object: blder.forInput.object}`},
		{in: doWatch, at: "blder.project(own.object)", optional: true, before: `hookWatch = hook.Watch{Method: "Owns", Object: own.object}`},
		{in: doWatch, at: "blder.project(w.obj)", optional: true, before: `hookWatch = hook.Watch{Method: "Watches", Object: w.obj}`},
		{in: doWatch, at: "source.TypedKind()", optional: true, wrap: "hook.ReportDeclared(hookWatch, $0)"},
	}},
	{path: "pkg/internal/source/event_handler.go", rules: []rule{
		{in: "EventHandler.OnAdd", at: "p.Create()", wrap: "hook.ReportVerdict(p, false, $0)"},
		{in: "EventHandler.OnUpdate", at: "p.Update()", wrap: "hook.ReportVerdict(p, false, $0)"},
		{in: "EventHandler.OnDelete", at: "p.Delete()", wrap: "hook.ReportVerdict(p, false, $0)"},
	}},
	{path: "pkg/internal/source/kind.go", rules: []rule{
		{in: "Kind.Start", at: "NewEventHandler()", before: onSource("ks")},
		{in: "Kind.Start", at: "NewEventHandler()", before: onStep("EventSource", "Ready", "Of: ks")},
		{in: "Kind.Start", at: "ks.Cache.GetInformer(ctx)", only: "lastErr", optional: true,
			after: "if lastErr != nil && ctx.Err() == nil { " + onStep("EventSource", "Failed", "Of: ks, Err: lastErr") + " }"},
	}},
	{path: "pkg/source/source.go", rules: []rule{
		{in: "Informer.Start|TypedInformer.Start", at: "internal.NewEventHandler()", before: onSource("is")},
	}},
	{path: "pkg/predicate/predicate.go", rules: []rule{
		{in: "NewPredicateFuncs|NewTypedPredicateFuncs", at: "filter()", wrap: "hook.ReportVerdict(filter, true, $0)"},
		{in: "and.*", at: "p.Create()|p.Update()|p.Delete()", wrap: "hook.ReportVerdict(p, true, $0)"},
		{in: "or.*", at: "p.Create()|p.Update()|p.Delete()", wrap: "hook.ReportVerdict(p, true, $0)"},
	}},
	{path: "pkg/handler/enqueue_owner.go", rules: []rule{
		{in: "enqueueRequestForOwner.getOwnerReconcileRequest", before: on("hook.Active", "Mapper(e.groupKind.Kind)")},
	}},
	{path: "pkg/handler/enqueue_mapped.go", rules: []rule{
		{in: "enqueueRequestsFromMapFunc.mapAndEnqueue", at: "e.toRequests()", before: on("hook.Active", "Mapper(e.toRequests)")},
	}},
	{path: "pkg/cache/internal/cache_reader.go", rules: []rule{
		{in: "CacheReader.Get", before: adoptContext},
		{in: "CacheReader.List", before: adoptContext},
		{in: "CacheReader.List", at: "apimeta.SetList(out)", only: "labelSel", optional: true,
			before: "if hook.Active != nil && labelSel != nil { hook.Active.Selected(labelSel, len(runtimeObjs)) }"},
	}},
	{path: "pkg/client/consistency.go", optional: true, rules: []rule{
		// A read waits for the writes in flight, then for its informer to sync, and then for the cache to have the writes.
		{in: consistentRead, at: "gvkAndRepresentation =", only: "writeBarriers",
			after: "var hookSaw func(); if hook.Active != nil { hookSaw = hook.Active.AwaitWrite(ctx); defer func() { " + sawWrite + " }() }"},
		{in: consistentRead, at: "c.getConsistencyHandler(ctx)", only: "writeBarriers", before: sawWrite},
		{in: consistentRead, at: "h.WaitForGet()|h.WaitForList()",
			wrap: "func() error { if hook.Active != nil { defer hook.Active.AwaitWrite(ctx)() }; return $0 }()"},
	}},
	{path: "pkg/controller/priorityqueue/priorityqueue.go", rules: []rule{
		{in: "priorityqueue", before: "hooks hook.QueueHooks; hookCall any"},
		{in: "New", at: "pq =", after: "if hook.Active != nil { pq.hooks = hook.Active.NewQueue(name, true) }"},
		{in: "priorityqueue.ShuttingDown", before: on("w.hooks", "Identify()")},

		// With an add buffer another goroutine applies the request, so the buffer carries the call.
		{in: "priorityqueue.AddWithOpts", at: "w.lock.Lock()", unless: "addBuffer", after: addRequest + "; w.hookCall = hookCall"},
		{in: "priorityqueue.AddWithOpts", at: "w.addBufferLock.Lock()", only: "addBuffer", after: addRequest},
		{in: "priorityqueue.AddWithOpts", at: "bufferItem{}", only: "addBuffer", element: "hookCall: hookCall"},
		{in: "bufferItem", only: "addBuffer", before: "hookCall any"},
		{in: "priorityqueue.lockedFlushAddBuffer", at: "w.lockedAddWithOpts(v.opts)", only: "addBuffer", before: "w.hookCall = v.hookCall"},

		{in: addEntry, at: "w.rateLimiter.When(key)", replace: "hook.ReportDelay(w.hooks, w.hookCall, key, w.rateLimiter.NumRequeues, w.rateLimiter.When)"},
		{in: addEntry, at: "w.queue.ReplaceOrInsert(item)|w.ready.ReplaceOrInsert(item)|w.waiting.ReplaceOrInsert(item)|tree.ReplaceOrInsert(item)",
			after: on("w.hooks", "Apply(w.hookCall, key, item.Priority, item.ReadyAt, w.now())")},
		{in: "priorityqueue.spin|priorityqueue.handleWaitingItems", at: "w.metrics.add()", after: on("w.hooks", "Ready($1)")},
		{in: "priorityqueue.spin|priorityqueue.handleReadyItems", at: "w.locked.Insert()", after: on("w.hooks", "Get($1)")},
		{in: "priorityqueue.GetWithPriority", at: "return item.Key", before: onBegin("w", "item.Key")},
		{in: "priorityqueue.Done", at: "w.locked.Delete(item)", after: on("w.hooks", "Done(item, false)")},
		{in: "priorityqueue.Forget", at: "w.rateLimiter.Forget(item)", before: "if w.hooks != nil { defer w.hooks.LockLimiter()() }", after: on("w.hooks", "Forget(item)")},
		{in: "priorityqueue.ShutDown", at: "w.shutdown.Store()", after: on("w.hooks", "ShutDown(false)")},
	}},
}}
