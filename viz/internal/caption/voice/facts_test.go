package voice_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file answers the questions of the claims, from the events and the view. It shares no code with
// the voice, and does not use the view's own conclusions, such as ServerView.Quorum.

// newsAge is the longest virtual time between an event and the appearance of its sentence.
const newsAge = 150 * time.Millisecond

func (p *player) size() int { return len(p.view.Config.Voters) }

func (p *player) isMajority(n int) bool { return 2*n > p.size() }

func (p *player) server(id raft.ID) *cluster.ServerView { return p.view.Server(id) }

// count returns the number of the voters that pass a test.
func (p *player) count(passes func(*cluster.ServerView) bool) (n int) {
	for i := range p.view.Servers {
		if s := &p.view.Servers[i]; slices.Contains(p.view.Config.Voters, s.ID) && passes(s) {
			n++
		}
	}
	return n
}

func up(s *cluster.ServerView) bool      { return s.Up }
func running(s *cluster.ServerView) bool { return s.Up && !s.Paused }
func leading(s *cluster.ServerView) bool { return s.Up && s.Raft.Role == raft.Leader }

func (p *player) leads(id raft.ID, term raft.Term) bool {
	return leading(p.server(id)) && p.server(id).Raft.Term == term
}

func (p *player) hasNoLeader() bool {
	if strings.Contains(p.statement, onlyPausedLeaders) {
		return p.view.Leader() != nil && p.count(runsAndLeads) == 0
	}
	return p.view.Leader() == nil
}

func runsAndLeads(s *cluster.ServerView) bool { return running(s) && leading(s) }

func (p *player) sends(from, to raft.ID) bool {
	return !p.view.IsCut(script.Endpoint{Server: from}, script.Endpoint{Server: to})
}

func (p *player) connected(id raft.ID, s *cluster.ServerView) bool {
	return running(s) && p.sends(id, s.ID) && p.sends(s.ID, id)
}

// links counts the running servers for a verb of a sentence.
func (p *player) links(id raft.ID, verb string) int {
	return p.count(func(s *cluster.ServerView) bool {
		switch verb {
		case "reaches":
			return running(s) && p.sends(id, s.ID)
		case "hears from":
			return running(s) && p.sends(s.ID, id)
		}
		return p.connected(id, s)
	})
}

// hasQuorum reports whether a running server has two-way links to a majority.
func (p *player) hasQuorum(s *cluster.ServerView) bool {
	return running(s) && p.isMajority(p.links(s.ID, ""))
}

// linksAre checks the verb, the count and the total in the submatches of a sentence from a position on.
func (p *player) linksAre(id raft.ID, m match, from int) bool {
	n := m.number(from + 1)
	return p.links(id, m[from]) == n && p.links(id, "") == n && m.number(from+2) == p.size() && p.view.Network.Loss < netsim.Always
}

// isMinority is linksAre for a count that is no majority. In joint consensus, it may count the old voters.
func (p *player) isMinority(id raft.ID, m match, from int) bool {
	// A server that has missed a change counts the voters of its own configuration.
	config := p.server(id).Raft.Config
	if len(config.Voters) == 0 {
		config = p.view.Config
	}
	old, fresh := strings.Contains(p.statement, "old voters"), strings.Contains(p.statement, "new voters")
	if (old || fresh) != (len(config.Outgoing) > 0) {
		return false
	}
	own := *p
	own.view.Config = raft.Config{Voters: config.Voters}
	if old {
		own.view.Config.Voters = config.Outgoing
	}
	return own.linksAre(id, m, from) && !own.isMajority(m.number(from+1))
}

// isRecent reports whether an event may be the subject of the sentence.
func (p *player) isRecent(r netsim.Record) bool { return r.ID != 0 && p.shownAt.Sub(r.At) <= newsAge }

// find returns the last event that passes a test, or the zero record.
func (p *player) find(passes func(*netsim.Record) bool) netsim.Record {
	for i := len(p.records) - 1; i >= 0; i-- {
		if passes(&p.records[i]) {
			return p.records[i]
		}
	}
	return netsim.Record{}
}

// delivered returns the last delivery of a message that passes a test. The ID 0 stands for any node.
func delivered[M any](p *player, from, to raft.ID, passes func(M) bool) netsim.Record {
	return p.find(func(r *netsim.Record) bool {
		m, ok := r.Payload.(M)
		return ok && r.Kind == netsim.Delivery && (from == 0 || r.Peer == netsim.NodeID(from)) && (to == 0 || r.Node == netsim.NodeID(to)) && passes(m)
	})
}

// electionTimeout returns the last expiry of a server's election timer.
func (p *player) electionTimeout(id raft.ID) netsim.Record {
	return p.find(func(r *netsim.Record) bool {
		return r.Kind == netsim.Timer && r.Node == netsim.NodeID(id) && raft.TimerKey(r.Key) == raft.TimerElection
	})
}

