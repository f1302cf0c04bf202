//go:build !js

package driver

import (
	"fmt"
	"math/rand/v2"
	"time"

	"raftarium/kv/live/internal/disk"
	"raftarium/kv/live/internal/record"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// loop is the server's event loop. In each round, it feeds the pending events to the machines and then releases their
// effects together. For example, a follower takes two rounds to store an entry:
//
//	round 1   The AppendEntries arrives. release starts the write and holds back the reply.
//	round 2   The write has finished. The node gets Saved, and release sends the reply.
//
// The loop and its parts run on a single goroutine, so they need no locks.
type loop struct {
	shared *server // also used by the other goroutines

	machines *machines
	queues   *queues // filled by the machines and drained by the loop
	requests requestHandler

	links     *links
	publisher publisher
	follower  followerHealth
	wait      transferWait

	now time.Time // start of the round
	// released is the node's status as of the last release, so it can lag behind machines.status. Reminders and
	// transferWait.forLeader use it to avoid an Inspect per message.
	released raft.Status
}

// newLoop wires up the loop without starting any goroutines. recordFile is nil unless Config.Record is set.
func newLoop(s *server, recordFile *record.Writer) *loop {
	q := &queues{
		record:     recorder{file: recordFile, begun: time.Now()},
		saves:      saveQueue{batches: make(chan []raft.Save, 1), written: make(chan raft.SaveSeq, 1)},
		timers:     timers{},
		clients:    newClients(s.ID, s.identity.Load().Secret, s.address),
		compaction: compaction{minLog: s.minLog, done: make(chan raft.Compact, 1)},
	}
	m := newMachines(&s.Config, q, s.learnBindings, s.stop)
	links := &links{self: s.ID, log: s.Log, open: s.openLink, address: s.address, to: map[raft.ID]*link{}}
	return &loop{
		shared: s, machines: m, queues: q, links: links,
		requests: requestHandler{
			machines: m, clients: q.clients, recording: s.Record,
			writes:  writeHandler{machines: m, clients: q.clients, maxStore: s.maxStore},
			members: memberHandler{machines: m, clients: q.clients, links: links, identity: s.identity.Load, security: s.Security},
		},
		publisher: publisher{log: s.Log, status: &s.status, clientConns: &s.clientConns},
		follower:  followerHealth{self: s.ID, stallLimit: s.stallLimit, health: &s.health},
		wait:      transferWait{transfers: &s.transfers, startProbes: s.startProbes},
		released:  raft.Status{NoLog: true},
	}
}

// run starts the machines from the stored state, and loops until the server stops.
func (l *loop) run(c *disk.Contents) {
	s, q := l.shared, l.queues
	s.startWriter(q.saves.batches, q.saves.written)
	defer close(q.saves.batches)

	l.beginRound()
	me := s.identity.Load()
	start := raft.Start{ID: s.ID, Servers: me.Founders, Timing: s.Timing, State: c.State, Log: c.Log, Snapshot: c.Snapshot}
	l.machines.start(&start, me.Settings.Sessions)

	alarm := time.NewTimer(0)
	defer alarm.Stop()
	for s.ctx.Err() == nil {
		l.release()
		if key, ok := q.timers.earliest(); ok {
			alarm.Reset(time.Until(q.timers[key]))
		} else {
			alarm.Stop()
		}
		l.round(alarm.C)
	}
}

// round waits for an event, and then handles the pending events in the order that package raft requires: messages and
// saves, then timers, then requests.
func (l *loop) round(alarm <-chan time.Time) {
	// The select sets at most one of these, which is then handled in the usual order below.
	var (
		m       message
		r       request
		saved   raft.SaveSeq
		compact raft.Compact
	)
	l.shared.health.round.end()
	select {
	case m = <-l.shared.messages:
	case r = <-l.shared.requests:
	case saved = <-l.queues.saves.written:
	case compact = <-l.queues.compaction.done:
	case <-alarm:
	case <-l.shared.ctx.Done():
		return
	}
	l.beginRound()

	l.handleSaved(saved)
	l.handleMessages(m)
	l.fireTimers()
	if compact.State != nil {
		l.queues.compaction.end()
		l.machines.step(new(compact))
	}
	l.handleRequests(r)

	service := l.machines.service
	if l.queues.compaction.beginIfDue(l.machines.status(), kvserver.StoreSize(service)) {
		l.shared.startSnapshot(service.Clone(), l.queues.compaction.done)
	}
}

func (l *loop) beginRound() {
	l.now = time.Now()
	l.queues.record.setClock(l.now)
	l.shared.health.round.begin(l.now, l.shared.stallLimit)
}

// handleSaved tells the node about a finished write, if any. saved is nonzero if round's select already received it.
func (l *loop) handleSaved(saved raft.SaveSeq) {
	if len(l.queues.saves.written) > 0 {
		saved = <-l.queues.saves.written
	}
	if saved != 0 {
		l.queues.saves.endWrite(saved)
		l.machines.step(&raft.Saved{Seq: saved})
	}
}

// handleMessages delivers m, if set, followed by the messages that are currently queued.
func (l *loop) handleMessages(m message) {
	if m.Msg != nil {
		l.deliver(&m)
	}
	for range len(l.shared.messages) {
		m = <-l.shared.messages
		l.deliver(&m)
	}
}

// deliver passes a message to the node, and watches for signs that a follower's disk has lost entries.
func (l *loop) deliver(m *message) {
	if l.shared.Record {
		l.queues.record.setClock(time.Now()) // the message may have arrived after the round began
	}
	reminder := l.shared.lastReminder.Load() // load it first: a reminder that arrives mid-step proves nothing
	slow := l.queues.saves.isSlow(l.now, l.shared.Timing.Heartbeat)
	out := l.machines.stepSentAt(m.Sent, &raft.Deliver{From: m.from, Msg: m.Msg, DiskSlow: slow})

	switch msg := m.Msg.(type) {
	case *raft.AppendEntriesReply:
		remind(m, msg, &l.released)
	case *raft.AppendEntries:
		l.follower.noteLeaderCommit(msg.Commit)
		for _, s := range out.Sends {
			if reply, ok := s.Msg.(*raft.AppendEntriesReply); ok && reminder != nil && reminder.provesLoss(msg, reply) {
				l.shared.retire()
			}
		}
	}
}

// fireTimers fires or postpones each timer that had expired at the start of the round.
func (l *loop) fireTimers() {
	timers := l.queues.timers
	for {
		key, ok := timers.earliest()
		if !ok || timers[key].After(l.now) {
			return
		}
		if l.awaitsTransfer(key) {
			// Jitter keeps the followers from all starting elections at once.
			timers[key] = l.now.Add(1 + rand.N(l.shared.Timing.ElectionMin))
			continue
		}
		delete(timers, key)
		l.machines.step(&raft.TimerFired{Key: key})
	}
}

// awaitsTransfer reports whether an expired timer should be postponed, because it would mistake a large message in
// flight for silence.
func (l *loop) awaitsTransfer(key raft.TimerKey) bool {
	switch key {
	case raft.TimerElection, raft.TimerStickiness:
		return l.wait.forLeader(&l.released, l.now)
	case raft.TimerQuorum:
		return l.wait.forFollowers(l.machines.status().Peers, l.now)
	}
	return false
}

// handleRequests handles r, if set, and then a limited number of queued requests, so that a flood can't delay
// heartbeats.
func (l *loop) handleRequests(r request) {
	handle := func(r request) {
		l.shared.queuedBytes.Add(-int64(r.Size())) // see server.enqueue
		l.requests.handle(&r)
	}
	if r.conn != nil {
		handle(r)
	}
	for range min(len(l.shared.requests), maxMessages) {
		handle(<-l.shared.requests)
	}
	l.requests.endRound()
}

// release carries out the round's effects. It is the only place where saves, Raft messages and responses leave the
// loop.
func (l *loop) release() {
	s, q := l.shared, l.queues

	// 1. Flush the record, so that it accounts for every effect even if the process is killed.
	if q.saves.canWrite() || len(q.sends.waiting)+len(q.clients.responses) > 0 {
		if err := q.record.file.Flush(); err != nil {
			s.Log.Warn("the record ends here; the server continues", "reason", err)
		}
	}

	// 2. Start the next write.
	q.saves.tryWrite(l.now)
	if q.saves.waitingBytes > maxUnsavedBytes {
		s.stop(fmt.Errorf("the disk that holds %s is too slow: %d MiB of entries are waiting to be written", s.Data, q.saves.waitingBytes>>20))
	}

	// 3. Publish the status. This may replace links, so do it before sending.
	me := s.identity.Load()
	l.machines.node.Inspect(&l.released)
	newMembers := l.links.update(me, &l.released.Config)
	l.publisher.publish(&l.released, me, kvserver.StoreSize(l.machines.service), newMembers)
	l.follower.update(&l.released, s.lastAnnouncement.Load(), l.now)

	// 4. Send the messages whose saves are durable, and then all responses.
	q.sends.release(q.saves.durable, l.transmit)
	q.clients.sendResponses()
}

// transmit sends a message, or drops it if its link is down or full.
func (l *loop) transmit(s send) {
	conn := l.links.link(s.To).conn.Load()
	sent := conn != nil && conn.Send(&wire.Message{Sent: s.time, Msg: s.Msg})
	if !sent {
		l.shared.metrics.dropped.Add(1)
	}
	if s.To == l.released.Leader {
		l.follower.noteReply(sent, l.now)
	}
}
