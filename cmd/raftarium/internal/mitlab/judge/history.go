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
	operations   []*operation // in the order of their calls
	incarnations []*incarnation
	// untraced has the entries that belong to no known try, such as batches.
	untraced           []*tape.Event
	misplacedSnapshots []restoredSnapshot // snapshots whose data belongs to another index
	lastApply          *tape.Event        // of a new index
	// single reports a server without Raft. Each reply then stands for an entry that it has applied.
	single bool
	// These fields are only for a sharded service.
	groups     map[*tape.Event]int // of the events of servers
	gids       map[int]int         // the tester's numbers of the groups
	shardMoves []*tape.Event       // the remarks on the calls that move shards
}

type operation struct {
	call, result       *tape.Event // result is nil until it returns
	callPos, returnPos int         // their positions on the tape, which also order the events of one instant
	tries              []*try
	answeredTry        *try   // the last one whose reply has arrived before the result
	resultIgnored      bool   // the search ignores its result; see doubt
	shard              int    // of its key, or None
	lockSite           string // the line of the lock that has called it; only the verdict on a lock sets it
	returnsOldValue    bool   // it is an Append that returns the value before it
}

// try has the events of one request. Those that have not happened are nil.
type try struct {
	request, arrival, start, reply *tape.Event
	delayBegin, delayEnd           *tape.Event  // of its handler after Start
	incarnation                    *incarnation // of its handler
	replyArrived                   bool         // its reply
	nthArrival, nthStart           int          // its numbers within that life
	// auxiliary marks another RPC of a write's clerk, such as a read or an acknowledgement.
	auxiliary   bool
	replyErrors replyErrors // of its reply; zero without one
	parsed      *arguments  // nil until the first call of arguments
}

// incarnation is a server from its start to its crash.
type incarnation struct {
	*groupLog
	boot              *tape.Event
	crash             *tape.Event // or nil
	bootSnapshot      bool        // its Persister has a snapshot at its boot
	snapshotDataIndex int         // the index at which the service has made the next snapshot to restore, or 0
	applies           map[int]*tape.Event
	lastIndex         int // the last index on applyCh
	// mayHaveInstalled reports that Raft may have got a snapshot from a leader. Up to 2020, each solution
	// has its own way to hand it to the service.
	mayHaveInstalled bool
	restores         []restoredSnapshot
	// outOfOrder is the first message on applyCh that skips a command or goes back. before is the index before it.
	outOfOrder            *tape.Event
	indexBeforeOutOfOrder int
	lastAppendEntries     *tape.Event // its last AppendEntries
	lastStarted           *try        // the last one that has reached Start
	// The numbers of tries that have arrived, and that have reached Start.
	arrivals, starts int
}

// restoredSnapshot describes a service that continues from a snapshot.
type restoredSnapshot struct {
	event            *tape.Event
	index, dataIndex int
}

func readHistory(events []tape.Event) *history {
	type cluster struct {
		lives [tape.MaxServers]*incarnation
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
			h.shardMoves = append(h.shardMoves, e)
		case e.Kind == tape.Boot:
			if c.log == nil {
				c.log = &groupLog{applied: map[int]*tape.Event{}}
				if h.groups != nil {
					c.log.positions = map[int]int{}
				}
			}
			lives[e.Server] = &incarnation{groupLog: c.log, boot: e, applies: map[int]*tape.Event{}}
			h.incarnations = append(h.incarnations, lives[e.Server])
		case e.Kind == tape.Crash:
			lives[e.Server].crash = e
		case e.Kind == tape.Call:
			op := &operation{call: e, callPos: i, shard: shard, returnsOldValue: h.single && e.Op.Method == tape.Append}
			h.operations, byID[[2]int{e.Op.Client, e.Op.Seq}] = append(h.operations, op), op
		case e.Kind == tape.Return:
			op := byID[[2]int{e.Op.Client, e.Op.Seq}]
			op.result, op.returnPos = e, i
		case e.Op != nil:
			h.addTryEvent(byID[[2]int{e.Op.Client, e.Op.Seq}], e, lives[e.Server])
		case e.Kind == tape.Send:
			if m := e.Message; m.RPC == tape.AppendEntries && m.Request == tape.None && m.Commit >= 0 {
				lives[e.Server].lastAppendEntries = e
			}
			if m := e.Message; lives[m.To] != nil && m.Request == tape.None && m.Latency > 0 && (m.RPC == tape.InstallSnapshot || m.RPC == tape.Other) {
				lives[m.To].mayHaveInstalled = true
			}
		case e.Kind == tape.Apply:
			if c.log.positions != nil && c.log.applied[e.N] == nil {
				c.log.positions[e.N] = i
			}
			h.addApply(lives[e.Server], e)
		case e.Kind == tape.Remark && e.Text == job.SnapshotRemark:
			l := lives[e.Server]
			l.bootSnapshot, l.snapshotDataIndex = l.bootSnapshot || e.At == l.boot.At, e.N
		case e.Kind == tape.Remark && e.Text == job.SingleRemark:
			h.single = true
		case e.Kind == tape.Restore:
			h.addRestore(lives[e.Server], e, e.N)
		case e.Kind == tape.Stall && e.Text == job.AfterStart:
			if t := lives[e.Server].lastStarted; e.N == 0 {
				t.delayBegin = e
			} else if t.delayBegin != nil {
				t.delayEnd = e
			}
		}
	}
	return h
}

