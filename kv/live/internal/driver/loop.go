//go:build !js

package driver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/disk"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/record"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

// maxHeld limits the messages that wait for the disk. Further ones are lost.
const maxHeld = 4096

// snapshotPerStall is the number of bytes for which a snapshot may take one more stallLimit.
const snapshotPerStall = 32 << 20

// loop owns the machines. It works in rounds: it steps them with all waiting events, and
// then releases their effects together.
type loop struct {
	*server
	node       core.Node
	out        raft.Effects
	state      raft.Status
	service    kv.Server
	serviceOut kv.ServerEffects
	record     *record.Writer

	begun  time.Time
	now    time.Time // start of the round
	clock  int64     // time of the last step; see package record
	timers map[raft.TimerKey]time.Time

	saves      []raft.Save // they share the next transaction (group commit)
	unsaved    int         // bytes in saves
	writing    bool
	writeBegan time.Time
	writes     chan []raft.Save
	written    chan raft.SaveSeq
	durable    raft.SaveSeq

	results  []result
	sends    []send
	links    map[raft.ID]*link
	greeting *identity.Identity // of the links
	config   raft.Config        // of the links

	leaderCommit raft.Index // the highest in a message
	reached      position   // at the end of the last round
	applied      raft.Index // by the service, which may lag behind the node
	appliedTerm  raft.Term
	lags         []wire.Lag // buffer for publish
	lag          lagTrend
	leaderRate   leaderRate

	logBytes   int // applied since the last snapshot, plus a head start
	compacting bool
	compacted  chan raft.Compact

	changes memberChanges
	clients
}

// result is an Apply, or an Answer if that has a Handle.
type result struct {
	apply  raft.Apply
	answer raft.Answer
}

type send struct {
	raft.Send
	time int64
}

func newLoop(s *server) *loop {
	return &loop{
		server: s, begun: time.Now(), service: kvserver.New(), state: raft.Status{NoLog: true},
		timers: map[raft.TimerKey]time.Time{}, links: map[raft.ID]*link{},
		writes: make(chan []raft.Save, 1), written: make(chan raft.SaveSeq, 1), compacted: make(chan raft.Compact, 1),
		changes: memberChanges{unconfirmed: map[raft.Handle]request{}},
		clients: newClients(s.identity.Load().Secret),
	}
}

func (l *loop) run(c *disk.Contents) (err error) {
	me := l.identity.Load()
	if l.Record {
		if l.record, err = record.Create(l.Data, record.Header{Cluster: me.Cluster, Server: l.ID}, record.FileLimit); err != nil {
			return fmt.Errorf("cannot start the record: %w", err)
		}
		defer l.record.Close() // a record without its last mark is readable too
	}
	l.running.Go(l.write)
	defer close(l.writes)
	l.readClock()
	// Reads by index need no assumption about clocks, which may stop while a laptop sleeps.
	l.stepService(&kv.ServerStart{ID: l.ID, Reads: kv.ReadsByIndex, Sessions: me.Settings.Sessions})
	l.step(&raft.Start{ID: l.ID, Servers: me.Founders, Timing: l.Timing, State: c.State, Log: c.Log, Snapshot: c.Snapshot})
	alarm := time.NewTimer(0)
	defer alarm.Stop()
	for l.ctx.Err() == nil {
		l.release()
		alarm.Reset(time.Until(l.timers[l.nextTimer()]))
		if len(l.timers) == 0 {
			alarm.Stop()
		}
		l.round(alarm.C)
	}
	return nil
}

// round waits for an event, and then handles all events in the order that package raft
// requires: messages and saves, timers, requests.
func (l *loop) round(alarm <-chan time.Time) {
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
	case saved = <-l.written:
	case compact = <-l.compacted:
	case <-alarm:
	case <-l.ctx.Done():
		return
	}
	l.readClock()
	if len(l.written) > 0 {
		saved = <-l.written
	}
	if saved != 0 {
		l.writing, l.durable = false, saved
		l.step(&raft.Saved{Seq: saved})
	}
	if m.Msg != nil {
		l.deliver(&m)
	}
	for range len(l.messages) {
		m = <-l.messages
		l.deliver(&m)
	}
	for len(l.timers) > 0 {
		key := l.nextTimer()
		if l.timers[key].After(l.now) {
			break
		}
		if l.awaitsTransfer(key) {
			// The random part keeps followers from starting their elections together.
			l.timers[key] = l.now.Add(1 + rand.N(l.Timing.ElectionMin))
			continue
		}
		delete(l.timers, key)
		l.step(&raft.TimerFired{Key: key})
	}
	if compact.State != nil {
		l.compacting = false
		l.step(&raft.Compact{Index: compact.Index, State: compact.State})
	}
	l.node.Inspect(&l.state)
	l.examined = 0
	if r.conn != nil {
		l.request(&r)
	}
	for range min(len(l.requests), maxMessages) {
		r = <-l.requests
		l.request(&r)
	}
	l.changeMembers()
	l.submit()
	l.compact()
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

