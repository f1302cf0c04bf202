package liveness

import (
	"bytes"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// The functions in this file change correct code into slow or broken code, for allowances_test.go. The
// resulting machines are never cloned.

// change returns a changed copy of some code.
type change func(cluster.Code) cluster.Code

func changed(code cluster.Code, changes ...change) cluster.Code {
	for _, c := range changes {
		code = c(code)
	}
	return code
}

// editedNode is a Raft whose events and effects pass through functions. Either may be nil.
type editedNode struct {
	raft.Machine
	ignores func(st *raft.Status, ev raft.Event) bool
	edit    func(out *raft.Effects)
}

func (n editedNode) Step(ev raft.Event, out *raft.Effects) {
	if _, start := ev.(*raft.Start); !start && n.ignores != nil {
		st := raft.Status{NoLog: true}
		n.Inspect(&st)
		if n.ignores(&st, ev) {
			return
		}
	}
	n.Machine.Step(ev, out)
	if n.edit != nil {
		n.edit(out)
	}
}

func wrapNode(wrap func(raft.Machine) raft.Machine) change {
	return func(code cluster.Code) cluster.Code {
		inner := code.Raft.New
		code.Raft.New = func() raft.Machine { return wrap(inner()) }
		return code
	}
}

// editSent changes each message of type M that a Raft sends.
func editSent[M raft.Message](edit func(M)) change {
	editAll := func(out *raft.Effects) {
		for _, s := range out.Sends {
			if m, ok := s.Msg.(M); ok {
				edit(m)
			}
		}
	}
	return wrapNode(func(m raft.Machine) raft.Machine { return editedNode{Machine: m, edit: editAll} })
}

// ignore makes a Raft ignore the selected messages of type M.
func ignore[M raft.Message](selects func(*raft.Status, M) bool) change {
	ignores := func(st *raft.Status, ev raft.Event) bool {
		delivery, ok := ev.(*raft.Deliver)
		if !ok {
			return false
		}
		m, ok := delivery.Msg.(M)
		return ok && selects(st, m)
	}
	return wrapNode(func(m raft.Machine) raft.Machine { return editedNode{Machine: m, ignores: ignores} })
}

// Correct, but slow designs of the reference Raft.
var (
	// sendsOneEntry sends the next entry only with the next heartbeat or proposal.
	sendsOneEntry = editSent(func(m *raft.AppendEntries) { m.Entries = m.Entries[:min(1, len(m.Entries))] })
	// resendsWholeLog goes back to index 1 after a refusal.
	resendsWholeLog = editSent(func(m *raft.AppendEntriesReply) { m.ConflictTerm, m.ConflictIndex = 0, 1 })
	// commitsByHeartbeat tells a follower the commit index only when it has all entries.
	commitsByHeartbeat = editSent(func(m *raft.AppendEntries) {
		if len(m.Entries) > 0 {
			m.Commit = 0
		}
	})
)

// sendsOneChunk lets our Raft send only one chunk of a snapshot at a time. It treats the others as lost.
var sendsOneChunk = wrapNode(func(m raft.Machine) raft.Machine {
	return editedNode{Machine: m, edit: func(out *raft.Effects) {
		chunks := 0
		out.Sends = slices.DeleteFunc(out.Sends, func(s raft.Send) bool {
			if s.Msg.Kind() != raft.KindInstallSnapshot {
				return false
			}
			chunks++
			return chunks > 1
		})
	}}
})

// claimsOptimisation makes the checkers expect quick repairs from a Raft.
func claimsOptimisation(code cluster.Code) cluster.Code {
	code.Raft.Rules = []raft.Rule{{Name: "quick", Kind: raft.Cost}}
	return code
}

// Broken Rafts.
var (
	stopsResending = ignore(func(st *raft.Status, m *raft.AppendEntriesReply) bool {
		return st.Term > 1 && m.Success && m.Index > 30
	})
	stopsAtChunk    = ignore(func(_ *raft.Status, m *raft.InstallSnapshotReply) bool { return m.Have > 1000 })
	neverRewinds    = ignore(func(_ *raft.Status, m *raft.InstallSnapshotReply) bool { return m.Have == 0 })
	neverWins       = ignore(func(*raft.Status, *raft.RequestVoteReply) bool { return true })
	learnersAbstain = ignore(func(st *raft.Status, _ *raft.RequestVote) bool { return slices.Contains(st.Config.Learners, st.ID) })
)

// stopsGoingBackAt repeats its AppendEntries for ever when it has gone back to the given index.
func stopsGoingBackAt(index raft.Index) change {
	return ignore(func(_ *raft.Status, m *raft.AppendEntriesReply) bool { return !m.Success && m.Index <= index })
}

// circles makes a leader go back by ten entries in the log of S3, and then return to where it began. It does
// so as soon as S3 refuses at the given index or a later one.
func circles(from raft.Index) change {
	return wrapNode(func(m raft.Machine) raft.Machine {
		var top, step raft.Index
		ignores := func(_ *raft.Status, ev raft.Event) bool {
			delivery, ok := ev.(*raft.Deliver)
			if !ok || delivery.From != 3 {
				return false
			}
			reply, ok := delivery.Msg.(*raft.AppendEntriesReply)
			if !ok || reply.Success || (top == 0 && reply.Index < from) {
				return false
			}
			top = max(top, reply.Index)
			step = (step + 1) % 10
			return true
		}
		edit := func(out *raft.Effects) {
			for i, s := range out.Sends {
				if m, ok := s.Msg.(*raft.AppendEntries); ok && s.To == 3 && top > 0 {
					out.Sends[i].Msg = &raft.AppendEntries{Term: m.Term, PrevIndex: top - step, PrevTerm: m.PrevTerm}
				}
			}
		}
		return editedNode{Machine: m, ignores: ignores, edit: edit}
	})
}

// starvesS3 sends S3 only heartbeats once that has the given index.
func starvesS3(index raft.Index) change {
	edit := func(out *raft.Effects) {
		for i, s := range out.Sends {
			if m, ok := s.Msg.(*raft.AppendEntries); ok && s.To == 3 && m.PrevIndex >= index {
				heartbeat := *m
				heartbeat.Entries = nil
				out.Sends[i].Msg = &heartbeat
			}
		}
	}
	return wrapNode(func(m raft.Machine) raft.Machine { return editedNode{Machine: m, edit: edit} })
}

// neverCommitsLast replicates all entries, but commits none from the write of the value "last" on.
var neverCommitsLast = wrapNode(func(m raft.Machine) raft.Machine { return &stuckNode{Machine: m} })

type stuckNode struct {
	raft.Machine
	stuckAt raft.Index // or 0
}

func (n *stuckNode) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	for i := range out.Applies {
		entries := &out.Applies[i].Entries
		for _, e := range *entries {
			if n.stuckAt == 0 && bytes.Contains(e.Data, []byte("last")) {
				n.stuckAt = e.Index
			}
		}
		if n.stuckAt != 0 {
			*entries = slices.DeleteFunc(slices.Clone(*entries), func(e raft.Entry) bool { return e.Index >= n.stuckAt })
		}
	}
	out.Applies = slices.DeleteFunc(out.Applies, func(a raft.Apply) bool { return len(a.Entries) == 0 && a.Snapshot == nil })
}

