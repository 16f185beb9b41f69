package instrument

// on returns a statement that calls a method of hooks, unless hooks is nil.
func on(hooks, call string) string { return "if h := " + hooks + "; h != nil { h." + call + " }" }

func onQueue(call string) string     { return on("q.hooks", call) }
func onReflector(call string) string { return on("hooksOf(r.store)", call) }

// onBegin returns a statement that reports the start of a worker's reconcile. The copy keeps the item off the heap.
func onBegin(queue, item string) string {
	return on(queue+".hooks", "Begin("+item+"); if hook.Faults != nil { again := "+item+"; hook.Faults.Begin(func() { "+queue+".Add(again) }) }")
}

func onPop(deltas string) string {
	return on("f.hooks", "Pop("+deltas+"); defer func() { h.Processed(f.initialPopulationCount) }()")
}

func onIndex(added string) string { return on("i.hooks", "Index(name, value, key, "+added+")") }

// onStep returns a statement that reports a hook.Step with some more fields.
func onStep(subject, state, fields string) string {
	return on("hook.Active", "Lifecycle(hook.Step{Subject: hook."+subject+", State: hook."+state+", "+fields+"})")
}

func onElector(state string) string {
	return onStep("Elector", state, "Of: le, Name: le.config.Lock.Describe()")
}

const (
	beginRequest   = "ctx, hookCall := r.hookRequest(ctx, hook.Buffered)"
	endRequest     = "if hookCall != nil { hookCall.Done(hookResponse(result, err)) }"
	runElector     = "LeaderElector.Run|LeaderElector.RunWithContext"
	recoverElector = "LeaderElector.renewWithRecovery"
	countSelected  = "if hook.Active != nil && !selectAll { count, next := 0, appendFn; appendFn = func(m any) { count++; next(m) }; " +
		"defer func() { hook.Active.Selected(selector, count) }() }"
	watchCall  = "r.listerWatcher.Watch()|r.listerWatcher.WatchWithContext()"
	updateKeys = "storeIndex.updateIndices|storeIndex.updateSingleIndex"

	onSkippedWrite = "if h := c.hooks; h != nil { if txn.Type == TransactionTypeDelete { h.Delete(txn.Key) } else { h.Put(txn.Key, txn.Object) } }"
)

