package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// evidence counts how often a guess about a field agrees with the messages.
type evidence struct{ agree, differ int }

func (e *evidence) add(agrees bool) {
	if agrees {
		e.agree++
	} else {
		e.differ++
	}
}

// addGrowing adds a value that only grows, and may have grown since the message was made.
func (e *evidence) addGrowing(field, sent int) {
	if field <= sent {
		e.add(field == sent)
	}
}

func (e evidence) confirmed() bool { return e.agree > 0 && e.differ == 0 }

// fieldEvidence has the evidence for each field. The probe finds fields by their names, but a name does
// not reveal the conventions: an index may count from 0, from 1, or from the snapshot.
type fieldEvidence struct {
	term, vote, role       evidence
	log                    [2]evidence // without a snapshot, and with one
	commit, relativeCommit evidence    // commitIndex as it is, and counted from the snapshot
	next                   evidence
	// unrecordedVotes is the number of granted votes after which the field votedFor was empty.
	unrecordedVotes int
	// logConflict describes the first request that contradicts the log of its sender, or is "".
	logConflict string
	// offsetUnread means that a state has had a log whose first index is unknown. A later state without a
	// saved snapshot may then have a shortened log too, so its indexes prove nothing about the Raft.
	offsetUnread bool
}

// voteConfirmed reports whether the field votedFor has the number of a server. Another convention shows
// as a different number. An empty field does not contradict this if it has recorded other votes:
// it is then the Raft's mistake, which the judge must see.
func (t *fieldEvidence) voteConfirmed() bool {
	return t.vote.differ == 0 && (t.unrecordedVotes == 0 || t.vote.agree > 0)
}

func gatherEvidence(events []tape.Event) (t fieldEvidence) {
	var states [tape.MaxServers]*tape.State
	var logs [tape.MaxServers]tape.Log
	var sent []*tape.Message
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Boot:
			states[e.Server] = nil
		case tape.Change:
			states[e.Server] = e.State
			logs[e.Server].Follow(e.State)
			t.offsetUnread = t.offsetUnread || e.State.Base == tape.Unknown
		case tape.Send:
			m, s := e.Message, states[e.Server]
			switch sent = append(sent, m); {
			case s == nil || !m.Fresh || m.RPC == tape.Other:
			case m.Request == tape.None:
				t.addRequest(e, s, &logs[e.Server])
			case m.RPC == tape.RequestVote && m.OK && sent[m.Request].Term == s.Term:
				t.addVote(m, s)
			}
		}
	}
	return t
}

func (t *fieldEvidence) addVote(m *tape.Message, s *tape.State) {
	if s.Vote == tape.None {
		t.unrecordedVotes++
	} else {
		t.vote.add(s.Vote == m.To)
	}
}

func (t *fieldEvidence) addRequest(send *tape.Event, s *tape.State, log *tape.Log) {
	m := send.Message
	t.term.addGrowing(s.Term, m.Term)
	if m.RPC != tape.AppendEntries || s.Term != m.Term {
		return
	}
	t.role.add(s.Role == tape.Leader)
	if m.Commit >= 0 {
		t.commit.addGrowing(s.Commit, m.Commit)
		t.relativeCommit.addGrowing(s.Commit+max(s.Base, 0), m.Commit)
	}
	if m.To < len(s.Next) {
		t.next.add(s.Next[m.To] == m.Index+1 || s.Next[m.To] == m.Index+m.Count()+1)
	}
	if n := m.Count(); n > 0 && s.Base >= 0 && (m.Index+n > s.Base || m.Index < 0) {
		e, ok := log.At(m.Index + n)
		agrees := ok && m.Index >= 0 && e.Term > 0 && e == lastEntry(m)
		t.log[min(s.Base, 1)].add(agrees)
		if !agrees && t.logConflict == "" && !t.offsetUnread {
			t.logConflict = describeConflict(send, log)
		}
	}
}

func lastEntry(m *tape.Message) tape.Entry {
	return tape.Entry{Term: m.Terms[len(m.Terms)-2], Command: m.Last}
}

// describeConflict says how a request with entries contradicts the log of its sender. It returns ""
// if the request has no readable prevLogIndex, which the probe reports.
func describeConflict(send *tape.Event, log *tape.Log) string {
	m := send.Message
	first := log.Base + slices.Index(log.Entries, lastEntry(m)) + 2 - m.Count() // the index of the request's first entry
	var text string
	switch {
	case m.Index == tape.Unknown:
		return ""
	case m.Index == tape.None && m.Terms[0] > 0:
		text = "sends a command with a negative prevLogIndex, so your first command has index 0, and lab needs 1"
	case m.Terms[0] <= 0:
		text = "sends an entry whose term is not positive"
	case first > log.Base && first != m.Index+1:
		text = fmt.Sprintf("sends entry %d after prevLogIndex %d", first, m.Index)
	default:
		text = fmt.Sprintf("sends entries after prevLogIndex %d that lab does not find at this place in its log", m.Index)
	}
	fact := newFact(send, send.Site, "%s %s", nameOf(send), text).Untimed()
	if log.Base > 0 {
		return fmt.Sprintf("lab assumes that your snapshot ends at index %d, and that your log has a dummy entry now only if it had one at the start. By this reading, %s", log.Base, fact)
	}
	return fact
}

// eraseUnconfirmed sets all fields of the states to Unknown that the messages do not confirm. It returns
// their names, and the observation that has made the log unreadable, if there is one.
func eraseUnconfirmed(events []tape.Event) (unread []string, unreadLog string) {
	t := gatherEvidence(events)
	var lost [5]bool
	states := 0
	for i := range events {
		s := events[i].State
		if s == nil {
			continue
		}
		states++
		if t.term.differ > 0 || s.Term < 0 {
			s.Term = tape.Unknown
		}
		if !t.voteConfirmed() || s.Term < 0 {
			s.Vote = tape.Unknown
		}
		if t.role.differ > t.role.agree || s.Term < 0 {
			s.Role = tape.Unknown
		}
		switch {
		case s.Commit < 0:
			s.Commit = tape.Unknown
		case t.commit.confirmed() || s.Commit == 0 && t.commit.differ == 0:
		case t.relativeCommit.confirmed() && s.Base >= 0:
			s.Commit += s.Base
			if s.Base > 0 {
				s.Next, s.Match = nil, nil
			}
		default:
			s.Commit = tape.Unknown
		}
		if t.next.differ > t.next.agree {
			s.Next, s.Match = nil, nil
		}
		empty := s.Base == 0 && s.Keep+len(s.Entries) == 0
		if s.Base < 0 || !empty && !t.log[0].confirmed() || s.Base > 0 && !t.log[1].confirmed() {
			s.Base, s.Keep, s.Entries = tape.Unknown, 0, nil
		}
		for k, v := range [...]int{s.Term, s.Vote, s.Role, s.Commit, s.Base} {
			lost[k] = lost[k] || v == tape.Unknown
		}
	}
	for k, name := range [...]string{"currentTerm", "votedFor", "role", "commitIndex", "log"} {
		if lost[k] || states == 0 {
			unread = append(unread, name)
		}
	}
	return unread, t.logConflict
}
