package probe

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file implements the minimal service that the driver attaches to each Raft in our Raft-only tests. It reads
// applyCh, remembers the newest command, and takes snapshots. Commands are increasing integers.

// labRaft is the Raft API common to all editions of the lab.
type labRaft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

// snapshotter is implemented by Rafts from 2021 on.
type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

// conditionalInstaller is implemented in editions where the service must ask Raft before installing a snapshot.
type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

// node is a running server in our tests: a Raft plus either the minimal service or the student's.
type node struct {
	*incarnation
	raft       labRaft
	rpcObjects []any // the objects whose methods handle its RPCs

	// The minimal service's state, guarded by mu.
	applied       int  // the highest index applied since the last snapshot was restored, or else that snapshot's
	newestCommand int  // the highest driver command up to that index
	keepsLog      bool // it takes no snapshots
	// unreadableSnapshot means that the persisted snapshot uses the student's own encoding, so the service doesn't know
	// which index it restarts from.
	unreadableSnapshot bool
}

// snapshotEvery is the number of entries between two snapshots.
const snapshotEvery = 10

// encodeSnapshot encodes the minimal service's state. It uses the course tester's format, because some solutions look
// inside.
func encodeSnapshot(index, newestCommand int) []byte {
	var b bytes.Buffer
	e := gob.NewEncoder(&b)
	if e.Encode(index) != nil || e.Encode([]any{newestCommand}) != nil {
		panic("gob cannot encode an int")
	}
	return b.Bytes()
}

// decodeSnapshot reverses encodeSnapshot. ok is false for any other data.
func decodeSnapshot(b []byte) (index, newestCommand int, ok bool) {
	d := gob.NewDecoder(bytes.NewReader(b))
	var commands []any
	if d.Decode(&index) == nil && d.Decode(&commands) == nil && len(commands) == 1 {
		newestCommand, ok = commands[0].(int)
	}
	return index, newestCommand, ok
}

// startNode calls the student's Make, and starts the minimal service for that Raft.
func startNode(id int, peers []*ClientEnd, persister reflect.Value) *node {
	var snapshot []byte
	if thisJob.Snapshots {
		if _, readable := persister.Interface().(snapshotReader); !readable { // the service would be unable to restart
			Refuse("The Persister has no method ReadSnapshot() []byte. Restore the lab's original persister.go.")
		}
		snapshot = savedSnapshot(persister.Interface())
	}
	n := &node{unreadableSnapshot: len(snapshot) > 0} // until serve has decoded it

	applyMsgType := student.makeRaft.Type().In(3).Elem()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, applyMsgType), 0)
	made := make(chan struct{})
	go func() { n.serve(applyCh, made, snapshot) }()

	callOrReportDeadlock(id, "Make", func() {
		args := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(id), persister, applyCh}
		n.raft, _ = student.makeRaft.Call(args)[0].Interface().(labRaft)
	})
	if n.raft == nil {
		Refuse("The value that Make returns must have the methods GetState() (int, bool) and Start(any) (int, int, bool).")
	}
	n.incarnation = peers[id].sender // Boot set it on this goroutine, so no lock is needed
	n.rpcObjects = []any{n.raft}
	close(made)
	return n
}

// serve is the minimal service's main loop. made is closed once Make has returned and n is initialized. snapshot is the
// persisted snapshot, if any.
func (n *node) serve(applyCh reflect.Value, made chan struct{}, snapshot []byte) {
	fromRaft := reflect.SelectCase{Dir: reflect.SelectRecv, Chan: applyCh}
	fromMade := reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(made)}

	// Testers up to 2020 read applyCh during Make, so a solution may send on it that early.
	var early []applyMsg
	for {
		_, v, open := reflect.Select([]reflect.SelectCase{fromRaft, fromMade})
		if !open { // made is closed, or the Raft has closed applyCh
			break
		}
		early = append(early, readApply(v))
	}
	<-made
	defer func() {
		if !n.crashed.Load() { // after a crash, the test no longer needs this goroutine
			failAfterGoexit()
		}
	}()

	if index, newestCommand, ok := decodeSnapshot(snapshot); ok {
		n.restore(index, newestCommand, site{})
	}
	for _, m := range early {
		n.apply(m)
	}
	for {
		_, v, open := reflect.Select([]reflect.SelectCase{fromRaft}) // unlike Recv, Select is rewritten to take turns
		if !open {
			return
		}
		n.apply(readApply(v))
		n.maybeStallService()
	}
}

// apply handles a message from applyCh. After a crash, it discards the message.
func (n *node) apply(m applyMsg) {
	if n.crashed.Load() {
		return
	}
	isNeeded := thisJob.Snapshots || !m.announcesSnapshot
	if m.lacks != nil && isNeeded {
		refuseApplyMsg(m.lacks...)
	}

	mu.Lock()
	m.sentAt = n.applySites.take(m)
	n.noteArrival(m)
	mu.Unlock()

	if m.isSnapshot {
		n.install(m)
	} else if m.isCommand {
		n.execute(m)
	}
}

// noteArrival records a remark if m is a snapshot that another goroutine's command has overtaken. The caller holds mu.
func (n *node) noteArrival(m applyMsg) {
	isLateSnapshot := m.isSnapshot && m.index < n.applied
	if sender, ok := n.snapshotSenders.siteOf(m.index); ok && isLateSnapshot {
		n.recordOnApplyCh(tape.Event{Kind: tape.Remark, N: m.index, Text: job.OvertakenRemark + sender}, site{})
	}
}

// restore resets the service to a snapshot's state. sentAt is zero if the snapshot came from the Persister.
func (n *node) restore(index, newestCommand int, sentAt site) {
	mu.Lock()
	defer mu.Unlock()
	n.applied = index
	n.newestCommand = newestCommand
	n.unreadableSnapshot = false
	n.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: index}, sentAt)
}

