package loadsummary

import (
	"strconv"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// Code returns the lines of Go that apply a fix to a controller-runtime project. base has the settings before the fix.
func Code(base *load.Settings, trial *load.Trial) string {
	s := &trial.Settings
	workers := inSetup + options("MaxConcurrentReconciles: "+value(s, "workers"))
	priority := inSetup + options("UsePriorityQueue: ptr.To("+strconv.FormatBool(s.Queue == load.PriorityQueue)+")")
	client := "// main, before ctrl.NewManager(cfg, opts)\ncfg.QPS = " + value(s, "qps") + "\ncfg.Burst = " + value(s, "burst")
	requeue := "// Reconcile\nreturn ctrl.Result{\n\tRequeueAfter: " + quantity.GoExpression(s.Poll) + ",\n"
	switch trial.Name {
	case load.MoreWorkers:
		return workers
	case load.HigherQPS:
		return client
	case load.WorkersAndQPS:
		return client + "\n\n" + workers
	case load.FewerCalls:
		return "// Reconcile, before Status().Update\nif equality.Semantic.DeepEqual(old.Status, obj.Status) {\n\treturn result, nil\n}"
	case load.AddAtOnce:
		return "// the event handler\nqueue.Add(req) // not AddRateLimited"
	case load.LargerBucket, load.ShorterBackoff:
		return rateLimiter(s)
	case load.UsePriority, load.UseClientGo:
		return priority
	case load.LowPolls:
		requeue += "\tPriority:     ptr.To(handler.LowPriority),\n}, nil"
		if base.Queue != load.PriorityQueue {
			return priority + "\n\n" + requeue
		}
		return requeue
	case load.RarerPolls:
		return requeue + "}, nil"
	case load.NoResync:
		return "// main, before ctrl.NewManager(cfg, opts)\nopts.Cache.SyncPeriod = ptr.To(time.Duration(0))"
	case load.NoSlowKeys:
		return "// Reconcile, instead of waiting\nif !ready {\n\treturn ctrl.Result{\n\t\tRequeueAfter: " + quantity.GoExpression(s.SlowWork) + ",\n\t}, nil\n}"
	}
	return ""
}

const inSetup = "// SetupWithManager\n"

func options(field string) string {
	return "// Merge this into your WithOptions:\n// a second call replaces the first.\n" +
		"ctrl.NewControllerManagedBy(mgr).\n\tWithOptions(controller.Options{\n\t\t" + field + ",\n\t})"
}

func rateLimiter(s *load.Settings) string {
	code := inSetup + "limiter := workqueue.NewTypedItemExponentialFailureRateLimiter[ctrl.Request](\n\t" +
		quantity.GoExpression(s.BaseDelay) + ", " + quantity.GoExpression(s.MaxDelay) + ")\n"
	if s.HasBucket() {
		code += "bucket := &workqueue.TypedBucketRateLimiter[ctrl.Request]{\n" +
			"\tLimiter: rate.NewLimiter(" + value(s, "bucket-qps") + ", " + value(s, "bucket-burst") + "),\n}\n" +
			"limiter = workqueue.NewTypedMaxOfRateLimiter(limiter, bucket)\n"
	}
	return code + options("RateLimiter: limiter")
}
