package stall

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

var claims = slices.Concat(serverClaims, electionClaims, leaderClaims, replicationClaims, clientClaims, exchangeClaims)

func anyText(*reading, values) bool { return true }

var serverClaims = []claim{
	{`\(not shown\)`, anyText},
	{`Since T:`, anyText}, // it is the start of the counts
	{`down`, func(c *reading, _ values) bool { return !c.server(c.row).Up }},
	{`paused`, func(c *reading, _ values) bool { return c.server(c.row).Paused }},
	{`has left the network`, func(c *reading, _ values) bool { return c.server(c.row) == nil }},
	{`its disk is full`, func(c *reading, _ values) bool { return c.server(c.row).DiskFull }},
	{`a write to its disk takes *`, func(c *reading, v values) bool { return c.server(c.row).DiskTime.String() == v[0] }},
	{`a slow write is in progress`, func(c *reading, _ values) bool { return c.server(c.row).WriteLeft > 0 }},
	{`leads term N`, func(c *reading, v values) bool { return c.leadsNow(c.row, v.term(0)) }},
	{`is a candidate in term N`, func(c *reading, v values) bool {
		return c.status(c.row).Role == raft.Candidate && c.status(c.row).Term == v.term(0)
	}},
	{`is not a voter in its own configuration`, func(c *reading, _ values) bool { return !c.status(c.row).Config.IsVoter(c.row) }},
}

func (c *reading) leadsNow(id raft.ID, term raft.Term) bool {
	return c.server(id).Up && c.status(id).Role == raft.Leader && c.status(id).Term == term
}

// leaderless reports whether no server has led since a time. A paused one counts if paused is set.
func (c *reading) leaderless(from netsim.Time, paused bool) bool {
	for _, s := range c.view.Servers {
		leads := func(_, g cluster.Glance) bool { return g.Up && g.Role == raft.Leader && (paused || !g.Paused) }
		if c.ever(from, never, s.ID, leads) {
			return false
		}
	}
	return true
}

// needs reports whether a text has the majorities of the subject's configuration.
func (c *reading) needs(text string) bool {
	matches := func(text string, voters []raft.ID) bool {
		stated := 1
		if strings.Contains(text, " of ") {
			stated = values{text}.number(0)
		}
		return slices.Equal(serversIn(text), voters) && stated == len(voters)/2+1
	}
	config := &c.subjectStatus().Config
	old, next, joint := strings.Cut(text, " (old) and ")
	if joint {
		return matches(old, config.Outgoing) && matches(next, config.Voters)
	}
	return matches(text, config.Voters) && len(config.Outgoing) == 0
}

// suffice reports whether the subject and the senders of some messages are a majority.
func (c *reading) suffice(list records) bool {
	enough := func(voters []raft.ID) bool {
		n := 0
		for _, id := range voters {
			if node := netsim.NodeID(id); node == c.subject || len(list.where(func(r *netsim.Record) bool { return r.Peer == node })) > 0 {
				n++
			}
		}
		return len(voters) == 0 || 2*n > len(voters)
	}
	return enough(c.subjectStatus().Config.Voters) && enough(c.subjectStatus().Config.Outgoing)
}

var asksForVotes = ofKind(raft.KindRequestVote, raft.KindPreVote)

func voteKind(noun string) raft.MessageKind {
	if noun == "pre-" {
		return raft.KindPreVote
	}
	return raft.KindRequestVote
}

func granted(r *netsim.Record) bool {
	vote, _ := r.Payload.(*raft.RequestVoteReply)
	preVote, _ := r.Payload.(*raft.PreVoteReply)
	return (vote != nil && vote.Granted) || (preVote != nil && preVote.Granted)
}

// silentSince returns the time of the last request for votes of the row's server, or else the start of the counts.
func (c *reading) silentSince() netsim.Time {
	if asked := c.sentBy(netsim.NodeID(c.row)).where(asksForVotes); len(asked) > 0 {
		return asked[len(asked)-1].Sent
	}
	return c.from
}

func (c *reading) electionTimeouts() int {
	return c.ranOut(netsim.NodeID(c.row), c.silentSince(), func(key uint64) bool { return raft.TimerKey(key) == raft.TimerElection })
}

