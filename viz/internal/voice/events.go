package voice

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The topics with a special treatment.
const (
	topicAction = "action"     // each fact ends the previous one
	topicChange = "membership" // likewise
	topicSplit  = "split vote" // further elections are repetitions, until one has a winner
)

// event returns the fact of the note at an index, or the zero fact. The view may be later than the
// note. tail has entries that the note's server had before it.
func (in *Instant) event(i int, tail []raft.Entry) fact {
	n := &in.Notes[i]
	s := in.Server(n.Server)
	switch {
	case n.Kind == cluster.NoteAction:
		return in.action(n)
	case n.Client != 0:
		return in.request(i)
	case s == nil || n.Kind == cluster.NoteOther:
		return other(n)
	case n.Kind == cluster.NoteElection:
		return in.election(n, s)
	case n.Kind == cluster.NoteLeader:
		return in.win(i)
	case n.Kind == cluster.NoteCommit:
		return in.commit(n, s)
	case n.Kind == cluster.NoteStepDown && !has(n, "candidate") && !has(n, "follows"):
		id := s.ID
		return quote(major, fmt.Sprint("step-down ", n.ID), n).while(func(in *Instant) bool { return !leads(in.Server(id)) })
	case n.Kind == cluster.NoteConflict:
		return in.overwrite(n, s, tail)
	}
	return fact{}
}

// has reports whether a note has some words. Notes have no finer kinds.
func has(n *cluster.Note, words string) bool { return strings.Contains(n.Text, words) }

// scan reports whether a note starts with a format, and reads its values.
func scan(n *cluster.Note, format string, values ...any) bool {
	_, err := fmt.Sscanf(n.Text, format, values...)
	return err == nil
}

// other returns the facts about snapshots, membership and stopped machines.
func other(n *cluster.Note) fact {
	switch verb, _, _ := strings.Cut(n.Text, " "); {
	case slices.Contains([]string{"Adding", "Promoting", "Demoting", "Removing"}, verb):
		return quote(major, topicChange, n)
	case has(n, "installs a snapshot"), has(n, " stops: "), has(n, "is torn:"), has(n, "leadership transfer"):
		return quote(major, n.Text, n)
	case has(n, "is too far behind"):
		id := n.Server
		return quote(major, "behind "+server(id), n).while(func(in *Instant) bool {
			s := in.Server(id)
			return s != nil && s.Up && s.Raft.Incoming.Index != 0
		})
	case has(n, " compacts "):
		return quote(minor, "compaction", n)
	case has(n, "ignores the vote request"):
		id, term, leader := n.Server, n.Term, has(n, " leads ")
		return quote(minor, "stickiness", n).while(func(in *Instant) bool {
			s := in.Server(id)
			return s != nil && s.Up && s.Raft.Term == term && leads(s) == leader
		})
	}
	return fact{}
}

// action returns the fact of a user's or a scenario's action.
func (in *Instant) action(n *cluster.Note) fact {
	if has(n, "`") || slices.ContainsFunc(in.Stops, func(s cluster.Stop) bool { return s.Event == n.ID }) {
		return fact{} // commentary
	}
	f, id, client, count := quote(major, topicAction, n), raft.None, kv.ClientID(0), 0
	switch l := in.Leader(); {
	case in.Waits:
		text := "The network is partitioned."
		if l != nil && !l.Quorum && !l.Paused {
			reached, voters := in.reach(l)
			text = fmt.Sprintf("S%d, the leader, now reaches only %d of %d servers.", l.ID, reached, voters)
		}
		return say(major, topicAction, text+" Time waits: fire Appends now, or press Play.").while(func(in *Instant) bool { return in.Waits })
	case has(n, "A partition ") && !strings.HasPrefix(f.Text, n.Text) || has(n, " | "):
		return say(major, topicAction, "A partition divides the network.")
	case scan(n, "%d clients append to", &count), scan(n, "%d client appends to", &count):
		return in.fire(n, count, f)
	case scan(n, "C%d begins:", &client), scan(n, "C%d will", &client) && has(n, "when it is free"):
		return in.begin(n, in.Client(client))
	case scan(n, "S%d crashes", &id) && in.trusted():
		return say(major, topicAction, n.Text+". It keeps only its disk: its term, its vote and its log.")
	case scan(n, "S%d restarts", &id) && in.trusted():
		return say(major, topicAction, n.Text+" as a follower, with the term, the vote and the log from its disk.")
	case scan(n, "S%d is paused", &id):
		return f.while(func(in *Instant) bool { s := in.Server(id); return s != nil && s.Paused })
	case has(n, "will be lost"):
		at := n.At
		return f.while(func(in *Instant) bool {
			return !slices.ContainsFunc(in.Lost, func(m cluster.MessageView) bool { return m.Why == "dropped" && m.LostAt > at })
		})
	case n.Text == "The network heals":
		return say(major, topicAction, "The network heals: no link is cut any more.")
	}
	return f
}

