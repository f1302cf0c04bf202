package lab

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// Tests see a machine's state only through Inspect. If a student forgets to extend it, a correct machine fails with
// misleading messages. To detect this, we replay the failed run and compare each step's effects with what Inspect
// reports. This can change the failure's reason, but never the points.

// statusField is a field that Inspect must fill in for a correct machine to pass.
type statusField[Event, Out, Status any] struct {
	name string // as the student writes it
	// due reports whether a step implies that the field should be set.
	due func(Event, *Out) bool
	// set reports whether the field has a value.
	set func(*Status) bool
}

// roleField names the field that tests need in order to find a leader.
const roleField = "st.Role"

var nodeFields = []statusField[raft.Event, raft.Effects, raft.Status]{
	{roleField, campaigns, func(st *raft.Status) bool { return st.Role != raft.Follower }},
	{"st.Term", campaigns, func(st *raft.Status) bool { return st.Term != 0 }},
	{"st.Leader", follows, func(st *raft.Status) bool { return st.Leader != raft.None }},
	{"st.Log", appliesEntries, func(st *raft.Status) bool { return len(st.Log) > 0 }},
	{"st.Commit", appliesEntries, func(st *raft.Status) bool { return st.Commit != 0 }},
	{"st.First", savesSnapshot, func(st *raft.Status) bool { return st.First > 1 }},
	{"st.Snapshot", savesSnapshot, func(st *raft.Status) bool { return st.Snapshot.Index != 0 }},
	{"st.Config", savesConfig, func(st *raft.Status) bool { return len(st.Config.Voters) > 0 }},
}

var serverFields = []statusField[kv.ServerEvent, kv.ServerEffects, kv.ServerStatus]{
	{"st.Keys", performsWrite, func(st *kv.ServerStatus) bool { return len(st.Keys) > 0 }},
}

// campaigns reports whether a node requests votes or accepts a command. The latter covers a lone server, which never
// requests votes.
func campaigns(_ raft.Event, out *raft.Effects) bool {
	requestsVote := func(s raft.Send) bool {
		m, ok := s.Msg.(*raft.RequestVote)
		return ok && m.Term > 0
	}
	accepts := func(a raft.Answer) bool { return a.Outcome == raft.Accepted }
	return slices.ContainsFunc(out.Sends, requestsVote) || slices.ContainsFunc(out.Answers, accepts)
}

func follows(_ raft.Event, out *raft.Effects) bool {
	return slices.ContainsFunc(out.Sends, func(s raft.Send) bool {
		m, ok := s.Msg.(*raft.AppendEntriesReply)
		return ok && m.Success
	})
}

func appliesEntries(_ raft.Event, out *raft.Effects) bool {
	return slices.ContainsFunc(out.Applies, func(a raft.Apply) bool { return len(a.Entries) > 0 })
}

func savesSnapshot(_ raft.Event, out *raft.Effects) bool {
	return slices.ContainsFunc(out.Saves, func(s raft.Save) bool { return s.Snapshot != nil })
}

func savesConfig(_ raft.Event, out *raft.Effects) bool {
	isConfig := func(e raft.Entry) bool { return e.Kind == raft.EntryConfig }
	return slices.ContainsFunc(out.Saves, func(s raft.Save) bool { return slices.ContainsFunc(s.Entries, isConfig) })
}

// performsWrite reports whether a server applies a committed Put or Append.
func performsWrite(ev kv.ServerEvent, out *kv.ServerEffects) bool {
	applied, ok := ev.(*kv.Applied)
	return ok && len(out.Performed) > 0 && slices.ContainsFunc(applied.Entries, func(e raft.Entry) bool {
		cmd, err := kv.DecodeCommand(e.Data)
		return e.Kind == raft.EntryCommand && err == nil && (cmd.Op.Kind == kv.Put || cmd.Op.Kind == kv.Append)
	})
}

