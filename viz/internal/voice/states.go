package voice

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

// state returns the most important fact about the state. There always is one.
func (in *Instant) state() fact {
	for _, describe := range [...]func(*Instant) fact{
		(*Instant).violation, (*Instant).healing, (*Instant).twoLeaders, (*Instant).stuck, (*Instant).leaderless,
		(*Instant).conflict, (*Instant).replicating, (*Instant).stranded, (*Instant).rest,
	} {
		if f := describe(in); f.Text != "" {
			f.rank, f.topic = standing, ""
			if f.holds == nil {
				f.holds = func(in *Instant) bool { return describe(in).Text == f.Text }
			}
			return f
		}
	}
	return fact{}
}

// requirements has the meaning of each property.
var requirements = map[check.Property]string{
	check.ElectionSafety:     "a term must have at most one leader",
	check.LeaderAppendOnly:   "a leader must never overwrite or delete its entries",
	check.LogMatching:        "logs that share an entry must be equal up to it",
	check.LeaderCompleteness: "a new leader must have every committed entry",
	check.StateMachineSafety: "all servers must apply the same entry at an index",
	check.CommitMonotonic:    "a commit index must never go back",
	check.AckDurable:         "a promise must be on disk first",
	check.Contract:           "a machine must follow its interface",
	check.LeaderTruth:        "a leader must not overrate a follower's log",
	check.ExactlyOnce:        "each operation must take effect only once",
	check.Linearizability:    "the results must fit one order of the operations",
	check.Progress:           "a healthy majority must answer its clients",
}

// violation names the newest violation, unless an earlier one has the same property.
func (in *Instant) violation() fact {
	all := in.Verdict.Violations
	for i, v := range slices.Backward(all) {
		if slices.ContainsFunc(all[:i], func(o check.Violation) bool { return o.Property == v.Property }) {
			continue
		}
		text := fmt.Sprintf("This run violates the property \u201c%s\u201d", v.Property)
		f := say(major, text, text+".")
		if must := requirements[v.Property]; must != "" {
			f = say(major, text, text+": "+must+".", text+".")
		}
		f.rank, f.at, f.About, f.Link = urgent, v.At, story.Subject{Violation: i + 1}, "Its story"
		return f.in(Violated).while(func(*Instant) bool { return true })
	}
	return fact{}
}

// stuck describes a leader that cannot reach a majority for an operation in its log.
func (in *Instant) stuck() fact {
	for i := range in.Servers {
		s := &in.Servers[i]
		e := firstCommand(s)
		if !leads(s) || e == nil || !in.lacksMajority(s, e) {
			continue
		}
		id, held, o, trusted := s.ID, *e, entry(e), in.trusted()
		reached, voters := in.reach(s)
		text := fmt.Sprintf("S%d has %v in its log, but it reaches only %d of %d servers.", id, o, reached, voters)
		if trusted {
			text = fmt.Sprintf("S%d cannot commit %v: it reaches only %d of %d servers, which is no majority.", id, o, reached, voters)
		}
		return say(major, fmt.Sprint("stuck ", id, s.Raft.Term), text).in(Warning).of(o).while(func(in *Instant) bool {
			s := in.Server(id)
			return trusted == in.trusted() && leads(s) && stores(s, &held) && s.Raft.Commit < held.Index && in.reaches(id, reached, voters) && in.lacksMajority(s, &held)
		})
	}
	return fact{}
}

// lacksMajority reports whether the voters that a leader reaches are no majority, even with those
// whose acknowledgement of an entry has arrived or may still arrive.
func (in *Instant) lacksMajority(s *cluster.ServerView, e *raft.Entry) bool {
	if s.Quorum || s.Paused || in.Playback != nil || s.Raft.ConfigIndex > s.Raft.Commit {
		return false
	}
	voters, n := in.voters(s), 0
	for _, id := range voters {
		at := in.Server(id)
		acked := slices.ContainsFunc(s.Raft.Peers, func(p raft.PeerStatus) bool { return p.ID == id && p.Match >= e.Index })
		if acked || in.connected(s, at) || !in.cut(script.Endpoint{Server: id}, script.Endpoint{Server: s.ID}) && stores(at, e) {
			n++
		}
	}
	return 2*n <= len(voters)
}

