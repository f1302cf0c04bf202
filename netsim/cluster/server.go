package cluster

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// server is a consensus node and the service on it, with their disk.
type server struct {
	id          raft.ID
	node        netsim.NodeID
	up          bool
	sharesLog   bool   // its node started with a log that servers share
	offNetwork  bool   // not on the network: it has left, or never joined
	failed      string // why a machine was stopped, "" if none was
	raft        raft.Machine
	kv          kv.Server
	status      raft.Status   // the node's status after its last step
	lastTimeout time.Duration // duration of the timer that expired last
	// The target and the term of the last requested leadership transfer.
	transferTarget raft.ID
	transferTerm   raft.Term

	disk         disk         // durable state
	saves        []raft.Save  // requested and not yet durable, oldest first
	lastSave     raft.SaveSeq // the last requested save
	lastLog      raft.Index   // last log index, once all saves are durable
	lastBase     raft.Index   // snapshot index, once all saves are durable
	durable      raft.SaveSeq
	tornWrites   uint64       // number of torn writes
	reportedSave raft.SaveSeq // the last save reported to the node; lags behind durable during a pause
	// Effects that wait for a save.
	heldApplies []heldApply
	heldAnswers []raft.Answer
	heldSends   []heldSend
	// The number of messages sent into a crowded network since a time: see limitFlood.
	floodCount     int
	floodCountFrom netsim.Time
}

type heldApply struct {
	after    raft.SaveSeq
	snapshot *raft.Snapshot
	entries  []raft.Entry
}

type heldSend struct {
	raft.Send
	cause netsim.EventID
}

// start creates a server's machines and starts them from its disk.
func (w *World) start(s *server) {
	defer w.recoverServer(s)
	s.up, s.sharesLog, s.failed = true, false, ""
	s.raft, s.kv = w.code.Raft.New(), w.code.Server.New()
	if _, ok := s.raft.(raft.ConfigOnApply); ok {
		w.judge.ConfigOnApply()
	}
	if w.code.AtLeastOnce {
		w.judge.AtLeastOnce()
	}
	s.status = raft.Status{}
	s.lastSave, s.durable, s.reportedSave = 0, 0, 0
	s.lastBase, s.lastLog = s.disk.base(), s.disk.last()
	w.runServer(s, &kv.ServerStart{ID: s.id, Without: w.rulesOff(), LogLimit: w.cfg.Snapshot, Reads: w.reads, Sessions: w.cfg.Sessions})
	if w.cfg.Sessions > 0 && s.up {
		var st kv.ServerStatus
		if s.kv.Inspect(&st); st.ReusesSessions {
			w.judge.ReusesSessions()
		}
	}
	w.startRaft(s, &raft.Start{
		ID: s.id, Servers: script.FirstServers(w.cfg.Servers), Timing: w.cfg.Timing,
		Limits: raft.Limits{Batch: batchLimitOf(&w.cfg), Chunk: chunkLimitOf(w.cfg.Snapshot), Uncommitted: w.cfg.Uncommitted},
		State:  s.disk.state, Snapshot: s.disk.snapshot, Extra: s.disk.extra, Without: w.rulesOff(),
	})
}

// crash stops a server. Pending saves are lost, with the effects that wait for them.
func (w *World) crash(s *server) {
	w.keepStore(s)
	w.sim.Crash(s.node)
	s.up = false
	s.raft, s.kv = nil, nil
	s.saves, s.heldApplies, s.heldAnswers, s.heldSends = nil, nil, nil, nil
	s.statusFromDisk()
	w.judge.Crashed(s.id)
}

// statusFromDisk sets the status of a crashed server to the contents of its disk.
func (s *server) statusFromDisk() {
	s.status = raft.Status{ID: s.id, Term: s.disk.state.Term, Vote: s.disk.state.Vote, Quorum: s.status.Quorum, NoLog: true}
	if snap := s.disk.snapshot; snap != nil {
		s.status.First = snap.Index + 1
		s.status.Snapshot = raft.SnapshotStatus{Index: snap.Index, Term: snap.Term, Size: len(snap.Data)}
	}
}

