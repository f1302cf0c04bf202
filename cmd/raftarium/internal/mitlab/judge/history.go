package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// history has the operations of the clerks, and the entries that the servers have applied.
type history struct {
	operations []*operation // in the order of their calls
	lives      []*life
	// untraced has the entries that belong to no known try, such as batches.
	untraced  []*tape.Event
	misplaced []restored  // snapshots whose data belongs to another index
	lastApply *tape.Event // of a new index
	// single reports a server without Raft. Each reply then stands for an entry that it has applied.
	single bool
	// These fields are only for a sharded service.
	groups map[*tape.Event]int // of the events of servers
	gids   map[int]int         // the tester's numbers of the groups
	moved  []*tape.Event       // the remarks on the calls that move shards
}

type operation struct {
	call, result *tape.Event // result is nil until it returns
	from, to     int         // their positions on the tape, which also order the events of one instant
	tries        []*try
	answered     *try   // the last one whose reply has arrived before the result
	doubted      bool   // the search ignores its result; see doubt
	shard        int    // of its key, or None
	lockSite     string // the line of the lock that has called it; only the verdict on a lock sets it
	returnsOld   bool   // it is an Append that returns the value before it
}

// try has the events of one request. Those that have not happened are nil.
type try struct {
	request, arrival, start, reply *tape.Event
	delay, resume                  *tape.Event // of its handler after Start
	life                           *life       // of its handler
	delivered                      bool        // its reply
	nthArrival, nthStart           int         // its numbers within that life
	// aside marks another RPC of a write's clerk, such as a read or an acknowledgement.
	aside  bool
	answer answer     // of its reply; zero without one
	parsed *arguments // nil until the first call of arguments
}

// life is a server from its start to its crash.
type life struct {
	*groupLog
	boot    *tape.Event
	crash   *tape.Event // or nil
	saved   bool        // its Persister has a snapshot at its boot
	made    int         // the index at which the service has made the next snapshot to restore, or 0
	applies map[int]*tape.Event
	last    int // the last index on applyCh
	// installed reports that Raft may have got a snapshot from a leader. Up to 2020, each solution
	// has its own way to hand it to the service.
	installed bool
	restores  []restored
	// disorder is the first message on applyCh that skips a command or goes back. before is the index before it.
	disorder   *tape.Event
	before     int
	replicated *tape.Event // its last AppendEntries
	started    *try        // the last one that has reached Start
	// The numbers of tries that have arrived, and that have reached Start.
	arrivals, starts int
}

// restored describes a service that continues from a snapshot.
type restored struct {
	event       *tape.Event
	index, made int
}

func readHistory(events []tape.Event) *history {
	type cluster struct {
		lives [tape.MaxServers]*life
		log   *groupLog
	}
	h, group, shard := &history{gids: map[int]int{}}, 0, tape.None
	clusters, byID := map[int]*cluster{0: {}}, map[[2]int]*operation{}
	for i := range events {
		e, c := &events[i], clusters[group]
		if h.groups != nil && e.Server != tape.None && e.Kind != tape.Send && e.Kind != tape.Deliver && e.Kind != tape.Change {
			h.groups[e] = group
		}
		switch lives := &c.lives; {
		case e.Kind == tape.Remark && e.Text == job.ShardedRemark:
			h.groups = map[*tape.Event]int{}
		case e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.GroupRemark):
			group = e.N
			clusters[group] = cmp.Or(clusters[group], new(cluster))
			if gid, ok := job.GID(strings.TrimPrefix(e.Text, job.GroupRemark)); ok {
				h.gids[group] = gid
			}
		case e.Kind == tape.Remark && e.Text == job.KeyRemark:
			shard = e.N
		case e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.MoveRemark):
			h.moved = append(h.moved, e)
		case e.Kind == tape.Boot:
			if c.log == nil {
				c.log = &groupLog{applied: map[int]*tape.Event{}}
				if h.groups != nil {
					c.log.positions = map[int]int{}
				}
			}
			lives[e.Server] = &life{groupLog: c.log, boot: e, applies: map[int]*tape.Event{}}
			h.lives = append(h.lives, lives[e.Server])
		case e.Kind == tape.Crash:
			lives[e.Server].crash = e
		case e.Kind == tape.Call:
			op := &operation{call: e, from: i, shard: shard, returnsOld: h.single && e.Op.Method == tape.Append}
			h.operations, byID[[2]int{e.Op.Client, e.Op.Seq}] = append(h.operations, op), op
		case e.Kind == tape.Return:
			op := byID[[2]int{e.Op.Client, e.Op.Seq}]
			op.result, op.to = e, i
		case e.Op != nil:
			h.follow(byID[[2]int{e.Op.Client, e.Op.Seq}], e, lives[e.Server])
		case e.Kind == tape.Send:
			if m := e.Message; m.RPC == tape.AppendEntries && m.Request == tape.None && m.Commit >= 0 {
				lives[e.Server].replicated = e
			}
			if m := e.Message; lives[m.To] != nil && m.Request == tape.None && m.Latency > 0 && (m.RPC == tape.InstallSnapshot || m.RPC == tape.Other) {
				lives[m.To].installed = true
			}
		case e.Kind == tape.Apply:
			if c.log.positions != nil && c.log.applied[e.N] == nil {
				c.log.positions[e.N] = i
			}
			h.apply(lives[e.Server], e)
		case e.Kind == tape.Remark && e.Text == job.SnapshotRemark:
			l := lives[e.Server]
			l.saved, l.made = l.saved || e.At == l.boot.At, e.N
		case e.Kind == tape.Remark && e.Text == job.SingleRemark:
			h.single = true
		case e.Kind == tape.Restore:
			h.restore(lives[e.Server], e, e.N)
		case e.Kind == tape.Stall && e.Text == job.AfterStart:
			if t := lives[e.Server].started; e.N == 0 {
				t.delay = e
			} else if t.delay != nil {
				t.resume = e
			}
		}
	}
	return h
}