// doomed returns the first entry of a log that conflicts with a committed one, and its server.
func (in *Instant) doomed() (*cluster.ServerView, *raft.Entry) {
	for i := range in.Servers {
		s := &in.Servers[i]
		tail := uncommitted(s)
		if k := slices.IndexFunc(tail, func(e raft.Entry) bool { return e.Kind == raft.EntryCommand && in.conflicts(&e) }); k >= 0 {
			return s, &tail[k]
		}
	}
	return nil, nil
}

// conflict describes an entry that conflicts with a committed one.
func (in *Instant) conflict() fact {
	s, e := in.doomed()
	if e == nil {
		return fact{}
	}
	id, held, o := s.ID, *e, entry(e)
	text := fmt.Sprintf("S%d has %v at index %d, but the cluster has committed another entry there.", id, o, e.Index)
	return say(major, fmt.Sprint("conflict ", e.Index, e.Term), text).in(Warning).of(o).while(func(in *Instant) bool { return stores(in.Server(id), &held) })
}

// repairs reports whether the leader is about to overwrite a conflicting entry.
func (in *Instant) repairs() bool {
	s, e := in.doomed()
	l := in.Leader()
	return e != nil && l != nil && l != s && !l.Paused && in.connected(l, s)
}

// healing proposes to heal a partition when only the minority has work left.
func (in *Instant) healing() fact {
	l := in.Leader()
	if !in.Invite || !in.trusted() || l == nil || !l.Quorum {
		return fact{}
	}
	s, e := in.doomed()
	if e == nil || !s.Up || s.Paused || s == l || in.connected(l, s) || in.serves(l) && !in.loaded() {
		return fact{}
	}
	o := entry(e)
	return say(standing, "", fmt.Sprintf("%s can never commit at index %d: the majority has committed another entry there. Press Heal.", upper(o.name), e.Index)).of(o)
}

// oldLeader returns a leader beside the one of the highest term, or nil.
func (in *Instant) oldLeader() *cluster.ServerView {
	l := in.Leader()
	for i := range in.Servers {
		if s := &in.Servers[i]; s != l && leads(s) {
			return s
		}
	}
	return nil
}

func (in *Instant) twoLeaders() fact {
	l, old := in.Leader(), in.oldLeader()
	if old == nil {
		return fact{}
	}
	if e := firstCommand(old); e != nil && l.Quorum && in.trusted() && in.lacksMajority(old, e) {
		o := entry(e)
		reached, voters := in.reach(old)
		return say(standing, "", fmt.Sprintf("S%d cannot commit %v: it reaches only %d of %d servers. S%d leads the majority in term %d.", old.ID, o, reached, voters, l.ID, l.Raft.Term)).in(Warning).of(o)
	}
	return say(standing, "", fmt.Sprintf("S%d leads term %d, and S%d still leads term %d.", l.ID, l.Raft.Term, old.ID, old.Raft.Term)).in(Warning)
}

