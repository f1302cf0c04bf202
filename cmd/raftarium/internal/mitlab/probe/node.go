package probe

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// In our tests of Raft alone, the driver gives each Raft a minimal service, which this file implements. That
// service reads applyCh, remembers the newest command, and makes snapshots. The commands are increasing integers.

// labRaft has the methods that a Raft has in all editions of the lab.
type labRaft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

// snapshotter is a Raft since 2021.
type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

// conditionalInstaller is a Raft of the editions in which the service must ask before it installs a snapshot.
type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

// node is a running server of our tests: a Raft with the minimal service, or with the student's service.
type node struct {
	*incarnation
	raft       labRaft
	rpcObjects []any // the objects whose methods handle its RPCs

	// The state of the minimal service. It is guarded by mu.
	applied       int // the index up to which it has all entries
	newestCommand int // the highest of the driver's commands among these entries
	// unreadableSnapshot means that the Persister has a snapshot in an encoding of the student's own, so that the
	// service does not know the index at which it restarts.
	unreadableSnapshot bool
}

// snapshotEvery is the number of entries between two snapshots.
const snapshotEvery = 10

// encodeSnapshot returns a snapshot of the minimal service. It uses the layout of the course's tester, because some
// solutions look inside.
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
		if _, readable := persister.Interface().(snapshotReader); !readable { // the service could not restart
			Refuse("The Persister has no method ReadSnapshot() []byte. Restore the course's persister.go.")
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
		Refuse("The result of Make needs the methods GetState() (int, bool) and Start(any) (int, int, bool).")
	}
	n.incarnation = peers[id].sender // Boot has set it in this goroutine, so it needs no lock
	n.rpcObjects = []any{n.raft}
	close(made)
	return n
}

// serve is the goroutine of the minimal service. made is closed when Make has returned and n is complete.
// snapshot is the one in the Persister, or empty.
func (n *node) serve(applyCh reflect.Value, made chan struct{}, snapshot []byte) {
	fromRaft := reflect.SelectCase{Dir: reflect.SelectRecv, Chan: applyCh}
	fromMade := reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(made)}

	// The testers up to 2020 read applyCh during Make, so a solution may already send on it there.
	var early []applyMsg
	for {
		_, v, open := reflect.Select([]reflect.SelectCase{fromRaft, fromMade})
		if !open { // made is closed, or the Raft has closed applyCh
			break
		}
		early = append(early, readApply(v))
	}
	<-made

	if index, newestCommand, ok := decodeSnapshot(snapshot); ok {
		n.restore(index, newestCommand, site{})
	}
	for _, m := range early {
		n.apply(m)
	}
	for {
		_, v, open := reflect.Select([]reflect.SelectCase{fromRaft}) // unlike Recv, it takes turns
		if !open {
			return
		}
		n.apply(readApply(v))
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
	mu.Unlock()

	if m.isSnapshot {
		n.install(m)
	} else if m.isCommand {
		n.execute(m)
	}
}

// restore sets the service to the state of a snapshot. sentAt is empty for the one in the Persister.
func (n *node) restore(index, newestCommand int, sentAt site) {
	mu.Lock()
	defer mu.Unlock()
	n.applied = index
	n.newestCommand = newestCommand
	n.unreadableSnapshot = false
	n.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: index}, sentAt)
}

// install handles a snapshot from applyCh. It ends the run if the data does not belong to the index of the message.
func (n *node) install(m applyMsg) {
	if m.index <= 0 && len(m.snapshot) == 0 { // some Rafts announce at their start that they have no snapshot
		return
	}
	if r, ok := n.raft.(conditionalInstaller); ok {
		if m.term == tape.Unknown {
			refuseApplyMsg("SnapshotTerm int")
		}
		if !r.CondInstallSnapshot(m.term, m.index, m.snapshot) {
			return
		}
	}
	if n.crashed.Load() { // during CondInstallSnapshot
		return
	}
	index, newestCommand, ok := decodeSnapshot(m.snapshot)
	if ok && index == m.index {
		n.restore(index, newestCommand, m.sentAt)
		return
	}

	content := fmt.Sprintf("its data is the snapshot of index %d", index)
	if !ok {
		content = fmt.Sprintf("its %d bytes are not a snapshot that the service made", len(m.snapshot))
	}
	mu.Lock()
	evidence := append(originOf(m, n.id, n.lastInstall), sentOnApplyCh(m.sentAt)...)
	mu.Unlock()
	n.fail(job.Finding{
		Rule:        "state machine safety",
		Section:     "§7",
		Text:        fmt.Sprintf("%s applies a snapshot with SnapshotIndex %d, but %s.", job.Name(n.id), m.index, content),
		Lines:       evidence,
		NamesServer: true,
	})
}

// execute handles a command from applyCh. It ends the run if Start has promised another index for that command.
// All other mistakes, such as a gap, are left to the judge.
func (n *node) execute(m applyMsg) {
	var command int
	_, err := fmt.Sscan(m.command, &command)

	mu.Lock()
	n.skipUnreadableSnapshot(m.index)
	n.recordOnApplyCh(tape.Event{Kind: tape.Apply, N: m.index, Text: m.command}, m.sentAt)
	inOrder := m.index == n.applied+1
	fromDriver := err == nil && command <= commands.last // any other command is a no-op of the Raft itself
	if inOrder {
		n.applied++
	}
	if inOrder && fromDriver {
		n.newestCommand = max(n.newestCommand, command)
	}
	newestCommand := n.newestCommand
	// Only the first server that applies a command needs this check. The judge compares the others with that one.
	start, firstApply := commands.unapplied[command]
	delete(commands.unapplied, command)
	mu.Unlock()

	if firstApply && start.index != m.index {
		n.fail(job.Finding{
			Rule: job.Contract,
			Text: fmt.Sprintf("%s applies the command %d at index %d, but Start on %s has returned index %d for it.",
				job.Name(n.id), command, m.index, job.Name(start.server), start.index),
			Lines:       sentOnApplyCh(m.sentAt),
			NamesServer: true,
		})
	}

	snapshotIsDue := thisJob.Snapshots && inOrder && m.index%snapshotEvery == 0
	if r, ok := n.raft.(snapshotter); ok && snapshotIsDue {
		mu.Lock()
		forgetSave(n.id)
		mu.Unlock()
		r.Snapshot(m.index, encodeSnapshot(m.index, newestCommand))
	}
}

// skipUnreadableSnapshot assumes that a snapshot which the service could not read ends directly before the first
// command after the restart. index is that of the command. The caller holds mu.
func (n *node) skipUnreadableSnapshot(index int) {
	if n.unreadableSnapshot && index > 1 {
		warn(job.NotJudged, "the apply order at a restart, because the Persister has the snapshot in an encoding of your own, "+
			"and our service cannot read its index. The course's newer testers also need the unchanged bytes.")
		n.applied = index - 1
		n.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: n.applied}, site{})
	}
	n.unreadableSnapshot = false
}

// fail ends the run with a failure of this server.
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
