package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// progress describes a stuck cluster. The probe detects the lack of progress and lists the locks and goroutines. This
// type adds what the tape shows: the last messages, the last states, and any requests that keep failing.
type progress struct {
	cluster *cluster
	applies *applies

	// nextIndexSites[leader][peer] is the line that last assigned that nextIndex, or "".
	nextIndexSites [tape.MaxServers][tape.MaxServers]string

	// These are indexed by follower.
	refusedVotes [tape.MaxServers]voteStreak // since it last granted a vote or had a leader
	refusals     [tape.MaxServers]streak     // AppendEntries rejections with the same prevLogIndex
	snapshots    [tape.MaxServers]streak     // InstallSnapshots received with the same term and index
}

// streak counts consecutive similar messages between a leader and one follower.
type streak struct {
	count         int
	last          *tape.Event // the last message's Send, or nil if count is 0
	nextIndexSite string      // the nextIndexSites entry as of the last message
}

// voteStreak counts the votes that a server has refused in a row.
type voteStreak struct {
	count int
	last  *tape.Event // the last refusal, or nil if count is 0
	state *tape.State // the server's state at that refusal, or nil
}

// manyRefusals is the number of refusals in a row that suggests a bug: a leader that doesn't lower nextIndex, or a
// voter that does not clear votedFor in a new term.
const manyRefusals = 4

// manySnapshots is how many identical snapshots in a row suggest that the leader isn't advancing nextIndex.
const manySnapshots = 4

func (p *progress) onBoot(e *tape.Event) { p.nextIndexSites[e.Server] = [tape.MaxServers]string{} }

func (p *progress) onRemark(e *tape.Event) {
	if site, ok := strings.CutPrefix(e.Text, job.NextRemark); ok {
		p.nextIndexSites[e.Server][e.N] = site
	}
}

// onRequestArrives is called with a request's Send event when it arrives. It counts InstallSnapshots with the same
// index and term, until the follower accepts entries or gets a new leader. Heartbeats don't break the streak.
func (p *progress) onRequestArrives(send *tape.Event) {
	m := send.Message
	s := &p.snapshots[m.To]
	switch {
	case m.RPC == tape.InstallSnapshot:
		if s.last == nil || s.last.Message.Term != m.Term || s.last.Message.Index != m.Index {
			s.count = 0
		}
		*s = streak{count: s.count + 1, last: send, nextIndexSite: p.nextIndexSites[send.Server][m.To]}
	case s.last != nil && m.RPC == tape.AppendEntries && m.Term > s.last.Message.Term:
		*s = streak{}
	}
}

// onAppendReply counts a follower's consecutive AppendEntries rejections with the same prevLogIndex.
func (p *progress) onAppendReply(reply *tape.Event) {
	follower, leader := reply.Server, reply.Message.To
	request := p.cluster.requestOf(reply)
	s := &p.refusals[follower]
	if reply.Message.OK {
		*s = streak{}
		if request.Count() > 0 {
			p.snapshots[follower] = streak{}
		}
		return
	}
	if p.ignoresNextIndex(reply) {
		return
	}
	if s.last != nil && p.cluster.requestOf(s.last).Index != request.Index {
		s.count = 0
	}
	*s = streak{count: s.count + 1, last: reply, nextIndexSite: p.nextIndexSites[leader][follower]}
}

// ignoresNextIndex reports whether reply is for a heartbeat whose prevLogIndex wasn't derived from nextIndex. Some
// leaders use the end of their own log, so a lagging follower is right to reject every heartbeat. If nextIndex is
// unknown, repeated snapshots alongside the heartbeats give this away, because those do depend on nextIndex.
func (p *progress) ignoresNextIndex(reply *tape.Event) bool {
	request := p.cluster.requestOf(reply)
	if request.Count() > 0 || !hasIndex(request) {
		return false
	}
	leader := p.cluster.servers[reply.Message.To].upToDateState()
	if inTerm(leader, request.Term) && reply.Server < len(leader.Next) {
		return leader.Next[reply.Server] != request.Index+1
	}
	return p.snapshots[reply.Server].count >= manySnapshots
}

func (p *progress) onRefusedVote(reply *tape.Event) {
	s := &p.refusedVotes[reply.Server]
	*s = voteStreak{count: s.count + 1, last: reply, state: p.cluster.stateAtSend(reply)}
}

// forgetRefusedVotes resets the streak when a server grants a vote, leads, or replies to a leader.
func (p *progress) forgetRefusedVotes(server int) { p.refusedVotes[server] = voteStreak{} }