// fire names the Appends of several clients. It returns plain if it cannot name all.
func (in *Instant) fire(n *cluster.Note, count int, plain fact) fact {
	var letters []string
	for i := range in.Clients {
		c := &in.Clients[i]
		if o := named(c.ID, c.Seq, c.Op); int(c.ID) <= count && c.Busy && c.Since == n.At && o.name == c.Op.Value {
			letters = append(letters, o.name)
		}
	}
	if len(letters) != count && slices.ContainsFunc(in.Clients, func(c cluster.ClientView) bool { return c.Queued > 0 }) {
		return say(major, topicAction, "The clients get new Appends. A busy client finishes its present operation first.")
	} else if len(letters) != count {
		return plain
	}
	return say(major, topicAction, strings.Replace(strings.Replace(n.Text, " to ", " "+list(letters)+" to ", 1), "at once", "at the same time", 1)+".", plain.Text)
}

// begin names the operation that an action has given to a client.
func (in *Instant) begin(n *cluster.Note, c *cluster.ClientView) fact {
	switch {
	case c == nil:
		return fact{topic: topicAction}
	case !has(n, " begins: "):
		id := c.ID
		return say(major, topicAction, fmt.Sprintf("C%d is busy, so its new operation waits.", id)).
			while(func(in *Instant) bool { c := in.Client(id); return c != nil && c.Queued > 0 })
	case !c.Busy || c.Since != n.At || len(c.Outstanding) > 1:
		return say(major, topicAction, fmt.Sprintf("C%d begins an operation.", c.ID))
	}
	o, key := named(c.ID, c.Seq, c.Op), script.Visible(c.Op.Key)
	text := fmt.Sprintf("C%d begins %s", c.ID, o.own)
	id, seq, long := c.ID, c.Seq, text+" on the key "+key
	if o.own == o.name {
		text = fmt.Sprintf("C%d asks to append %v", c.ID, o)
		long = text + " to " + key
	}
	return say(major, topicAction, long+".", text+".").of(o).while(func(in *Instant) bool { _, open := in.outstanding(id, seq); return open })
}

// election returns the fact of a pre-vote or a candidacy.
func (in *Instant) election(n *cluster.Note, s *cluster.ServerView) fact {
	id, term := s.ID, n.Term
	if has(n, "starts a pre-vote") {
		term++
	}
	preVotes := func(s *cluster.ServerView) bool { return len(s.Raft.PreVotes) > 0 && s.Raft.Term+1 == term }
	runs := func(in *Instant) bool {
		s, l := in.Server(id), in.Leader()
		return s != nil && s.Up && (l == nil || l.Raft.Term < term) && (preVotes(s) || s.Raft.Role == raft.Candidate && s.Raft.Term == term)
	}
	text := fmt.Sprintf("S%d asks the other servers for their votes in term %d.", id, term)
	switch reached, voters := in.reach(s); {
	case !s.Quorum && reached*2 <= voters && in.Playback == nil:
		return say(minor, "minority", fmt.Sprintf("S%d tries to become leader, but it reaches only %d of %d servers.", id, reached, voters)).
			while(func(in *Instant) bool { return runs(in) && in.reaches(id, reached, voters) })
	case has(n, "did not get a majority in term"):
		return say(major, topicSplit, fmt.Sprintf("S%d got no majority of the votes in term %d, so it tries again after its random timeout.", id, term-1)).with(lasts).
			while(func(in *Instant) bool {
				s, l := in.Server(id), in.Leader()
				return s != nil && s.Up && s.Quorum && (l == nil || l.Raft.Term < term-1)
			})
	case term != n.Term:
		text = fmt.Sprintf("S%d's timer runs out. In a pre-vote, it asks whether it can become the leader of term %d.", id, term)
	}
	return say(major, fmt.Sprint("election ", term), text).while(runs).with(lasts)
}