// fail stops a server whose machine broke the contract, and reports a violation.
func (w *World) fail(s *server, format string, args ...any) {
	w.stop(s, check.Contract, fmt.Sprintf(format, args...))
}

// stop stops a server that broke a property and cannot go on.
func (w *World) stop(s *server, broken check.Property, text string) {
	w.judge.Report(check.Violation{
		Property: broken, At: w.sim.Now(), Event: w.event, Server: s.id,
		Text: fmt.Sprintf("%s: %s", name(s.id), text),
	})
	w.proposals, w.compacts, w.queuedReads = w.proposals[:0], w.compacts[:0], w.queuedReads[:0]
	w.crash(s)
	s.failed = text
	w.obs.machineStopped(s.node, text)
	w.updateLiveness()
}

// driveRaft passes an event to the node, and handles the resulting steps of service and node. The
// caller must recover from a panic of the machines.
func (w *World) driveRaft(s *server, ev raft.Event) {
	w.stepRaft(s, ev)
	w.propose(s)
}

// driveServer is driveRaft for an event of the service.
func (w *World) driveServer(s *server, ev kv.ServerEvent) {
	w.stepServer(s, ev)
	w.propose(s)
}

// runRaft calls driveRaft and recovers from a panic of the machines.
func (w *World) runRaft(s *server, ev raft.Event) {
	defer w.recoverServer(s)
	w.driveRaft(s, ev)
}

// runServer calls driveServer and recovers from a panic of the machines.
func (w *World) runServer(s *server, ev kv.ServerEvent) {
	defer w.recoverServer(s)
	w.driveServer(s, ev)
}

func (w *World) recoverServer(s *server) {
	if r := recover(); r != nil {
		w.fail(s, "%s", panicText(r))
	}
}

// maxProposeRounds bounds how often node and service may answer each other within
// one event.
const maxProposeRounds = 1000

// propose passes the service's proposals, reads and snapshots to its node.
func (w *World) propose(s *server) {
	if len(w.proposals)+len(w.compacts)+len(w.queuedReads) > 0 {
		w.proposeAll(s)
	}
}

func (w *World) proposeAll(s *server) {
	for round := 0; len(w.proposals)+len(w.compacts)+len(w.queuedReads) > 0 && s.up; round++ {
		if round == maxProposeRounds {
			w.fail(s, "the service proposes without end within one event")
			return
		}
		if len(w.compacts) > 0 {
			// The newest snapshot replaces all older ones.
			c := w.compacts[len(w.compacts)-1]
			w.obs.compacting(s, &c)
			clear(w.compacts)
			w.compacts = w.compacts[:0]
			w.stepRaft(s, &c)
			continue
		}
		if len(w.queuedReads) > 0 {
			w.askRead(s)
			continue
		}
		w.proposals, w.proposing = w.proposing[:0], w.proposals
		w.evPropose.Proposals = w.proposing
		w.stepRaft(s, &w.evPropose)
		clear(w.proposing)
	}
}

func (w *World) stepRaft(s *server, ev raft.Event) {
	out := &w.raftOut
	out.Reset()
	if w.usesTwins() {
		w.stepTwin(s, ev, out)
	} else if w.code.Playback != nil {
		w.stepPlayer(s, ev, out)
	} else {
		s.raft.Step(ev, out)
	}
	w.carryOut(s)
}

// carryOut carries out the effects of a node's step, and reads its new status.
func (w *World) carryOut(s *server) {
	out := &w.raftOut
	if len(out.Saves)+len(out.Timers) > 0 && !w.saveAndSetTimers(s, out) ||
		len(out.Applies)+len(out.Answers) > 0 && !w.passToService(s, out) ||
		len(out.Sends) > 0 && !w.sendAll(s, out) {
		return
	}
	if s.up {
		w.inspect(s)
	}
}