func (n *stuckNode) Inspect(st *raft.Status) {
	n.Machine.Inspect(st)
	if n.stuckAt != 0 {
		st.Commit = min(st.Commit, n.stuckAt-1)
		st.Applied = min(st.Applied, n.stuckAt-1)
	}
}

// editedServer is a service whose effects pass through a function.
type editedServer struct {
	kv.Server
	edit func(*kv.ServerEffects)
}

func (s editedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	s.Server.Step(ev, out)
	s.edit(out)
}

// neverServesC1 is a service that commits the requests of C1, and sends it no result.
func neverServesC1(code cluster.Code) cluster.Code {
	edit := func(out *kv.ServerEffects) {
		out.Replies = slices.DeleteFunc(out.Replies, func(r *kv.Reply) bool { return r.Client == 1 && r.Status == kv.OK })
	}
	inner := code.Server.New
	code.Server.New = func() kv.Server { return editedServer{inner(), edit} }
	return code
}

// clientStep performs the step of a changed client.
type clientStep func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects)

type editedClient struct {
	kv.Client
	step clientStep
}

func (c editedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) { c.step(c.Client, ev, out) }

// editClient changes a client, which then declares no rules, like that of a student.
func editClient(step clientStep) change {
	return func(code cluster.Code) cluster.Code {
		inner := code.Client.New
		code.Client = kv.ClientImplementation{Name: "edited", New: func() kv.Client { return editedClient{inner(), step} }}
		return code
	}
}

func timer(key int, length time.Duration) kv.ClientTimer {
	return kv.ClientTimer{Key: key, Min: length, Max: length}
}

// waits sets the time that a client waits for a reply, and its pause after a refusal.
func waits(timeout, pause time.Duration) change {
	return editClient(func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
		inner.Step(ev, out)
		for i, t := range out.Timers {
			switch {
			case t.Cancel:
			case len(out.Sends) > 0:
				out.Timers[i] = timer(t.Key, timeout)
			default:
				out.Timers[i] = timer(t.Key, pause)
			}
		}
	})
}

// pausesAfterTimeout makes the reference client pause after a timeout too. Timer 1 measures that pause.
func pausesAfterTimeout(pause time.Duration) change {
	return editClient(func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
		fired, ok := ev.(*kv.ClientTimerFired)
		switch {
		case !ok:
			inner.Step(ev, out)
		case fired.Key == 0:
			out.Timers = append(out.Timers, timer(1, pause))
		default:
			inner.Step(&kv.ClientTimerFired{}, out)
		}
	})
}

// staysWithS2 is a client that retries, but never with another server.
var staysWithS2 = editClient(func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
	inner.Step(ev, out)
	for i := range out.Sends {
		out.Sends[i].To = 2
	}
})

// neverRetries is a client that ignores its timers. It sets or cancels further ones with each operation, and
// others whenever a timer fires.
func neverRetries(atInvoke, atTimer []kv.ClientTimer) change {
	return editClient(func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
		if _, fired := ev.(*kv.ClientTimerFired); fired {
			out.Timers = append(out.Timers, atTimer...)
			return
		}
		inner.Step(ev, out)
		if _, invoked := ev.(*kv.Invoke); invoked {
			out.Timers = append(out.Timers, atInvoke...)
		}
	})
}