// win returns the fact of a won election.
func (in *Instant) win(i int) fact {
	n := &in.Notes[i]
	id, term, topic := n.Server, n.Term, fmt.Sprint("win ", n.ID)
	current := func(in *Instant) bool {
		s := in.Server(id)
		return leads(s) && s.Raft.Term == term && (s.Quorum || in.Playback != nil) && !slices.ContainsFunc(in.Servers, func(o cluster.ServerView) bool {
			return o.Up && (o.Raft.Term > term || o.Quorum && o.Raft.Term == term && len(o.Raft.PreVotes) > 0)
		})
	}
	short := fmt.Sprintf("S%d wins term %d", id, term)
	if old := in.oldLeader(); old != nil && old.Raft.Term < term {
		oldID, oldTerm := old.ID, old.Raft.Term
		text := fmt.Sprintf("Two leaders: %s, but S%d has not heard of it and still leads term %d.", short, oldID, oldTerm)
		if !in.trusted() {
			text = fmt.Sprintf("Two leaders: %s, but S%d still leads term %d.", short, oldID, oldTerm)
		}
		return say(major, topic, text).in(Warning).ofTerm(term).while(func(in *Instant) bool {
			old := in.Server(oldID)
			return current(in) && leads(old) && old.Raft.Term == oldTerm
		})
	}
	deposed := func(down *cluster.Note) bool {
		return down.Kind == cluster.NoteStepDown && down.Server != id && down.Term < term && has(down, "has not heard from a majority")
	}
	for k := i + 1; k < len(in.Notes) && in.Notes[k].At.Sub(n.At) < time.Millisecond; k++ {
		if down := &in.Notes[k]; deposed(down) {
			return say(major, topic, fmt.Sprintf("Two leaders for a moment: %s, just before S%d gives up term %d.", short, down.Server, down.Term)).ofTerm(term).while(current)
		}
	}
	for k := i - 1; k >= 0 && in.Notes[k].Kind != cluster.NoteLeader && k > i-16*notesRead; k-- {
		if down := &in.Notes[k]; deposed(down) {
			text := fmt.Sprintf("%s. The leaders did not overlap: S%d heard from no majority, and stepped down first.", short, down.Server)
			return say(major, topic, text, short+".").ofTerm(term).while(current)
		}
	}
	return say(major, topic, n.Text+".", short+".").ofTerm(term).while(current)
}

