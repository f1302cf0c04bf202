// Package practice generates exam questions about logs: are they possible, can a server win, can an entry be lost? Each
// "yes" is backed by a run of the real implementation, and each "no" by a rule from the paper. [New] plays random runs
// (history.go) until one yields suitable logs.
package practice

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/origin"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Question is a yes-or-no question about a set of logs, with its answer.
type Question struct {
	Number  uint64
	Logs    [][]raft.Term // indexed by ID-1
	Setting string        // the question's assumptions
	Answer  cluster.Answer
	// AsksAboutLoss is set if the question is whether an entry can be lost.
	AsksAboutLoss bool
	// Marked lists the cells to highlight: the copies of the entry in question, or a contradiction. Show it only with
	// the answer.
	Marked []script.Cell
	// Scenario is a scenario file that demonstrates a yes. For a no it just sets up the logs, or is "" if they're
	// impossible.
	Scenario string
}

// maxHistories is how many random runs New tries. For the last quarter, it settles for an easy question.
const maxHistories = 200

// New generates the question with the given number. Successive numbers cycle through the three kinds, and yes and no
// are equally likely for each.
func New(code cluster.Code, number uint64) (*Question, error) {
	g := generator{code: code, random: &random{seed: number}}
	g.want = [...]cluster.Decision{cluster.Yes, cluster.No}[g.below(2)]
	servers := [...]int{3, 5, 5}[g.below(3)]
	makeQuestion := [...]func(*Question, *history) bool{g.possible, g.electable, g.losable}[number%3]
	// If every question were a trick, the opposite of the obvious answer would always be right.
	easy := g.below(4) == 0

	for i := range maxHistories {
		h, err := newHistory(code, g.random, servers)
		if err != nil {
			return nil, fmt.Errorf("question %d: %w", number, err)
		}
		g.easy = easy || i >= maxHistories*3/4
		q := &Question{Number: number, Logs: logsOf(h.session), Setting: "All servers are followers, no message is in flight, and no disk fails."}
		if makeQuestion(q, h) {
			return q, nil
		}
	}
	return nil, fmt.Errorf("question %d: no run of this Raft produced suitable logs", number)
}

// generator fills in a question from a history. It has a method for each kind of question, which reports whether the
// logs were suitable.
type generator struct {
	*random
	code cluster.Code
	want cluster.Decision // the required answer
	easy bool             // the obvious answer may be right
}

// possible asks whether Raft can produce the logs. For a yes, the history is the proof. For a no, it makes up to 20
// attempts to break a rule by changing one entry's term.
func (g *generator) possible(q *Question, h *history) bool {
	q.Answer = cluster.Answer{Question: "Can Raft produce these logs?", Decision: g.want}
	term := h.session.Glance(1).Term
	q.Setting = fmt.Sprintf("No server has seen a term above %d. A leader may send just part of its log. The membership is fixed, and no disk fails.", term)
	if g.want == cluster.Yes {
		q.Answer.Reason = origin.Summary(h.story)
		return q.setScenario(h.session.Scenario())
	}

	for range 20 {
		logs := slices.Clone(q.Logs)
		k := g.below(len(logs))
		logs[k] = slices.Clone(logs[k])
		if len(logs[k]) < 2 {
			continue
		}
		logs[k][1+g.below(len(logs[k])-1)] = raft.Term(1 + g.below(int(term)))
		given := script.Given{Logs: logs}
		c := given.Contradiction(len(logs))
		obvious := !slices.IsSorted(logs[k]) // the log's terms decrease
		if c != nil && given.Term(1) == term && (g.easy || !obvious) {
			q.Logs = logs
			q.Marked = c.Cells
			q.Answer.Reason = c.String()
			return true
		}
	}
	return false
}

// electable asks whether a server can be the next leader. It prefers a server for which comparing log lengths gives the
// wrong answer.
func (g *generator) electable(q *Question, h *history) bool {
	for _, id := range g.shuffledServers(len(q.Logs)) {
		notLonger := 0 // votes it would get if only log length mattered
		for _, log := range q.Logs {
			if len(log) <= len(q.Logs[id-1]) {
				notLonger++
			}
		}
		fact := script.Fact{Kind: script.FactElectable, Server: id}
		wins, _ := h.session.Holds(fact)
		winsByLength := notLonger >= raft.Quorum(len(q.Logs))
		hasWantedAnswer := wins == (g.want == cluster.Yes)
		if hasWantedAnswer && (g.easy || wins != winsByLength) {
			ok := g.solve(q, fact)
			q.Answer.Question = fmt.Sprintf("Can S%d be the next leader?", id)
			return ok
		}
	}
	return false
}

// losable asks whether an entry can be lost. It prefers an entry that's on a majority but not on every server, so that
// counting copies doesn't help (Figure 8).
func (g *generator) losable(q *Question, h *history) bool {
	q.AsksAboutLoss = true
	for _, id := range g.shuffledServers(len(q.Logs)) {
		for i, term := range slices.Backward(q.Logs[id-1]) {
			index := raft.Index(i + 1)
			q.Marked = nil
			for k, log := range q.Logs {
				if i < len(log) && log[i] == term {
					q.Marked = append(q.Marked, script.Cell{Server: raft.ID(k + 1), Index: index})
				}
			}
			copies := len(q.Marked)
			tooEasy := copies < raft.Quorum(len(q.Logs)) && !g.easy
			if copies == len(q.Logs) || tooEasy {
				continue
			}
			fact := script.Fact{Kind: script.FactSafe, N: i + 1, Term: term}
			if safe, _ := h.session.Holds(fact); safe == (g.want == cluster.No) {
				return g.solve(q, fact)
			}
		}
	}
	return false
}

// solve answers q from the logs alone, with all rules on and default timers. It reports whether it got the required
// answer.
func (g *generator) solve(q *Question, about script.Fact) bool {
	sc := &script.Scenario{Config: config(len(q.Logs))}
	sc.Config.Given.Logs = q.Logs
	s, err := cluster.Open(g.code, sc, cluster.Options{Trace: -1})
	if err == nil {
		q.Answer, err = s.Answer(about)
	}
	lacksExample := g.want == cluster.Yes && q.Answer.Demo == nil
	if err != nil || q.Answer.Decision != g.want || lacksExample {
		return false
	}
	if q.Answer.Demo != nil {
		sc.Steps = q.Answer.Demo.Steps
	}
	return q.setScenario(sc)
}

// setScenario stores sc in q.Scenario, and reports whether it succeeded.
func (q *Question) setScenario(sc *script.Scenario) bool {
	sc.Config.For = time.Second
	if len(sc.Steps) > 0 {
		sc.Config.For = sc.Steps[len(sc.Steps)-1].At.Duration().Truncate(time.Millisecond) + 10*latency
	}
	var b strings.Builder
	_, err := sc.WriteTo(&b)
	q.Scenario = b.String()
	return err == nil
}
