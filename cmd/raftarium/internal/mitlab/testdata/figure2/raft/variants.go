package raft

import (
	"strings"
	"time"
)

// figure2_test.go adds this file to the small lab, and inserts the calls. BUG selects a mistake or a correct design.

// uses reports whether BUG includes a design. It can combine several, as in "sticky+check-quorum".
func uses(design string) bool { return strings.Contains(bug, design) }

// extras is embedded in Raft.
type extras struct {
	saved       int               // the last index on the disk
	fromLeader  time.Time         // when the leader's last request arrived
	fromPeer    map[int]time.Time // when each peer last accepted a request
	ledSince    time.Time
	pendingTerm int // the highest term in any reply
}

// adopts reports whether a server takes over a message's term.
func (r *Raft) adopts(term int) bool {
	return term > r.Term || bug == "adopts-any-term" && term != r.Term && term > 0
}

// afterAdoption returns the vote and the role in a term that the server has just learned.
func (r *Raft) afterAdoption() (vote, role int) {
	switch bug {
	case "keeps-vote":
		return r.VotedFor, roleFollower
	case "keeps-role":
		return noVote, r.role
	}
	return noVote, roleFollower
}

// readsReply handles a reply's term, and reports whether the rest counts. kind is "vote" or "append".
func (r *Raft) readsReply(kind string, peer, requestTerm int, sent time.Time, a Answer) bool {
	if a.OK {
		r.fromPeer[peer] = time.Now()
	}
	switch bug {
	case "ignores-term-in-" + kind + "-reply", "refusal-without-term":
		return a.Term == r.Term
	case "drops-late-replies":
		if time.Since(sent) > 40*time.Millisecond {
			return false
		}
	case "drops-replies-to-old-requests":
		if requestTerm != r.Term {
			return false
		}
	case "reads-terms-from-a-timer":
		r.pendingTerm = max(r.pendingTerm, a.Term)
		return a.Term <= r.Term
	}
	r.see(a.Term)
	return true
}

// beforeTick runs whenever a server looks at its timer.
func (r *Raft) beforeTick() {
	switch {
	case uses("skips-the-disk"):
		r.saved = r.last()
	case uses("stops-saving") && r.saved > 0:
	case uses("background-saves") && r.saved < r.last():
		r.save()
	}
	if bug == "reads-terms-from-a-timer" && time.Now().UnixMilli()%100 < 50 {
		r.see(r.pendingTerm)
	}
	if r.role != roleLeader {
		r.ledSince = time.Now()
	}
	const quorumTimeout = 400 * time.Millisecond
	if !uses("check-quorum") || time.Since(r.ledSince) < quorumTimeout {
		return
	}
	active := 1
	for _, at := range r.fromPeer {
		if time.Since(at) < quorumTimeout {
			active++
		}
	}
	if 2*active <= len(r.ends) {
		r.role = roleFollower
		r.postpone()
	}
}

// hasLeader reports whether a server leads, or has heard from a leader within the shortest election timeout.
func (r *Raft) hasLeader() bool {
	return r.role == roleLeader || time.Since(r.fromLeader) < 300*time.Millisecond
}

// onTimeout starts an election, or a pre-vote.
func (r *Raft) onTimeout() {
	if !uses("pre-vote") {
		r.campaign()
		return
	}
	r.postpone()
	b := Ballot{r.Term + 1, r.self, r.last(), r.termAt(r.last())}
	supporters := 1
	for peer := range r.ends {
		if peer != r.self {
			go r.askFirst(peer, b, &supporters)
		}
	}
}

func (r *Raft) askFirst(peer int, b Ballot, supporters *int) {
	var a Answer
	if !r.ends[peer].Call("Raft.PreVote", &b, &a) {
		return
	}
	r.Lock()
	defer r.Unlock()
	r.see(a.Term)
	if !a.OK || b.Term != r.Term+1 || r.hasLeader() {
		return
	}
	*supporters++
	if 2**supporters > len(r.ends) {
		r.campaign()
	}
}

func (r *Raft) PreVote(b *Ballot, a *Answer) {
	r.Lock()
	defer r.Unlock()
	mine := r.termAt(r.last())
	complete := b.LastTerm > mine || b.LastTerm == mine && b.LastIndex >= r.last()
	a.Term = r.Term
	a.OK = b.Term > r.Term && complete && !r.hasLeader()
}

// nextTerm returns the term of a new election.
func (r *Raft) nextTerm() int {
	if bug == "campaigns-in-same-term" && r.Term > 0 {
		return r.Term
	}
	return r.Term + 1
}

// afterRestore runs in Make.
func (r *Raft) afterRestore() {
	r.fromPeer = map[int]time.Time{}
	switch bug {
	case "unsaved-term":
		r.Term = r.termAt(r.last())
	case "commits-log-at-restart":
		r.commit = r.last()
	}
}

// skips reports whether a leader sends nothing to a follower in this round.
func (r *Raft) skips(peer int) bool {
	return bug == "no-idle-heartbeats" && r.match[peer] == r.last() && r.fromPeer[peer].After(r.ledSince)
}

// entriesToStore returns the entries that a follower takes from a request that matches its log.
func (r *Raft) entriesToStore(u Update) []Item {
	if bug == "keeps-conflicting-entries" && u.PrevIndex+len(u.Entries) <= r.last() {
		return nil
	}
	if bug == "stores-one-entry" && len(u.Entries) > 1 {
		return u.Entries[:1]
	}
	return u.Entries
}

// applyLimit returns the index up to which a server applies entries.
func (r *Raft) applyLimit() int {
	if bug == "applies-before-commit" && r.role == roleLeader {
		return r.last()
	}
	return r.commit
}