// commit returns the fact of the entry at a leader's commit index.
func (in *Instant) commit(n *cluster.Note, s *cluster.ServerView) fact {
	var index raft.Index
	e := s.Raft.Entry(s.Raft.Commit)
	if e == nil || !leads(s) || s.Raft.Term != n.Term || !scan(n, "S%d commits entry %d", new(int), &index) || index != e.Index {
		return fact{}
	}
	o, id, term := entry(e), s.ID, n.Term
	if e.Kind == raft.EntryNoOp && e.Term == term {
		o.name = "its no-op"
	}
	text := fmt.Sprintf("S%d commits %v at index %d", id, o, e.Index)
	texts := []string{text + "."}
	if voters := in.voters(s); has(n, "current term, and a majority") && e.Term == term {
		stored := 0
		for _, v := range voters {
			acked := v == id || slices.ContainsFunc(s.Raft.Peers, func(p raft.PeerStatus) bool { return p.ID == v && p.Match >= e.Index })
			if at := in.Server(v); acked && stores(at, e) && at.Durable >= e.Index {
				stored++
			}
		}
		if quorum := raft.Quorum(len(voters)); stored >= max(quorum, 2) {
			texts = []string{
				fmt.Sprintf("%s: a majority (at least %d of %d) has stored it, and it is from S%d's term.", text, quorum, len(voters), id),
				text + ": a majority has stored it, and it is from this term.", texts[0],
			}
		}
	}
	f := say(routine, "commit", texts...).of(o)
	if e.Kind == raft.EntryNoOp {
		f.rank, f.topic = minor, fmt.Sprint("no-op ", term)
	}
	return f.while(func(in *Instant) bool { s := in.Server(id); return leads(s) && s.Raft.Term == term })
}

// overwrite returns the fact of a refused append, or of the entries that a follower removes.
func (in *Instant) overwrite(n *cluster.Note, s *cluster.ServerView, tail []raft.Entry) fact {
	var index raft.Index
	if !scan(n, "S%d removes entry %d", new(int), &index) && !scan(n, "S%d removes entries %d", new(int), &index) {
		return quote(minor, "refusal", n)
	}
	if len(tail) == 0 && s.Writing == 0 {
		tail = s.Overwritten
	}
	i := slices.IndexFunc(tail, func(e raft.Entry) bool { return e.Index == index })
	if i < 0 || stores(s, &tail[i]) || s.Raft.Entry(index) == nil {
		return quote(major, fmt.Sprint("overwrite ", index, n.Term), n).in(Warning)
	}
	old := tail[i]
	o := entry(&old)
	text := fmt.Sprintf("S%d overwrites %v at index %d with the leader's entry", s.ID, o, index)
	topic := fmt.Sprint("overwrite ", index, n.Term)
	switch committed := in.committedTerm(index); {
	case committed == old.Term:
		return say(major, topic, text+", although it was committed.").in(Violated).of(o)
	case committed == 0 || !in.Verdict.Safety:
		return say(major, topic, text+".").in(Warning).of(o)
	}
	return say(major, topic, fmt.Sprintf("%s. %s was never committed there.", text, upper(o.name)), text+".").in(Warning).of(o)
}

// request returns the fact of a note about an operation.
func (in *Instant) request(i int) fact {
	n := &in.Notes[i]
	client, seq, at := n.Client, n.Seq, n.Server
	o, open := in.outstanding(client, seq)
	waits := func(in *Instant) bool { _, open := in.outstanding(client, seq); return open }
	var leader raft.ID
	switch {
	case n.Kind == cluster.NoteDuplicate:
		return in.duplicate(n)
	case at == raft.None:
		return in.result(n)
	case has(n, "does not retry"):
		return say(routine, "answer", fmt.Sprintf("C%d gets no result from S%d, and does not retry.", client, at)).in(Warning)
	case has(n, "'s Get "):
		return quote(routine, "answer", n)
	case !open:
	case has(n, " is lost:"):
		f := say(minor, "lost reply", fmt.Sprintf("S%d's reply for %v is lost, so C%d does not know the outcome.", at, o, client))
		if n.Kind == cluster.NoteOther { // an action has dropped it
			f.rank, f.topic = major, fmt.Sprint("lost reply ", n.ID)
		}
		return f.in(Warning).of(o).while(waits)
	case scan(n, "S%d is not the leader and sends C%d to S%d", new(int), new(int), &leader):
		return say(minor, "redirect", fmt.Sprintf("S%d is not the leader, so it redirects C%d with %v to S%d.", at, client, o.own, leader)).
			of(o).while(func(in *Instant) bool { return !leads(in.Server(at)) })
	case n.Try > 1 && in.Playback == nil:
		if last := in.lastTry(i); last != nil && n.At.Sub(last.At) >= kv.DefaultClientTiming.Timeout {
			return say(minor, "timeout", fmt.Sprintf("C%d gets no reply from S%d in time, so it sends %v again, to S%d.", client, last.Server, o.own, at)).in(Warning).of(o)
		}
	}
	return fact{}
}