// hasVote reports whether a server has received the vote of another one in a term, up to an event.
func (p *player) hasVote(id, voter raft.ID, term raft.Term, until netsim.EventID) bool {
	return p.find(func(r *netsim.Record) bool {
		m, ok := r.Payload.(*raft.RequestVoteReply)
		arrived := r.Kind == netsim.Delivery && r.ID <= until && r.Peer == netsim.NodeID(voter) && r.Node == netsim.NodeID(id)
		return ok && arrived && m.Granted && m.Term == term
	}).ID != 0
}

// hasJustWon reports whether a server has recently won a term.
func (p *player) hasJustWon(id raft.ID, term raft.Term) bool {
	l := p.lastLeadership(id)
	return l.term == term && p.isRecent(l.won)
}

// lostQuorum reports whether a leader has stepped down on a timer, without a later term.
func (l *leadership) lostQuorum() bool {
	return l.ended.Kind == netsim.Timer && l.ended.ID != 0 && l.endTerm == l.term
}

// heardFrom counts a leader and the followers whose replies it has received in a time before its end.
func (p *player) heardFrom(l *leadership, last time.Duration) int {
	return p.count(func(s *cluster.ServerView) bool {
		reply := p.find(func(r *netsim.Record) bool {
			m, ok := r.Payload.(*raft.AppendEntriesReply)
			return ok && m.Term == l.term && r.Kind == netsim.Delivery && r.ID < l.ended.ID && r.Node == netsim.NodeID(l.server) && r.Peer == netsim.NodeID(s.ID)
		})
		return s.ID == l.server || reply.ID != 0 && l.ended.At.Sub(reply.At) < last
	})
}

// names reports whether the noun of a sentence refers to a client's operation.
func names(noun string, client kv.ClientID, op kv.Op) bool {
	kind := map[kv.Kind]string{kv.Get: "Get", kv.Put: "Put", kv.Append: "Append", kv.CompareAndSwap: "compare-and-swap", kv.Register: "registration"}[op.Kind]
	byValue := op.Kind == kv.Append && strings.Trim(noun, `"`) == strings.TrimSpace(op.Value)
	return byValue || noun == "its "+kind || noun == fmt.Sprintf("C%d's %s", client, kind)
}

// namesEntry is names for a log entry, which may be nil.
func namesEntry(noun string, e *raft.Entry) bool {
	if e == nil {
		return false
	}
	if noun == fmt.Sprint("entry ", e.Index) {
		return true
	}
	if e.Kind == raft.EntryNoOp {
		return strings.HasSuffix(noun, " no-op")
	}
	if e.Kind == raft.EntryConfig {
		return strings.HasSuffix(noun, " configuration")
	}
	c, err := kv.DecodeCommand(e.Data)
	return err == nil && names(noun, c.Client, c.Op)
}

// has reports whether the log of a server has an entry.
func has(s *cluster.ServerView, e *raft.Entry) bool {
	own := s.Raft.Entry(e.Index)
	return own != nil && own.Term == e.Term
}

// subjectEntry returns the entry in the subject's column if a noun names it, or nil.
func (p *player) subjectEntry(noun string) *raft.Entry {
	subject := p.sentence.Subject
	i := slices.IndexFunc(p.entries, func(e raft.Entry) bool { return e.Index == subject.Index && e.Term == subject.Term })
	if i < 0 || !namesEntry(noun, &p.entries[i]) {
		return nil
	}
	return &p.entries[i]
}

// spells reports whether a word of a sentence stands for a key or a value. It may lack the middle.
func spells(word, value string) bool {
	text, err := strconv.Unquote(word)
	if err != nil {
		return word == value
	}
	head, tail, isShortened := strings.Cut(text, "\u2026")
	return text == value || isShortened && len(value) > len(head+tail) && strings.HasPrefix(value, head) && strings.HasSuffix(value, tail)
}

// operation returns an operation that a client has begun.
func (p *player) operation(op facts.OpID) kv.Op {
	if c := p.view.Client(op.Client); c != nil && c.Seq == op.Seq {
		return c.Op
	}
	for _, flight := range p.view.InFlight {
		if m, ok := flight.Payload.(*kv.Request); ok && m.Client == op.Client && m.Seq == op.Seq {
			return m.Op
		}
	}
	request := p.find(func(r *netsim.Record) bool {
		m, ok := r.Payload.(*kv.Request)
		return ok && m.Client == op.Client && m.Seq == op.Seq
	})
	if request.ID == 0 {
		p.fail("the caption refers to C%d's operation %d, for which no request was sent, want an operation that has begun", op.Client, op.Seq)
	}
	return request.Payload.(*kv.Request).Op
}