// logEnd returns the last term and the last index of a log.
func logEnd(st *raft.Status) []uint64 {
	term := st.Snapshot.Term
	if len(st.Log) > 0 {
		term = st.Log[len(st.Log)-1].Term
	}
	return []uint64{uint64(term), uint64(st.Last())}
}

// logEnd returns a stated index and the term after it in the form of the function logEnd.
func (v values) logEnd(i int) []uint64 { return []uint64{uint64(v.term(i + 1)), uint64(v.index(i))} }

func (c *reading) logIsNewer() bool {
	return slices.Compare(logEnd(c.status(c.row)), logEnd(c.subjectStatus())) > 0
}

// wonRounds counts the steps in which the subject has asked, and got enough grants before the next such step.
func (c *reading) wonRounds() (won int) {
	rounds := slices.CompactFunc(c.sentBy(c.subject).where(c.isRequest), func(x, y *netsim.Record) bool { return x.Cause == y.Cause })
	grants := c.allReplies().where(granted)
	for i, round := range rounds {
		if c.suffice(grants.where(func(r *netsim.Record) bool {
			term := r.Payload.(raft.Message).MessageTerm()
			if reply, ok := r.Payload.(*raft.PreVoteReply); ok {
				term = reply.Asked
			}
			return term == round.Payload.(raft.Message).MessageTerm() && r.ID > round.Cause && (i+1 == len(rounds) || r.ID <= rounds[i+1].Cause)
		})) {
			won++
		}
	}
	return won
}

// sharedTerms returns the terms in which both the subject and the row's server have asked for votes.
func (c *reading) sharedTerms() map[raft.Term]bool {
	shared := map[raft.Term]bool{}
	for _, asked := range payloads[*raft.RequestVote](c.sentBy(c.subject)) {
		for _, own := range payloads[*raft.RequestVote](c.sentBy(netsim.NodeID(c.row))) {
			if own.Term == asked.Term {
				shared[own.Term] = true
			}
		}
	}
	return shared
}

func becomesLeader(before, after cluster.Glance) bool {
	return after.Role == raft.Leader && (before.Role != raft.Leader || before.Term != after.Term)
}