// beforeVote reports whether the rest of Vote runs.
func (r *Raft) beforeVote(b *Ballot, a *Answer) bool {
	if uses("ignores-ballots") && r.hasLeader() {
		return false
	}
	if bug == "vote-refusal-without-term" && b.Term < r.Term {
		return false
	}
	a.Term = r.Term
	if uses("sticky") && r.hasLeader() {
		return false
	}
	switch bug {
	case "old-ballot-deposes":
		if b.Term < r.Term {
			r.role = roleFollower // blame: old-ballot-deposes
		}
	case "votes-in-old-term":
		if b.Term < r.Term {
			a.OK = true // blame: votes-in-old-term
			return false
		}
	}
	return true
}

// obeys handles the term of a leader's request, and reports whether the server follows that leader.
func (r *Raft) obeys(u Update) bool {
	if bug == "append-keeps-term" {
		return u.Term >= r.Term
	}
	isNew := u.Term > r.Term
	current := r.see(u.Term)
	if current {
		r.fromLeader = time.Now()
	}
	switch bug {
	case "old-append-deposes":
		r.role = roleFollower // blame: old-append-deposes
	case "accepts-old-heartbeat":
		return current || len(u.Entries) == 0 && u.Image == nil
	case "follows-only-its-vote":
		return current && (r.VotedFor == noVote || r.VotedFor == u.From)
	case "refuses-first-request":
		return current && !isNew
	}
	return current
}

// replyTerm returns the term for the reply to a leader's request.
func (r *Raft) replyTerm(current bool) int {
	if bug == "refusal-without-term" && !current {
		return 0
	}
	return r.Term
}

// followerRole returns the role of a server that has heard from its leader.
func (r *Raft) followerRole() int {
	if bug == "stays-candidate" && r.role == roleCandidate {
		return roleCandidate
	}
	return roleFollower
}

// answersInsideSnapshot reports whether it has answered a request that starts inside the snapshot.
func (r *Raft) answersInsideSnapshot(u Update, a *Answer) bool {
	if u.PrevIndex >= r.Base {
		return false
	}
	switch bug {
	case "blind-ack":
		a.OK = true // blame: blind-ack
	case "acknowledges-its-commit":
		a.OK = true
		a.Match = r.commit
	case "refuses-inside-snapshot":
		a.Retry = r.Base + 1
	default:
		return false
	}
	return true
}

// acknowledged returns the index that a leader takes from a success reply to a request that ends at end.
func acknowledged(end int, a Answer) int {
	if a.Match > 0 {
		return a.Match
	}
	return end - a.Behind
}

// savesBeforeReply reports whether a follower saves a request's entries at once. Otherwise it acknowledges only the
// entries that it has already saved.
func (r *Raft) savesBeforeReply(u Update, a *Answer) bool {
	if !uses("background-saves") {
		return len(u.Entries) > 0
	}
	claimed := r.saved
	if uses("claims-one-more") {
		claimed++
	}
	a.Behind += max(0, u.PrevIndex+len(u.Entries)-claimed)
	return false
}

// firstEntries returns the part of a request that a follower accepts.
func firstEntries(u Update, a *Answer) Update {
	if uses("accepts-eight-entries") && len(u.Entries) > 8 {
		a.Behind = len(u.Entries) - 8
		u.Entries = u.Entries[:8]
	}
	return u
}

// beforeAppend runs when a leader sends a follower all its remaining entries.
func (r *Raft) beforeAppend(peer int) {
	if uses("pipelines") {
		r.next[peer] = r.last() + 1
	}
}

// nextAfter returns a follower's nextIndex once it has acknowledged the entries up to end.
func (r *Raft) nextAfter(peer, end int) int {
	if uses("pipelines") {
		return max(r.next[peer], end+1)
	}
	return end + 1
}

// nextAfterRefusal returns a follower's nextIndex once it has asked for the entries from retry on.
func (r *Raft) nextAfterRefusal(peer, retry int) int {
	if uses("pipelines") { // the refusal may be older than an acknowledgement
		return max(retry, r.match[peer]-matchOffset()+1)
	}
	return retry
}

// matchOffset returns 1 if matchIndex holds the index after the last matching entry.
func matchOffset() int {
	if uses("match-is-next") {
		return 1
	}
	return 0
}

// savesLater reports whether a leader saves a new entry only some time after it has sent it.
func savesLater() bool { return strings.HasPrefix(bug, "saves-") }

// beforeBroadcast starts such a save.
func (r *Raft) beforeBroadcast() {
	if !strings.HasPrefix(bug, "saves-later") {
		return
	}
	time.AfterFunc(80*time.Millisecond, func() {
		r.Lock()
		defer r.Unlock()
		r.save()
		if r.role == roleLeader {
			r.count(r.last())
		}
	})
}

// beforeCommit starts a save that ends after the commit, but long before the applier's next poll.
func (r *Raft) beforeCommit() {
	saveAfter := func(delay time.Duration) {
		time.Sleep(delay)
		r.Lock()
		defer r.Unlock()
		r.save()
	}
	switch bug {
	case "saves-5ms-after-commit":
		go saveAfter(5 * time.Millisecond)
	case "saves-just-after-commit":
		go saveAfter(0)
	case "saves-a-copy-after-commit": // without the lock
		clone := &Raft{durable: r.durable, disk: r.disk, image: r.image}
		go clone.save()
	case "saves-just-before-commit":
		r.save()
	}
}

// ownCopies returns 1 if a leader counts its own copy of an entry.
func (r *Raft) ownCopies(index int) int {
	if bug == "saves-later-and-waits" && r.saved < index {
		return 0
	}
	return 1
}

// beforeApply runs before a server applies its committed entries.
func (r *Raft) beforeApply() {
	if bug == "saves-later-but-before-use" && r.commit > r.saved {
		r.save()
	}
}
