package probe

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The methods that all versions of the lab share, and those of some versions.
type (
	labRaft interface {
		GetState() (int, bool)
		Start(any) (int, int, bool)
	}
	snapshotter          interface{ Snapshot(int, []byte) }
	conditionalInstaller interface {
		CondInstallSnapshot(term, index int, snapshot []byte) bool
	}
)

// node is a Raft with the service of our tests, or with the student's.
type node struct {
	*incarnation
	raft       labRaft
	rpcObjects []any // with the RPC handlers
	// These fields are guarded by mu.
	applied       int
	newestCommand int // the highest applied command: commands are increasing numbers
	// unreadableSnapshot means that the service could not read the saved snapshot, and does not know its index.
	unreadableSnapshot bool
}

// snapshotEvery is the number of entries between snapshots.
const snapshotEvery = 10

// encodeSnapshot uses the layout of the course's tester, because some solutions look inside.
func encodeSnapshot(index, newest int) []byte {
	var b bytes.Buffer
	e := gob.NewEncoder(&b)
	if e.Encode(index) != nil || e.Encode([]any{newest}) != nil {
		panic("gob cannot encode an int")
	}
	return b.Bytes()
}

func decodeSnapshot(b []byte) (index, newest int, ok bool) {
	d := gob.NewDecoder(bytes.NewReader(b))
	var commands []any
	if d.Decode(&index) == nil && d.Decode(&commands) == nil && len(commands) == 1 {
		newest, ok = commands[0].(int)
	}
	return index, newest, ok
}

// callOrReportDeadlock calls a function of the student's Raft, and reports a deadlock if it does not return.
func callOrReportDeadlock(server int, name string, f func()) {
	t := time.AfterFunc(stuckAfter, func() {
		mu.Lock()
		failWithDeadlock(server, name)
	})
	f()
	t.Stop()
}

func startNode(id int, peers []*ClientEnd, disk reflect.Value) *node {
	n := new(node)
	var saved []byte
	if d, ok := disk.Interface().(interface{ ReadSnapshot() []byte }); ok && thisJob.Snapshots {
		saved = d.ReadSnapshot()
		n.unreadableSnapshot = len(saved) > 0 // until restore
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(3).Elem()), 0)
	made := make(chan struct{})
	// The testers up to 2020 read applyCh during Make, so a solution may send on it there.
	go func() {
		var early []applyMsg
		cases := []reflect.SelectCase{{Dir: reflect.SelectRecv, Chan: applyCh}, {Dir: reflect.SelectRecv, Chan: reflect.ValueOf(made)}}
		for _, v, ok := reflect.Select(cases); ok; _, v, ok = reflect.Select(cases) {
			early = append(early, readApply(v))
		}
		<-made
		if index, newest, ok := decodeSnapshot(saved); ok {
			n.restore(index, newest)
		}
		for _, m := range early {
			n.apply(m)
		}
		for _, v, ok := reflect.Select(cases[:1]); ok; _, v, ok = reflect.Select(cases[:1]) {
			n.apply(readApply(v))
		}
	}()
	callOrReportDeadlock(id, "Make", func() {
		n.raft, _ = makeRaft.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(id), disk, applyCh})[0].Interface().(labRaft)
	})
	if n.raft == nil {
		failAfterStep(job.Finding{Rule: job.Unsupported, Text: "The result of Make needs the methods GetState() (int, bool) and Start(any) (int, int, bool)."})
	}
	n.incarnation, n.rpcObjects = peers[id].sender, []any{n.raft}
	close(made)
	return n
}

func (n *node) restore(index, newest int) {
	defer locked()()
	n.applied, n.newestCommand, n.unreadableSnapshot = index, newest, false
	n.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: index})
}

func (n *node) apply(m applyMsg) {
	switch {
	case n.crashed.Load():
	case m.isSnapshot:
		n.install(m)
	case m.isCommand:
		n.execute(m)
	}
}

func (n *node) install(m applyMsg) {
	if m.index <= 0 && len(m.snapshot) == 0 {
		return
	}
	if r, ok := n.raft.(conditionalInstaller); ok && !r.CondInstallSnapshot(m.term, m.index, m.snapshot) || n.crashed.Load() {
		return
	}
	index, newest, ok := decodeSnapshot(m.snapshot)
	if ok && index == m.index {
		n.restore(index, newest)
		return
	}
	content := fmt.Sprintf("its data is the snapshot of index %d", index)
	if !ok {
		content = fmt.Sprintf("its %d bytes are not a snapshot that the service made", len(m.snapshot))
	}
	mu.Lock()
	at := n.applySite
	mu.Unlock()
	n.adoptGoroutine()
	failAfterStep(job.Finding{
		Rule: "state machine safety", Section: "§7", Lines: sentOnApplyCh(at), NamesServer: true,
		Text: fmt.Sprintf("%s applies a snapshot with SnapshotIndex %d, but %s.", job.Name(n.id), m.index, content),
	})
}

// sentOnApplyCh returns the evidence for a wrong message on applyCh.
func sentOnApplyCh(at site) []job.Line {
	return []job.Line{{Text: "sent on applyCh", Site: at.calls()}}
}

func (n *node) execute(m applyMsg) {
	var command int
	_, err := fmt.Sscan(m.command, &command)
	mu.Lock()
	if n.unreadableSnapshot && m.index > 1 {
		warn(job.NotJudged, "the apply order at a restart, because the Persister has the snapshot in an encoding of your own, and our service cannot read its index. The course's newer testers also need the unchanged bytes.")
		n.applied = m.index - 1
		n.recordOnApplyCh(tape.Event{Kind: tape.Restore, N: n.applied})
	}
	n.unreadableSnapshot = false
	n.recordOnApplyCh(tape.Event{Kind: tape.Apply, N: m.index, Text: m.command})
	next := m.index == n.applied+1
	if next {
		n.applied++
	}
	if next && err == nil && command <= lastCommand { // others are the Raft's own no-ops
		n.newestCommand = max(n.newestCommand, command)
	}
	newest, at := n.newestCommand, n.applySite
	r, known := startResults[command]
	delete(startResults, command) // the judge compares the other servers with this one
	mu.Unlock()
	if known && r.index != m.index {
		n.adoptGoroutine()
		failAfterStep(job.Finding{Rule: job.Contract, Lines: sentOnApplyCh(at), NamesServer: true, Text: fmt.Sprintf(
			"%s applies the command %d at index %d, but Start on %s has returned index %d for it.", job.Name(n.id), command, m.index, job.Name(r.server), r.index)})
	}
	if r, ok := n.raft.(snapshotter); ok && next && thisJob.Snapshots && m.index%snapshotEvery == 0 {
		r.Snapshot(m.index, encodeSnapshot(m.index, newest))
	}
}

// copyPersister returns a Persister with the same contents, which the crashed server cannot write to.
func copyPersister(disk reflect.Value) reflect.Value {
	for _, name := range []string{"Copy", "Checkpoint"} {
		if m := disk.MethodByName(name); m.IsValid() {
			return m.Call(nil)[0]
		}
	}
	failAfterStep(job.Finding{Rule: job.Unsupported, Text: "The Persister has no method Copy or Checkpoint. Restore the course's persister.go."})
	return disk
}