// nextTimer returns the key of the earliest timer, if there is one.
func (l *loop) nextTimer() (next raft.TimerKey) {
	var first time.Time
	for key, at := range l.timers {
		if first.IsZero() || at.Before(first) {
			next, first = key, at
		}
	}
	return next
}

func (l *loop) deliver(m *message) {
	if l.Record {
		l.setClock(time.Now()) // the message may be younger than the round
	}
	acknowledged := l.acknowledged.Load()
	slow := l.writing && l.now.Sub(l.writeBegan) >= l.Timing.Heartbeat
	l.stepAfter(m.Sent, &raft.Deliver{From: m.from, Msg: m.Msg, DiskSlow: slow})
	switch msg := m.Msg.(type) {
	case *raft.AppendEntriesReply:
		l.remind(m, msg)
	case *raft.AppendEntries:
		l.leaderCommit = max(l.leaderCommit, msg.Commit)
		for _, s := range l.out.Sends {
			if reply, ok := s.Msg.(*raft.AppendEntriesReply); ok && acknowledged != nil && acknowledged.provesLoss(msg, reply) {
				l.retire()
			}
		}
	}
}

func (l *loop) step(ev raft.Event) { l.stepAfter(0, ev) }

// stepAfter steps the node with an event that another server sent at a time.
func (l *loop) stepAfter(sent int64, ev raft.Event) {
	out := &l.out
	out.Reset()
	l.node.Step(ev, out)
	l.clock++
	l.record.Add(record.Step{Time: l.clock, Sent: sent, Event: ev, Effects: out})
	if l.changeEffects != nil {
		l.changeEffects(out)
	}
	for _, s := range out.Saves {
		l.saves = append(l.saves, s)
		l.unsaved += size(s.Entries)
	}
	for _, t := range out.Timers {
		if t.Cancel {
			delete(l.timers, t.Key)
		} else {
			l.timers[t.Key] = time.Now().Add(t.Min + rand.N(t.Max-t.Min+1))
		}
	}
	for _, a := range out.Applies {
		l.results = append(l.results, result{apply: a})
	}
	for _, a := range out.Answers {
		l.results = append(l.results, result{answer: a})
	}
	for _, s := range out.Sends {
		if s.After <= l.durable || len(l.sends) < maxHeld {
			l.sends = append(l.sends, send{s, l.clock})
		}
	}
	l.handOver()
}

// handOver gives the node's results to the service, in order, once their saves are durable.
func (l *loop) handOver() {
	done := 0
	for ; done < len(l.results); done++ {
		r := &l.results[done]
		if max(r.apply.After, r.answer.After) > l.durable {
			break
		}
		if s := r.apply.Snapshot; s != nil {
			l.logBytes, l.applied = 0, s.Index
			l.stepService(&kv.Restored{Index: s.Index, State: s.Data})
			l.Log.Info("restored a snapshot", "index", s.Index, "bytes", len(s.Data))
		}
		if entries := r.apply.Entries; len(entries) > 0 {
			last := &entries[len(entries)-1]
			l.logBytes += size(entries)
			l.applied = last.Index
			l.appliedTerm = last.Term
			l.applyBindings(entries)
			l.stepService(&kv.Applied{Entries: entries})
		}
		if h := r.answer.Handle; h >= firstOwnHandle {
			l.handleOwnAnswer(r.answer)
		} else if h != 0 {
			l.stepService(&kv.Answered{Answer: r.answer})
		}
	}
	l.results = slices.Delete(l.results, 0, done)
}

// handleOwnAnswer handles the node's answer to a request of the driver.
func (l *loop) handleOwnAnswer(answer raft.Answer) {
	if answer.Handle == l.ownHandle {
		l.ownOutcome = answer.Outcome
	}
	l.changes.noteAnswer(answer)
}

func size(entries []raft.Entry) (bytes int) {
	for i := range entries {
		bytes += entries[i].Size()
	}
	return bytes
}

