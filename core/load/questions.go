package load

import "time"

// Question is a common kind of load.
type Question struct {
	Name string
	// Controls names the fields that matter most.
	Controls []string

	example func(*Settings)
}

// Questions lists the questions. The first is the default.
var Questions = []Question{
	{"polling", []string{"objects", "workers", "reconcile", "poll"}, func(s *Settings) {
		s.Objects = 6000
		s.Start = Create
		s.Work = 350 * time.Millisecond
		s.Poll = time.Minute
	}},
	{Restart, []string{"objects", "workers", "reconcile", "handler"}, func(s *Settings) {
		s.Objects = 5000
		s.Workers = 2
	}},
	{"client-limit", []string{"objects", "calls", "qps", "resync"}, func(s *Settings) {
		s.Objects = 2000
		s.Start = Create
		s.Workers = 4
		s.Work = 10 * time.Millisecond
		s.Calls = 1
		s.QPS = 5
	}},
	{"outage", []string{"objects", "workers", "outage", "max-delay"}, func(s *Settings) {
		s.Workers = 4
		s.Work = 20 * time.Millisecond
		s.Queue = PriorityQueue
		s.Outage = 12 * time.Minute
	}},
	{"slow-keys", []string{"objects", "workers", "slow-every", "slow-reconcile"}, func(s *Settings) {
		s.Objects = 400
		s.Start = Create
		s.Workers = 2
		s.SlowEvery = 50
	}},
}

// QuestionOf returns the question with a name or a label. If there is none, it returns the default and false.
func QuestionOf(name string) (Question, bool) {
	for _, q := range Questions {
		if isLabel(name, q.Name, labels["question."+q.Name]) {
			return q, true
		}
	}
	return Questions[0], false
}

// Defaults returns a load without polls, failures or a client limit, on client-go's queue and default rate limiter.
// Stored links and files leave values out, so neither these values nor those of the questions may change.
func Defaults() Settings {
	return Settings{
		Question: Questions[0].Name,
		Objects:  1000, Start: Restart, Workers: 1, Work: 100 * time.Millisecond,
		SlowWork: 30 * time.Second,
		Burst:    10,
		Queue:    ClientGoQueue, Handler: PlainAdd, PollPriority: KeptPriority,
		Limiter: DefaultLimiter, BaseDelay: 5 * time.Millisecond, MaxDelay: 1000 * time.Second,
		BucketQPS: 10, BucketBurst: 100,
		Change: Create, Changes: 1, ChangeAt: Auto, ChangeEvery: 10 * time.Second,
		Duration: Auto,
	}
}

// Settings returns the example with which the question opens.
func (q Question) Settings() Settings {
	s := Defaults()
	s.Question = q.Name
	q.example(&s)
	return s
}