// withClusterState adds the cluster's state to the probe's evidence. A held lock or a blocked call is the likely cause,
// and stays first. Without one, the states come first, because they say more than a list of goroutines.
func (p *progress) withClusterState(evidence []job.Line) []job.Line {
	showsBlockage := func(l job.Line) bool { return l.Kind == job.HeldLock || l.Kind == job.OpenCall }
	if slices.ContainsFunc(evidence, showsBlockage) {
		return append(evidence, p.clusterState()...)
	}
	return append(p.clusterState(), evidence...)
}

// clusterState describes the last message exchange, any server that keeps refusing votes, and each running server's
// state and repeatedly failing requests.
func (p *progress) clusterState() []job.Line {
	lines := p.lastExchange()
	for id := range p.cluster.servers {
		if !p.cluster.servers[id].down && p.refusedVotes[id].count >= manyRefusals {
			lines = insertFact(lines, p.refusedVotesFact(p.refusedVotes[id]))
		}
	}

	for id := range min(p.cluster.size, tape.MaxServers) {
		s := &p.cluster.servers[id]
		if s.down {
			continue
		}
		if p.snapshots[id].count >= manySnapshots {
			lines = append(lines, snapshotLines(p.snapshots[id])...)
		}
		if p.refusals[id].count >= manyRefusals {
			lines = append(lines, p.refusalLines(p.refusals[id])...)
		}
		fields := append(s.readableFields(), fmt.Sprint("applied ", p.applies.channels[id].appliedUpTo))
		text := fmt.Sprintf("last state of %s: %s%s", job.Name(id), strings.Join(fields, ", "), s.lockNote())
		lines = append(lines, job.Line{Text: text, NamesServer: true})
	}
	return lines
}

// lastExchange describes the last request whose reply the network didn't drop. Later requests may come from a server
// that is cut off, and say nothing about the majority.
func (p *progress) lastExchange() []job.Line {
	if len(p.cluster.sent) == 0 {
		return []job.Line{{Text: "no server has sent an RPC"}}
	}
	for _, reply := range slices.Backward(p.cluster.sent) {
		m := reply.Message
		if isRequest(m) || isDropped(m) {
			continue
		}
		request := p.cluster.sent[m.Request]
		lines := []job.Line{serverFact(request, request.Site, "sends a request and gets a reply. After that reply, no server gets any more replies")}
		if m.RPC == tape.RequestVote && !m.OK {
			lines = append(lines, serverFact(reply, reply.Site, "refuses to vote for %s in term %d", nameOf(request), request.Message.Term))
		}
		return lines
	}
	return []job.Line{{Text: "no request has received a reply"}}
}

// refusedVotesFact describes a server that keeps refusing votes. It shows votedFor's raw value, because without a
// granted vote nothing confirms that it's a server index.
func (p *progress) refusedVotesFact(s voteStreak) job.Line {
	refusal, state := s.last, s.state
	vote := ""
	switch {
	case state == nil || state.Vote == tape.Unknown:
	case hasVoted(state):
		vote = fmt.Sprintf(". %s's votedFor is %d (%s) in term %d", nameOf(refusal), state.Vote, job.Name(state.Vote), state.Term)
	default:
		vote = fmt.Sprintf(". %s's votedFor is empty in term %d", nameOf(refusal), state.Term)
	}
	return serverFact(refusal, refusal.Site, "has refused %d vote requests in a row. The latest request came from %s in term %d%s",
		s.count, job.Name(refusal.Message.To), p.cluster.requestOf(refusal).Term, vote)
}

// refusalLines describes a follower that keeps rejecting AppendEntries, and cites the line that set its nextIndex.
func (p *progress) refusalLines(s streak) []job.Line {
	refusal := s.last
	fact := serverFact(refusal, refusal.Site, "has refused %d AppendEntries in a row with prevLogIndex %d",
		s.count, p.cluster.requestOf(refusal).Index)
	return append([]job.Line{fact}, nextIndexWrite(refusal.Message.To, refusal.Server, s.nextIndexSite)...)
}

// snapshotLines describes a follower that keeps receiving the same snapshot, and cites the line that set its nextIndex.
func snapshotLines(s streak) []job.Line {
	send := s.last
	follower := send.Message.To
	fact := serverFact(send, send.Site, "sends %s the snapshot up to index %d again; %d such requests have arrived in a row",
		job.Name(follower), send.Message.Index, s.count)
	return append([]job.Line{fact}, nextIndexWrite(send.Server, follower, s.nextIndexSite)...)
}

// nextIndexWrite cites the leader's last write to the follower's nextIndex, or returns nil if site is "".
func nextIndexWrite(leader, follower int, site string) []job.Line {
	if site == "" {
		return nil
	}
	text := fmt.Sprintf("%s last set its nextIndex for %s here", job.Name(leader), job.Name(follower))
	return []job.Line{{Text: text, Site: job.DecodeSite(site), NamesServer: true}}
}
