package replay

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

// simulation writes records as the driver does, but in virtual time and with wrong clocks.
type simulation struct {
	*rand.Rand
	t        *testing.T
	folder   string
	without  []string
	limit    int // of each record
	now      time.Duration
	hosts    [3]host
	sessions []*kv.Command // with the next write of each
	readers  kv.ClientID
	ahead    [3]time.Duration // of each computer's clock, beyond the random skew
}

type host struct {
	*simulation
	id    raft.ID
	disk  raft.Start
	inbox []record.Step
	memory
}

type memory struct {
	record      *record.Writer
	node        raft.Machine
	service     kv.Server
	skew, clock int64
	timers      [16]time.Duration
	saves       []raft.Save
	durable     raft.SaveSeq
	held        []heldSend
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func simulate(t *testing.T, seed uint64, limit int, without ...string) *simulation {
	return (&simulation{t: t, without: without, limit: limit}).begin(seed)
}

func (s *simulation) begin(seed uint64) *simulation {
	s.Rand, s.folder = rand.New(rand.NewPCG(seed, 0)), s.t.TempDir()
	timing := raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 100 * time.Millisecond, ElectionMax: 200 * time.Millisecond}
	for i := range s.hosts {
		id := raft.ID(i + 1)
		s.hosts[i] = host{simulation: s, id: id, disk: raft.Start{ID: id, Servers: []raft.ID{1, 2, 3}, Timing: timing}}
		s.hosts[i].start(true)
	}
	return s
}

// run lets time pass. Between the rounds, it kills one server after another, and restarts it later.
func (s *simulation) run(rounds int) *simulation {
	for round := range rounds {
		victim := &s.hosts[round%3]
		s.pass(400, nil)
		s.pass(300, victim)
		victim.start(true)
	}
	s.pass(400, nil)
	return s
}

func (s *simulation) pass(ticks int, down *host) {
	for range ticks {
		s.now += time.Millisecond
		for i := range s.hosts {
			if h := &s.hosts[i]; h != down {
				h.tick()
			}
		}
	}
	for i := range s.hosts {
		s.hosts[i].record.Flush()
	}
}

func (h *host) start(records bool) {
	h.inbox, h.memory = nil, memory{node: core.New(), service: kvserver.New(), skew: h.Int64N(int64(2*time.Second)) + int64(h.ahead[h.id-1])}
	if records {
		w := must(record.Create(filepath.Join(h.folder, h.id.String()), record.Header{Cluster: h.folder, Server: h.id}, h.limit))
		h.t.Cleanup(func() { w.Close() })
		h.record = w
	}
	h.serve(&kv.ServerStart{ID: h.id, Reads: kv.ReadsByIndex, Sessions: 3, Without: h.without})
	start := h.disk
	start.Log = slices.Clone(start.Log)
	h.step(record.Step{Event: &start})
}

func (h *host) tick() {
	if len(h.saves) > 0 && h.IntN(4) == 0 {
		for _, save := range h.saves {
			h.disk.Log = slices.DeleteFunc(h.disk.Log, func(e raft.Entry) bool {
				return save.From > 0 && e.Index >= save.From || save.Snapshot != nil && e.Index <= save.Snapshot.Index
			})
			if h.disk.State, h.disk.Log = save.State, append(h.disk.Log, save.Entries...); save.Snapshot != nil {
				h.disk.Snapshot = save.Snapshot
			}
			h.durable = save.Seq
		}
		h.saves = nil
		h.step(record.Step{Event: &raft.Saved{Seq: h.durable}})
	}
	for ; len(h.inbox) > 0 && h.IntN(3) > 0; h.inbox = h.inbox[1:] {
		h.step(h.inbox[0])
	}
	for key := range h.timers {
		if at := h.timers[key]; at > 0 && at <= h.now {
			h.timers[key] = 0
			h.step(record.Step{Event: &raft.TimerFired{Key: raft.TimerKey(key)}})
		}
	}
	var st raft.Status
	h.node.Inspect(&st)
	ask := func(c kv.Command) { h.serve(&kv.ServerDeliver{Req: &kv.Request{Command: c, Try: 1}}) }
	switch n := h.IntN(200); {
	case n < 2 && st.Role == raft.Leader:
		ask(kv.Command{Client: kv.ClientID(st.Last() + 1), Seq: 1, Op: kv.Op{Kind: kv.Register, Value: fmt.Sprint(st.Last() + 1)}})
	case n == 2 && st.Applied > st.Snapshot.Index:
		h.step(record.Step{Event: new(kvserver.Snapshot(h.service.Clone()))})
	case n < 6:
		h.readers++
		ask(kv.Command{Client: 1<<31 + h.readers, Seq: 1, Op: kv.Op{Kind: kv.Get, Key: "x"}})
	case n < 24 && len(h.sessions) > 0:
		// A client repeats its write or moves on, whether it has a reply or not.
		c := h.sessions[max(len(h.sessions)-1-h.IntN(4), 0)]
		if c.Seq == 0 || h.IntN(3) == 0 {
			c.Seq++
			c.Op = kv.Op{Kind: kv.Append, Key: "x", Value: fmt.Sprintf("%d.%d ", c.Session, c.Seq)}
			if h.IntN(3) == 0 { // a server's value is often outdated
				old := string(kvserver.Value(h.service, "x"))
				c.Op = kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: old, Value: old + c.Op.Value}
			}
		}
		ask(*c)
	}
}

func (h *host) add(s record.Step) {
	h.clock = max(h.clock, int64(h.now)+h.skew) + 1
	s.Time = h.clock
	h.record.Add(s)
}

func (h *host) step(s record.Step) {
	s.Effects = new(raft.Effects)
	h.node.Step(s.Event, s.Effects)
	h.add(s)
	h.saves = append(h.saves, s.Effects.Saves...)
	for _, t := range s.Effects.Timers {
		if h.timers[t.Key] = 0; !t.Cancel {
			h.timers[t.Key] = h.now + t.Min + time.Duration(h.Int64N(int64(t.Max-t.Min+1)))
		}
	}
	for _, send := range s.Effects.Sends {
		h.held = append(h.held, heldSend{send, h.clock})
	}
	h.held = slices.DeleteFunc(h.held, func(m heldSend) bool {
		if to := &h.hosts[m.To-1]; m.After <= h.durable {
			to.inbox = append(to.inbox, record.Step{Sent: m.time, Event: &raft.Deliver{From: h.id, Msg: m.Msg}})
		}
		return m.After <= h.durable
	})
	for _, a := range s.Effects.Applies {
		if a.Snapshot != nil {
			h.serve(&kv.Restored{Index: a.Snapshot.Index, State: a.Snapshot.Data})
		}
		if len(a.Entries) > 0 {
			h.serve(&kv.Applied{Entries: a.Entries})
		}
	}
	for _, a := range s.Effects.Answers {
		h.serve(&kv.Answered{Answer: a})
	}
}

func (h *host) serve(ev kv.ServerEvent) {
	var out kv.ServerEffects
	h.service.Step(ev, &out)
	h.add(record.Step{ServerEvent: ev, ServerEffects: &out})
	for _, r := range out.Replies {
		if r.Status == kv.OK && r.Index == raft.Index(r.Client) {
			h.sessions = append(h.sessions, &kv.Command{Client: r.Client, Session: r.Index})
		}
	}
	for i := range out.Reads {
		h.step(record.Step{Event: &out.Reads[i]})
	}
	if len(out.Proposals) > 0 {
		h.step(record.Step{Event: &raft.Propose{Proposals: out.Proposals}})
	}
}