// install handles a snapshot from applyCh. It fails the run if the data doesn't match the message's index.
func (n *node) install(m applyMsg) {
	if m.index <= 0 && len(m.snapshot) == 0 { // some Rafts send an empty snapshot on startup
		return
	}
	if r, ok := n.raft.(conditionalInstaller); ok && !thisJob.SkipsCondInstall {
		if m.term == tape.Unknown {
			refuseApplyMsg("SnapshotTerm int")
		}
		if !r.CondInstallSnapshot(m.term, m.index, m.snapshot) {
			n.recordRefusal(m)
			return
		}
	}
	if n.crashed.Load() { // it crashed during CondInstallSnapshot
		return
	}
	index, newestCommand, ok := decodeSnapshot(m.snapshot)
	if ok && index == m.index {
		n.restore(index, newestCommand, m.sentAt)
		return
	}

	content := fmt.Sprintf("its data was a snapshot taken at index %d", index)
	if !ok {
		content = fmt.Sprintf("its %d bytes weren't a snapshot that the service had made", len(m.snapshot))
	}
	mu.Lock()
	evidence := append(originOf(m, n.id, n.lastInstall), sentOnApplyCh(m.sentAt)...)
	mu.Unlock()
	n.fail(job.Finding{
		Rule:        "state machine safety",
		Section:     "§7",
		Text:        fmt.Sprintf("%s sent a snapshot with SnapshotIndex %d on applyCh, but %s. The data must match the index.", job.Name(n.id), m.index, content),
		Lines:       evidence,
		NamesServer: true,
	})
}

// recordRefusal records that CondInstallSnapshot has refused the snapshot m.
func (n *node) recordRefusal(m applyMsg) {
	mu.Lock()
	defer mu.Unlock()
	n.recordOnApplyCh(tape.Event{Kind: tape.Remark, N: m.index, Text: job.RefusedRemark + m.sentAt.String()}, site{})
}

// execute handles a command from applyCh. It fails the run if Start promised a different index for that command. Other
// mistakes, such as gaps, are left to package judge. The service carries on after a gap, so that a run with --warn
// doesn't also fail for a lack of progress or a large log.
func (n *node) execute(m applyMsg) {
	var command int
	_, err := fmt.Sscan(m.command, &command)

	mu.Lock()
	n.skipUnreadableSnapshot(m.index)
	n.recordOnApplyCh(tape.Event{Kind: tape.Apply, N: m.index, Text: m.command}, m.sentAt)
	isNew := m.index > n.applied
	snapshotIsDue := thisJob.Snapshots && !n.keepsLog && m.index/snapshotEvery > n.applied/snapshotEvery
	fromDriver := err == nil && command <= commands.last // anything else is the Raft's own no-op
	n.applied = max(n.applied, m.index)
	if isNew && fromDriver {
		n.newestCommand = max(n.newestCommand, command)
	}
	newestCommand := n.newestCommand
	// Only the first server to apply a command needs this check. Package judge compares the others against it.
	start, firstApply := commands.noteApply(command)
	mu.Unlock()

	if firstApply && start.index != m.index {
		n.fail(job.Finding{
			Rule: job.Contract,
			Text: fmt.Sprintf("%s applied the command %d at index %d, but Start on %s had returned index %d for it. The two indexes must be equal.",
				job.Name(n.id), command, m.index, job.Name(start.server), start.index),
			Lines:       sentOnApplyCh(m.sentAt),
			NamesServer: true,
		})
	}

	if r, ok := n.raft.(snapshotter); ok && snapshotIsDue {
		mu.Lock()
		forgetSave(n.id)
		mu.Unlock()
		r.Snapshot(m.index, encodeSnapshot(m.index, newestCommand))
	}
}

// skipUnreadableSnapshot assumes that an unreadable snapshot ends just before index, the first one applied after the
// restart. The caller holds mu.
func (n *node) skipUnreadableSnapshot(index int) {
	if n.unreadableSnapshot && index > 1 {
		warn(job.NotJudged, "the apply order after a restart, because you save the snapshot in your own encoding, "+
			"so raftarium's service can't read the snapshot's index. Save the snapshot's bytes unchanged, as newer versions of the lab require.")
		n.applied = index - 1
		n.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: n.applied}, site{})
	}
	n.unreadableSnapshot = false
}

// fail ends the run and blames this server.
func (n *node) fail(f job.Finding) {
	n.adoptGoroutine() // failAfterStep blames the server of the calling goroutine
	failAfterStep(f)
}

// sentOnApplyCh returns the evidence for a wrong message on applyCh.
func sentOnApplyCh(at site) []job.Line {
	return []job.Line{{Text: "sent on applyCh", Site: at.studentCalls()}}
}

// active reports whether the server is neither down nor paused. n is nil while it is down.
func (n *node) active() bool { return n != nil && n.paused.Load() == nil }

// pauseOrResume performs job.Pause or job.Resume. It ignores other steps, and those that change nothing.
func (n *node) pauseOrResume(op job.Op) {
	mu.Lock()
	defer mu.Unlock()
	if op == job.Pause && n.pause() {
		emit(tape.Event{Kind: tape.Pause, Server: n.id, N: 1})
	}
	if op == job.Resume && n.resume() {
		n.delayedUntil = max(n.delayedUntil, now())
		emit(tape.Event{Kind: tape.Pause, Server: n.id, N: 0})
	}
}

// state calls the student's GetState.
func (n *node) state() (term int, isLeader bool) {
	callOrReportDeadlock(n.id, "GetState", func() { term, isLeader = n.raft.GetState() })
	return term, isLeader
}
