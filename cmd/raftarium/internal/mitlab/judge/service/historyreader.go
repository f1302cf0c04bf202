package service

import (
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// historyReader is the state of readHistory.
type historyReader struct {
	*history
	byID       map[operationID]*operation
	raftGroups map[int]*raftGroup   // keyed by group number
	group      int                  // the group that upcoming events belong to
	nextShard  int                  // the next Call's shard, or None
	unsent     map[*tape.Event]bool // see unsentMessages
	sent       []*tape.Message      // by message number
}

// operationID links an attempt's events to their operation.
type operationID struct{ client, seq int }

func idOf(e *tape.Event) operationID { return operationID{e.Op.Client, e.Op.Seq} }

// raftGroup is readHistory's state for one Raft group.
type raftGroup struct {
	servers [tape.MaxServers]*incarnation // each server's latest incarnation
	log     *groupLog                     // nil until its first Boot
}

// readHistory builds the history of a tape, or of a prefix of one.
func readHistory(events []tape.Event) *history {
	r := &historyReader{
		history:    &history{groups: map[*tape.Event]int{}, gids: map[int]int{}},
		byID:       map[operationID]*operation{},
		raftGroups: map[int]*raftGroup{0: {}},
		nextShard:  tape.None,
		unsent:     unsentMessages(events),
	}
	for pos := range events {
		r.read(&events[pos], pos)
	}
	return r.history
}

// server returns the latest incarnation of server id in the current group, or nil.
func (r *historyReader) server(id int) *incarnation { return r.raftGroups[r.group].servers[id] }

// read adds e, the event at tape position pos.
func (r *historyReader) read(e *tape.Event, pos int) {
	internalToRaft := e.Kind == tape.Send || e.Kind == tape.Deliver || e.Kind == tape.Change // numerous, and never shown
	if r.sharded && e.Server != tape.None && !internalToRaft {
		r.groups[e] = r.group
	}
	if r.unsent[e] {
		r.server(e.Server).noteUnsent(e)
		return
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
	case tape.Deliver:
		r.readDelivery(e)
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
		r.addAttemptEvent(r.byID[idOf(e)], e, r.server(e.Server))
	case tape.Return:
		op := r.byID[idOf(e)]
		op.result = e
		op.returnPos = pos
	}
}

// readRemark decodes one of the probe's remarks, which package job documents.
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
		if r.raftGroups[r.group] == nil {
			r.raftGroups[r.group] = new(raftGroup)
		}
		if gid, ok := job.GID(strings.TrimPrefix(e.Text, job.GroupRemark)); ok {
			r.gids[r.group] = gid
		}
	case strings.HasPrefix(e.Text, job.SaveCrashRemark):
		r.server(e.Server).saveCrash = e
	case strings.HasPrefix(e.Text, job.MoveRemark):
		r.shardMoves = append(r.shardMoves, e)
	case strings.HasPrefix(e.Text, job.LockRemark):
		r.lockSteps = append(r.lockSteps, decodeLockStep(e, pos, len(r.operations)))
	}
}

// readBoot begins an incarnation.
func (r *historyReader) readBoot(e *tape.Event) {
	g := r.raftGroups[r.group]
	if g.log == nil {
		g.log = &groupLog{firstInGroup: map[int]*tape.Event{}}
		if r.sharded {
			g.log.positions = map[int]int{}
		}
	}
	inc := &incarnation{groupLog: g.log, boot: e, previous: g.servers[e.Server], ownApplies: map[int]*tape.Event{}}
	g.servers[e.Server] = inc
	r.incarnations = append(r.incarnations, inc)
}

// readSend notes a message between servers, which may show a working leader.
func (r *historyReader) readSend(e *tape.Event) {
	m := e.Message
	r.sent = append(r.sent, m)
	if judge.IsRequest(m) && m.RPC == tape.AppendEntries && judge.HasLeaderCommit(m) {
		r.server(e.Server).lastAppendEntries = e
	}
}

// readDelivery notes a request that may carry a snapshot. Its Send can't tell, because a request that was lost may still
// arrive, even after its receiver has restarted.
func (r *historyReader) readDelivery(e *tape.Event) {
	m := r.sent[e.N]
	if judge.IsRequest(m) && (m.RPC == tape.InstallSnapshot || m.RPC == tape.Other) {
		r.server(e.Server).mayHaveInstalled = true
	}
}