// The parts of carryOut are not inlined. In Go's WebAssembly output, the cost of a jump grows
// with the size of its function, and engines optimise large functions late. The module has no
// profile for the compiler, because it would inline the rare cases again.

// saveAndSetTimers asks for the saves and sets the timers of a step. It reports false if one
// of them is impossible and the server was stopped for it.
//
//go:noinline
func (w *World) saveAndSetTimers(s *server, out *raft.Effects) bool {
	for i := range out.Saves {
		if !w.save(s, &out.Saves[i]) {
			return false
		}
	}
	for i := range out.Timers {
		if !w.setTimer(s, &out.Timers[i]) {
			return false
		}
	}
	return true
}

// sendAll sends the messages of a step, at once or when their save is durable. It
// reports false if one of them cannot be sent, and the server was stopped for it or is
// down already.
//
//go:noinline
func (w *World) sendAll(s *server, out *raft.Effects) bool {
	for i := range out.Sends {
		snd := &out.Sends[i]
		if !s.up || snd.After > s.lastSave || snd.Msg == nil || snd.To == s.id || !w.hasServer(snd.To) {
			w.refuseSend(s, snd)
			return false
		}
		if snd.After <= s.durable {
			w.send(s, snd.To, snd.Msg, w.event)
			continue
		}
		s.heldSends = extendByOne(s.heldSends)
		h := &s.heldSends[len(s.heldSends)-1]
		h.Send = *snd
		h.cause = w.event
	}
	return true
}

// passToService passes committed entries and answers to the service, or holds them until their save is
// durable. It returns false if the server has stopped.
//
//go:noinline
func (w *World) passToService(s *server, out *raft.Effects) bool {
	applies := out.Applies
	if len(applies) > 1 && s.sharesLog {
		applies = w.applyShared(s, applies)
	}
	for i := range applies {
		if a := &applies[i]; s.up && a.After <= s.durable && len(s.heldApplies) == 0 {
			w.apply(s, a.Snapshot, a.Entries)
		} else if !w.holdApply(s, a) {
			return false
		}
	}
	for i := range out.Answers {
		if a := &out.Answers[i]; s.up && a.After <= s.durable {
			w.answer(s, a)
		} else if !w.holdAnswer(s, a) {
			return false
		}
	}
	return true
}

// hasServer reports whether there is a server of that number.
func (w *World) hasServer(id raft.ID) bool {
	return id-1 < raft.ID(len(w.servers)) && w.servers[id-1].id != raft.None
}

// holdApply holds an Apply until its save is durable. It returns false if the server has
// stopped.
func (w *World) holdApply(s *server, a *raft.Apply) bool {
	if !w.mayWait(s, a.After) {
		return false
	}
	s.heldApplies = append(s.heldApplies, heldApply{a.After, a.Snapshot, a.Entries})
	return true
}

// holdAnswer is holdApply for an Answer.
func (w *World) holdAnswer(s *server, a *raft.Answer) bool {
	if !w.mayWait(s, a.After) {
		return false
	}
	s.heldAnswers = append(s.heldAnswers, *a)
	return true
}

// refuseSend stops a server for a message that cannot be sent, if it is not down
// already.
func (w *World) refuseSend(s *server, snd *raft.Send) {
	switch {
	case !w.mayWait(s, snd.After):
	case snd.Msg == nil:
		w.fail(s, "sends no message (Send.Msg is nil) to %s", snd.To)
	default:
		w.fail(s, "sends a %s to %s, which is not another server of the cluster", snd.Msg.Kind(), snd.To)
	}
}

// mayWait stops a server whose effect waits for a save that it never requested. It reports
// whether the server is up.
func (w *World) mayWait(s *server, after raft.SaveSeq) bool {
	if s.up && after > s.lastSave {
		w.fail(s, "waits for save %d, which it never asked for; the last one is %d", after, s.lastSave)
	}
	return s.up
}

// extendByOne extends a list by one element, which the caller must overwrite. This avoids the copy
// that append makes.
func extendByOne[T any](list []T) []T {
	if n := len(list); n < cap(list) {
		return list[:n+1]
	}
	var zero T
	return append(list, zero)
}