// fieldAudit records which fields were ever due, and which were ever set, across a run's machines of one kind.
type fieldAudit[Event, Out, Status any] struct {
	fields   []statusField[Event, Out, Status]
	due, set map[string]bool
	misleads bool // a node reports a dummy entry, or a server uses its own encoding
}

func newAudit[Event, Out, Status any](fields []statusField[Event, Out, Status]) *fieldAudit[Event, Out, Status] {
	return &fieldAudit[Event, Out, Status]{fields: fields, due: map[string]bool{}, set: map[string]bool{}}
}

// record audits the step that a machine just took, and returns the machine's status.
func (a *fieldAudit[Event, Out, Status]) record(ev Event, out *Out, inspect func(*Status)) *Status {
	var st Status
	inspect(&st)
	for _, f := range a.fields {
		a.set[f.name] = a.set[f.name] || f.set(&st)
		a.due[f.name] = a.due[f.name] || f.due(ev, out)
	}
	return &st
}

// missing returns the fields that were due but never set. It ignores fields that are only sometimes wrong, since that
// bug could be in Step.
func (a *fieldAudit[Event, Out, Status]) missing() (names []string) {
	for _, f := range a.fields {
		if a.due[f.name] && !a.set[f.name] {
			names = append(names, f.name)
		}
	}
	return names
}

// auditedNode and auditedServer report each step to a fieldAudit. They don't support cloning.
type (
	auditedNode struct {
		raft.Machine
		audit *fieldAudit[raft.Event, raft.Effects, raft.Status]
	}
	auditedServer struct {
		kv.Server
		audit *fieldAudit[kv.ServerEvent, kv.ServerEffects, kv.ServerStatus]
	}
)

// Step performs a step and records it.
func (n auditedNode) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	st := n.audit.record(ev, out, n.Inspect)
	if len(st.Log) > 0 && st.Log[0].Index == 0 && st.Log[0].Term == 0 {
		n.audit.misleads = true
	}
}

// Step performs a step and records it.
func (s auditedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	s.Server.Step(ev, out)
	s.audit.record(ev, out, s.Inspect)
	if spy.CheckEncoding(out) != nil {
		s.audit.misleads = true
	}
}

// missingFields replays sc and returns the fields that Inspect omits, for Raft nodes and for the service's servers.
// misled, if set, describes another mistake that makes the tests misread the run.
func missingFields(code cluster.Code, sc *script.Scenario) (ofNode, ofServer []string, misled string) {
	nodes, servers := newAudit(nodeFields), newAudit(serverFields)
	newNode, newServer := code.Raft.New, code.Server.New
	code.Raft.New = func() raft.Machine { return auditedNode{newNode(), nodes} }
	code.Server.New = func() kv.Server { return auditedServer{newServer(), servers} }
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, NoHistory: true})
	if err != nil {
		return nil, nil, ""
	}
	end := s.Now().Add(sc.Config.For)
	s.RunTo(end)
	if nodes.misleads {
		misled = "your node's Inspect starts st.Log with a dummy entry (index 0, term 0), so the tests misread every index. st.Log must hold only real entries"
	} else if servers.misleads {
		misled = spy.ErrEncoding.Error()
	}
	return nodes.missing(), servers.missing(), misled
}

// inspectFault replays sc and describes what is wrong with Inspect, or returns "". If sufficient is true, the
// description should replace the test's own, misleading reason.
func inspectFault(code cluster.Code, sc *script.Scenario) (fault string, sufficient bool) {
	ofNode, ofServer, misled := missingFields(code, sc)
	if misled != "" {
		return misled, true
	}
	machine, fields := "node", ofNode
	if len(fields) == 0 {
		machine, fields = "key-value server", ofServer
	}
	if len(fields) == 0 {
		return "", false
	}
	cause := fmt.Sprintf("your %s's Inspect never sets %s, although the run shows that your code has this state. The tests can see your state only through Inspect",
		machine, strings.Join(fields, ", "))
	if slices.Contains(fields, roleField) { // the reason would claim that there was no election
		return cause + ", so they can't find a candidate or a leader", true
	}
	return cause + ", so fix Inspect first", false
}