// leaderless describes a cluster without a leader that reaches a majority.
func (in *Instant) leaderless() fact {
	l, text := in.Leader(), "No server leads."
	if l != nil && (l.Quorum || in.Playback != nil) {
		return fact{}
	}
	up, started := 0, false
	for i := range in.Servers {
		if s := &in.Servers[i]; s.Up {
			up++
		}
		started = started || in.Servers[i].Raft.Term > 0
	}
	switch {
	case l != nil && l.Paused:
		text = fmt.Sprintf("S%d leads term %d, but it is paused and sends no heartbeats.", l.ID, l.Raft.Term)
	case l != nil:
		reached, voters := in.reach(l)
		text = fmt.Sprintf("S%d still leads term %d, but it reaches only %d of %d servers.", l.ID, l.Raft.Term, reached, voters)
	case in.Playback != nil:
	case up == 0:
		text = "All servers are down."
	case !slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return s.Quorum }):
		text = fmt.Sprintf("No server leads, and none reaches a majority. Servers that are up: %d of %d.", up, len(in.Servers))
		if in.Invite && 2*up <= len(in.Servers) {
			text += " Restart a server."
		} else if in.Invite && len(in.Network.Cuts) > 0 {
			text += " Press Heal."
		}
	case !started && in.Stats.Messages == 0:
		return say(standing, "", "All servers start as followers. Each waits for a leader until its election timer runs out.").
			while(func(in *Instant) bool {
				return !slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return s.Raft.Term > 0 || len(s.Raft.PreVotes) > 0 })
			})
	default:
		text = "No server leads. A server that hears no heartbeat until its timer runs out starts an election."
	}
	return say(standing, "", text)
}

// replicating describes the oldest operation that the leader has not committed.
func (in *Instant) replicating() fact {
	l := in.Leader()
	if l == nil {
		return fact{}
	}
	e := firstCommand(l)
	if e == nil || e.Term != l.Raft.Term || !in.trusted() {
		return fact{}
	}
	id, held, o := l.ID, *e, entry(e)
	return say(standing, "", fmt.Sprintf("S%d appends %v to its log at index %d. To commit it, a majority must store it.", id, o, e.Index)).of(o).
		while(func(in *Instant) bool { s := in.Server(id); return leads(s) && stores(s, &held) })
}

// stranded describes a client that cannot reach the leader, when all others are done.
func (in *Instant) stranded() fact {
	l := in.Leader()
	i := slices.IndexFunc(in.Clients, func(c cluster.ClientView) bool { return c.Busy })
	if l == nil || i < 0 || in.serves(l) {
		return fact{}
	}
	c := &in.Clients[i]
	o := named(c.ID, c.Seq, c.Op)
	text := fmt.Sprintf("C%d still waits for the result of %s: it is cut off from the leader, S%d.", c.ID, o.own, l.ID)
	if in.Invite {
		text += " Press Heal."
	}
	return say(standing, "", text).of(o)
}

// rest describes a working leader, and proposes the next step.
func (in *Instant) rest() fact {
	l := in.Leader()
	if l == nil || !l.Quorum && in.Playback == nil {
		return fact{}
	}
	text := fmt.Sprintf("S%d leads term %d.", l.ID, l.Raft.Term)
	idle := !in.loaded() && !in.busy()
	whole := len(in.Network.Cuts) == 0 && !slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return !s.Up || s.Paused })
	switch keys := l.KV.Keys; {
	case !idle || in.Playback != nil:
		id, term := l.ID, l.Raft.Term
		return say(standing, "", text).with(filler).while(func(in *Instant) bool {
			s := in.Server(id)
			return s == in.Leader() && leads(s) && s.Raft.Term == term
		})
	case len(keys) == 0 && in.Invite && in.Active > 0:
		text += " Fire Appends, and follow their letters into the logs and back."
	case len(keys) == 1 && len(keys[0].Key) <= longestLetter && script.Visible(keys[0].Key) == keys[0].Key && in.Stats.Appends > 1 && in.Stats.Puts+in.Stats.CompareAndSwaps == 0 && in.trusted() && l.Raft.Applied == l.Raft.Last():
		done := fmt.Sprintf("The clients are done: %s is %q, in the order of the log.", keys[0].Key, keys[0].Value)
		if in.Invite && whole && in.Stats.Lost == 0 {
			return say(standing, "", done+" Now try Partition.", done, text).in(Good)
		}
		return say(standing, "", done, text).in(Good)
	case !whole && len(l.Raft.Config.Outgoing) == 0:
		reached, voters := in.reach(l)
		text = fmt.Sprintf("S%d leads term %d. It reaches %d of %d servers, which is a majority.", l.ID, l.Raft.Term, reached, voters)
	case len(in.Servers) > 1 && in.trusted():
		text += " Each of its heartbeats restarts the election timer of a follower."
	}
	return say(standing, "", text)
}