// dropFirst is a list without its first n elements.
func dropFirst[T any](list []T, n int) []T {
	if n == len(list) {
		return list[:0] // the common case
	}
	return list[:copy(list, list[n:])]
}

// minTimer is the shortest timeout. Timers of length 0 could fire forever at one instant.
const minTimer = time.Microsecond

// setTimer sets or cancels a timer. It reports false if that is impossible and
// the server was stopped for it.
func (w *World) setTimer(s *server, t *raft.Timer) bool {
	switch {
	case t.Cancel:
		w.sim.CancelTimer(s.node, int(t.Key))
	case t.Min < 0 || t.Max < t.Min || t.Max < minTimer:
		w.refuseTimer(s, t)
		return false
	default:
		w.sim.SetTimer(s.node, int(t.Key), netsim.Range{Min: t.Min, Max: t.Max}, w.event)
	}
	return true
}

//go:noinline
func (w *World) refuseTimer(s *server, t *raft.Timer) {
	w.fail(s, "asks for the timer %s within %v..%v: the minimum must not be negative, and the maximum must be at least the minimum and at least %v",
		t.Key, t.Min, t.Max, minTimer)
}

// apply passes a snapshot and committed entries to the service.
func (w *World) apply(s *server, snapshot *raft.Snapshot, entries []raft.Entry) {
	if snapshot != nil {
		w.installSnapshot(s, snapshot)
	}
	if len(entries) == 0 || !s.up {
		return
	}
	w.judge.Applied(s.id, entries)
	if entries[0].Index == 1 && w.committed > 0 {
		entries = w.resumeFromCheckpoint(s, entries)
	}
	w.perform(s, entries)
}

// perform lets the service apply entries that the judge knows of.
func (w *World) perform(s *server, entries []raft.Entry) {
	last := entries[len(entries)-1].Index
	w.checkpoints.appliedEntries += uint64(len(entries))
	w.evApplied.Entries = entries
	w.stepServer(s, &w.evApplied)
	if last > w.committed {
		w.committed, w.committedAt, w.newestStore.server = last, w.sim.Now(), s.id
		if last >= w.nextMemoryCheck {
			w.limitMemory(last)
		}
		if next := w.checkpoints.next; next > 0 && last >= next {
			w.checkpoints.keep(w, s, last)
		}
	}
}

func (w *World) answer(s *server, a *raft.Answer) {
	if a.Handle >= changeHandle {
		w.handleOperatorAnswer(s, a)
		return
	}
	w.judge.Answered(s.id, a)
	w.evAnswered.Answer = *a
	w.stepServer(s, &w.evAnswered)
}

// If each message causes several others, a run never ends and exhausts memory. But many messages
// in flight do not prove a bug: high latency, short timeouts and duplicates also cause them.
const (
	// crowdedEvents is the number of pending events above which the messages of each node are counted.
	// Most runs with 25 servers and high latency stay below it.
	crowdedEvents = 1 << 17
	// maxFloodMessages is the limit of one node's messages within a time window: see limitFlood.
	maxFloodMessages = 1 << 16
	// networkCapacity is the capacity of the network. Further messages are lost.
	networkCapacity = 1 << 20
)

func (w *World) send(s *server, to raft.ID, m raft.Message, cause netsim.EventID) {
	if w.sim.Pending() > crowdedEvents && !w.limitFlood(s) {
		return
	}
	w.judge.Sent(s.id, to, m)
	if w.cfg.Bandwidth != 0 {
		w.sendLimited(s, to, m, cause)
		return
	}
	w.sim.Send(s.node, serverNode(to), m, w.digestToSend(m), cause)
}

