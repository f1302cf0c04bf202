package models

import (
	"slices"

	"raftarium/raft"
)

// crashes is the model of the introduction. The reader crashes and restarts three servers, and lets C1 save words.
// The reader would win if C1 read another word than the last confirmed one.
var crashes = model{draw: drawCrashes, height: 336, tour: []position{
	{1, 1, 1, 1, 1, 1, 1, 0}, // S1 leads
	{1, 1, 0, 2, 2, 1, 1, 0}, // S3 has crashed, and misses a word
	{0, 1, 0, 2, 2, 1, 0, 2}, // S1 has crashed too
	{0, 1, 1, 2, 2, 1, 0, 3}, // S3 is back, and asks for votes
	{0, 1, 1, 2, 2, 1, 0, 2},
	{0, 1, 1, 2, 2, 2, 2, 0},
}}

// Three knobs are 1 for each server that runs, and three count the words on its disk. Two more name the leader and
// the candidate, or are 0. At most one of these exists, and it runs. C1 saves a word only while the service answers,
// so each word is confirmed, and on at least two disks. Terms are left out, because they would grow without end.
const leaderKnob, candidateKnob = 6, 7

func runsKnob(id int) int  { return id - 1 }
func wordsKnob(id int) int { return id + 2 }

var savedWords = []string{"hello", "cat", "dog"}

// service is the cluster of the introduction in one position.
type service struct {
	*cluster
	at        position
	running   []int
	confirmed int // the number of words
}

// playService saves the words in term 1. The leader or the candidate of the position then asks for votes in term 2.
func playService(at position) service {
	counts := at[wordsKnob(1) : wordsKnob(3)+1]
	s := service{cluster: newCluster(3, nil), at: at, confirmed: slices.Max(counts)}
	writer := 1 + slices.Index(counts, s.confirmed)
	s.campaign(writer, 1, 1, 2, 3)
	s.propose(writer, savedWords[:s.confirmed]...)
	s.replicate(writer, upTo{1: counts[0], 2: counts[1], 3: counts[2]})
	for id := 1; id <= 3; id++ {
		s.start(id)
		if at[runsKnob(id)] == 1 {
			s.running = append(s.running, id)
		}
	}

	if leader := at[leaderKnob]; leader != 0 {
		s.campaign(leader, 2, 1, 2, 3) // its voters may have crashed since
	} else if candidate := at[candidateKnob]; candidate != 0 {
		s.campaign(candidate, 2, s.running...)
	}
	return s
}

// request gives the leader a word to save, or "" for a read, and lets it copy its log to all running servers. It
// returns the position after that, and the leader's last word if it has committed the request.
func (s service) request(command string) (after position, word string) {
	leader := s.at[leaderKnob]
	s.propose(leader, command)
	limits := upTo{}
	for _, id := range s.running {
		limits[id] = len(s.log(leader))
	}
	s.replicate(leader, limits)

	after = s.at
	for _, id := range s.running {
		stored := slices.DeleteFunc(slices.Clone(s.log(id)), func(e raft.Entry) bool { return len(e.Data) == 0 })
		after = after.with(wordsKnob(id), len(stored))
		if id == leader && s.committed == len(s.log(leader)) {
			word = string(stored[len(stored)-1].Data)
		}
	}
	return after, word
}

// toggled returns the position after a server has crashed or restarted. A crash ends its role.
func toggled(at position, id int) position {
	if at[leaderKnob] == id || at[candidateKnob] == id {
		at = at.with(leaderKnob, 0).with(candidateKnob, 0)
	}
	return at.with(runsKnob(id), 1-at[runsKnob(id)])
}

func drawCrashes(p *picture, at position) {
	s := playService(at)
	word := ""
	if at[leaderKnob] != 0 {
		word = s.tellRead(p)
	} else {
		s.tellElection(p)
	}
	s.drawMessages(p)
	for id := 1; id <= 3; id++ {
		s.drawServer(p, id)
	}
	s.drawClient(p, word)
}

// tellRead lets C1 read, and returns the word that it gets, or "" while it waits.
func (s service) tellRead(p *picture) string {
	leader := s.at[leaderKnob]
	after, word := s.request("")
	p.won = word != "" && word != savedWords[s.confirmed-1]
	switch {
	case !slices.Equal(after, s.at):
		p.then = after
		p.say("The leader S%d finds a log that is behind, and sends the missing words.", leader)
		if len(s.running) == 2 {
			return "" // the majority for the read needs that log
		}
	case word == "":
		p.say("S%d is alone, and one of three is no majority. So C1 waits until you restart a second server.", leader)
	case len(s.running) == 3:
		p.say("Three servers keep a word for the client C1. Their leader S%d answers with the latest one, `%s`.", leader, word)
	default:
		p.say("One server is down, but two of three are enough. C1 gets its latest word, `%s`, from the leader S%d.", word, leader)
	}
	return word
}

func (s service) tellElection(p *picture) {
	switch candidate := s.at[candidateKnob]; {
	case len(s.running) == 0:
		p.say("All three servers are down, but their words are on their disks. Restart any of them.")
	case candidate == 0:
		// The server with the fewest words times out first, which is the reader's best chance.
		first := slices.MinFunc(s.running, func(a, b int) int { return s.at[wordsKnob(a)] - s.at[wordsKnob(b)] })
		p.then = s.at.with(candidateKnob, first)
		p.say("No leader is heard, so the timers run down.")
	case s.leads(candidate):
		p.then = s.at.with(leaderKnob, candidate).with(candidateKnob, 0)
		p.say("S%d has timed out. It asks for votes, and gets a majority.", candidate)
	case len(s.running) == 1:
		p.say("S%d asks for votes, but nobody answers, and its own vote is no majority. So C1 waits until you restart a second server.", candidate)
	default:
		other := slices.IndexFunc(s.running, func(id int) bool { return id != candidate })
		p.then = s.at.with(candidateKnob, s.running[other])
		p.say("S%d asks for votes, but it cannot win, because it has missed the confirmed word `%s`.", candidate, savedWords[s.confirmed-1])
	}
}
