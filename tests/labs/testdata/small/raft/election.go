package raft

import "log"

type Ballot struct{ Term, From, LastIndex, LastTerm int }

type Answer struct {
	Term, Retry int
	OK          bool
}

func (r *Raft) campaign() {
	r.Term, r.VotedFor, r.role, r.votes = r.Term+1, r.self, roleCandidate, 1
	r.postpone()
	r.save()
	for peer := range r.ends {
		if peer != r.self {
			go r.ask(peer, Ballot{r.Term, r.self, r.last(), r.termAt(r.last())})
		}
	}
}

func (r *Raft) ask(peer int, b Ballot) {
	var a Answer
	if !r.ends[peer].Call("Raft.Vote", &b, &a) {
		return
	}
	r.Lock()
	defer r.Unlock()
	if r.see(a.Term); !a.OK || r.role != roleCandidate || b.Term != r.Term && bug != "stale-replies" {
		return
	}
	if r.votes++; 2*r.votes > len(r.ends) {
		r.role = roleLeader // blame: stale-replies
		log.Printf("server %d has won term %d", r.self, r.Term)
		r.next, r.match = make([]int, len(r.ends)), make([]int, len(r.ends))
		for i := range r.next {
			r.next[i] = r.last() + 1
		}
		if bug == "no-op" {
			r.Log = append(r.Log, Item{Term: r.Term})
			r.save()
		}
		r.broadcast()
	}
}

func (r *Raft) Vote(b *Ballot, a *Answer) {
	r.Lock()
	defer r.Unlock()
	known := b.Term == r.Term && bug == "votes-only-in-new-terms"
	current, mine := r.see(b.Term), r.termAt(r.last())
	free := r.VotedFor == noVote || r.VotedFor == b.From || bug == "second-vote" && r.role == roleFollower
	complete := b.LastTerm > mine || b.LastTerm == mine && b.LastIndex >= r.last() || bug == "any-log"
	if a.Term = r.Term; current && free && complete && !known {
		r.VotedFor, a.OK = b.From, true // blame: second-vote unsaved-vote any-log
		r.postpone()
		if bug != "unsaved-vote" && bug != "votes-only-in-new-terms" {
			r.save()
		}
	}
}