// limitFlood counts a message that a node sends into a crowded network, and stops a node that
// exceeds maxFloodMessages. It returns false if the node was stopped or the network is full.
//
//go:noinline
func (w *World) limitFlood(s *server) bool {
	window := min(max(w.cfg.Timing.Heartbeat, time.Millisecond), 100*time.Millisecond)
	if now := w.sim.Now(); s.floodCount == 0 || now.Sub(s.floodCountFrom) >= window {
		s.floodCount, s.floodCountFrom = 0, now
	}
	if s.floodCount++; s.floodCount > maxFloodMessages {
		w.fail(s, "floods the network: it sent more than %d messages within %v%s", maxFloodMessages, window, w.describeFlood(s))
		return false
	}
	if w.sim.Pending() <= networkCapacity {
		return true
	}
	w.obs.messageDiscarded()
	if !w.networkFull {
		w.networkFull = true
		w.obs.networkOverflowed()
		w.updateLiveness() // progress is no longer required
	}
	return false
}

func (w *World) stepServer(s *server, ev kv.ServerEvent) {
	if !s.up {
		return // stopped earlier in this event
	}
	out := &w.serviceOut
	out.Reset()
	if w.usesTwins() {
		w.stepServerTwin(s, ev, out)
	} else {
		s.kv.Step(ev, out)
	}
	for i := range out.Performed {
		p := &out.Performed[i]
		w.judge.Performed(s.id, p)
		w.obs.performed(s, p)
	}
	if len(out.Compacts) > 0 || out.Refused != "" {
		w.queueCompactions(s, ev, out)
		if out.Refused != "" {
			w.stop(s, check.StateMachineSafety, "cannot restore its state: "+out.Refused)
			return
		}
	}
	for _, r := range out.Replies {
		if r == nil || !w.hasClient(r.Client) {
			w.fail(s, "answers a client that does not exist")
			return
		}
		if r.Status == kv.Busy {
			w.obs.refusedAsBusy()
		} else if r.By != kv.ReadsByLog {
			w.committedAt = w.sim.Now()
			w.obs.readServed(s, r)
		} else if r.Duplicate && ev == &w.evRequest {
			w.obs.answeredFromSession(s, r)
		}
		w.sim.Send(s.node, clientNode(r.Client), r, digestReply(r), w.event)
		if len(w.repliesToLose) > 0 {
			w.loseReply(r)
		}
	}
	if len(out.Proposals) > 0 {
		w.proposals = append(w.proposals, out.Proposals...)
	}
	if len(out.Reads) > 0 {
		w.queuedReads = append(w.queuedReads, out.Reads...)
	}
}

// readStatus returns the status of a running server, including its log. It ignores a panic, which the
// next step reports.
func (s *server) readStatus() (st raft.Status) {
	callMachine("Inspect", func() { s.raft.Inspect(&st) })
	return st
}

// statusWithLog returns a server's last status with its log. Call it only if the log is needed: after a
// restart, assembling it takes linear time.
func (s *server) statusWithLog() *raft.Status {
	switch {
	case !s.status.NoLog:
	case s.up:
		s.status.NoLog = false
		s.raft.Inspect(&s.status)
	default:
		s.status.Log, s.status.NoLog = s.disk.log.all(), false
	}
	return &s.status
}

// inspect reads a node's status and reports it to the judge and the observer.
func (w *World) inspect(s *server) {
	st := &s.status
	role, term := st.Role, st.Term
	configIndex := st.ConfigIndex
	hadUncommittedConfig := hasUncommittedConfig(st)
	w.obs.inspecting(st)
	st.NoLog = true // see statusWithLog
	s.raft.Inspect(st)
	w.judge.Status(s.id, st)
	if st.ConfigIndex != configIndex || w.seenConfigChanges != w.judge.Reconfigured() {
		w.checkLastConfig(s)
	}
	if st.Role != role || st.Term != term {
		w.obs.roleChanged(st, role, term)
		if role == raft.Leader || st.Role == raft.Leader {
			w.updateLiveness()
		}
	}
	if hadUncommittedConfig && !hasUncommittedConfig(st) && w.wasVoter(s) {
		w.updateLiveness() // it can no longer disturb the majority
	}
	w.obs.status(s)
}