// addTryEvent adds an event of a try.
func (h *history) addTryEvent(op *operation, e *tape.Event, l *incarnation) {
	if op == nil {
		h.untraced = append(h.untraced, e)
		return
	}
	if e.Kind == tape.Request {
		op.tries = append(op.tries, &try{request: e, auxiliary: op.writes() && len(op.tries) > 0 && op.isCarriedBy(op.tries[0].request) && !op.isCarriedBy(e)})
	}
	switch t := op.tries[e.Op.Try-1]; e.Kind {
	case tape.RequestArrives:
		l.arrivals++
		t.arrival, t.incarnation, t.nthArrival = e, l, l.arrivals
	case tape.Propose:
		if t.start != nil {
			h.untraced = append(h.untraced, t.start)
		}
		l.starts++
		t.start, t.nthStart, l.lastStarted = e, l.starts, t
	case tape.Reply:
		t.reply = e
		t.replyErrors = readReplyErrors(e)
		if h.single {
			t.start = &tape.Event{Kind: tape.Propose, At: e.At, Text: t.request.Text, Op: &tape.Operation{Index: l.lastIndex + 1}}
			h.addApply(l, &tape.Event{Kind: tape.Apply, At: e.At, Text: t.start.Text, N: t.index()})
		}
	case tape.ReplyArrives:
		t.replyArrived = true
		answersOperation := op.result == nil && t.reply != nil && !t.auxiliary
		if answersOperation {
			op.answeredTry = t
		}
	}
}

func (h *history) addApply(l *incarnation, e *tape.Event) {
	if l.applied[e.N] == nil {
		l.applied[e.N], h.lastApply = e, e
	}
	// Raft may keep its own entries from the service. So a gap counts only if another server has filled it.
	switch gap := e.N > l.lastIndex+1 && l.applied[l.lastIndex+1] != nil; {
	case gap && l.mayHaveInstalled:
		l.snapshotDataIndex = 0
		h.addRestore(l, e, e.N-1)
	case gap && l.lastIndex == 0 && l.bootSnapshot:
		h.addRestore(l, e, e.N-1)
	case (gap || e.N <= l.lastIndex) && l.outOfOrder == nil:
		l.outOfOrder, l.indexBeforeOutOfOrder = e, l.lastIndex
	}
	l.applies[e.N], l.lastIndex = e, e.N
}

func (h *history) addRestore(l *incarnation, e *tape.Event, index int) {
	if index < l.lastIndex && l.outOfOrder == nil {
		l.outOfOrder, l.indexBeforeOutOfOrder = e, l.lastIndex
	}
	if l.lastIndex == 0 && l.bootSnapshot && !l.mayHaveInstalled {
		e = l.boot
	}
	r := restoredSnapshot{e, index, l.snapshotDataIndex}
	l.restores, l.lastIndex = append(l.restores, r), index
	for i := min(r.dataIndex, index) + 1; r.dataIndex > 0 && i <= max(r.dataIndex, index); i++ {
		if l.applied[i] != nil {
			h.misplacedSnapshots = append(h.misplacedSnapshots, r)
			break
		}
	}
}

func (op *operation) String() string { return job.Describe(op.call.Op) }

func (op *operation) writes() bool { return op.call.Op.Method != tape.Get }

func (op *operation) returned(s tape.Status) bool {
	return op.result != nil && op.result.Op.Status == s
}

// hasApplied reports whether the server has got the entry of a committed try on its applyCh.
func (l *incarnation) hasApplied(t *try) bool { return l.applies[t.indexIn(l)] != nil }

func (t *try) String() string {
	return fmt.Sprintf("C%d's try %d", t.request.Op.Client+1, t.request.Op.Try)
}

func (t *try) index() int { return t.start.Op.Index }

// refused reports whether the reply to a try says that its Put has had no effect.
func (t *try) refused() bool { return t.replyErrors.errVersion || t.replyErrors.errNoKey }

// mayHaveEntry reports whether the server of a try has appended an untraced entry during its handler.
func (h *history) mayHaveEntry(t *try) bool {
	return t.arrival != nil && slices.ContainsFunc(h.untraced, func(e *tape.Event) bool {
		return e.Server == t.arrival.Server && h.groups[e] == h.groups[t.arrival] && e.At >= t.arrival.At && (t.reply == nil || e.At <= t.reply.At)
	})
}

// isCommitted reports whether a try has an entry that a server has applied.
func (h *history) isCommitted(t *try) bool {
	return t.start != nil && t.incarnation.applied[t.index()] != nil && t.incarnation.applied[t.index()].Text == t.start.Text
}

// committedTries returns the committed tries of an operation, one for each index, in the order of the log.
func (h *history) committedTries(op *operation) (list []*try) {
	for _, t := range slices.Backward(op.tries) { // at one index, the later try has replaced the earlier
		if h.isCommitted(t) && !t.auxiliary {
			list = append(list, t)
		}
	}
	slices.SortStableFunc(list, func(a, b *try) int { return a.order() - b.order() })
	return slices.CompactFunc(list, func(a, b *try) bool { return a.order() == b.order() })
}
