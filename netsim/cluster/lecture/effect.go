package lecture

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// mostSentences is the length limit of an effect. The last sentences have the result, so they stay.
const mostSentences = 5

// Narrate is like Play, for a session with narration. It sums up the turn in short sentences. effect is ""
// if the turn had no election, commit, result or change of the network.
func (t *Task) Narrate(s *cluster.Session, m *Move) (effect string, err error) {
	var start cluster.View
	s.View(&start)
	_, told := s.Notes(0)
	if err := t.Play(s, m); err != nil {
		return "", err
	}
	notes, _ := s.Notes(told)
	var end cluster.View
	s.View(&end)

	var sentences []string
	for i := range notes {
		sentence := effectOf(&notes[i], notes[i+1:], &end)
		if sentence != "" && !slices.Contains(sentences, sentence+".") {
			sentences = append(sentences, sentence+".")
		}
	}
	if !slices.ContainsFunc(notes, func(n cluster.Note) bool { return n.Says == cluster.SaysCommit }) {
		sentences = append(sentences, caughtUp(&start, &end)...)
	}
	return strings.Join(sentences[max(len(sentences)-mostSentences, 0):], " "), nil
}

// caughtUp returns a sentence about the followers whose logs have grown in a turn, if there are any.
func caughtUp(start, end *cluster.View) []string {
	var ids []raft.ID
	for i := range end.Servers {
		s := &end.Servers[i]
		if before := start.Server(s.ID); before != nil && s.Raft.Role == raft.Follower && s.Raft.Last() > before.Raft.Last() {
			ids = append(ids, s.ID)
		}
	}
	if ids == nil {
		return nil
	}
	return []string{words.ByCount(len(ids), "The log of ", "The logs of ") + words.Names(ids) + words.ByCount(len(ids), " grows.", " grow.")}
}

// effectOf returns the sentence for a note, or "" if it is minor or the later notes supersede it.
func effectOf(n *cluster.Note, later []cluster.Note, end *cluster.View) string {
	if n.Kind == cluster.NoteAction {
		return actionEffect(n, later)
	}
	server, client := words.Name(n.Server), words.Upper(n.Client)
	switch n.Says {
	case cluster.SaysPreVote, cluster.SaysCandidacy:
		return failedElection(n, later, end)
	case cluster.SaysWin, cluster.SaysSnapshotInstalled:
		return n.Text
	case cluster.SaysCommit, cluster.SaysMembershipChange:
		return cmp.Or(n.Brief, n.Text)
	case cluster.SaysLeaderStepsDown:
		if n.Because == cluster.BecauseHigherTerm {
			return fmt.Sprintf("%s hears of term %d, and no longer leads", server, n.Term)
		}
		return server + " no longer leads"
	case cluster.SaysCandidateStepsDown:
		return server + " becomes a follower"
	case cluster.SaysEntriesRemoved:
		return fmt.Sprintf("%s loses its entry %d", server, n.Index)
	case cluster.SaysReplyLost:
		return "The reply is lost"
	case cluster.SaysRequest:
		if n.Try > 1 {
			return client + " retries"
		}
	case cluster.SaysDuplicate:
		return "The session table stops the retry"
	case cluster.SaysResult:
		return resultEffect(n, end.Client(n.Client))
	case cluster.SaysGivenUp:
		return client + " gets no result from " + server + ", and gives up"
	}
	return ""
}

// longestValue is the length limit of a value that an effect quotes in full, in bytes.
const longestValue = 24

// resultEffect describes a client's result. c is the client at the end of the turn, or nil.
func resultEffect(n *cluster.Note, c *cluster.ClientView) string {
	switch {
	case c == nil || c.Last.Seq != n.Seq || c.Last.Expired:
	case n.Op.Kind == kv.Put || n.Op.Kind == kv.Append:
		return words.Upper(n.Client) + " gets its OK"
	case n.Op.Kind == kv.Get && len(c.Last.Value) <= longestValue:
		return fmt.Sprintf("%s reads %q", words.Upper(n.Client), c.Last.Value)
	}
	return n.Text
}

func actionEffect(n *cluster.Note, later []cluster.Note) string {
	isolates := func(n cluster.Note) bool { return n.Action == script.Isolate{}.Verb() }
	servers := n.Named.Servers()
	switch n.Action {
	case script.Heal{}.Verb():
		if len(servers) > 0 && slices.ContainsFunc(later, isolates) {
			return "The earlier cut heals"
		}
	case script.Isolate{}.Verb():
		if len(servers) == 1 {
			return words.Name(servers[0]) + " reaches no other server"
		}
		return n.Text
	case script.Partition{}.Verb():
		return "No message crosses the cut"
	case script.Cut{}.Verb(), script.LoseReply{}.Verb(), script.Wipe{}.Verb():
		return n.Text
	case script.Restart{}.Verb():
		if len(servers) == 1 {
			return fmt.Sprintf("Its disk has term %d and %s", n.Term, words.Plural(int(n.Index), "entry", "entries"))
		}
	}
	return ""
}

// failedElection describes a request for votes, with its first refusal. It returns "" if the server wins
// or asks again.
func failedElection(n *cluster.Note, later []cluster.Note, end *cluster.View) string {
	refusal := ""
	for i := range later {
		switch next := &later[i]; {
		case next.Server != n.Server:
		case next.Says == cluster.SaysWin || next.Says == cluster.SaysCandidacy || next.Says == cluster.SaysPreVote:
			return ""
		case next.Says == cluster.SaysVoteRefused || next.Says == cluster.SaysVoteIgnored:
			refusal = cmp.Or(refusal, ". "+refusalText(next, end.Server(next.Peer)))
		}
	}
	if n.Says == cluster.SaysPreVote {
		return words.Name(n.Server) + " has too few pre-votes" + refusal
	}
	return fmt.Sprintf("%s has too few votes in term %d%s", words.Name(n.Server), n.Term, refusal)
}

// refusalText describes a refused or ignored request for a vote. peer is the note's peer at the end of the
// turn, or nil.
func refusalText(n *cluster.Note, peer *cluster.ServerView) string {
	if n.Says == cluster.SaysVoteRefused && peer != nil && peer.Refusal.Vote.Reason != "" && peer.Refusal.From == n.Server {
		return fmt.Sprintf("%s refuses, because %s's log is behind its own", words.Name(n.Peer), words.Name(n.Server))
	}
	return n.Text
}
