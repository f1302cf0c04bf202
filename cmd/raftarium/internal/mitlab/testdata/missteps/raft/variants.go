package raft

import (
	"strings"
	"time"
)

// missteps_test.go adds this file to the small lab, and inserts the calls. BUG selects a mistake or a correct design.

// afterRestore runs in Make.
func (r *Raft) afterRestore() {
	if bug == "unsaved-snapshot-term" {
		r.Log[0].Term = 0
	}
}

// afterCompaction runs in Snapshot.
func (r *Raft) afterCompaction() {
	switch bug {
	case "negative-snapshot-term":
		r.Log[0].Term = -1 // blame: negative-snapshot-term
	case "current-snapshot-term":
		r.Log[0].Term = r.Term // blame: current-snapshot-term
	}
	r.save()
}

// saveCandidacy runs before a candidate asks for votes.
func (r *Raft) saveCandidacy() {
	if bug != "candidate-never-saves" && bug != "saves-on-winning" {
		r.save()
	}
}

// afterVictory runs before a new leader's first request.
func (r *Raft) afterVictory() {
	if bug == "saves-on-winning" {
		r.save()
	}
}

// claimedTerm returns a candidate's lastLogTerm.
func (r *Raft) claimedTerm() int {
	if bug == "claims-current-term" {
		return r.Term
	}
	return r.termAt(r.last())
}

// comparedTerm returns the term that a voter compares with lastLogTerm.
func (r *Raft) comparedTerm() int {
	if bug == "empty-log-has-term-0" && len(r.Log) == 1 {
		return 0
	}
	return r.termAt(r.last())
}

// firstMatch returns a new leader's matchIndex.
func (r *Raft) firstMatch() []int {
	if bug == "old-match" && r.match != nil {
		return r.match
	}
	match := make([]int, len(r.ends))
	for i := range match {
		match[i] = map[string]int{"match-from-minus-1": -1, "match-from-snapshot": r.Base, "match-from-last": r.last()}[bug]
	}
	return match
}

// isNews reports whether a leader must act on a follower's acceptance of the entries up to end.
func (r *Raft) isNews(peer, end int) bool {
	if bug == "old-match" || strings.HasPrefix(bug, "match-from-") {
		return end >= r.next[peer]-1
	}
	return end > r.match[peer]
}

// countsOldEntry reports whether a leader commits an earlier term's entry by counting its copies.
func (r *Raft) countsOldEntry(index int) bool {
	age := r.Term - r.termAt(index)
	return (bug == "commits-previous-term" && age == 1) || (bug == "commits-two-terms-back" && age <= 2)
}

// sendsBareHeartbeat sends a heartbeat with prevLogIndex 0, if the design has those and the follower is up to date.
func (r *Raft) sendsBareHeartbeat(peer int) bool {
	if bug != "heartbeats-from-0" || r.match[peer] != r.last() {
		return false
	}
	go r.push(peer, "Raft.Append", Update{Term: r.Term, Commit: r.commit})
	return true
}

const dummyTerm = -1

// previousTerm returns the prevLogTerm for a follower.
func (r *Raft) previousTerm(peer int) int {
	if bug == "dummy-heartbeats" && r.match[peer] == r.last() {
		return dummyTerm
	}
	return r.termAt(r.next[peer] - 1)
}

// beforeCheck runs before a follower compares prevLogTerm with its log.
func (r *Raft) beforeCheck(u *Update) {
	if bug == "dummy-heartbeats" && u.PrevTerm == dummyTerm && u.PrevIndex >= r.Base {
		u.PrevTerm = r.termAt(u.PrevIndex)
	}
}

// afterRejection runs if that comparison fails.
func (r *Raft) afterRejection(u Update, a *Answer) {
	if u.PrevIndex > r.last() || u.PrevIndex <= r.Base {
		return
	}
	switch bug {
	case "cuts-at-conflict":
		r.Log = r.Log[:u.PrevIndex-r.Base]
	case "cuts-whole-term":
		a.Retry = u.PrevIndex
		for a.Retry > r.Base+1 && r.termAt(a.Retry-1) == r.termAt(u.PrevIndex) {
			a.Retry--
		}
		r.Log = r.Log[:a.Retry-r.Base] // blame: cuts-whole-term
	}
	r.save()
}

// leaderCommit returns the index up to which a follower commits at once.
func (r *Raft) leaderCommit(u Update) int {
	switch {
	case bug == "heartbeat-ignores-commit" && len(u.Entries) == 0:
		return 0
	case bug == "heartbeats-from-0" && u.PrevIndex == 0 && len(u.Entries) == 0:
		if u.Commit > r.commit { // the leader knows that this follower has the entry
			r.commit = u.Commit
		}
	case bug == "commits-a-second-later":
		time.AfterFunc(time.Second, func() {
			r.Lock()
			defer r.Unlock()
			r.commit = max(r.commit, min(u.Commit, u.PrevIndex+len(u.Entries)))
		})
		return 0
	case bug == "commits-only-current-term":
		if index := min(u.Commit, u.PrevIndex+len(u.Entries)); index > r.Base && r.termAt(index) != u.Term {
			return 0
		}
	}
	return u.Commit
}