var electionClaims = []claim{
	{`No (running |)leader since T`, func(c *reading, v values) bool { return c.leaderless(v.after(1), v[0] == "") }},
	{`There was no running leader for a total of * since T`, func(c *reading, v values) bool {
		var total time.Duration
		for i := 1; i < len(c.states); i++ {
			if before := c.states[i-1]; !slices.ContainsFunc(before.servers[:], isRunningLeader) {
				total += max(c.states[i].at.Sub(max(before.at, c.from)), 0)
			}
		}
		return total.Round(time.Millisecond).String() == v[0]
	}},
	{`S still leads`, func(c *reading, v values) bool { return c.leadsNow(v.server(0), c.status(v.server(0)).Term) }},
	{`No running server has asked for votes(?: since T)?`, func(c *reading, _ values) bool {
		return !slices.ContainsFunc(c.view.Servers, func(s cluster.ServerView) bool {
			return s.Up && !s.Paused && len(c.sentBy(netsim.NodeID(s.ID)).where(asksForVotes)) > 0
		})
	}},
	{`S has asked for (pre-|)votes TIMES(?: since T)?, and needs *`, func(c *reading, v values) bool {
		c.subject, c.isRequest, c.isReply = netsim.NodeID(v.server(0)), ofKind(voteKind(v[1])), ofKind(voteKind(v[1])+1)
		return v.counts(2, c.sentBy(c.subject).where(c.isRequest).steps()) && c.needs(v[4])
	}},
	{`asked for (pre-|)votes TIMES`, func(c *reading, v values) bool {
		return v.counts(1, c.sentBy(netsim.NodeID(c.row)).where(ofKind(voteKind(v[0]))).steps())
	}},
	{`last asked at T`, func(c *reading, v values) bool { return v.isTime(0, c.silentSince()) }},
	{`timed out TIMES without sending a request`, func(c *reading, v values) bool { return v.counts(0, c.electionTimeouts()) }},
	{`its election timer is not running`, func(c *reading, _ values) bool { return !c.server(c.row).Election.Running }},
	{`its election timer is set to N ms`, func(c *reading, v values) bool {
		return v.counts(0, int(c.server(c.row).Election.Total.Milliseconds()))
	}},
	{`hasn't timed out since then(?: \(timer last reset *\))?`, func(c *reading, v values) bool {
		timer := c.server(c.row).Election
		return c.electionTimeouts() == 0 && (v[0] == "" || slices.ContainsFunc(c.events, func(e netsim.Record) bool {
			return e.Node == netsim.NodeID(c.row) && c.view.Now.Sub(e.At) == timer.Total-timer.Left && isTrigger(&e, v[0])
		}))
	}},
	{`is not a voter in S's configuration`, func(c *reading, v values) bool { return !c.status(v.server(0)).Config.IsVoter(c.row) }},
	{`thinks that S is the leader`, func(c *reading, v values) bool { return c.status(c.row).Leader == v.server(0) }},
	{`reports that it ignores requests for votes`, func(c *reading, _ values) bool { return c.status(c.row).Sticky }},
	{`its log is (not |)more up to date`, func(c *reading, v values) bool { return c.logIsNewer() == (v[0] == "") }},
	{`is in term N, while S is in term N`, func(c *reading, v values) bool {
		return c.status(c.row).Term == v.term(0) && c.status(v.server(1)).Term == v.term(2)
	}},
	{`was also a candidate in term N`, func(c *reading, v values) bool { return c.sharedTerms()[v.term(0)] }},
	{`was also a candidate in N of these terms`, func(c *reading, v values) bool { return v.counts(0, len(c.sharedTerms())) }},
	{`S's last request had lastLogIndex N and lastLogTerm N(?:, but its log ends at index N, with term N)?`, func(c *reading, v values) bool {
		sent := c.sentBy(c.subject).where(c.isRequest)
		var inRequest []uint64
		switch request := sent[len(sent)-1].Payload.(type) {
		case *raft.PreVote:
			inRequest = []uint64{uint64(request.LastTerm), uint64(request.LastIndex)}
		case *raft.RequestVote:
			inRequest = []uint64{uint64(request.LastTerm), uint64(request.LastIndex)}
		}
		inLog := inRequest
		if v[3] != "" {
			inLog = v.logEnd(3)
		}
		return slices.Equal(inRequest, v.logEnd(1)) && slices.Equal(inLog, logEnd(c.subjectStatus()))
	}},
	{`Its log ends at index N, with term N`, func(c *reading, v values) bool { return slices.Equal(logEnd(c.subjectStatus()), v.logEnd(0)) }},
	{`S did not get a majority in any single round of requests`, func(c *reading, _ values) bool { return c.wonRounds() == 0 }},
	{`S got a majority of (?:pre-)?votes TIMES(?: \(counting its own\))?(?:, but (never asked for real votes|did not become leader))?`, func(c *reading, v values) bool {
		askedForVotes := len(c.sentBy(c.subject).where(ofKind(raft.KindRequestVote))) > 0
		firstAsked := c.sentBy(c.subject).where(c.isRequest)[0].Sent
		consequenceHolds := v[2] == "" || !c.ever(firstAsked, never, raft.ID(c.subject), becomesLeader)
		isCandidate := v.server(0) == raft.ID(c.subject)
		return isCandidate && v.counts(1, c.wonRounds()) && consequenceHolds && !(askedForVotes && strings.HasPrefix(v[2], "never"))
	}},
}

// isTrigger reports whether a text describes an event.
func isTrigger(e *netsim.Record, text string) bool {
	m, isRaft := e.Payload.(raft.Message)
	switch {
	case e.Kind == netsim.Delivery && isRaft:
		return text == fmt.Sprintf("on %v from S%d", m.Kind(), e.Peer)
	case e.Kind == netsim.Timer:
		return text == fmt.Sprintf("when its %v timer ran out", raft.TimerKey(e.Key))
	}
	return text == map[netsim.Kind]string{
		netsim.Delivery: "on a client's request", netsim.Written: "at the end of a write", cluster.KindAction: "on an action",
	}[e.Kind]
}