// follow adds an event of a try.
func (h *history) follow(op *operation, e *tape.Event, l *life) {
	if op == nil {
		h.untraced = append(h.untraced, e)
		return
	}
	if e.Kind == tape.Request {
		op.tries = append(op.tries, &try{request: e, aside: op.writes() && len(op.tries) > 0 && op.sentBy(op.tries[0].request) && !op.sentBy(e)})
	}
	switch t := op.tries[e.Op.Try-1]; e.Kind {
	case tape.RequestArrives:
		l.arrivals++
		t.arrival, t.life, t.nthArrival = e, l, l.arrivals
	case tape.Propose:
		if t.start != nil {
			h.untraced = append(h.untraced, t.start)
		}
		l.starts++
		t.start, t.nthStart, l.started = e, l.starts, t
	case tape.Reply:
		t.reply = e
		t.answer = readAnswer(e)
		if h.single {
			t.start = &tape.Event{Kind: tape.Propose, At: e.At, Text: t.request.Text, Op: &tape.Operation{Index: l.last + 1}}
			h.apply(l, &tape.Event{Kind: tape.Apply, At: e.At, Text: t.start.Text, N: t.index()})
		}
	case tape.ReplyArrives:
		t.delivered = true
		answersOperation := op.result == nil && t.reply != nil && !t.aside
		if answersOperation {
			op.answered = t
		}
	}
}

func (h *history) apply(l *life, e *tape.Event) {
	if l.applied[e.N] == nil {
		l.applied[e.N], h.lastApply = e, e
	}
	// Raft may keep its own entries from the service. So a gap counts only if another server has filled it.
	switch gap := e.N > l.last+1 && l.applied[l.last+1] != nil; {
	case gap && l.installed:
		l.made = 0
		h.restore(l, e, e.N-1)
	case gap && l.last == 0 && l.saved:
		h.restore(l, e, e.N-1)
	case (gap || e.N <= l.last) && l.disorder == nil:
		l.disorder, l.before = e, l.last
	}
	l.applies[e.N], l.last = e, e.N
}

func (h *history) restore(l *life, e *tape.Event, index int) {
	if index < l.last && l.disorder == nil {
		l.disorder, l.before = e, l.last
	}
	if l.last == 0 && l.saved && !l.installed {
		e = l.boot
	}
	r := restored{e, index, l.made}
	l.restores, l.last = append(l.restores, r), index
	for i := min(r.made, index) + 1; r.made > 0 && i <= max(r.made, index); i++ {
		if l.applied[i] != nil {
			h.misplaced = append(h.misplaced, r)
			break
		}
	}
}

func (op *operation) String() string { return job.Describe(op.call.Op) }

func (op *operation) writes() bool { return op.call.Op.Method != tape.Get }

func (op *operation) returned(s tape.Status) bool {
	return op.result != nil && op.result.Op.Status == s
}

// executed reports whether the server has got the entry of a committed try on its applyCh.
func (l *life) executed(t *try) bool { return l.applies[t.indexIn(l)] != nil }

func (t *try) String() string {
	return fmt.Sprintf("C%d's try %d", t.request.Op.Client+1, t.request.Op.Try)
}

func (t *try) index() int { return t.start.Op.Index }

// refused reports whether the reply to a try says that its Put has had no effect.
func (t *try) refused() bool { return t.answer.errVersion || t.answer.errNoKey }

// mayHaveEntry reports whether the server of a try has appended an untraced entry during its handler.
func (h *history) mayHaveEntry(t *try) bool {
	return t.arrival != nil && slices.ContainsFunc(h.untraced, func(e *tape.Event) bool {
		return e.Server == t.arrival.Server && h.groups[e] == h.groups[t.arrival] && e.At >= t.arrival.At && (t.reply == nil || e.At <= t.reply.At)
	})
}

// committed reports whether a try has an entry that a server has applied.
func (h *history) committed(t *try) bool {
	return t.start != nil && t.life.applied[t.index()] != nil && t.life.applied[t.index()].Text == t.start.Text
}

// entries returns the committed tries of an operation, one for each index, in the order of the log.
func (h *history) entries(op *operation) (list []*try) {
	for _, t := range slices.Backward(op.tries) { // at one index, the later try has replaced the earlier
		if h.committed(t) && !t.aside {
			list = append(list, t)
		}
	}
	slices.SortStableFunc(list, func(a, b *try) int { return a.rank() - b.rank() })
	return slices.CompactFunc(list, func(a, b *try) bool { return a.rank() == b.rank() })
}