// stepService steps the service. Its proposals and reads wait for submit.
func (l *loop) stepService(ev kv.ServerEvent) {
	out := &l.serviceOut
	out.Reset()
	l.service.Step(ev, out)
	l.clock++
	l.record.Add(record.Step{Time: l.clock, ServerEvent: ev, ServerEffects: out})
	if out.Refused != "" {
		l.stop(fmt.Errorf("the service cannot restore its state: %s", out.Refused))
	}
	l.proposals = append(l.proposals, out.Proposals...)
	l.reads = append(l.reads, out.Reads...)
	l.route(out)
}

// submit hands the service's reads and proposals to the node.
func (l *loop) submit() {
	for i := range l.reads {
		l.step(&l.reads[i])
	}
	if len(l.proposals) > 0 {
		l.step(&raft.Propose{Proposals: l.proposals})
	}
	clear(l.proposals)
	l.proposals = l.proposals[:0]
	l.proposed = 0
	l.reads = l.reads[:0]
	l.node.Inspect(&l.state)
}

// release lets the effects of a round leave the process.
func (l *loop) release() {
	write := len(l.saves) > 0 && !l.writing
	if write || len(l.sends)+len(l.responses) > 0 {
		if err := l.record.Flush(); err != nil {
			l.Log.Warn("the record ends here; the server continues", "reason", err)
		}
	}
	if write {
		l.writes <- l.saves
		l.saves = nil
		l.unsaved = 0
		l.writing = true
		l.writeBegan = l.now
	} else if l.unsaved > maxUnsaved {
		l.stop(fmt.Errorf("the disk of %s is too slow: %d MiB of entries wait for it", l.Data, l.unsaved>>20))
	}
	l.publish()
	l.watchFollower()
	l.sends = slices.DeleteFunc(l.sends, func(s send) bool {
		if s.After > l.durable {
			return false
		}
		if conn := l.link(s.To).conn.Load(); conn == nil || !conn.Send(&wire.Message{Sent: s.time, Msg: s.Msg}) {
			l.metrics.dropped.Add(1)
			if s.To == l.state.Leader {
				l.health.reply.begin(l.now, l.stallLimit)
			}
		} else if s.To == l.state.Leader {
			l.health.reply.end()
		}
		return true
	})
	for _, r := range l.responses {
		r.send()
	}
	clear(l.responses)
	l.responses = l.responses[:0]
}

func (l *loop) link(to raft.ID) *link {
	if l.links[to] == nil {
		l.links[to] = l.openLink(to)
	}
	return l.links[to]
}

// write stores batches of saves. It runs on its own goroutine.
func (l *loop) write() {
	for saves := range l.writes {
		var err error
		begun := time.Now()
		l.health.write.begin(begun, l.stallLimit)
		if l.beforeWrite != nil {
			err = l.beforeWrite()
		}
		if err == nil {
			err = l.disk.Write(saves)
		}
		if err != nil {
			l.stop(err)
			return
		}
		l.health.write.end()
		l.metrics.writes.Add(1)
		l.metrics.writeTime.Add(int64(time.Since(begun)))
		l.written <- saves[len(saves)-1].Seq
	}
}

// compact encodes and stores a snapshot in the background, if the log is long enough. The
// limit grows with the store, so that the cost for each entry stays constant. A store
// that has shrunk to less than half also gets a snapshot, which frees the old one.
func (l *loop) compact() {
	last := l.state.Snapshot
	limit := max(l.minLog, last.Size/8)
	shrunk := (last.Size-l.minLog)/2 > kvserver.StoreSize(l.service) && l.state.Applied > last.Index
	worthwhile := l.logBytes >= limit || shrunk
	if l.compacting || !worthwhile {
		return
	}
	// A random head start keeps the servers from writing their snapshots at the same time.
	l.compacting, l.logBytes = true, rand.N(min(limit, max(l.minLog, kvserver.StoreSize(l.service)/8))/4+1)
	clone := l.service.Clone()
	l.running.Go(func() {
		c := kvserver.Snapshot(clone)
		l.health.snapshot.begin(time.Now(), l.stallLimit*time.Duration(1+len(c.State)/snapshotPerStall))
		defer l.health.snapshot.end()
		if err := l.disk.Prepare(c.State); err != nil {
			l.stop(err)
			return
		}
		l.Log.Info("wrote a snapshot", "index", c.Index, "bytes", len(c.State))
		l.compacted <- c
	})
}