// stepDownEvents returns the events in which a server has stepped down.
func (c *reading) stepDownEvents(id raft.ID) (events records) {
	for i := 1; i < len(c.states); i++ {
		before, after := c.states[i-1].servers[id], c.states[i].servers[id]
		if c.states[i].at >= c.from && before.Role == raft.Leader && after.Up && (after.Role != raft.Leader || after.Term != before.Term) {
			events = append(events, &c.events[c.states[i].event-1])
		}
	}
	return events
}

func commitGrows(before, after cluster.Glance) bool { return after.Commit > before.Commit }

func grows(before, after cluster.Glance) bool {
	return commitGrows(before, after) || after.Stored > before.Stored
}

// isRange reports whether a text has the lowest and the highest of some numbers.
func isRange[N ~uint64](text string, numbers ...N) bool {
	ends := values(digits.FindAllString(text, -1))
	return len(numbers) > 0 && slices.Min(numbers) == N(ends.number(0)) && slices.Max(numbers) == N(ends.number(len(ends)-1))
}

var leaderClaims = []claim{
	{`S leads term N, and has committed nothing since T`, func(c *reading, v values) bool {
		c.aboutLeader(v.server(0), v.term(1))
		return c.leadsNow(v.server(0), v.term(1)) && !c.ever(v.after(2), never, v.server(0), commitGrows)
	}},
	{`To commit entr\w+ ([\d-]+), it needs *`, func(c *reading, v values) bool {
		return isRange(v[0], c.subjectStatus().Commit+1, c.subjectStatus().Last()) && c.needs(v[1])
	}},
	{`It needs *`, func(c *reading, v values) bool { return c.needs(v[0]) }},
	{`S has enough acknowledgements for entry N(?:, which is from term N)?`, func(c *reading, v values) bool {
		acknowledgements := records(c.messages).arrived().where(func(r *netsim.Record) bool {
			reply, ok := r.Payload.(*raft.AppendEntriesReply)
			return ok && r.Node == c.subject && reply.Success && reply.Term == c.leaderTerm && reply.Index >= v.index(1)
		})
		return c.suffice(acknowledgements) && (v[2] == "" || c.subjectStatus().Entry(v.index(1)).Term == v.term(2))
	}},
	{`S leads term N, has committed its whole log, and has added no entry since T`, func(c *reading, v values) bool {
		c.aboutLeader(v.server(0), v.term(1))
		st := c.subjectStatus()
		return c.leadsNow(st.ID, v.term(1)) && st.Commit == st.Last() && !c.ever(v.after(2), never, st.ID, grows)
	}},
	{`S has led term N since T`, func(c *reading, v values) bool {
		c.aboutLeader(v.server(0), v.term(1))
		return c.leadsNow(v.server(0), v.term(1)) && c.ever(v.time(2), v.after(2), v.server(0), becomesLeader)
	}},
	{`Its log ends at N, and its commitIndex is N`, func(c *reading, v values) bool {
		return c.subjectStatus().Last() == v.index(0) && c.subjectStatus().Commit == v.index(1)
	}},
	{`Its configuration, from entry N, is joint( and committed|)`, func(c *reading, v values) bool {
		st := c.subjectStatus()
		return len(st.Config.Outgoing) > 0 && st.ConfigIndex == v.index(0) && (v[1] == "" || st.Commit >= st.ConfigIndex)
	}},
	{`It reports a transfer of leadership to S, and has sent it (?:no TimeoutNow|TimeoutNow TIMES) since T(?:; N did not arrive \(*\))?`, func(c *reading, v values) bool {
		since := func(from netsim.Time) records {
			return records(c.messages).where(func(r *netsim.Record) bool {
				return ofKind(raft.KindTimeoutNow)(r) && r.Peer == c.subject && r.Node == netsim.NodeID(v.server(0)) && r.Sent >= from
			})
		}
		return c.subjectStatus().Transferee == v.server(0) && slices.ContainsFunc([]records{since(v.time(2)), since(v.after(2))}, func(sent records) bool {
			countHolds := (v[1] == "" && len(sent) == 0) || (v[1] != "" && v.counts(1, len(sent)))
			return countHolds && len(sent.missing()) == v.number(3)
		})
	}},
	{`S has commitIndex N, but has not applied entr\w+ *`, func(c *reading, v values) bool {
		s := c.server(v.server(0))
		return s.Raft.Commit == v.index(1) && isRange(v[2], s.KV.Applied+1, s.Raft.Commit)
	}},
	{`Leaders have stepped down TIMES since T`, func(c *reading, v values) bool {
		n := 0
		for id := range c.states[0].servers {
			n += len(c.stepDownEvents(raft.ID(id)))
		}
		return v.counts(0, n)
	}},
	{`stepped down TIMES *`, func(c *reading, v values) bool {
		return v.counts(0, len(c.stepDownEvents(c.row).where(func(e *netsim.Record) bool { return isTrigger(e, v[1]) })))
	}},
	{`S led term N from T to T(, and committed nothing|)`, func(c *reading, v values) bool {
		id := v.server(0)
		c.aboutLeader(id, v.term(1))
		ends := c.stepDownEvents(id).where(func(e *netsim.Record) bool { return v.isTime(3, e.At) })
		if len(ends) == 0 {
			return false
		}
		c.lastEvent = ends[0].ID
		wins := func(before, after cluster.Glance) bool {
			return becomesLeader(before, after) && after.Term == v.term(1)
		}
		return c.ever(v.time(2), v.after(2), id, wins) && (v[4] == "" || !c.ever(v.after(2), v.time(3), id, commitGrows))
	}},
}

