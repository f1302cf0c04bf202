package raft

import "time"

// Update carries entries, or with Image a snapshot up to PrevIndex.
type Update struct {
	Term, PrevIndex, PrevTerm, Commit int
	Entries                           []Item
	Image                             []byte
}

func (r *Raft) broadcast() {
	r.deadline = time.Now().Add(90 * time.Millisecond)
	for peer, next := range r.next {
		switch {
		case peer == r.self:
		case next <= r.Base:
			go r.push(peer, "Raft.TakeSnapshot", Update{Term: r.Term, PrevIndex: r.Base, PrevTerm: r.Log[0].Term, Image: r.image})
		default:
			go r.push(peer, "Raft.Append", Update{r.Term, next - 1, r.termAt(next - 1), r.commit, append([]Item{}, r.Log[next-r.Base:]...), nil})
		}
	}
}

func (r *Raft) push(peer int, method string, u Update) {
	var a Answer
	if bug == "race" {
		r.unprotected++ // blame: race
	}
	if bug == "term-after-unlock" {
		r.Lock() // blame: term-after-unlock
		u.Term = r.Term
		r.Unlock()
	}
	if !r.ends[peer].Call(method, u, &a) {
		return
	}
	r.Lock()
	defer r.Unlock()
	r.see(a.Term)
	end := u.PrevIndex + len(u.Entries)
	if bug == "match-from-log" {
		end = r.last()
	}
	switch {
	case r.role != roleLeader, u.Term != r.Term && bug != "stale-acknowledgements":
	case a.OK && end > r.match[peer]:
		r.match[peer], r.next[peer] = end, end+1
		r.count(end)
	case !a.OK && u.PrevIndex == r.next[peer]-1:
		r.next[peer] = a.Retry
	}
}

func (r *Raft) count(index int) {
	copies := 1
	for _, m := range r.match {
		if m >= index {
			copies++
		}
	}
	everywhere := copies == len(r.ends) && bug == "commit-if-everywhere"
	if index > r.commit && (2*copies > len(r.ends) || bug == "minority") && (r.termAt(index) == r.Term || everywhere || bug == "old-term") {
		r.commit = index // blame: old-term minority match-from-log stale-acknowledgements
	}
}

func (r *Raft) follow(u Update, a *Answer) bool {
	current := r.see(u.Term) || bug == "stale-leader"
	if a.Term = r.Term; current {
		if r.role == roleCandidate && bug == "loser-votes-again" || bug == "clears-vote" {
			r.VotedFor = noVote // blame: clears-vote
		}
		r.role = roleFollower
		r.postpone()
	}
	return current
}

func (r *Raft) Append(u Update, a *Answer) {
	r.Lock()
	defer r.Unlock()
	if !r.follow(u, a) {
		return
	}
	if bug == "commit-unchecked" && u.Commit > r.commit {
		r.commit = u.Commit
	}
	if u.PrevIndex > r.last() || u.PrevIndex >= r.Base && r.termAt(u.PrevIndex) != u.PrevTerm && bug != "no-previous-check" {
		if a.Retry = r.commit + 1; bug == "slow-backup" || a.Retry > u.PrevIndex {
			a.Retry = u.PrevIndex
		}
		return
	}
	if bug == "always-truncate" && u.PrevIndex >= r.Base {
		r.Log = append(r.Log[:u.PrevIndex+1-r.Base], u.Entries...) // blame: always-truncate
	}
	for k, item := range u.Entries {
		if i := u.PrevIndex + 1 + k; i > r.last() || i > r.Base && r.termAt(i) != item.Term && (bug != "no-truncation" || k == len(u.Entries)-1) {
			r.Log = append(r.Log[:i-r.Base], item) // blame: no-truncation
		}
	}
	if len(u.Entries) > 0 && bug != "unsaved-log" {
		r.save()
	}
	for r.commit < u.Commit && r.commit < u.PrevIndex+len(u.Entries) {
		r.commit++
	}
	a.OK = true // blame: unsaved-log no-previous-check
}

func (r *Raft) TakeSnapshot(u Update, a *Answer) {
	r.Lock()
	defer r.Unlock()
	if a.OK = r.follow(u, a); a.OK && (u.PrevIndex > r.commit || bug == "old-snapshot") {
		r.commit = u.PrevIndex
		r.compact(u.PrevIndex, u.PrevTerm, u.Image)
	}
}
