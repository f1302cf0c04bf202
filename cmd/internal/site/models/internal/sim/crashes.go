package sim

import (
	"cmp"
	"slices"

	"raftarium/raft"
)

// SavedWords lists the words that C1 can save in [Crashes], in order.
var SavedWords = []string{"hello", "cat", "dog"}

// CrashesPosition is a position in the model where the reader crashes and restarts three servers while C1 saves words.
// It leaves out the terms, which would grow without bound.
type CrashesPosition struct {
	Down [3]bool // for S1 to S3

	// Words is the number of words on each server's disk. C1 can save only while the service is available, so every
	// word is confirmed and on at least two disks.
	Words [3]int

	// Leader and Candidate are server IDs, or 0. At most one is set, and that server is running.
	Leader, Candidate int
}

// Knobs implements [Position].
func (at CrashesPosition) Knobs() []int {
	runs := make([]int, len(at.Down))
	for _, id := range at.Running() {
		runs[id-1] = 1
	}
	return slices.Concat(runs, at.Words[:], []int{at.Leader, at.Candidate})
}

// Running returns the IDs of the servers that are up.
func (at CrashesPosition) Running() []int {
	var ids []int
	for i, isDown := range at.Down {
		if !isDown {
			ids = append(ids, i+1)
		}
	}
	return ids
}

// WordsOf returns the words on a server's disk.
func (at CrashesPosition) WordsOf(id int) []string { return SavedWords[:at.Words[id-1]] }

// Confirmed returns the number of words that C1 has saved.
func (at CrashesPosition) Confirmed() int { return slices.Max(at.Words[:]) }

// LatestWord returns the last word that C1 has saved.
func (at CrashesPosition) LatestWord() string { return SavedWords[at.Confirmed()-1] }

// Toggled returns the position after crashing or restarting server id. A crashed leader or candidate loses its role.
func (at CrashesPosition) Toggled(id int) CrashesPosition {
	at.Down[id-1] = !at.Down[id-1]
	if at.Leader == id {
		at.Leader = 0
	}
	if at.Candidate == id {
		at.Candidate = 0
	}
	return at
}

// ServiceState explains why C1 does or doesn't get a reply in [Crashes].
type ServiceState int

// The first three states have a leader, and the last three have a candidate.
const (
	Serving        ServiceState = iota
	CatchingUp                  // the leader is sending missing words to a follower
	LeaderAlone                 // the leader has no majority
	AllDown                     // no server is running
	AwaitingTimer               // the election timers are counting down
	CandidateWins               // the candidate gets a majority
	CandidateAlone              // nobody replies to the candidate
	CandidateLoses              // the candidate is missing a confirmed word
)

// CrashesOutcome is the result of [Crashes].
type CrashesOutcome struct {
	At      CrashesPosition
	State   ServiceState
	Servers []Server // S1 to S3
	Answer  string   // the word that C1 reads, or "" while it waits

	Next      CrashesPosition // follows automatically; equals At if the cluster has settled
	AfterSave CrashesPosition // follows if C1 saves its next word; equals At if it can't
}

// Won reports whether C1 reads a word other than the last one it saved.
func (o CrashesOutcome) Won() bool { return o.Answer != "" && o.Answer != o.At.LatestWord() }

// Crashes simulates C1 trying to read its word in the given position.
func Crashes(at CrashesPosition) CrashesOutcome {
	c := playSavedWords(at)
	o := CrashesOutcome{At: at, AfterSave: at}
	if at.Leader == 0 {
		o.State, o.Next = continueElection(c, at)
	} else {
		o.Next, o.Answer = submit(c, at, readCommand)
		o.State = leaderState(at, o.Next)
	}

	// With only two servers running, the read can't reach a majority until the follower has caught up.
	if o.State == CatchingUp && len(at.Running()) == 2 {
		o.Answer = ""
	}
	if o.Answer != "" && at.Confirmed() < len(SavedWords) {
		o.AfterSave, _ = submit(playSavedWords(at), at, SavedWords[at.Confirmed()])
	}

	o.Servers = c.servers(1, 2, 3)
	for i, isDown := range at.Down {
		o.Servers[i].Crashed = isDown
	}
	if at.Candidate != 0 {
		o.Servers[at.Candidate-1].Role = raft.Candidate // in this position, its votes are still in flight
	}
	return o
}

// playSavedWords saves the words in term 1, and then has the position's leader or candidate campaign in term 2.
func playSavedWords(at CrashesPosition) *cluster {
	everyone := []int{1, 2, 3}
	writer := 1 + slices.Index(at.Words[:], at.Confirmed())

	c := newCluster(len(everyone), nil)
	c.campaign(election{candidate: writer, term: 1, reaches: everyone})
	c.propose(writer, at.WordsOf(writer)...)
	c.replicate(writer, upTo{1: at.Words[0], 2: at.Words[1], 3: at.Words[2]})
	for _, id := range everyone {
		c.start(id)
	}

	if at.Leader != 0 {
		c.campaign(election{candidate: at.Leader, term: 2, reaches: everyone}) // its voters may have crashed since
	}
	if at.Candidate != 0 {
		c.campaign(election{candidate: at.Candidate, term: 2, reaches: at.Running()})
	}
	return c
}

// readCommand is the command for a read, which saves no word.
const readCommand = ""

// submit proposes command to the leader and replicates it to all running servers. It returns the new position and, if
// the command was committed, the leader's latest word.
func submit(c *cluster, at CrashesPosition, command string) (after CrashesPosition, answer string) {
	c.propose(at.Leader, command)
	index := len(c.log(at.Leader))
	limits := upTo{}
	for _, id := range at.Running() {
		limits[id] = index
	}
	c.replicate(at.Leader, limits)

	after = at
	for _, id := range at.Running() {
		after.Words[id-1] = len(wordsIn(c.log(id)))
	}
	if c.committed == index {
		words := wordsIn(c.log(at.Leader))
		answer = words[len(words)-1]
	}
	return after, answer
}

func wordsIn(log Log) []string {
	var words []string
	for _, e := range log {
		if command := string(e.Data); command != readCommand {
			words = append(words, command)
		}
	}
	return words
}

func leaderState(at, afterRead CrashesPosition) ServiceState {
	switch {
	case afterRead != at:
		return CatchingUp
	case len(at.Running()) == 1:
		return LeaderAlone
	}
	return Serving
}

// continueElection returns a leaderless cluster's state and next position.
func continueElection(c *cluster, at CrashesPosition) (state ServiceState, next CrashesPosition) {
	running := at.Running()
	next = at

	switch {
	case len(running) == 0:
		return AllDown, next
	case at.Candidate == 0:
		// The server with the fewest words times out first, which is the reader's best chance to lose a word.
		next.Candidate = slices.MinFunc(running, func(a, b int) int { return cmp.Compare(at.Words[a-1], at.Words[b-1]) })
		return AwaitingTimer, next
	case c.server(at.Candidate).Leads():
		next.Leader = at.Candidate
		next.Candidate = 0
		return CandidateWins, next
	case len(running) == 1:
		return CandidateAlone, next
	}

	other := slices.IndexFunc(running, func(id int) bool { return id != at.Candidate })
	next.Candidate = running[other]
	return CandidateLoses, next
}
