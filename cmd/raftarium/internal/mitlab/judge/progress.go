package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The probe decides that a cluster has made no progress, and lists its locks and goroutines. This file adds the facts
// that the tape has about such a cluster: its last messages and its last states.

// manyRefusals is the number of refusals in a row that suggests a bug: a leader that does not lower nextIndex, or a
// voter that does not clear votedFor in a new term.
const manyRefusals = 4

// manySnapshots is the number of equal snapshots in a row that suggests a leader that does not raise nextIndex.
const manySnapshots = 4

// countSnapshots handles the Send of a request that arrives. It counts those with the same snapshot and term, until the
// follower accepts entries or has a new leader. Heartbeats can go on beside them.
func (j *judge) countSnapshots(send *tape.Event) {
	m := send.Message
	s := &j.servers[m.To]
	last := s.lastSnapshot
	switch {
	case m.RPC == tape.InstallSnapshot:
		if last == nil || last.Message.Term != m.Term || last.Message.Index != m.Index {
			s.snapshotsInARow = 0
		}
		s.lastSnapshot = send
		s.snapshotsInARow++
		s.snapshotNextIndexSite = j.servers[send.Server].nextIndexSites[m.To]
	case last != nil && m.RPC == tape.AppendEntries && m.Term > last.Message.Term:
		s.forgetSnapshots()
	}
}

// forgetSnapshots ends the count of countSnapshots.
func (s *server) forgetSnapshots() {
	s.lastSnapshot = nil
	s.snapshotsInARow = 0
}

// ignoresNextIndex reports whether a reply answers a heartbeat whose prevLogIndex does not follow from nextIndex. Some
// leaders send these with the end of their own log, so a follower that is behind rightly refuses them all. If nextIndex
// is unknown, snapshots that go on beside the heartbeats show this, because the leader chooses them by nextIndex.
func (j *judge) ignoresNextIndex(reply *tape.Event) bool {
	request := j.requestOf(reply)
	if request.Count() > 0 || !hasIndex(request) {
		return false
	}
	leader := j.servers[reply.Message.To].presentState()
	if inTerm(leader, request.Term) && reply.Server < len(leader.Next) {
		return leader.Next[reply.Server] != request.Index+1
	}
	return j.servers[reply.Server].snapshotsInARow >= manySnapshots
}

// countRefusals counts a follower's refusals of AppendEntries that follow each other and have the same prevLogIndex.
func (j *judge) countRefusals(reply *tape.Event) {
	s := &j.servers[reply.Server]
	if reply.Message.OK {
		s.lastRefusal = nil
		s.refusalsInARow = 0
		if j.requestOf(reply).Count() > 0 {
			s.forgetSnapshots()
		}
		return
	}
	if j.ignoresNextIndex(reply) {
		return
	}
	if s.lastRefusal != nil && j.requestOf(s.lastRefusal).Index != j.requestOf(reply).Index {
		s.refusalsInARow = 0
	}
	s.lastRefusal = reply
	s.refusalsInARow++
	s.refusedNextIndexSite = j.servers[reply.Message.To].nextIndexSites[reply.Server]
}

// countRefusedVote counts a reply that refuses a vote.
func (j *judge) countRefusedVote(reply *tape.Event) {
	s := &j.servers[reply.Server]
	s.refusedVotes++
	s.lastRefusedVote = reply
	s.stateAtRefusal = j.currentState(reply)
}

// refusedVotesFact describes a server that refuses every vote. It shows votedFor as the student's own number, because
// no granted vote may have confirmed that this number is the index of a server.
func (j *judge) refusedVotesFact(s *server) job.Line {
	refusal, state := s.lastRefusedVote, s.stateAtRefusal
	vote := ""
	switch {
	case state == nil || state.Vote == tape.Unknown:
	case hasVoted(state):
		vote = fmt.Sprintf("; its votedFor is %d (%s) in term %d", state.Vote, job.Name(state.Vote), state.Term)
	default:
		vote = fmt.Sprintf("; its votedFor is empty in term %d", state.Term)
	}
	return j.fact(refusal, refusal.Site, "has refused %d votes in a row, the last to %s in term %d%s",
		s.refusedVotes, job.Name(refusal.Message.To), j.requestOf(refusal).Term, vote)
}

