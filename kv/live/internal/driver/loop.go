//go:build !js

package driver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/disk"
	"raftarium/kv/live/internal/record"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// loop owns the machines. Only its goroutine uses its fields, apart from server and the channels of saves.
// It works in rounds: it steps the machines with all waiting events, and then releases their effects together.
// A follower stores an entry in two rounds:
//
//	round 1   The AppendEntries arrives. release starts the write, and holds the reply back.
//	round 2   The write has ended. The node gets Saved, and release sends the reply.
type loop struct {
	*server  // the settings, and the state that other goroutines share, such as messages, requests and health
	machines // node, service, their record, and the node's state
	clients  // the pending requests, and the responses of this round

	begun time.Time
	now   time.Time // start of the round
	clock int64     // time of the last step; see package record

	// The work that waits.
	timers     timers
	saves      saveQueue
	sends      []send // for the end of the round, and for their saves
	compaction compaction
	changes    memberChanges

	links      links
	follower   followerProgress
	leaderRate leaderRate
	lags       []wire.Lag // buffer for publish
}

// timers has the deadline of each running timer of the node.
type timers map[raft.TimerKey]time.Time

// earliest returns the timer that expires first. ok is false if none runs.
func (t timers) earliest() (key raft.TimerKey, ok bool) {
	var first time.Time
	for k, at := range t {
		if first.IsZero() || at.Before(first) {
			key, first = k, at
		}
	}
	return key, len(t) > 0
}

func newLoop(s *server) *loop {
	return &loop{
		server: s, begun: time.Now(),
		machines:   machines{service: kvserver.New(), state: raft.Status{NoLog: true}, lastHandle: firstOwnHandle},
		timers:     timers{},
		links:      links{to: map[raft.ID]*link{}},
		saves:      saveQueue{batches: make(chan []raft.Save, 1), written: make(chan raft.SaveSeq, 1)},
		compaction: compaction{done: make(chan raft.Compact, 1)},
		clients:    newClients(s.ID, s.identity.Load().Secret),
		changes:    memberChanges{unconfirmed: map[raft.Handle]request{}},
	}
}

// run starts the machines from the contents of the disk, and runs rounds until the server stops.
func (l *loop) run(c *disk.Contents) (err error) {
	me := l.identity.Load()
	if l.Record {
		if l.record, err = record.Create(l.Data, record.Header{Cluster: me.Cluster, Server: l.ID}, record.FileLimit); err != nil {
			return fmt.Errorf("cannot start the record: %w", err)
		}
		defer l.record.Close() // a record without its last mark is readable too
	}
	l.running.Go(l.write)
	defer close(l.saves.batches)

	l.readClock()
	// Reads by index need no assumption about clocks, which may stop while a laptop sleeps.
	l.stepService(&kv.ServerStart{ID: l.ID, Reads: kv.ReadsByIndex, Sessions: me.Settings.Sessions})
	l.step(&raft.Start{ID: l.ID, Servers: me.Founders, Timing: l.Timing, State: c.State, Log: c.Log, Snapshot: c.Snapshot})

	alarm := time.NewTimer(0)
	defer alarm.Stop()
	for l.ctx.Err() == nil {
		l.release()
		if key, ok := l.timers.earliest(); ok {
			alarm.Reset(time.Until(l.timers[key]))
		} else {
			alarm.Stop()
		}
		l.round(alarm.C)
	}
	return nil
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
	l.health.round.end()
	select {
	case m = <-l.messages:
	case r = <-l.requests:
	case saved = <-l.saves.written:
	case compact = <-l.compaction.done:
	case <-alarm:
	case <-l.ctx.Done():
		return
	}
	l.readClock()

	l.handleSaved(saved)
	l.handleMessages(m)
	l.fireTimers()
	if compact.State != nil {
		l.compaction.running = false
		l.step(new(compact))
	}
	l.handleRequests(r)
	l.compact()
}

// handleSaved tells the node about a finished write. saved is 0 unless the round has received one already.
func (l *loop) handleSaved(saved raft.SaveSeq) {
	if len(l.saves.written) > 0 {
		saved = <-l.saves.written
	}
	if saved != 0 {
		l.saves.endWrite(saved)
		l.step(&raft.Saved{Seq: saved})
	}
}

// handleMessages delivers m, unless it is empty, and then the messages that are in the queue now.
func (l *loop) handleMessages(m message) {
	if m.Msg != nil {
		l.deliver(&m)
	}
	for range len(l.messages) {
		m = <-l.messages
		l.deliver(&m)
	}
}

// fireTimers fires or postpones each timer that had expired at the start of the round.
func (l *loop) fireTimers() {
	for {
		key, ok := l.timers.earliest()
		if !ok || l.timers[key].After(l.now) {
			return
		}
		if l.awaitsTransfer(key) {
			// The random part keeps followers from starting their elections together.
			l.timers[key] = l.now.Add(1 + rand.N(l.Timing.ElectionMin))
			continue
		}
		delete(l.timers, key)
		l.step(&raft.TimerFired{Key: key})
	}
}

// handleRequests handles r, unless it is empty, and then a part of the queue. A flood of requests must not delay heartbeats.
func (l *loop) handleRequests(r request) {
	l.node.Inspect(&l.state)
	l.clients.examined = 0
	if r.conn != nil {
		l.request(&r)
	}
	for range min(len(l.requests), maxMessages) {
		r = <-l.requests
		l.request(&r)
	}
	l.changeMembers()
	l.submit()
}

// readClock begins a round.
func (l *loop) readClock() {
	l.now = time.Now()
	l.setClock(l.now)
	l.health.round.begin(l.now, l.stallLimit)
}

// setClock advances the record's clock, which a change of the computer's clock does not affect.
func (l *loop) setClock(now time.Time) {
	l.clock = max(l.clock, l.begun.UnixNano()+int64(now.Sub(l.begun)))
}

// release lets the effects of a round leave the process.
// Two orders matter:
//   - The record is flushed first, so that it explains all effects even if the process is killed.
//   - publish may replace links, so it precedes the messages.
func (l *loop) release() {
	if l.saves.canWrite() || len(l.sends)+len(l.clients.responses) > 0 {
		if err := l.record.Flush(); err != nil {
			l.Log.Warn("the record ends here; the server continues", "reason", err)
		}
	}
	if l.saves.canWrite() {
		l.saves.beginWrite(l.now)
	} else if l.saves.waitingBytes > maxUnsaved {
		l.stop(fmt.Errorf("the disk of %s is too slow: %d MiB of entries wait for it", l.Data, l.saves.waitingBytes>>20))
	}

	l.publish()
	l.watchFollower()
	l.sendReady()
}

// sendReady sends the messages whose saves are durable, and all responses.
func (l *loop) sendReady() {
	isDurable := func(s send) bool { return s.After <= l.saves.durable }
	for _, s := range l.sends {
		if isDurable(s) {
			l.transmit(s)
		}
	}
	l.sends = slices.DeleteFunc(l.sends, isDurable)

	for _, r := range l.clients.responses {
		r.send()
	}
	clear(l.clients.responses)
	l.clients.responses = l.clients.responses[:0]
}