// gotContents reports whether a text counts the messages that have reached a follower.
func (c *reading) gotContents(text string) bool {
	arrived := c.requests().arrived()
	heartbeats, appends := 0, 0
	var indexes []raft.Index
	for _, m := range payloads[*raft.AppendEntries](arrived) {
		if len(m.Entries) == 0 {
			heartbeats++
			continue
		}
		appends++
		indexes = append(indexes, m.Entries[0].Index, m.Entries[len(m.Entries)-1].Index)
	}
	chunks := payloads[*raft.InstallSnapshot](arrived)
	snapshots, bytes := map[raft.Index]bool{}, map[uint64]bool{}
	for _, m := range chunks {
		snapshots[m.LastIndex] = true
		for i := range m.Data {
			bytes[m.Offset+uint64(i)] = true
		}
	}

	// part checks a part of the text. The part must be missing if it would count nothing.
	part := func(pattern string, n int, holds func(values) bool) bool {
		found := regexp.MustCompile(`(\d+(?: to \d+)?) ` + pattern).FindStringSubmatch(text)
		return (found == nil && n == 0) || (found != nil && values(found).counts(1, n) && holds(found[2:]))
	}
	return part(`heartbeat`, heartbeats, func(values) bool { return !strings.HasSuffix(text, "but no entry") || len(arrived) == heartbeats }) &&
		part(`AppendEntries with entr\w+ ([\d-]+)`, appends, func(v values) bool { return isRange(v[0], indexes...) }) &&
		part(`chunks? of (?:(\d+) different|the snapshot up to (\d+) \((\d+) of its (\d+))`, len(chunks), func(v values) bool {
			return v.number(0) == len(snapshots) || (snapshots[v.index(1)] && v.number(2) == len(bytes) && v.number(3) == int(chunks[0].Size))
		})
}

// appendReplies returns the indexes of the replies of the leader's term that accept, or that refuse.
func (c *reading) appendReplies(success bool) (indexes []raft.Index) {
	for _, reply := range payloads[*raft.AppendEntriesReply](c.replies()) {
		if reply.Success == success && reply.Term == c.leaderTerm {
			indexes = append(indexes, reply.Index)
		}
	}
	return indexes
}

