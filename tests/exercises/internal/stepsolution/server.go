package stepsolution

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

type server struct {
	at       stage
	applied  raft.Index
	logLimit int
	logBytes int
	handle   raft.Handle
	waiting  []request
	state    state
}

// state is the replicated state machine.
type state struct {
	Values   map[string]string
	Sessions map[kv.ClientID]uint64
}

// request is a client request awaiting a reply.
type request struct {
	handle raft.Handle
	client kv.ClientID
	seq    uint64
	index  raft.Index // 0 until the node has accepted it
}

func emptyState() state {
	return state{Values: map[string]string{}, Sessions: map[kv.ClientID]uint64{}}
}

// Step handles one event.
func (s *server) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		*s = server{at: s.at, logLimit: ev.LogLimit, state: emptyState()}
	case *kv.ServerDeliver:
		s.propose(ev.Req, out)
	case *kv.Answered:
		s.answered(&ev.Answer, out)
	case *kv.Applied:
		for i := range ev.Entries {
			s.apply(&ev.Entries[i], out)
		}
		s.offerState(out)
	case *kv.Restored:
		s.restore(ev, out)
	}
}

func (s *server) propose(req *kv.Request, out *kv.ServerEffects) {
	if !s.at.has(proposeCommands) {
		return
	}
	s.handle++
	out.Proposals = append(out.Proposals, raft.Proposal{Handle: s.handle, Data: req.Command.AppendTo(nil)})
	if s.at.has(replyWhenApplied) {
		s.waiting = append(s.waiting, request{handle: s.handle, client: req.Client, seq: req.Seq})
	}
}

func (s *server) answered(a *raft.Answer, out *kv.ServerEffects) {
	i := slices.IndexFunc(s.waiting, func(r request) bool { return r.handle == a.Handle })
	if i < 0 {
		return
	}
	if a.Outcome == raft.Accepted {
		s.waiting[i].index = a.Index
		return
	}
	if !s.at.has(forwardRefusals) {
		return
	}

	refusal := kv.Reply{Client: s.waiting[i].client, Seq: s.waiting[i].seq, Status: kv.Lost}
	if a.Outcome == raft.NotLeader {
		refusal.Status = kv.NotLeader
		refusal.Leader = a.Leader
	}
	out.Reply(refusal)
	s.waiting = slices.Delete(s.waiting, i, i+1)
}

func (s *server) apply(e *raft.Entry, out *kv.ServerEffects) {
	s.applied = e.Index
	s.logBytes += e.Size()
	var command kv.Command
	if s.at.has(applyLog) && e.Kind == raft.EntryCommand {
		command, _ = kv.DecodeCommand(e.Data) // encoded by a server, so valid
		s.perform(&command, e.Index, out)
	}

	i := slices.IndexFunc(s.waiting, func(r request) bool { return r.index == e.Index })
	if i < 0 {
		return
	}
	r := s.waiting[i]
	// Wrong on purpose before checkEntryOwner: another leader's entry at this index counts as success.
	reply := kv.Reply{Client: r.client, Seq: r.seq, Status: kv.OK, Value: []byte(s.state.Values[command.Op.Key])}
	isOwn := command.Client == r.client && command.Seq == r.seq
	if s.at.has(checkEntryOwner) && !isOwn {
		reply = kv.Reply{Client: r.client, Seq: r.seq, Status: kv.Lost}
	}
	out.Reply(reply)
	s.waiting = slices.Delete(s.waiting, i, i+1)
}

func (s *server) perform(c *kv.Command, index raft.Index, out *kv.ServerEffects) {
	isRepeated := s.recordSession(c) && c.Op.Kind != kv.Get
	if s.at.has(reportPerformed) {
		out.Performed = append(out.Performed, kv.Performed{Index: index, Client: c.Client, Seq: c.Seq, Kind: c.Op.Kind, Duplicate: isRepeated})
	}

	switch {
	case isRepeated:
	case c.Op.Kind == kv.Put:
		s.state.Values[c.Op.Key] = c.Op.Value
	case c.Op.Kind == kv.Append:
		s.state.Values[c.Op.Key] += c.Op.Value
	}
}

// recordSession enters a command into the session table, and reports whether it was applied before.
func (s *server) recordSession(c *kv.Command) (repeated bool) {
	last := s.state.Sessions[c.Client]
	switch {
	case s.at.has(skipLateRequests):
		s.state.Sessions[c.Client] = max(last, c.Seq)
		return c.Seq <= last
	case s.at.has(skipRetries):
		// Wrong on purpose before skipLateRequests: an older request looks new, and lowers the number.
		s.state.Sessions[c.Client] = c.Seq
		return c.Seq == last
	}
	// Wrong on purpose before skipRetries: every retry takes effect again.
	return false
}

func (s *server) offerState(out *kv.ServerEffects) {
	if !s.at.has(offerSnapshots) || s.logLimit == 0 || s.logBytes < s.logLimit {
		return
	}
	offered := s.state
	if !s.at.has(snapshotSessions) {
		// Wrong on purpose before snapshotSessions: a restored server forgets its sessions.
		offered.Sessions = map[kv.ClientID]uint64{}
	}
	data, _ := json.Marshal(offered) // can't fail for maps of strings and numbers
	out.Compacts = append(out.Compacts, raft.Compact{Index: s.applied, State: data})
	s.logBytes = 0
}

func (s *server) restore(ev *kv.Restored, out *kv.ServerEffects) {
	restored := emptyState()
	if err := json.Unmarshal(ev.State, &restored); err != nil {
		out.Refused = err.Error()
		return
	}
	s.state = restored
	s.applied = ev.Index
	s.logBytes = 0
}

// Clone returns an independent copy of the server.
func (s *server) Clone() kv.Server {
	c := *s
	c.waiting = slices.Clone(s.waiting)
	c.state = state{Values: maps.Clone(s.state.Values), Sessions: maps.Clone(s.state.Sessions)}
	return &c
}

// AppendState appends all fields. fmt sorts map keys.
func (s *server) AppendState(b []byte) []byte { return fmt.Appendf(b, "%v", *s) }

// Inspect reports the server's state.
func (s *server) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied = s.applied
	for _, key := range slices.Sorted(maps.Keys(s.state.Values)) {
		st.Keys = append(st.Keys, kv.KeyValue{Key: key, Value: []byte(s.state.Values[key])})
	}
}
