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

// The tests see the state of a machine only through Inspect. If a student has not extended it, a
// correct machine fails with reasons that point elsewhere. So a failing run is repeated with machines
// that compare the effects of each step with Inspect. This changes only the reason, never the points.

// statusField is a field of a status without which a correct machine loses points.
type statusField[Event, Out, Status any] struct {
	name string // as the student writes it
	// due reports whether a step shows that the machine has a value for the field.
	due func(Event, *Out) bool
	// set reports whether the field has a value.
	set func(*Status) bool
}

// roleField is the name of the field without which no test finds a leader.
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

// campaigns reports whether a node requests votes, or accepts a command, as a single server does
// without any request.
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

// fieldAudit records, for all machines of one kind in a run, which fields were ever due and ever set.
type fieldAudit[Event, Out, Status any] struct {
	fields   []statusField[Event, Out, Status]
	due, set map[string]bool
	misleads bool // a node has a dummy entry, or a server its own encoding
}

func newAudit[Event, Out, Status any](fields []statusField[Event, Out, Status]) *fieldAudit[Event, Out, Status] {
	return &fieldAudit[Event, Out, Status]{fields: fields, due: map[string]bool{}, set: map[string]bool{}}
}

// record adds a step that a machine has just performed, and returns its status.
func (a *fieldAudit[Event, Out, Status]) record(ev Event, out *Out, inspect func(*Status)) *Status {
	var st Status
	inspect(&st)
	for _, f := range a.fields {
		a.set[f.name] = a.set[f.name] || f.set(&st)
		a.due[f.name] = a.due[f.name] || f.due(ev, out)
	}
	return &st
}

// missing returns the names of the fields that were due, but never set. A field that is only
// sometimes wrong is not among them, because the fault may then be in Step.
func (a *fieldAudit[Event, Out, Status]) missing() (names []string) {
	for _, f := range a.fields {
		if a.due[f.name] && !a.set[f.name] {
			names = append(names, f.name)
		}
	}
	return names
}

// auditedNode and auditedServer report each step to an audit. They are for a run without clones.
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

// missingFields repeats a run, and returns the fields that Inspect leaves out in the nodes and in the
// servers of the service. misled is another reason why the tests misread the run, or "".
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
	for !s.AdvanceTo(end) {
	}
	if nodes.misleads {
		misled = "Inspect of your node begins st.Log with an entry of index 0 and term 0, so the tests misread all indices: st.Log has only real entries, without a dummy"
	} else if servers.misleads {
		misled = spy.ErrEncoding.Error()
	}
	return nodes.missing(), servers.missing(), misled
}

// inspectFault describes the fields that Inspect has left out in a run, or returns "". If sufficient is set,
// the reason that the test has found would only mislead.
func inspectFault(code cluster.Code, sc *script.Scenario) (fault string, sufficient bool) {
	ofNode, ofServer, misled := missingFields(code, sc)
	if misled != "" {
		return misled, true
	}
	machine, fields := "node", ofNode
	if len(fields) == 0 {
		machine, fields = "service's server", ofServer
	}
	if len(fields) == 0 {
		return "", false
	}
	cause := fmt.Sprintf("Inspect of your %s never sets %s, although its steps show that it should. The tests see the state only through Inspect",
		machine, strings.Join(fields, ", "))
	if slices.Contains(fields, roleField) { // the reason would claim that there was no election
		return cause + ", so they find no candidate and no leader", true
	}
	return cause + ", so complete it first", false
}
