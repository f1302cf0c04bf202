package probe

import (
	"reflect"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file interprets Raft requests. A wrong guess could get a correct Raft blamed, so any doubtful request is
// classified as tape.Other, which isn't checked.

// readRequest decodes an RPC's arguments. method is a name like "Raft.RequestVote". The caller holds mu.
func readRequest(method string, args reflect.Value) tape.Message {
	t := pointee(args.Type())
	l := layoutOf(t)
	m := tape.Message{
		RPC:       tape.Other,
		Request:   tape.None,
		Term:      l.readInt(args, job.MessageTerm),
		Index:     l.readInt(args, job.MessageIndex),
		IndexTerm: l.readInt(args, job.MessageIndexTerm),
		Commit:    l.readInt(args, job.MessageCommit),
	}

	_, name, _ := strings.Cut(strings.ToLower(method), ".")
	named := func(part string) bool { return strings.Contains(name, part) }
	preVoteFlag := l.get(args, job.PreVote)
	isPreVote := named("pre") || (preVoteFlag.IsValid() && preVoteFlag.Bool())
	// Some Rafts send their replies as separate RPCs.
	isAnswer := named("reply") || named("resp") || named("result") || strings.HasSuffix(name, "ack")
	if isPreVote || isAnswer {
		return m
	}
	if named("vote") || named("append") {
		require(t, needMessageTerm)
	}
	if m.Term < 0 {
		return m
	}

	switch {
	case named("snap") && m.Index >= 0:
		m.RPC = tape.InstallSnapshot
	case l.has(job.OK):
		// A request with a result field is really a reply too.
	case named("vote"):
		m.RPC = tape.RequestVote
	case named("append") || named("heartbeat"):
		m.RPC = tape.AppendEntries
		readEntries(&m, l.get(args, job.Log))
		if named("append") && require(t, needEntries) {
			require(t, needPrevLogIndex)
			require(t, needLeaderCommit)
		}
	}
	return m
}

// countFields counts t's fields, flattening one level of nested structs.
func countFields(t reflect.Type) (count int) {
	for field := range t.Fields() {
		if inner := pointee(field.Type); inner.Kind() == reflect.Struct {
			count += inner.NumField()
		} else {
			count++
		}
	}
	return count
}

// readEntries stores the entries' terms and the last entry's command in m. entries may be the zero Value. The caller
// holds mu.
func readEntries(m *tape.Message, entries reflect.Value) {
	if !entries.IsValid() || entries.Len() == 0 {
		return
	}
	l := layoutOf(pointee(entries.Type().Elem()))
	// m.Terms is run-length encoded as (term, count) pairs: terms 4, 4, 4, 7 become 4, 3, 7, 1.
	for i := range entries.Len() {
		term := l.readInt(entries.Index(i), job.EntryTerm)
		if n := len(m.Terms); n == 0 || m.Terms[n-2] != term {
			m.Terms = append(m.Terms, term, 0)
		}
		m.Terms[len(m.Terms)-1]++
	}
	m.Last = l.entry(entries.Index(entries.Len() - 1)).Command
}