// completed returns the subject's operation, and the reply that has completed it for a client. The reply
// is nil if it has not arrived, or long before the last action.
func (p *player) completed(client kv.ClientID) (kv.Op, *kv.Reply) {
	op := p.sentence.Subject.Operation
	i := slices.IndexFunc(p.records, func(r netsim.Record) bool {
		m, ok := r.Payload.(*kv.Reply)
		return ok && r.Kind == netsim.Delivery && m.Client == client && m.Seq == op.Seq && m.Status == kv.OK
	})
	if i < 0 || op.Client != client || p.action.at.Sub(p.records[i].At) > newsAge {
		return kv.Op{}, nil
	}
	return p.operation(op), p.records[i].Payload.(*kv.Reply)
}

// valueOf computes the value of a key from the committed entries that the leader has applied.
func (p *player) valueOf(key string) (value string) {
	applied := map[facts.OpID]bool{}
	for index := raft.Index(1); index <= p.view.Leader().KV.Applied; index++ {
		i := slices.IndexFunc(p.entries, func(e raft.Entry) bool { return e.Index == index && e.Term == p.view.Ledger.CommittedTerm(index) })
		if i < 0 {
			p.fail("computing the value of %q: the leader has applied index %d, but the test saw no committed entry there", key, index)
		}
		c, err := kv.DecodeCommand(p.entries[i].Data)
		op := facts.OpID{Client: c.Client, Seq: c.Seq}
		if err != nil || c.Op.Key != key || applied[op] {
			continue
		}
		applied[op] = true
		switch c.Op.Kind {
		case kv.Append:
			value += c.Op.Value
		case kv.Put:
			value = c.Op.Value
		}
	}
	return value
}

// uncommitted returns the first entry after a server's commit index that a noun names, or nil. It skips entries
// that another leader has committed, and those whose operation has been executed at another index.
func (p *player) uncommitted(id raft.ID, noun string) *raft.Entry {
	st := &p.server(id).Raft
	for i := st.Commit + 1; i <= st.Last(); i++ {
		if namesEntry(noun, st.Entry(i)) && p.view.Ledger.CommittedTerm(i) != st.Entry(i).Term && !p.wasExecuted(st.Entry(i)) {
			return st.Entry(i)
		}
	}
	return nil
}

// wasExecuted reports whether some server has executed the operation in an entry.
func (p *player) wasExecuted(e *raft.Entry) bool {
	c, err := kv.DecodeCommand(e.Data)
	isSame := func(done *cluster.Execution) bool { return done.Client == c.Client && done.Seq == c.Seq }
	return err == nil && c.Seq != 0 && slices.ContainsFunc(p.view.Service.Executions, isSame)
}

// isSuperseded reports whether another entry is committed at the index of one, which may be nil.
func (p *player) isSuperseded(e *raft.Entry) bool {
	return e != nil && !slices.Contains([]raft.Term{0, e.Term}, p.view.Ledger.CommittedTerm(e.Index))
}

// isWaiting reports whether a client waits for the operation that a noun names.
func (p *player) isWaiting(id kv.ClientID, noun string) bool {
	c := p.view.Client(id)
	return c.Busy && names(noun, id, c.Op)
}

// lastExecution returns the last execution of an operation that a noun names, or nil.
func (p *player) lastExecution(noun string) *cluster.Execution {
	for _, e := range slices.Backward(p.view.Service.Executions) {
		if names(noun, e.Client, e.Op) {
			return e
		}
	}
	return nil
}

// wroteOnce reports whether an operation, which may be nil, has changed the store exactly once.
func (p *player) wroteOnce(op *cluster.Execution) bool {
	writes := 0
	for _, e := range p.view.Service.Executions {
		if op != nil && e.Client == op.Client && e.Seq == op.Seq && e.Wrote() {
			writes++
		}
	}
	return writes == 1
}

// lacksRoom reports whether a server is connected to no majority of disks with room.
func (p *player) lacksRoom(id raft.ID) bool {
	return !p.isMajority(p.count(func(s *cluster.ServerView) bool { return p.connected(id, s) && !s.DiskFull }))
}

// lossIs checks the share of lost messages in a sentence.
func (p *player) lossIs(share string) bool {
	loss := p.view.Network.Loss
	return share == "every message" && loss == netsim.Always || share == loss.String()+" of all messages"
}

// missesHeartbeats reports whether a server is in a later term than the leader, or a gap between the
// heartbeats can exceed its election timeout.
func (p *player) missesHeartbeats(s *cluster.ServerView) bool {
	l := p.view.Leader()
	gap := l.Clock.True(p.view.Timing.Heartbeat) + p.view.Network.MaxLatency
	return s != l && (s.Raft.Term > l.Raft.Term || gap > min(s.Election.Left, s.Clock.True(p.view.Timing.ElectionMin)))
}