// trusted reports whether the run follows all rules of Raft, so that a sentence may predict.
func (in *Instant) trusted() bool {
	return !in.Foreign && in.Playback == nil && in.Bug == "" && len(in.Without) == 0 && in.Verdict.Safety
}

func (in *Instant) loaded() bool {
	return in.Load.Workload != script.NoWorkload && in.Load.Workload != ""
}

func (in *Instant) busy() bool {
	return slices.ContainsFunc(in.Clients, func(c cluster.ClientView) bool { return c.Busy })
}

// serves reports whether a client that reaches a server waits for a result.
func (in *Instant) serves(s *cluster.ServerView) bool {
	return slices.ContainsFunc(in.Clients, func(c cluster.ClientView) bool {
		return c.Busy && !in.cut(script.Endpoint{Client: c.ID}, script.Endpoint{Server: s.ID})
	})
}

func leads(s *cluster.ServerView) bool { return s != nil && s.Up && s.Raft.Role == raft.Leader }

// stores reports whether the log of a server has an entry.
func stores(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	held := s.Raft.Entry(e.Index)
	return held != nil && held.Term == e.Term
}

// tailRead limits the entries of a log that one update reads.
const tailRead = 64

// uncommitted returns the last entries of a log after its commit index.
func uncommitted(s *cluster.ServerView) []raft.Entry {
	log := s.Raft.Log[max(len(s.Raft.Log)-tailRead, 0):]
	for len(log) > 0 && log[0].Index <= s.Raft.Commit {
		log = log[1:]
	}
	return log
}

// firstCommand returns the first command of uncommitted, or nil.
func firstCommand(s *cluster.ServerView) *raft.Entry {
	tail := uncommitted(s)
	if i := slices.IndexFunc(tail, func(e raft.Entry) bool { return e.Kind == raft.EntryCommand }); i >= 0 {
		return &tail[i]
	}
	return nil
}

func (in *Instant) committedTerm(i raft.Index) raft.Term {
	if in.Ledger == nil {
		return 0
	}
	return in.Ledger.CommittedTerm(i)
}

// conflicts reports whether another entry is committed at the index of e.
func (in *Instant) conflicts(e *raft.Entry) bool {
	committed := in.committedTerm(e.Index)
	return committed != 0 && committed != e.Term
}

// voters returns the voters of a server's configuration.
func (in *Instant) voters(s *cluster.ServerView) []raft.ID {
	if len(s.Raft.Config.Voters) > 0 {
		return s.Raft.Config.Voters
	}
	return in.Config.Voters
}

// cut is View.IsCut with a binary search: a partition of a large run cuts thousands of links.
func (in *Instant) cut(from, to script.Endpoint) bool {
	order := func(a, b script.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Server, b.Server))
	}
	_, found := slices.BinarySearchFunc(in.Network.Cuts, from, func(c cluster.CutView, from script.Endpoint) int {
		return cmp.Or(order(c.From, from), order(c.To, to))
	})
	return found
}

// connected reports whether a server exchanges messages with another one, or with itself.
func (in *Instant) connected(s, other *cluster.ServerView) bool {
	if other == nil || !other.Up || other.Paused {
		return false
	}
	a, b := script.Endpoint{Server: s.ID}, script.Endpoint{Server: other.ID}
	return !in.cut(a, b) && !in.cut(b, a)
}

// reach counts the voters that a server is connected to, and all its voters.
func (in *Instant) reach(s *cluster.ServerView) (reached, voters int) {
	for _, id := range in.voters(s) {
		if voters++; in.connected(s, in.Server(id)) {
			reached++
		}
	}
	return reached, voters
}

// reaches reports whether reach still has the given result.
func (in *Instant) reaches(id raft.ID, reached, voters int) bool {
	r, v := in.reach(in.Server(id))
	return r == reached && v == voters
}