// standsStill reports whether a follower has neither raised its commit index nor acknowledged more since a time.
// Its log on disk may grow, because a slow write ends long after the step that began it.
func (c *reading) standsStill(id raft.ID, since netsim.Time) bool {
	highest := map[raft.Term]raft.Index{}
	for _, r := range c.messages {
		reply, ok := r.Payload.(*raft.AppendEntriesReply)
		if !ok || r.Peer != netsim.NodeID(id) || !reply.Success || reply.Index <= highest[reply.Term] {
			continue
		}
		if r.Sent >= since && reply.Term == c.status(id).Term {
			return false
		}
		highest[reply.Term] = reply.Index
	}
	return !c.ever(since, never, id, commitGrows)
}

var replicationClaims = []claim{
	{`S has not advanced since T: its log ends at N, and its commitIndex is N`, func(c *reading, v values) bool {
		st := c.status(v.server(0))
		return v.isTime(1, c.judge.AdvancedAt(st.ID)) && c.standsStill(st.ID, v.after(1)) && st.Last() == v.index(2) && st.Commit == v.index(3)
	}},
	{`* ha(?:s|ve) not advanced since T either`, func(c *reading, v values) bool {
		ids := values(digits.FindAllString(v[0], -1))
		for i := range ids {
			id := ids.server(i)
			if c.judge.AdvancedAt(id) >= v.after(1) || !c.standsStill(id, v.after(1)) || c.status(id).Commit >= c.subjectStatus().Commit {
				return false
			}
		}
		return true
	}},
	{`S leads term N, and has committed up to N`, func(c *reading, v values) bool {
		c.aboutLeader(v.server(0), v.term(1))
		return c.leadsNow(v.server(0), v.term(1)) && c.subjectStatus().Commit == v.index(2)
	}},
	{`S has entry N only in its snapshot`, func(c *reading, v values) bool {
		return c.status(v.server(0)).Entry(v.index(1)) == nil && c.status(v.server(0)).Snapshot.Index >= v.index(1)
	}},
	{`Entry N has term N on S, but term N on S`, func(c *reading, v values) bool {
		return c.status(v.server(2)).Entry(v.index(0)).Term == v.term(1) && c.status(v.server(4)).Entry(v.index(0)).Term == v.term(3)
	}},
	{`was sent no AppendEntries`, func(c *reading, _ values) bool { return len(c.requests()) == 0 }},
	{`got ((?:\d+ to )?\d+ (?:heartbeat|AppendEntries|chunk).{0,})`, func(c *reading, v values) bool { return c.gotContents(v[0]) }},
	{`acknowledged TIMES, up to index N`, func(c *reading, v values) bool {
		return v.counts(0, len(c.appendReplies(true))) && slices.Max(c.appendReplies(true)) == v.index(1)
	}},
	{`refused TIMES, at index *`, func(c *reading, v values) bool {
		return v.counts(0, len(c.appendReplies(false))) && isRange(v[1], c.appendReplies(false)...)
	}},
	{`replied TIMES with term *`, func(c *reading, v values) bool {
		var terms []raft.Term
		for _, reply := range payloads[raft.Message](c.replies()) {
			if reply.MessageTerm() != c.leaderTerm {
				terms = append(terms, reply.MessageTerm())
			}
		}
		return v.counts(0, len(terms)) && isRange(v[1], terms...)
	}},
	{`replied TIMES that it has * bytes`, func(c *reading, v values) bool {
		var bytes []uint64
		for _, reply := range payloads[*raft.InstallSnapshotReply](c.replies()) {
			if reply.Term == c.leaderTerm {
				bytes = append(bytes, reply.Have)
			}
		}
		return v.counts(0, len(bytes)) && isRange(v[1], bytes...)
	}},
	{`sent no InstallSnapshotReply`, func(c *reading, _ values) bool { return len(payloads[*raft.InstallSnapshotReply](c.replies())) == 0 }},
	{`no reply arrived before S stepped down`, func(c *reading, _ values) bool {
		return len(c.replies().arrived().where(func(r *netsim.Record) bool { return r.ID <= c.lastEvent })) == 0
	}},
	{`The last AppendEntries to reach S had prevLogIndex N and leaderCommit N`, func(c *reading, v values) bool {
		c.row = v.server(0)
		last := slices.MaxFunc(c.requests().arrived(), func(x, y *netsim.Record) int { return int(x.ID) - int(y.ID) }).Payload.(*raft.AppendEntries)
		return last.PrevIndex == v.index(1) && last.Commit == v.index(2)
	}},
	{`The last chunk to reach S had offset N`, func(c *reading, v values) bool {
		c.row = v.server(0)
		chunks := c.requests().arrived().where(ofKind(raft.KindInstallSnapshot))
		last := slices.MaxFunc(chunks, func(x, y *netsim.Record) int { return int(x.ID) - int(y.ID) })
		return last.Payload.(*raft.InstallSnapshot).Offset == uint64(v.number(1))
	}},
	{`The last refusal suggested index N`, func(c *reading, v values) bool {
		replies := payloads[*raft.AppendEntriesReply](c.replies())
		return replies[len(replies)-1].ConflictIndex == v.index(0)
	}},
}