// ClientGo describes the hooks in k8s.io/client-go.
var ClientGo = &Library{Module: clientGoModule, Package: workqueueDir, Oldest: 27, Newest: 38, files: []file{
	{path: "util/workqueue/queue.go", glue: "workqueue", rules: []rule{
		{in: "Type|Typed", before: "hookedQueue"},
		{in: "newQueueWithConfig", at: "newQueue()", wrap: "hookQueue(config.Name, nil, $0)"},
		{in: "Type.Add|Typed.Add", at: "q.cond.L.Unlock()",
			after: "if q.hooks != nil { _, d := q.dirty[item]; _, p := q.processing[item]; q.hooks.Add(item, d, p, q.shuttingDown) }"},
		{in: "Type.Get|Typed.Get", at: "q.metrics.get(item)", after: onQueue("Get(item)") + "; " + onBegin("q", "item")},
		{in: "Type.Done|Typed.Done", at: "q.metrics.done(item)", after: "if q.hooks != nil { _, d := q.dirty[item]; q.hooks.Done(item, d) }"},
		{in: "Type.*|Typed.*", at: "q.shuttingDown =", after: onQueue("ShutDown(q.drain)")},
		{in: "Typed.Pause", at: "q.cond.L.Unlock()", only: "Pausable", after: onQueue("Pause(true)")},
		{in: "Typed.Resume", at: "q.cond.L.Unlock()", only: "Pausable", after: onQueue("Pause(false)")},
		{in: "Type.ShuttingDown|Typed.ShuttingDown", before: onQueue("Identify()")},
	}},
	{path: "util/workqueue/delaying_queue.go", rules: []rule{
		{in: "delayingType", before: "hookedQueue"},
		{in: "waitFor", before: "hookCall any"},
		{in: "newDelayingQueue", at: "&delayingType{}", wrap: "hookQueue(name, q, $0)"},
		{in: "delayingType.AddAfter", at: "q.metrics.retry()", after: "var hookCall any; if q.hooks != nil { hookCall = q.hooks.AddAfter(item, duration) }"},
		{in: "delayingType.AddAfter", at: "q.Add(item)", wrap: "hookDue(q.hooks, hookCall, item, func() { $0 })"},
		{in: "delayingType.AddAfter", at: "waitFor{}", element: "hookCall: hookCall"},
		{in: "delayingType.waitingLoop", at: "q.Add(entry.data)|q.Add(entry.data.(T))", wrap: "hookDue(q.hooks, nil, $1, func() { $0 })"},
		{in: "delayingType.waitingLoop", at: "q.Add(waitEntry.data)|q.Add(waitEntry.data.(T))", wrap: "hookDue(q.hooks, waitEntry.hookCall, $1, func() { $0 })"},
		{in: "delayingType.waitingLoop", at: "insert()", before: onQueue("Delay(waitEntry.hookCall, waitEntry.data, waitEntry.readyAt, q.clock.Now())")},
	}},
	{path: "util/workqueue/rate_limiting_queue.go", glue: "errors", rules: []rule{
		{in: "rateLimitingType", before: "hookedQueue"},
		{in: "NewRateLimitingQueueWithConfig|NewTypedRateLimitingQueueWithConfig", at: "&rateLimitingType{}", wrap: "hookQueue(config.Name, config.DelayingQueue, $0)"},
		{in: "rateLimitingType.AddRateLimited", at: "q.rateLimiter.When(item)", replace: "hook.ReportDelay(q.hooks, nil, item, q.rateLimiter.NumRequeues, q.rateLimiter.When)"},
		{in: "rateLimitingType.Forget", at: "q.rateLimiter.Forget(item)", before: "if q.hooks != nil { defer q.hooks.LockLimiter()() }", after: onQueue("Forget(item)")},
	}},
	{path: "rest/request.go", glue: "rest", rules: []rule{
		{in: "Request", before: "hookObject any"},
		{in: "Request.Do", at: "r.request(ctx)", before: beginRequest, after: endRequest},
		{in: "Request.DoRaw", at: "r.request(ctx)", before: beginRequest, after: endRequest},
		{in: "Request.Watch", before: "r.hookRequest(ctx, hook.Watching)"},
		{in: "Request.Stream", before: "r.hookRequest(ctx, hook.Streamed)"},
		{in: "Request.newStreamWatcher", at: "restclientwatch.NewDecoder()|r.newWatchEventDecoder()", wrap: "r.hookDecoder($0)"},
		{in: "Request.Body", at: "runtime.Encode(encoder)", optional: true, before: "r.hookObject = t"},
		{in: "Request.*", at: "r.rateLimiter.Wait(ctx)", optional: true, wrap: "r.hookWait(ctx, func() error { return $0 })"},
		{in: "Request.request", at: "client.Do(req)", optional: true, replace: "r.hookDo(ctx, client, req)"},
		{in: "Request.request", at: "retry.IsNextRetry(ctx)", optional: true, wrap: "r.hookAttempt(ctx, resp, $0)"},
	}},
	{path: "testing/fake.go", glue: "testing", rules: []rule{
		{in: "Fake", before: "hookServer int64"},
		{in: "Fake.Invokes", optional: true, wrap: "return c.hookInvokes(action, func() (runtime.Object, error) { $0 })"},
	}},
	{path: "testing/fixture.go", optional: true, rules: []rule{
		{in: "ObjectReaction", optional: true, wrap: "return hookReaction(tracker, func() ReactionFunc { $0 }())"},
		{in: "tracker.add", optional: true, before: `if hook.Active != nil && gvr.Resource == "secrets" { hook.Active.Watched(obj) }`},
	}},
	{path: "tools/leaderelection/leaderelection.go", optional: true, rules: []rule{
		{in: runElector, at: "le.acquire(ctx)", optional: true, before: onElector("Started")},
		{in: runElector, at: "le.renew(ctx)|le.renewWithRecovery(ctx)", optional: true, before: onElector("Ready")},
		{in: runElector, at: "le.renew(ctx)", optional: true, after: "if ctx.Err() == nil { " + onElector("Failed") + " }"},
		// The loss comes before the callback, which can end the process.
		{in: recoverElector, at: "le.notifyStoppedLeading()", only: "recoverLease", optional: true, before: onElector("Failed")},
		{in: recoverElector, at: "le.recoverLease(ctx)", only: "recoverLease", optional: true, after: onElector("Ready")},
	}},
	{path: "tools/cache/listers.go", optional: true, rules: []rule{
		{in: "ListAll|ListAllByNamespace", at: "selectAll =", optional: true, after: countSelected},
	}},
	{path: "tools/cache/controller.go", glue: "cache", rules: []rule{
		{in: "controller.Run|controller.RunWithContext", at: "NewReflectorWithOptions()", before: "if h := hooksOf(c.config.Queue); h != nil { defer h.Run(c.config.Queue)() }"},
		{in: "newInformer", at: "New(cfg)", only: "InformerOptions", before: "hookInformer(cfg, clientState, &options.Handler)"},
		{in: "newInformer", at: "New(cfg)", unless: "InformerOptions", before: "hookInformer(cfg, clientState, &h)"},
		{in: "FilteringResourceEventHandler.*|TypedFilteringResourceEventHandler.*", at: "r.FilterFunc(obj)|r.FilterFunc(obj.OptionalObj)", wrap: "hook.ReportVerdict(r.FilterFunc, false, $0)"},
		{in: "FilteringResourceEventHandler.OnUpdate|TypedFilteringResourceEventHandler.OnUpdate", at: "older =", after: "hook.ReportVerdict(r.FilterFunc, false, newer || older)"},
	}},
	{path: "tools/cache/shared_informer.go", rules: []rule{
		{in: "sharedIndexInformer", before: "hooks hook.InformerHooks"},
		{in: "processorListener", before: "hooks hook.ListenerHooks"},
		{in: "NewSharedIndexInformerWithOptions", at: "&sharedIndexInformer{}", wrap: "hookSharedInformer($0)"},
		{in: "sharedIndexInformer.*", at: "New(cfg)", before: "hookFIFO(cfg, s.hooks)"},
		{in: "sharedIndexInformer.*", at: "newProcessListener()", after: "if s.hooks != nil { listener.hooks = s.hooks.NewListener(handler) }"},
		{in: "sharedProcessor.removeListener", at: "delete(p.listeners)", after: on("listener.hooks", "Remove()")},
		{in: "processorListener.add", at: "p.addCh <-", before: "if p.hooks != nil { hookNotification(p.hooks, notification) }"},
		{in: "processorListener.run", at: "p.handler.OnAdd()", wrap: "hookCall(p.hooks, func() { $0 })"},
		{in: "processorListener.run", at: "p.handler.OnUpdate()", wrap: "hookCall(p.hooks, func() { $0 })"},
		{in: "processorListener.run", at: "p.handler.OnDelete()", wrap: "hookCall(p.hooks, func() { $0 })"},
	}},
	{path: "tools/cache/reflector.go", rules: []rule{
		{in: "Reflector.list", at: "options =", after: onReflector("List(options.ResourceVersion)")},
		{in: "Reflector.list", at: "r.syncWith(items)", before: onReflector("Listed(len(items), resourceVersion)")},
		{in: "Reflector.*", at: "r.list()", after: "if err != nil { " + onReflector("ListFailed(hookError(err))") + " }"},
		{in: "Reflector.watch", at: watchCall, before: onReflector("Watch(options.ResourceVersion, false)"), after: onReflector("Watching(hookError(err))")},
		{in: "Reflector.watch", at: "watchHandler()|handleWatch()", after: onReflector("WatchClosed(hookError(err))")},
		{in: "Reflector.watchList", at: watchCall, before: onReflector("Watch(options.ResourceVersion, true)"), after: onReflector("Watching(hookError(err))")},
		{in: "Reflector.watchList", at: "watchHandler()|handleListWatch()", after: "if err != nil { " + onReflector("WatchClosed(hookError(err))") + " }"},
		{in: "Reflector.watchList", at: "r.store.Replace()", before: onReflector("Listed(len($1), resourceVersion)")},
		{in: "watchHandler|handleAnyWatch", at: "resourceVersion =", after: on("hooksOf(store)", "WatchEvent(string(event.Type), meta.GetNamespace(), meta.GetName(), resourceVersion)")},
		{in: "Reflector.setLastSyncResourceVersion", before: onReflector("Progress(v)")},
	}},
	{path: "tools/cache/delta_fifo.go", rules: []rule{
		{in: "DeltaFIFO", before: "hookedFIFO"},
		{in: "DeltaFIFO.*", at: "dedupDeltas(newDeltas)", after: on("f.hooks", "Push(string(actionType), newDeltas.Newest().Object, len(newDeltas) == len(oldDeltas))")},
		{in: "DeltaFIFO.Replace", at: "f.initialPopulationCount =", after: on("f.hooks", "Populated(f.initialPopulationCount)")},
		{in: "DeltaFIFO.Pop", at: "delete(f.items)", after: onPop("len(item)")},
	}},
	{path: "tools/cache/the_real_fifo.go", optional: true, rules: []rule{
		{in: "RealFIFO", before: "hookedFIFO"},
		{in: "RealFIFO", only: "PopBatch", unless: "unique", before: "hookRepeatsKeys struct{}"},
		{in: "RealFIFO.*", at: "append(f.items)", after: "if f.hooks != nil { d := f.items[len(f.items)-1]; f.hooks.Push(string(d.Type), d.Object, false) }"},
		{in: "RealFIFO.Replace", at: "f.initialPopulationCount =", after: on("f.hooks", "Populated(f.initialPopulationCount)")},
		{in: "RealFIFO.Pop", at: "f.items =", after: onPop("1")},
		{in: "RealFIFO.PopBatch", at: "f.items =", only: "PopBatch", after: onPop("len(deltas)")},
	}},
	{path: "tools/cache/thread_safe_store.go", rules: []rule{
		{in: "threadSafeMap", before: "hooks hook.InformerHooks"},
		{in: "storeIndex", before: "hooks hook.InformerHooks"},
		{in: "threadSafeMap.*", at: "c.items[key] =", before: on("c.hooks", "Put(key, obj)")},
		{in: "threadSafeMap.*", at: "delete(c.items)", before: on("c.hooks", "Delete(key)")},
		// A transaction applies only the last write of a key, but handlers receive every version. If
		// the last write deletes an object that the transaction added, the store has nothing to delete.
		{in: "threadSafeMap.Transaction", at: "continue", only: "lastWrite", before: onSkippedWrite},
		{in: "threadSafeMap.Transaction", at: "c.deleteLocked()", only: "lastWrite", after: on("c.hooks", "Delete(txn.Key)")},
		{in: "threadSafeMap.Replace", at: "c.items =", before: on("c.hooks", "Replace(items, resourceVersion)")},
		{in: updateKeys, at: "i.addKeyToIndex(key)", after: onIndex("true")},
		{in: updateKeys, at: "i.deleteKeyFromIndex(key)", after: onIndex("false")},
		{in: "threadSafeMap.Get", at: "return item", before: on("c.hooks", "ReadKey(key)")},
		{in: "threadSafeMap.List", at: "return list", before: on("c.hooks", `ReadList("", nil, len(list))`)},
		{in: "threadSafeMap.Index", at: "return list", before: on("c.hooks", "ReadList(indexName, obj, len(list))")},
		{in: "threadSafeMap.ByIndex", at: "return list", before: on("c.hooks", "ReadList(indexName, indexedValue, len(list))")},
	}},
}}