// withClusterState adds the state of the cluster to the probe's evidence. A held lock or a blocked call is the likely
// cause, and stays first. Without one, the states come first, because they say more than a list of goroutines.
func (j *judge) withClusterState(evidence []job.Line) []job.Line {
	showsBlockage := func(l job.Line) bool { return l.Kind == job.HeldLock || l.Kind == job.OpenCall }
	if slices.ContainsFunc(evidence, showsBlockage) {
		return append(evidence, j.clusterState()...)
	}
	return append(j.clusterState(), evidence...)
}

// clusterState describes the last exchange of messages, each server that refuses every vote, and each running server
// with the requests that do not advance it.
func (j *judge) clusterState() []job.Line {
	lines := j.lastExchange()
	for id := range j.servers {
		if s := &j.servers[id]; !s.down && s.refusedVotes >= manyRefusals {
			lines = insertFact(lines, j.refusedVotesFact(s))
		}
	}

	for id := range min(j.clusterSize, tape.MaxServers) {
		s := &j.servers[id]
		if s.down {
			continue
		}
		if s.snapshotsInARow >= manySnapshots {
			lines = append(lines, j.snapshotLines(s)...)
		}
		if s.refusalsInARow >= manyRefusals {
			lines = append(lines, j.refusalLines(s)...)
		}
		text := fmt.Sprintf("last state of %s: %s%s", job.Name(id), s.describeState(), s.lockNote())
		lines = append(lines, job.Line{Text: text, NamesServer: true})
	}
	return lines
}

// refusalLines describes a follower that keeps refusing AppendEntries, and names the line that has set its nextIndex.
func (j *judge) refusalLines(s *server) []job.Line {
	refusal := s.lastRefusal
	fact := j.fact(refusal, refusal.Site, "has refused %d AppendEntries in a row with prevLogIndex %d",
		s.refusalsInARow, j.requestOf(refusal).Index)
	return append([]job.Line{fact}, nextIndexWrite(refusal.Message.To, refusal.Server, s.refusedNextIndexSite)...)
}

// snapshotLines describes a follower that keeps getting one snapshot, and names the line that has set its nextIndex.
func (j *judge) snapshotLines(s *server) []job.Line {
	send := s.lastSnapshot
	follower := send.Message.To
	fact := j.fact(send, send.Site, "sends %s the snapshot up to index %d again; %d such requests have arrived in a row",
		job.Name(follower), send.Message.Index, s.snapshotsInARow)
	return append([]job.Line{fact}, nextIndexWrite(send.Server, follower, s.snapshotNextIndexSite)...)
}

// nextIndexWrite returns the line that names a leader's last write to a nextIndex, or none if its site is "".
func nextIndexWrite(leader, follower int, site string) []job.Line {
	if site == "" {
		return nil
	}
	text := fmt.Sprintf("the last write of %s to its nextIndex for %s", job.Name(leader), job.Name(follower))
	return []job.Line{{Text: text, Site: job.DecodeSite(site), NamesServer: true}}
}

// describeState lists the readable fields of a server's last state, and the last index that it has applied.
func (s *server) describeState() string {
	return strings.Join(append(s.readableFields(), fmt.Sprint("applied ", s.appliedUpTo)), ", ")
}

// readableFields describes each readable field of a server's last state.
func (s *server) readableFields() []string {
	var parts []string
	if hasRole(s.state) {
		parts = append(parts, fmt.Sprintf("%s in term %d", roleNames[s.state.Role], s.state.Term))
	}
	if hasLog(s.state) {
		parts = append(parts, fmt.Sprint("last index ", s.log.Last()))
	}
	if hasCommit(s.state) {
		parts = append(parts, fmt.Sprint("commitIndex ", s.state.Commit))
	}
	if s.state != nil && s.state.Next != nil {
		parts = append(parts, fmt.Sprint("nextIndex ", s.state.Next))
	}
	return parts
}

// lastExchange describes the last request whose reply the network has not dropped. Later requests may come from a
// server that is cut off, and say nothing about the majority.
func (j *judge) lastExchange() []job.Line {
	if len(j.sent) == 0 {
		return []job.Line{{Text: "no server has sent an RPC"}}
	}
	for _, reply := range slices.Backward(j.sent) {
		m := reply.Message
		if isRequest(m) || isDropped(m) {
			continue
		}
		request := j.sent[m.Request]
		lines := []job.Line{j.fact(request, request.Site, "sends the last request that gets a reply")}
		if m.RPC == tape.RequestVote && !m.OK {
			lines = append(lines, j.fact(reply, reply.Site, "refuses its vote to %s in term %d", nameOf(request), request.Message.Term))
		}
		return lines
	}
	return []job.Line{{Text: "no request has got a reply"}}
}
