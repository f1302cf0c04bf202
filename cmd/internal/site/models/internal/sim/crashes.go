package sim

import (
	"cmp"
	"slices"

	"raftarium/raft"
)

// SavedWords lists the words that C1 can save in [Crashes], in their order.
var SavedWords = []string{"hello", "cat", "dog"}

// CrashesPosition is a position in the model in which the reader crashes and restarts three servers, and lets C1 save
// words. It has no terms, because they would grow without end.
type CrashesPosition struct {
	Down [3]bool // for S1 to S3

	// Words counts the words on the disks of S1 to S3. C1 saves a word only while the service answers, so each word is
	// confirmed, and on at least two disks.
	Words [3]int

	// Leader and Candidate are IDs, or 0. At most one of the two is set, and that server runs.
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

// Running returns the IDs of the servers that are not down.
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

// Toggled returns the position after a server has crashed or restarted. A crash ends its role.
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

// ServiceState says why C1 gets an answer in a position of [Crashes], or why it waits.
type ServiceState int

// The first three states have a leader, and the last three have a candidate.
const (
	Serving        ServiceState = iota
	CatchingUp                  // the leader sends missing words to a follower
	LeaderAlone                 // the leader has no majority
	AllDown                     // no server runs
	AwaitingTimer               // the election timers run down
	CandidateWins               // it gets a majority
	CandidateAlone              // nobody answers it
	CandidateLoses              // it lacks a confirmed word
)

// CrashesOutcome is the result of [Crashes].
type CrashesOutcome struct {
	At      CrashesPosition
	State   ServiceState
	Servers []Server // S1 to S3
	Answer  string   // the word that C1 reads, or "" while it waits

	Next      CrashesPosition // follows by itself. It equals At if the cluster is at rest
	AfterSave CrashesPosition // follows if C1 saves its next word. It equals At if C1 cannot
}

// Won reports whether C1 reads another word than the last one that it has saved.
func (o CrashesOutcome) Won() bool { return o.Answer != "" && o.Answer != o.At.LatestWord() }

// Crashes lets C1 try to read its word.
func Crashes(at CrashesPosition) CrashesOutcome {
	c := playSavedWords(at)
	o := CrashesOutcome{At: at, AfterSave: at}
	if at.Leader == 0 {
		o.State, o.Next = continueElection(c, at)
	} else {
		o.Next, o.Answer = submit(c, at, readCommand)
		o.State = leaderState(at, o.Next)
	}

	// If one of only two running servers is behind, the read has no majority until that server has caught up.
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

// playSavedWords saves the words in term 1. The leader or the candidate of the position then asks for votes in term 2.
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

// readCommand is the command of an entry that saves no word.
const readCommand = ""

// submit gives the leader a command, and lets it copy its log to all running servers. It returns the position after
// that, and the leader's last word if it has committed the command.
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

// continueElection returns the state of a cluster without a leader, and the position that follows.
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
