package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// Questions is a set of kinds of exam question.
type Questions = logrows.Questions

// The kinds of exam question.
const (
	AboutOrigin    = logrows.Possible  // can Raft produce the logs?
	AboutElections = logrows.Electable // can a server win an election?
	AboutEntries   = logrows.EntryFate // can an entry still be lost, or committed?
)

// Premises hold what a text says about its logs beyond a [Given]. A run needs only our best reading of the text, but an
// exam answer must be right for every reading. The zero value allows all answers.
type Premises struct {
	Leaders []raft.ID // servers that may be leading, according to their labels

	refusals []refusal
}

// refusal is a reason not to answer some kinds of question.
type refusal struct {
	affects Questions
	err     *Error
}

// Check returns an *[Error] if a line that the run skips or guesses at could change the answer to such a question.
func (p Premises) Check(about Questions) error {
	for _, r := range p.refusals {
		if r.affects&about != 0 {
			return r.err
		}
	}
	return nil
}

// newPremises weighs the doubts about the logs g of an n-server cluster.
func newPremises(source Source, g Given, n int, extras rowExtras) Premises {
	p := Premises{Leaders: slices.Concat(extras.leaders, extras.oldLeaders)}
	commit := raft.Index(0)
	for _, d := range extras.doubts {
		commit = max(commit, d.Commit)
	}
	commitIsHarmless := commit != 0 && commitChangesNothing(g, n, commit)

	for _, d := range slices.Concat(extras.doubts, leaderDoubts(g, n, extras.leaders)) {
		if d.Commit != 0 && commitIsHarmless {
			continue
		}
		err := &Error{File: source.Name, Line: d.Line, Want: d.Advice}
		for number, line := range source.numberedLines {
			if number == d.Line {
				err.Found = fmt.Sprintf("%.60q", strings.TrimSpace(line))
				break
			}
		}
		p.refusals = append(p.refusals, refusal{d.Affects, err})
	}
	return p
}

// commitChangesNothing reports whether the logs agree up to an index, and can have been committed up to there. Such
// entries can't be lost anyway, so a claim that they are committed changes no answer.
func commitChangesNothing(g Given, n int, index raft.Index) bool {
	g.Committed = max(g.Committed, index)
	if !g.fits(n) || index > MaxGivenEntries {
		return false
	}
	committed := g.CommittedLog()
	for _, log := range g.Logs {
		if shared := min(len(log), len(committed), int(index)); !slices.Equal(log[:shared], committed[:shared]) {
			return false
		}
	}
	return originSearch{g, n}.answer(rowExtras{}).Possible
}

// leaderDoubts returns a doubt if a labelled leader has no stated term, and can't be the leader of the latest term or
// the next. The label is then either impossible, or means a leader of some earlier term.
func leaderDoubts(g Given, n int, leaders []raft.ID) []logrows.Doubt {
	unstated := slices.DeleteFunc(slices.Clone(leaders), g.hasExplicitTerm)
	if len(unstated) == 0 || !g.fits(n) || (originSearch{g, n}).decideForAnyTerms().Impossible {
		return nil
	}
	id := unstated[0]
	leads := func(term raft.Term) bool { return newLeaderClaim(g.withTerm(id, term), n, leaders).decide().Possible }
	if len(unstated) == 1 && (leads(g.highestTerm()) || leads(g.highestTerm()+1)) {
		return nil
	}
	advice := fmt.Sprintf("S%d is labelled as leader, and the answer depends on its term: write it like `S%[1]d (leader, term 3): 1 1 2`", id)
	return []logrows.Doubt{{Advice: advice, Affects: AboutOrigin | AboutEntries}}
}

// sizeDoubts returns a doubt if the default cluster size adds servers to those with initial logs. They would vote, and
// so change the majority.
func sizeDoubts(s *Scenario) []logrows.Doubt {
	rows, n := len(s.Config.Given.Logs), s.Config.Servers
	for id := range s.Config.Given.Terms {
		rows = max(rows, int(id))
	}
	if s.Set["servers"] || len(s.Config.Given.Logs) == 0 || rows >= n {
		return nil
	}
	advice := fmt.Sprintf("the answer depends on the number of servers: add the line `servers %d`, or `servers %d` to include %s with no entries",
		rows, n, words.Names(FirstServers(n)[rows:]))
	return []logrows.Doubt{{Advice: advice, Affects: logrows.AllQuestions}}
}

// crashDoubts returns a doubt if no step crashes a server that is labelled as crashed.
func crashDoubts(steps []Step, labelled []raft.ID) []logrows.Doubt {
	for _, id := range labelled {
		crashes := func(s Step) bool {
			crash, isCrash := s.Action.(Crash)
			return isCrash && slices.Contains(crash.Servers.IDs, id)
		}
		if !slices.ContainsFunc(steps, crashes) {
			advice := fmt.Sprintf("in a file with scenario lines, a label doesn't crash S%d: add the line `at 0s crash %[1]v`", id)
			return []logrows.Doubt{{Advice: advice, Affects: AboutElections | AboutEntries}}
		}
	}
	return nil
}