// answers returns the replies of the row's server to a client that match a text.
func (c *reading) answers(text string) (list []*kv.Reply) {
	for _, reply := range payloads[*kv.Reply](c.replies()) {
		request := c.requestFor(reply)
		matches := request != nil && strings.Contains(text, `"`+reply.Status.String()+`"`)
		switch {
		case request == nil:
			matches = text == "another sequence number"
		case request.Op.Kind == kv.Register && reply.Status == kv.OK:
			matches = text == "a session"
		case reply.Status == kv.NotLeader:
			matches = matches && (slices.Contains(serversIn(text), reply.Leader) || (reply.Leader == raft.None && strings.HasSuffix(text, "no leader")))
		}
		if matches {
			list = append(list, reply)
		}
	}
	return list
}

func (c *reading) isOperation(r *kv.Request) bool { return r != nil && r.Op == c.operation.Op }

var clientClaims = []claim{
	{`C has waited since T for *`, func(c *reading, v values) bool {
		return c.aboutClient(kv.ClientID(v.number(0)), false) && v.isTime(1, c.operation.Invoked) && v[2] == string(words.AppendOperation(nil, &c.operation.Op))
	}},
	{`C has had no result since T, and N operations? ended with an expired session`, func(c *reading, v values) bool {
		id := kv.ClientID(v.number(0))
		return c.aboutClient(id, true) && c.view.Clients[id-1].Last.Expired
	}},
	{`It has sent (no|\d+) requests?(?: for it)?(?: since T)?`, func(c *reading, v values) bool { return len(c.clientRequests()) == v.number(0) }},
	{`(?:answered|refused) TIMES (?:with|as) *`, func(c *reading, v values) bool { return v.counts(0, len(c.answers(v[1]))) }},
	{`(?:answered|refused) ALL (?:with|as) *`, func(c *reading, v values) bool {
		return v.counts(0, len(c.answers(v[1]))) && c.gotAll(v)
	}},
	{`C got its result TIMES, but has not finished the operation`, func(c *reading, v values) bool {
		isNoResult := func(r *kv.Reply) bool { return r.Status != kv.OK || !c.isOperation(c.requestFor(r)) }
		return v.counts(1, len(slices.DeleteFunc(payloads[*kv.Reply](c.allReplies()), isNoResult)))
	}},
	{`N of the requests asked for a session`, func(c *reading, v values) bool {
		return v.counts(0, len(slices.DeleteFunc(c.clientRequests(), func(r *kv.Request) bool { return r.Op.Kind != kv.Register })))
	}},
	{`C has used N different sequence numbers for this operation`, func(c *reading, v values) bool {
		numbers := map[uint64]bool{}
		for _, r := range c.clientRequests() {
			if c.isOperation(r) {
				numbers[r.Seq] = true
			}
		}
		return v.counts(1, len(numbers))
	}},
	{`It sent its last request at T`, func(c *reading, v values) bool {
		sent := c.sentBy(c.subject).where(c.isRequest)
		return v.isTime(0, sent[len(sent)-1].Sent)
	}},
	{`C has had (no|\d+) timeouts? since(?: T|, and has not retried)`, func(c *reading, v values) bool {
		since := c.from
		for _, r := range c.sentBy(c.subject).where(c.isRequest) {
			since = r.Sent
		}
		return c.ranOut(c.subject, since, func(uint64) bool { return true }) == v.number(1)
	}},
	{`S's log has the operation at index N( \(committed\)|)(?:, and in N later entr\w+)?`, func(c *reading, v values) bool {
		st := c.status(v.server(0))
		copies := slices.DeleteFunc(slices.Clone(st.Log), func(e raft.Entry) bool {
			command, _ := kv.DecodeCommand(e.Data)
			return e.Index < v.index(1) || command.Client != c.operation.Client || command.Op != c.operation.Op
		})
		return copies[0].Index == v.index(1) && len(copies) > v.number(3) && (v[2] != "") == (st.Commit >= v.index(1))
	}},
	{`C is waiting too`, func(c *reading, v values) bool {
		return slices.ContainsFunc(c.waiting, func(op cluster.Completion) bool { return op.Client == kv.ClientID(v.number(0)) })
	}},
}

