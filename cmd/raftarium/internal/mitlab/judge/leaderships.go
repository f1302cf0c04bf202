package judge

import (
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// leaderships records what the leaders within a majority exchange with their followers, for [stuckLeader]. It must get
// only those servers' events.
type leaderships struct {
	cluster *cluster

	all    []*leadership // oldest first
	latest [tape.MaxServers]*leadership
	terms  [tape.MaxServers]int // each server's term, from its state or its messages
	// nextIndexSites[leader][peer] is the line that last assigned that nextIndex, or "".
	nextIndexSites [tape.MaxServers][tape.MaxServers]string
}

// leadership is one server's time as leader of one term.
type leadership struct {
	leader, term int
	start        *tape.Event // the Change to leader, or the first request if that came first
	// end is the first sign that the leader has left its role, or that a server of the majority has a later term. It's
	// nil while the leadership lasts, and equals start if a server had a later term all along.
	end *tape.Event

	// The leader's last state and log before the end. state may be nil.
	state *tape.State
	log   tape.Log

	round     []*tape.Event // its first request to each peer
	followers [tape.MaxServers]follower
}

// follower is what a leader has exchanged with one peer. Its event fields are Sends, and nil until there is one.
type follower struct {
	lastRequest     *tape.Event
	longestInterval time.Duration // between two requests
	lastData        *tape.Event   // the last request with entries or a snapshot
	repeats         int           // how many such requests in a row have had its kind and its last index
	sentUpTo        int           // the highest index in any of them
	nextIndexSite   string        // as of the last request
	highestCommit   *tape.Event   // the last request with the highest leaderCommit

	lastReply        *tape.Event
	acknowledgedUpTo int         // the highest index in any entries or snapshot that it has accepted
	acknowledged     *tape.Event // the reply that first did so
	acceptedCommit   *tape.Event // the last successful reply to a request with the highest leaderCommit
	rejections       rejections
}

// rejections describes the AppendEntries that a follower has rejected in a row.
type rejections struct {
	count       int
	first, last *tape.Event // replies
	sameIndex   int         // how many of the latest had the same prevLogIndex
	log         tape.Log    // the follower's log at the last one; unreadable if it may be stale
}

// manyRepeats is how many identical requests in a row suggest that a leader's nextIndex is stuck.
const manyRepeats = 4

// lastingPast returns the leaderships that lasted until the given time or later.
func (ls *leaderships) lastingPast(at time.Duration) []*leadership {
	return sliceutil.Filter(ls.all, func(l *leadership) bool { return l.end == nil || l.end.At >= at })
}

func (ls *leaderships) onEvent(e *tape.Event) {
	switch e.Kind {
	case tape.Boot:
		ls.nextIndexSites[e.Server] = [tape.MaxServers]string{}
		ls.terms[e.Server] = 0
		ls.latest[e.Server] = nil
	case tape.Crash:
		ls.latest[e.Server].endAt(e)
	case tape.Remark:
		if site, ok := strings.CutPrefix(e.Text, job.NextRemark); ok {
			ls.nextIndexSites[e.Server][e.N] = site
		}
	case tape.Change:
		ls.onChange(e)
	case tape.Send:
		ls.onSend(e)
	}
}

// onTerm handles an event which shows that its server has reached term.
func (ls *leaderships) onTerm(e *tape.Event, term int) {
	ls.terms[e.Server] = max(ls.terms[e.Server], term)
	for _, l := range ls.latest {
		if l != nil && l.term < term {
			l.endAt(e)
		}
	}
}

// onLeading handles an event which shows that its server leads term. It returns that leadership, or nil if the server
// has led a later term since.
func (ls *leaderships) onLeading(e *tape.Event, term int) *leadership {
	if l := ls.latest[e.Server]; l != nil && l.term >= term {
		if l.term > term {
			return nil
		}
		return l
	}

	s := &ls.cluster.servers[e.Server]
	l := &leadership{leader: e.Server, term: term, start: e, state: s.state, log: s.log}
	if !hasLog(s.state) {
		l.log = tape.Log{Base: tape.Unknown}
	}
	for _, other := range ls.terms {
		if other > term {
			l.end = e
		}
	}
	ls.latest[e.Server] = l
	ls.all = append(ls.all, l)
	return l
}

func (ls *leaderships) onChange(e *tape.Event) {
	state := e.State
	ls.onTerm(e, state.Term)
	if state.Role == tape.Leader {
		ls.onLeading(e, state.Term)
	} else if hasRole(state) {
		ls.latest[e.Server].endAt(e)
	}
	if l := ls.latest[e.Server]; l != nil && l.end == nil {
		l.state = state
		l.log = ls.cluster.servers[e.Server].log
	}
}

func (ls *leaderships) onSend(e *tape.Event) {
	m := e.Message
	if m.RPC == tape.Other || e.Site == tape.Copy {
		return
	}
	ls.onTerm(e, m.Term)
	if _, isLeaderRPC := leaderRPCs[m.RPC]; !isLeaderRPC {
		return
	}

	if IsRequest(m) {
		if l := ls.onLeading(e, m.Term); l != nil && l.end == nil {
			l.round = addToRound(l.round, e)
			l.followers[m.To].onRequest(e, ls.nextIndexSites[e.Server][m.To])
		}
		return
	}
	if l := ls.latest[m.To]; l != nil && l.end == nil && l.term == ls.cluster.requestOf(e).Term {
		l.followers[e.Server].onReply(e, ls.cluster, l.ignoresNextIndex(e, ls.cluster.requestOf(e)))
	}
}

// endAt ends l, unless it's nil or has ended.
func (l *leadership) endAt(e *tape.Event) {
	if l != nil && l.end == nil {
		l.end = e
	}
}

// until returns the time of l's end, or else now.
func (l *leadership) until(now time.Duration) time.Duration {
	if l.end == nil {
		return now
	}
	return l.end.At
}

// ignoresNextIndex reports whether reply is for a heartbeat whose prevLogIndex wasn't derived from nextIndex. Some
// leaders use the end of their own log, so a lagging follower is right to reject every heartbeat. If nextIndex is
// unknown, repeated snapshots alongside the heartbeats give this away, because those do depend on nextIndex.
func (l *leadership) ignoresNextIndex(reply *tape.Event, request *tape.Message) bool {
	if request.Count() > 0 || !hasIndex(request) {
		return false
	}
	if l.state != nil && reply.Server < len(l.state.Next) {
		return l.state.Next[reply.Server] != request.Index+1
	}
	return l.followers[reply.Server].repeatsSnapshot()
}

// committed returns the highest index that the leader is known to have committed. known is false if neither its state
// nor its requests show its commitIndex.
func (l *leadership) committed() (index int, known bool) {
	if hasCommit(l.state) {
		index, known = l.state.Commit, true
	}
	for _, f := range l.followers {
		if f.highestCommit != nil {
			index, known = max(index, f.highestCommit.Message.Commit), true
		}
	}
	return index, known
}

// carriesData reports whether a leader's request has entries or a snapshot, at a known index.
func carriesData(m *tape.Message) bool {
	return hasIndex(m) && (m.Count() > 0 || m.RPC == tape.InstallSnapshot)
}

func (f *follower) onRequest(e *tape.Event, nextIndexSite string) {
	if f.lastRequest != nil {
		f.longestInterval = max(f.longestInterval, e.At-f.lastRequest.At)
	}
	f.lastRequest = e
	f.nextIndexSite = nextIndexSite

	m := e.Message
	if HasLeaderCommit(m) && (f.highestCommit == nil || m.Commit >= f.highestCommit.Message.Commit) {
		f.highestCommit = e
	}
	if !carriesData(m) {
		return
	}
	if f.lastData == nil || f.lastData.Message.RPC != m.RPC || lastIndex(f.lastData.Message) != lastIndex(m) {
		f.repeats = 0
	}
	f.lastData = e
	f.repeats++
	f.sentUpTo = max(f.sentUpTo, lastIndex(m))
}

// onReply handles the follower's reply. A rejection of a heartbeat that ignores nextIndex means nothing.
func (f *follower) onReply(e *tape.Event, c *cluster, ignoresNextIndex bool) {
	f.lastReply = e
	request := c.requestOf(e)
	if !e.Message.OK && request.RPC == tape.AppendEntries { // an InstallSnapshot reply has no result
		if !ignoresNextIndex {
			f.rejections.add(e, c)
		}
		return
	}

	if request.RPC == tape.AppendEntries && (request.Count() > 0 || !f.rejections.hadEntries(c)) {
		f.rejections = rejections{}
	}
	if HasLeaderCommit(request) && (f.acceptedCommit == nil || request.Commit >= c.requestOf(f.acceptedCommit).Commit) {
		f.acceptedCommit = e
	}
	if carriesData(request) && lastIndex(request) > f.acknowledgedUpTo {
		f.acknowledged = e
		f.acknowledgedUpTo = lastIndex(request)
	}
}

// repeatsSnapshot reports whether the follower keeps getting the same snapshot, and no entries.
func (f *follower) repeatsSnapshot() bool {
	return f.repeats >= manyRepeats && f.lastData.Message.RPC == tape.InstallSnapshot
}

func (r *rejections) add(reply *tape.Event, c *cluster) {
	if r.first == nil {
		r.first = reply
	} else if c.requestOf(r.last).Index != c.requestOf(reply).Index {
		r.sameIndex = 0
	}
	r.count++
	r.sameIndex++
	r.last = reply

	r.log = tape.Log{Base: tape.Unknown}
	if hasLog(c.stateAtSend(reply)) {
		r.log = c.servers[reply.Server].log
	}
}

// hadEntries reports whether the last rejected request had entries. Some followers accept any heartbeat, so a
// successful heartbeat doesn't end such rejections.
func (r *rejections) hadEntries(c *cluster) bool {
	return r.last != nil && c.requestOf(r.last).Count() > 0
}