// readStall notes when a handler's stall after Start begins (N is 0) or ends.
func (r *historyReader) readStall(e *tape.Event) {
	if e.Text != job.AfterStart {
		return
	}
	t := r.server(e.Server).lastStarted
	if e.N == 0 {
		t.stallBegin = e
	} else if t.stallBegin != nil {
		t.stallEnd = e
	}
}

// addAttemptEvent adds an attempt's event, which happened on server inc, to op. op is nil for an entry that the probe
// couldn't trace to an attempt.
func (r *historyReader) addAttemptEvent(op *operation, e *tape.Event, inc *incarnation) {
	if op == nil {
		r.untraced = append(r.untraced, e)
		return
	}
	if e.Kind == tape.Request {
		firstAttemptCarriesWrite := op.isWrite() && len(op.attempts) > 0 && carries(op.attempts[0].request, op.call.Op)
		op.attempts = append(op.attempts, &attempt{request: e, auxiliary: firstAttemptCarriesWrite && !carries(e, op.call.Op)})
	}

	t := op.attempts[e.Op.Attempt-1]
	switch e.Kind {
	case tape.RequestArrives:
		inc.arrivals++
		t.arrival = e
		t.incarnation = inc
		t.nthArrival = inc.arrivals
	case tape.Propose:
		if t.start != nil { // the handler called Start again, and an attempt keeps only its last entry
			r.untraced = append(r.untraced, t.start)
		}
		inc.starts++
		inc.lastStarted = t
		t.start = e
		t.nthStart = inc.starts
	case tape.Reply:
		t.reply = e
		t.replyErrors = readReplyErrors(e)
		if r.single { // see history.single
			index := inc.lastIndex + 1
			t.start = &tape.Event{Kind: tape.Propose, At: e.At, Text: t.request.Text, Op: &tape.Operation{Index: index}}
			r.addApply(inc, &tape.Event{Kind: tape.Apply, At: e.At, Text: t.request.Text, N: index})
		}
	case tape.ReplyArrives:
		t.replyArrived = true
		answersOperation := op.result == nil && t.reply != nil && !t.auxiliary
		if answersOperation {
			op.answeredAttempt = t
		}
	}
}

// addApply adds a command from a server's applyCh.
//
// The probe doesn't see every snapshot that a service restores. A service reads the persisted snapshot directly, and up
// to 2020 each solution had its own way of passing on the leader's. A gap in the indexes therefore counts as a restored
// snapshot if the server could have had one.
func (r *historyReader) addApply(inc *incarnation, e *tape.Event) {
	if inc.firstInGroup[e.N] == nil {
		inc.firstInGroup[e.N] = e
		r.lastApply = e
	}

	r.drops = append(r.drops, inc.dropsBefore(e.N)...)

	// Raft may hide its no-ops from the service, so a gap counts only if another server applied that index.
	gap := e.N > inc.lastIndex+1 && inc.firstInGroup[inc.lastIndex+1] != nil
	switch {
	case gap && inc.mayHaveInstalled:
		inc.snapshotDataIndex = 0
		r.addRestore(inc, e, e.N-1)
	case gap && inc.lastIndex == 0 && inc.bootSnapshot:
		r.addRestore(inc, e, e.N-1)
	case gap || e.N <= inc.lastIndex:
		inc.noteOutOfOrder(e)
	}
	inc.ownApplies[e.N] = e
	inc.advanceTo(e.N)
}

// addRestore records that inc's service restored a snapshot up to index. e is the event that revealed it.
func (r *historyReader) addRestore(inc *incarnation, e *tape.Event, index int) {
	if index < inc.lastIndex {
		inc.noteOutOfOrder(e)
	}
	snapshot := restoredSnapshot{event: e, index: index, dataIndex: inc.snapshotDataIndex}
	fromPersister := inc.lastIndex == 0 && inc.bootSnapshot && !inc.mayHaveInstalled
	if fromPersister {
		snapshot.event = inc.boot
	}
	inc.restores = append(inc.restores, snapshot)
	inc.advanceTo(index)

	if inc.isMisplaced(snapshot) {
		r.misplacedSnapshots = append(r.misplacedSnapshots, snapshot)
	}
}
