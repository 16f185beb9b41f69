package corepath

var actions = []Action{
	{"control-loop", "created", "delay", "hold Widget.watch; run until idle", "! watch Widget", "server.Widget={web} cache.Widget={} reconciles=0"},
	{"control-loop", "created", "create", "kubectl create Widget db spec.replicas=1; run until cached x2", " cache Widget", "cache.Widget={db web}"},
	{"control-loop", "written", "delete", "kubectl delete Widget web; run until idle", " worker", "cache.Widget={} reads=[Get(web):NotFound] results=[web:ok web:ok]"},
	{"control-loop", "written", "restart", "restart; run until read", " cache Widget", "cache.Widget/web.resourceVersion=2 reads=[Get(web):ok]"},

	{"owns", "replaced", "delete", "kubectl delete Pod --all; run until idle", " object Pod", "writes=[Create(web-0):ok Create(web-1):ok] server.Pod={web-0 web-1}"},
	{"owns", "replaced", "more", "kubectl patch Widget web spec.replicas=3; run until idle", " object Pod web-2", "writes=[Create(web-2):ok]"},
	{"owns", "replaced", "fewer", "kubectl patch Widget web spec.replicas=1; run until idle", "! object Pod web-1", "results=[web:ok] writes=[] server.Pod={web-0 web-1}"},

	{"conflict", "deployed", "overwrite", "kubectl patch Widget web status.phase=Failed; run until write", "! write, object Widget web", "writes=[Status.Patch(web):ok] Widget/web.status.phase=Started"},
	{"conflict", "deployed", "delete", "kubectl delete Widget web; run until write", "! write", "writes=[Status.Patch(web):NotFound] server.Widget={}"},

	{"status-loop", "settled", "spec", "kubectl patch Widget web spec.replicas=3; run until idle", " object Widget web", "Widget/web.generation=2 writes=[Status.Update(web):ok] results=[web:ok web:ok] q=[]"},
	{"status-loop", "settled", "label", "kubectl patch Widget web labels.tier=prod; run until idle", " worker", "Widget/web.generation=1 writes=[] results=[web:ok]"},

	{"results-and-retries", "backoff", "event", "kubectl patch Widget web labels.tier=prod; run until handled", " queue", "q=[web] rq={web:8}"},
	{"results-and-retries", "backoff", "wait", "run until return x4", "! queue", "rq={web:12} heap=[web:-100@1m20.475s]"},

	{"duplicate-children", "stale", "arrive", "lag Pod 0s; run until cached Pod; run until write", "! write, object Pod web-2", "cache.Pod={web-1} count.Pod=2"},
	{"duplicate-children", "stale", "restart", "restart; run until read Pod", " cache Pod", "reads=[Get(web):ok List(Pod):1] count.Pod=1"},

	{"finalizers", "resumed", "fail", "forbid delete Bucket; run until return", "! write, object Widget db", "results=[db:error] Widget/db.finalizers=example.com/cleanup rq={db:1}"},
	{"finalizers", "resumed", "force", "stop; kubectl patch Widget db finalizers=; start; run until idle", "! object Bucket db-data", "server.Widget={} server.Bucket={db-data web-data}"},

	{"two-libraries", "lister", "create", "kubectl create Widget db; run until handled", " queue", "q=[db] p={web:W1}"},
	{"two-libraries", "lister", "label", "kubectl patch Widget web labels.tier=prod; run until handled", " cache Widget", "cache.Widget/web.resourceVersion=2 d={web} p={web:W1}"},

	{"three-adds-one-job", "get", "same", "Add b x100", " key b", "q=[b] d={b}"},
	{"three-adds-one-job", "get", "other", "Add c", " key c", "q=[b c] d={b c}"},

	{"dirty-and-processing", "turn", "queued", "Add a", " key a", "q=[a] d={a} p={b:W1}"},
	{"dirty-and-processing", "turn", "busy", "Add b", " key b", "q=[a] d~={a b} p={b:W1}"},
	{"dirty-and-processing", "turn", "done", "W1 Done b", " key b", "q=[a] d={a} p={}"},

	{"one-hot-key", "handed", "hot", "Add a x100; W1 Get", " key a", "q=[] d={a} p={c:W3 a:W2}"},
	{"one-hot-key", "handed", "other", "Add d; W1 Get", " key d", "q=[] p={c:W3 a:W2 d:W1}"},

	{"forget-and-done", "end", "fail", "Add a; W1 Get; W1 AddRateLimited a; W1 Done a", " heap a", "heap=[a@10ms] rq={a:1} p={}"},
	{"forget-and-done", "end", "skip", "Add a; W1 Get; W1 Forget a; Add a", "! key a", "q=[] d={a} p={a:W1}"},

	{"backoff-ladder", "rung14", "event", "Add a", " key a", "q=[a] heap=[a@1m21.915s] rq={a:14}"},
	{"backoff-ladder", "rung14", "other", "Add b; W1 Get; W1 AddRateLimited b; W1 Done b", " heap b", "heap=[b@40.96s a@1m21.915s] rq={a:14 b:1}"},

	{"first-light", "left", "create", "create p3@13 n1; run until idle", " store p3, index n1", "calls=[OnAdd(p3@13)] I={n1:[p3] n2:[p1]} api=[]"},
	{"first-light", "left", "delete", "delete p1@13; run until idle", " store p1", "calls=[OnDelete(p1@13)] S={} I={}"},

	{"two-indexes", "moved", "unlabelled", "create shop/job-0; run until idle", " index namespace", "I={namespace=blog:[blog/web-1] namespace=shop:[shop/web-0 shop/db-0 shop/job-0] app=web:[shop/web-0 blog/web-1 shop/db-0]}"},
	{"two-indexes", "moved", "none", "ByIndex app db", " index app", "found={} examined=0"},

	{"gone-relist", "cut", "delete", "delete p1@11; run until idle", "! store p1, server", "calls=[] S={p1@5 p2@7 p4@8}"},
	{"gone-relist", "cut", "repair", "update p1@11; heal; run until idle", " store p1", "api=[] S={p1@11 p2@7 p4@8}"},

	{"resync-is-not-relist", "resync", "update", "update p1@11; run until idle", " handler h1", "calls=[OnUpdate(p1@5 p1@11)]"},
	{"resync-is-not-relist", "resync", "wait", "run until t=5m", " handler h1", "api=[] S={p1@5 p2@7 p3@8} calls=[... OnUpdate(p3@8 p3@8)]"},

	{"pipeline-under-load", "change", "create", "create p2@12 n1; run until idle", " key p2", "q=[p2] p={p1:W1} S={p1@11 p2@12}"},
	{"pipeline-under-load", "change", "finish", "W1 Done p1; W1 Get; W1 read", " key p1", "q=[] d={} p={p1:W1} S={p1@11}"},
}
