package judge

import (
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// history has the operations of the clerks with their tries, and the entries that the servers have applied. readHistory
// builds it from a tape, and decodes the probe's remarks, so that the checks of a service need not read events.
type history struct {
	operations   []*operation   // in the order of their calls
	incarnations []*incarnation // in the order of their starts

	untraced           []*tape.Event      // the Propose events that belong to no known try, such as those of batches
	misplacedSnapshots []restoredSnapshot // see isMisplaced
	lastApply          *tape.Event        // the last Apply of an index that no server had applied before

	// single reports a server without Raft. The history then pretends that each handler has appended and applied an
	// entry at the moment of its reply. So the same diagnoses work with and without Raft.
	single    bool
	lockSteps []lockStep

	// These fields are only for a sharded service.
	sharded    bool
	groups     map[*tape.Event]int // the number of the Raft group of a server's event
	gids       map[int]int         // the tester's gid for each such number
	shardMoves []*tape.Event       // the remarks on the calls that move shards; N is the shard
}

// historyReader is the state of readHistory.
type historyReader struct {
	*history
	byID      map[operationID]*operation
	clusters  map[int]*cluster // by the number of the Raft group
	group     int              // the group of the next events
	nextShard int              // the shard of the next Call, or None
}

// operationID identifies an operation in the events of its tries.
type operationID struct{ client, seq int }

func idOf(e *tape.Event) operationID { return operationID{e.Op.Client, e.Op.Seq} }

// cluster is one Raft group during readHistory.
type cluster struct {
	servers [tape.MaxServers]*incarnation // the latest incarnation of each
	log     *groupLog                     // nil until its first Boot
}

// readHistory returns the history of a tape, or of its beginning.
func readHistory(events []tape.Event) *history {
	r := &historyReader{
		history:   &history{groups: map[*tape.Event]int{}, gids: map[int]int{}},
		byID:      map[operationID]*operation{},
		clusters:  map[int]*cluster{0: {}},
		nextShard: tape.None,
	}
	for pos := range events {
		r.read(&events[pos], pos)
	}
	return r.history
}

// server returns the latest incarnation of a server in the present group, or nil.
func (r *historyReader) server(id int) *incarnation { return r.clusters[r.group].servers[id] }

// read adds the event at a position of the tape.
func (r *historyReader) read(e *tape.Event, pos int) {
	internalToRaft := e.Kind == tape.Send || e.Kind == tape.Deliver || e.Kind == tape.Change // many, and never shown
	if r.sharded && e.Server != tape.None && !internalToRaft {
		r.groups[e] = r.group
	}

	switch e.Kind {
	case tape.Remark:
		r.readRemark(e, pos)
	case tape.Boot:
		r.readBoot(e)
	case tape.Crash:
		r.server(e.Server).crash = e
	case tape.Send:
		r.readSend(e)
	case tape.Apply:
		inc := r.server(e.Server)
		if inc.positions != nil && inc.firstInGroup[e.N] == nil {
			inc.positions[e.N] = pos
		}
		r.addApply(inc, e)
	case tape.Restore:
		r.addRestore(r.server(e.Server), e, e.N)
	case tape.Stall:
		r.readStall(e)

	case tape.Call:
		op := &operation{call: e, callPos: pos, shard: r.nextShard, returnsOldValue: r.single && e.Op.Method == tape.Append}
		r.operations = append(r.operations, op)
		r.byID[idOf(e)] = op
	case tape.Request, tape.RequestArrives, tape.Propose, tape.Reply, tape.ReplyArrives:
		r.addTryEvent(r.byID[idOf(e)], e, r.server(e.Server))
	case tape.Return:
		op := r.byID[idOf(e)]
		op.result = e
		op.returnPos = pos
	}
}

// readRemark decodes a remark of the probe. Package job describes each kind.
func (r *historyReader) readRemark(e *tape.Event, pos int) {
	switch {
	case e.Text == job.SingleRemark:
		r.single = true
	case e.Text == job.ShardedRemark:
		r.sharded = true
	case e.Text == job.KeyRemark:
		r.nextShard = e.N
	case e.Text == job.SnapshotRemark:
		inc := r.server(e.Server)
		inc.snapshotDataIndex = e.N
		if e.At == inc.boot.At {
			inc.bootSnapshot = true
		}
	case strings.HasPrefix(e.Text, job.GroupRemark):
		r.group = e.N
		if r.clusters[r.group] == nil {
			r.clusters[r.group] = new(cluster)
		}
		if gid, ok := job.GID(strings.TrimPrefix(e.Text, job.GroupRemark)); ok {
			r.gids[r.group] = gid
		}
	case strings.HasPrefix(e.Text, job.MoveRemark):
		r.shardMoves = append(r.shardMoves, e)
	case strings.HasPrefix(e.Text, job.LockRemark):
		r.lockSteps = append(r.lockSteps, decodeLockStep(e, pos, len(r.operations)))
	}
}

// readBoot begins an incarnation.
func (r *historyReader) readBoot(e *tape.Event) {
	c := r.clusters[r.group]
	if c.log == nil {
		c.log = &groupLog{firstInGroup: map[int]*tape.Event{}}
		if r.sharded {
			c.log.positions = map[int]int{}
		}
	}
	inc := &incarnation{groupLog: c.log, boot: e, ownApplies: map[int]*tape.Event{}}
	c.servers[e.Server] = inc
	r.incarnations = append(r.incarnations, inc)
}

// readSend notes a request between servers that shows a working leader, or that may carry a snapshot.
func (r *historyReader) readSend(e *tape.Event) {
	m := e.Message
	if !isRequest(m) {
		return
	}
	if m.RPC == tape.AppendEntries && hasLeaderCommit(m) {
		r.server(e.Server).lastAppendEntries = e
	}
	mayCarrySnapshot := m.RPC == tape.InstallSnapshot || m.RPC == tape.Other
	if receiver := r.server(m.To); receiver != nil && mayCarrySnapshot && !isDropped(m) {
		receiver.mayHaveInstalled = true
	}
}

// readStall notes the beginning (N is 0) or the end of the delay of a handler after Start.
func (r *historyReader) readStall(e *tape.Event) {
	if e.Text != job.AfterStart {
		return
	}
	t := r.server(e.Server).lastStarted
	if e.N == 0 {
		t.delayBegin = e
	} else if t.delayBegin != nil {
		t.delayEnd = e
	}
}

// addTryEvent adds an event of a try to its operation. inc is the server of the event. op is nil for an entry that the
// probe could not trace to a try.
func (h *history) addTryEvent(op *operation, e *tape.Event, inc *incarnation) {
	if op == nil {
		h.untraced = append(h.untraced, e)
		return
	}
	if e.Kind == tape.Request {
		firstTryCarriesWrite := op.writes() && len(op.tries) > 0 && op.isCarriedBy(op.tries[0].request)
		op.tries = append(op.tries, &try{request: e, auxiliary: firstTryCarriesWrite && !op.isCarriedBy(e)})
	}

	t := op.tries[e.Op.Try-1]
	switch e.Kind {
	case tape.RequestArrives:
		inc.arrivals++
		t.arrival = e
		t.incarnation = inc
		t.nthArrival = inc.arrivals
	case tape.Propose:
		if t.start != nil { // the handler calls Start again, and a try keeps only its last entry
			h.untraced = append(h.untraced, t.start)
		}
		inc.starts++
		inc.lastStarted = t
		t.start = e
		t.nthStart = inc.starts
	case tape.Reply:
		t.reply = e
		t.replyErrors = readReplyErrors(e)
		if h.single { // see the comment of this field
			index := inc.lastIndex + 1
			t.start = &tape.Event{Kind: tape.Propose, At: e.At, Text: t.request.Text, Op: &tape.Operation{Index: index}}
			h.addApply(inc, &tape.Event{Kind: tape.Apply, At: e.At, Text: t.request.Text, N: index})
		}
	case tape.ReplyArrives:
		t.replyArrived = true
		answersOperation := op.result == nil && t.reply != nil && !t.auxiliary
		if answersOperation {
			op.answeredTry = t
		}
	}
}

// operationReturningAt returns the operation whose result is at a position of the tape.
func (h *history) operationReturningAt(pos int) *operation {
	i := slices.IndexFunc(h.operations, func(op *operation) bool { return op.returnPos == pos })
	return h.operations[i]
}

// operationsOn returns the operations on a key, in the order of their calls.
func (h *history) operationsOn(key string) []*operation {
	return filter(h.operations, func(op *operation) bool { return op.call.Op.Key == key })
}

// mayHaveEntry reports whether the server of a try has appended an untraced entry while the try's handler ran.
func (h *history) mayHaveEntry(t *try) bool {
	if t.arrival == nil {
		return false
	}
	return slices.ContainsFunc(h.untraced, func(e *tape.Event) bool {
		sameServer := e.Server == t.arrival.Server && h.groups[e] == h.groups[t.arrival]
		afterReply := t.reply != nil && e.At > t.reply.At
		return sameServer && e.At >= t.arrival.At && !afterReply
	})
}

// filter returns a new slice with the elements that meet a condition.
func filter[T any](list []T, keep func(T) bool) (kept []T) {
	for _, element := range list {
		if keep(element) {
			kept = append(kept, element)
		}
	}
	return kept
}
