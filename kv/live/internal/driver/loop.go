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

// loop decides the order of all events and effects.
// It works in rounds: it steps the machines with all waiting events, and then releases their effects together.
// A follower stores an entry in two rounds:
//
//	round 1   The AppendEntries arrives. release starts the write, and holds the reply back.
//	round 2   The write has ended. The node gets Saved, and release sends the reply.
//
// The loop and its parts belong to one goroutine, so they have no locks.
type loop struct {
	shared *server // all other goroutines use it too

	machines *machines
	queues   *queues // the machines fill them, and the loop empties them
	requests requestHandler

	links     *links
	publisher publisher
	follower  followerHealth
	wait      transferWait

	now time.Time // start of the round
	// released is the node's status at the last release. It doesn't reflect the steps since then, unlike machines.status.
	// Reminders and the wait for a leader use it, which saves an Inspect for each message.
	released raft.Status
}

// newLoop connects the parts. It starts no goroutine. recordFile is nil without Config.Record.
func newLoop(s *server, recordFile *record.Writer) *loop {
	q := &queues{
		record:     recorder{file: recordFile, begun: time.Now()},
		saves:      saveQueue{batches: make(chan []raft.Save, 1), written: make(chan raft.SaveSeq, 1)},
		timers:     timers{},
		clients:    newClients(s.ID, s.identity.Load().Secret, s.address),
		compaction: compaction{minLog: s.minLog, done: make(chan raft.Compact, 1)},
	}
	m := newMachines(&s.Config, q, s.learn, s.stop)
	links := &links{self: s.ID, log: s.Log, open: s.openLink, address: s.address, to: map[raft.ID]*link{}}
	return &loop{
		shared: s, machines: m, queues: q, links: links,
		requests: requestHandler{
			machines: m, clients: q.clients, keepsRecord: s.Record,
			writes:  writeHandler{machines: m, clients: q.clients, maxStore: s.maxStore},
			members: memberHandler{machines: m, clients: q.clients, links: links, identity: s.identity.Load, security: s.Security},
		},
		publisher: publisher{log: s.Log, status: &s.status, clientConns: &s.clientConns},
		follower:  followerHealth{self: s.ID, stallLimit: s.stallLimit, health: &s.health},
		wait:      transferWait{transfers: &s.transfers, startProbes: s.startProbes},
		released:  raft.Status{NoLog: true},
	}
}

// run starts the machines from the contents of the disk, and runs rounds until the server stops.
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

// round waits for an event, and then handles all events in the order that package raft
// requires: messages and saves, timers, requests.
func (l *loop) round(alarm <-chan time.Time) {
	// The event that ends the wait sets at most one of these. It still waits for its turn below.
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

// handleSaved tells the node about a finished write. saved is 0 unless the round has received one already.
func (l *loop) handleSaved(saved raft.SaveSeq) {
	if len(l.queues.saves.written) > 0 {
		saved = <-l.queues.saves.written
	}
	if saved != 0 {
		l.queues.saves.endWrite(saved)
		l.machines.step(&raft.Saved{Seq: saved})
	}
}

// handleMessages delivers m, unless it is empty, and then the messages that are in the queue now.
func (l *loop) handleMessages(m message) {
	if m.Msg != nil {
		l.deliver(&m)
	}
	for range len(l.shared.messages) {
		m = <-l.shared.messages
		l.deliver(&m)
	}
}

// deliver steps the node with a message, and looks for signs that a follower's disk has lost entries.
func (l *loop) deliver(m *message) {
	if l.shared.Record {
		l.queues.record.setClock(time.Now()) // the message may be younger than the round
	}
	reminder := l.shared.reminded.Load() // one that arrives during the step proves no loss
	slow := l.queues.saves.isSlow(l.now, l.shared.Timing.Heartbeat)
	out := l.machines.stepAfter(m.Sent, &raft.Deliver{From: m.from, Msg: m.Msg, DiskSlow: slow})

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
			// The random part keeps followers from starting their elections together.
			timers[key] = l.now.Add(1 + rand.N(l.shared.Timing.ElectionMin))
			continue
		}
		delete(timers, key)
		l.machines.step(&raft.TimerFired{Key: key})
	}
}

// awaitsTransfer reports whether an expired timer must wait, because it would mistake a large message for silence.
func (l *loop) awaitsTransfer(key raft.TimerKey) bool {
	switch key {
	case raft.TimerElection, raft.TimerStickiness:
		return l.wait.forLeader(&l.released, l.now)
	case raft.TimerQuorum:
		return l.wait.forFollowers(l.machines.status().Peers, l.now)
	}
	return false
}

// handleRequests handles r, unless it is empty, and then a part of the queue. A flood of requests must not delay heartbeats.
func (l *loop) handleRequests(r request) {
	handle := func(r request) {
		l.shared.queued.Add(-int64(r.Size())) // see server.enqueue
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

// release lets the effects of a round leave the process. No save, Raft message or response leaves the loop in any other way.
func (l *loop) release() {
	s, q := l.shared, l.queues

	// 1. Flush the record, so that it explains all effects even if the process is killed.
	if q.saves.canWrite() || len(q.sends.waiting)+len(q.clients.responses) > 0 {
		if err := q.record.file.Flush(); err != nil {
			s.Log.Warn("the record ends here; the server continues", "reason", err)
		}
	}

	// 2. Start the next write.
	q.saves.tryWrite(l.now)
	if q.saves.waitingBytes > maxUnsaved {
		s.stop(fmt.Errorf("the disk of %s is too slow: %d MiB of entries wait for it", s.Data, q.saves.waitingBytes>>20))
	}

	// 3. Publish the status. This may replace links, so it precedes the messages.
	me := s.identity.Load()
	l.machines.node.Inspect(&l.released)
	newMembers := l.links.update(me, &l.released.Config)
	l.publisher.publish(&l.released, me, kvserver.StoreSize(l.machines.service), newMembers)
	l.follower.update(&l.released, s.announced.Load(), l.now)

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