// gotAll reports whether the first value counts the requests to the row's server, and all of them have arrived.
func (c *reading) gotAll(v values) bool {
	return v.counts(0, len(c.requests())) && len(c.requests().missing()) == 0
}

// explains reports whether a text has the fates of some missing messages, and no others.
func explains(text string, missing records) bool {
	var fates []string
	for _, r := range missing {
		fates = append(fates, [...]string{"still in flight", "lost", "link cut", "lost", "receiver down"}[r.Why])
	}
	slices.Sort(fates)
	return text == strings.Join(slices.Compact(fates), ", ")
}

// overdue returns the messages that are lost, or have been on their way for long.
func (c *reading) overdue(list records) records {
	return list.missing().where(func(r *netsim.Record) bool {
		return r.Kind == netsim.Lost || c.view.Now.Sub(r.Sent) >= 50*time.Millisecond
	})
}

func (c *reading) votes(verb string) int {
	return len(c.replies().where(func(r *netsim.Record) bool { return granted(r) == (verb == "granted") }))
}

var exchangeClaims = []claim{
	{`was not asked`, func(c *reading, _ values) bool { return len(c.requests()) == 0 }},
	{`got ALL`, (*reading).gotAll},
	{`got (none|\d+(?: to \d+)?) of N(?: messages?)? \(*\)`, func(c *reading, v values) bool {
		arrived := len(c.requests().arrived())
		gotHolds := (v[0] == "none" && arrived == 0) || (v[0] != "none" && v.counts(0, arrived))
		return gotHolds && v.counts(1, len(c.requests())) && explains(v[2], c.requests().missing())
	}},
	{`did not get the only request \(*\)`, func(c *reading, v values) bool {
		return len(c.requests()) == 1 && explains(v[0], c.requests().missing())
	}},
	{`N messages? did not reach it \(*\)`, func(c *reading, v values) bool {
		return v.counts(0, len(c.overdue(c.requests()))) && explains(v[1], c.overdue(c.requests()))
	}},
	{`never replied`, func(c *reading, _ values) bool { return len(c.replies()) == 0 }},
	{`(granted|refused) TIMES`, func(c *reading, v values) bool { return v.counts(1, c.votes(v[0])) }},
	{`(granted|refused) ALL`, func(c *reading, v values) bool { return v.counts(1, c.votes(v[0])) && c.gotAll(v[1:]) }},
	{`no reply arrived \(*\)`, func(c *reading, v values) bool {
		return len(c.replies().arrived()) == 0 && explains(v[0], c.overdue(c.replies()))
	}},
	{`N repl\w+ did not arrive \(*\)`, func(c *reading, v values) bool {
		return v.counts(0, len(c.overdue(c.replies()))) && explains(v[1], c.overdue(c.replies()))
	}},
	{`the slowest message took N ms`, func(c *reading, v values) bool {
		var longest time.Duration
		for _, r := range append(c.requests(), c.replies()...).arrived() {
			longest = max(longest, r.At.Sub(r.Sent))
		}
		return v.counts(0, int(longest.Milliseconds()))
	}},
}