// lastTry returns the request before a retry, or nil if the client has received a reply to it.
func (in *Instant) lastTry(retry int) *cluster.Note {
	n := &in.Notes[retry]
	for i := retry - 1; i >= max(retry-4*notesRead, 0); i-- {
		if last := &in.Notes[i]; last.Client == n.Client && last.Seq == n.Seq && last.Try+1 == n.Try {
			return last
		} else if last.Client == n.Client && last.Seq == n.Seq && has(last, "C"+fmt.Sprint(n.Client)+" will try again") {
			break
		}
	}
	return nil
}

// once reports whether the judge confirms that each operation has taken effect only once.
func (in *Instant) once() bool { return in.Verdict.ExactlyOnce && in.Verdict.Judges(check.ExactlyOnce) }

// duplicate returns the fact of a retry that the session table has stopped.
func (in *Instant) duplicate(n *cluster.Note) fact {
	d := in.Service.Duplicate
	if d.Of == nil || d.At != n.At || d.Of.Client != n.Client || d.Of.Seq != n.Seq || d.Of.Op.Kind == kv.Get || !d.Answered && !d.Of.Skipped || in.ComparesAgain(&d.Of.Op) {
		return fact{}
	}
	o := named(n.Client, n.Seq, d.Of.Op)
	text := fmt.Sprintf("The session table skips the second copy of %v, at index %d", o, d.Of.Index)
	if d.Answered {
		text = fmt.Sprintf("S%d answers the retry of %v from its session table, without a new entry", d.Server, o)
	}
	return say(major, fmt.Sprint("once ", o.About), fmt.Sprintf("%s: %v takes effect once.", text, o), text+".").in(Good).of(o).while((*Instant).once)
}

// result returns the fact of a completed operation, if it has a lesson.
func (in *Instant) result(n *cluster.Note) fact {
	c := in.Client(n.Client)
	if c == nil || c.Last.Seq != n.Seq {
		return fact{}
	}
	o := named(n.Client, n.Seq, c.LastOp)
	if c.Last.Expired {
		return say(major, fmt.Sprint("expired ", o.About), fmt.Sprintf("C%d's session has expired, so it does not learn whether %v took effect.", c.ID, o.own)).in(Warning).of(o)
	}
	if c.LastOp.Kind == kv.CompareAndSwap {
		result := map[bool]string{true: "succeeded", false: "failed"}[c.Last.Swapped]
		return say(major, fmt.Sprint("swap ", o.About), fmt.Sprintf("C%d is told that %v has %s.", c.ID, o.own, result)).of(o)
	}
	done := in.Service.Find(n.Client, n.Seq)
	if done == nil || c.Last.Tries < 2 || c.LastOp.Kind == kv.Get || !in.Verdict.Safety {
		return fact{}
	}
	for i := range in.Servers {
		s := &in.Servers[i]
		for _, e := range slices.Concat(s.Overwritten[max(len(s.Overwritten)-tailRead, 0):], uncommitted(s)) {
			if in.conflicts(&e) && entry(&e).About == o.About {
				where := fmt.Sprint("at index ", e.Index)
				if e.Index == done.Index {
					where = fmt.Sprint("from term ", e.Term)
				}
				text := fmt.Sprintf("After C%d's retry, %v is at index %d. The copy %s never committed, so %[2]v takes effect once.", c.ID, o, done.Index, where)
				return say(major, fmt.Sprint("once ", o.About), text, fmt.Sprintf("C%d has retried, and %v takes effect once, at index %d.", c.ID, o, done.Index)).
					in(Good).of(o).while((*Instant).once)
			}
		}
	}
	return fact{}
}
