package cases_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

var code = builtin.Code()

// notARule stands for a choice that Raft doesn't require, so that correct code already runs without it.
const notARule = "a rule that Raft doesn't have"

// ruleOfChoice maps the wording of each rule that a case offers to the rule's name.
var ruleOfChoice = map[string]string{
	"Answer from the newest write in the log":   notARule,
	"First ask a majority for its commit index": notARule,
	"Reply only after the index commits":        "answer-after-commit",
	"Check the previous entry":                  "append-consistency-check",
	"Reply only for the client's own entry":     "check-applied-entry",
	"Commit only entries known to match":        "commit-up-to-last-new-entry",
	"Compare last terms before lengths":         "compare-last-terms",
	"First check that your term is the latest":  "confirm-before-read",
	"Count copies only of this term's entries":  "current-term-commit",
	"Skip a duplicate when applying":            "dedup-at-apply",
	"Refuse a shorter log if last terms tie":    "election-restriction",
	"Count replies only from this term":         "ignore-stale-replies",
	"Keep the vote after a heartbeat":           "keep-vote-within-term",
	"Leaders save before they count their copy": "leader-counts-own-disk",
	"Wait for a majority of votes":              "majority-to-win",
	"Check votedFor before voting":              "one-vote-per-term",
	"Keep the vote across a restart":            "persistent-vote",
	"First commit an entry of your term":        "read-from-own-term",
	"Refuse a request from an old term":         "refuse-stale-appends",
	"Followers save before they acknowledge":    "save-before-send",
	"Check the session table on arrival":        "session-table",
	"Step down for a later term":                "step-down-on-higher-term",
	"Delete only on a conflict":                 "truncate-only-on-conflict",
	"Ignore a reply from an old term":           "votes-count-for-their-term",
}

// The stops of a built-in case.
const (
	reportStop   = 0
	firstStep    = 2
	stepQuestion = 7
	ruleQuestion = 8
	stopCount    = 14
)

// solvedCase is a case together with its right answers.
type solvedCase struct {
	file   scenarios.Scenario
	sc     *script.Scenario
	stops  []lecture.Stop
	guilty int    // the forbidden step's stop
	rule   string // the missing rule
}

func forEachCase(t *testing.T, test func(t *testing.T, c *solvedCase)) {
	for _, file := range cases.All() {
		t.Run(file.Name, func(t *testing.T) { test(t, solve(t, file)) })
	}
}

func solve(t *testing.T, file scenarios.Scenario) *solvedCase {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
	if err != nil {
		t.Fatalf("parsing %s: %v", file.Name, err)
	}
	stops, err := lecture.Stops(code, sc)
	if err != nil || len(stops) != stopCount {
		t.Fatalf("%s: got %d stops and the error %v, want %d stops", file.Name, len(stops), err, stopCount)
	}

	isRight := func(c script.Choice) bool { return c.Right }
	rules := stops[ruleQuestion].Ask.Choices
	return &solvedCase{
		file:   file,
		sc:     sc,
		stops:  stops,
		guilty: firstStep + slices.IndexFunc(stops[stepQuestion].Ask.Choices, isRight),
		rule:   ruleOfChoice[rules[slices.IndexFunc(rules, isRight)].Text],
	}
}

// future returns the run that leads to a stop, as a scenario that the caller may change.
func (c *solvedCase) future(stop int) *script.Scenario {
	return &script.Scenario{Config: c.sc.Config, Set: c.sc.Set, Steps: slices.Clone(c.sc.Futures[c.stops[stop].Future].Steps)}
}

// repaired returns the reported run with the missing rule on, and with any given rules off instead.
func (c *solvedCase) repaired(without ...string) *script.Scenario {
	sc := c.future(reportStop)
	others := slices.DeleteFunc(slices.Clone(sc.Config.Without), func(rule string) bool { return rule == c.rule })
	sc.Config.Without = append(others, without...)
	return sc
}

// repairedAfter returns the reported run, with the missing rule switched on at a stop's time.
func (c *solvedCase) repairedAfter(stop int) *script.Scenario {
	sc := c.future(reportStop)
	at := c.stops[stop].At
	later := slices.IndexFunc(sc.Steps, func(s script.Step) bool { return s.At > at })
	sc.Steps = slices.Insert(sc.Steps, later, script.Step{At: at, Action: script.With{Rules: []string{c.rule}}})
	return sc
}

// hasDamage reports whether the facts that the case expects at its report all hold in sc.
func (c *solvedCase) hasDamage(t *testing.T, sc *script.Scenario) bool {
	t.Helper()
	sc.Steps = slices.DeleteFunc(sc.Steps, func(s script.Step) bool {
		expectation, ok := s.Action.(script.Expect)
		return ok && expectation.Fact.Property != "" // a user sees no violation, only its effects
	})
	for _, e := range playToEnd(t, sc).Expectations() {
		if !e.OK {
			return false
		}
	}
	return true
}

// firstDifference returns the first step at which sc looks different from the case, or stepQuestion if there is none.
func (c *solvedCase) firstDifference(t *testing.T, sc *script.Scenario) (stop int) {
	t.Helper()
	for stop = firstStep; stop < stepQuestion; stop++ {
		at := c.stops[stop].At
		if evidence(playTo(t, sc, at)) != evidence(playTo(t, c.future(stop), at)) {
			break
		}
	}
	return stop
}

// evidence describes what the picture shows of the servers, of their messages, and of the clients' results.
func evidence(s *cluster.Session) string {
	var v cluster.View
	s.View(&v)

	var b strings.Builder
	for _, server := range v.Servers {
		r := &server.Raft
		fmt.Fprintln(&b, server.Up, r.Role, r.Term, r.Vote, r.Commit)
		for i := r.FirstIndex(); i <= r.Last(); i++ {
			fmt.Fprintln(&b, i, r.Entry(i).Term)
		}
		fmt.Fprintln(&b, server.KV.Keys)
		if len(v.Clients) == 1 { // otherwise the logs have no session column
			fmt.Fprintln(&b, server.KV.Sessions)
		}
	}
	for _, m := range v.InFlight {
		if m.From.Client == 0 && m.To.Client == 0 {
			fmt.Fprintln(&b, m.From, m.To)
		}
	}
	for _, client := range v.Clients {
		fmt.Fprintln(&b, client.Completed, client.Last.Value)
	}
	return b.String()
}

func playTo(t *testing.T, sc *script.Scenario, at netsim.Time) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening the run without %v: %v", sc.Config.Without, err)
	}
	for !s.AdvanceTo(at) { // it returns early at each violation
	}
	return s
}

func playToEnd(t *testing.T, sc *script.Scenario) *cluster.Session {
	t.Helper()
	return playTo(t, sc, netsim.Time(sc.Config.For))
}

func TestNotesMatchTheirRuns(t *testing.T) {
	forEachCase(t, func(t *testing.T, c *solvedCase) {
		for _, stop := range c.stops {
			expect.Equal(t, "the failed expectation at "+stop.Text, stop.Failed, "")
		}
		expect.Equal(t, "the stop at which the steps leave the reported run", c.firstDifference(t, c.future(reportStop)), stepQuestion)

		asked := c.stops[ruleQuestion].At
		if after, until := c.stops[c.guilty-1].At, c.stops[c.guilty].At; asked <= after || asked > until {
			t.Errorf("the second question is at %v, want it during the forbidden step, from %v to %v", asked, after, until)
		}
	})
}

func TestRunPassesOnlyWithTheRule(t *testing.T) {
	forEachCase(t, func(t *testing.T, c *solvedCase) {
		reported := playToEnd(t, c.future(reportStop)).Final()
		expect.Equal(t, "the reported run passes", reported.OK(), false)
		expect.Len(t, "the violations with "+c.rule, playToEnd(t, c.repaired()).Final().Violations, 0)
		expect.Len(t, "the violations in the run that ends the case", playToEnd(t, c.future(stopCount-1)).Final().Violations, 0)
	})
}

func TestGuiltyStepIsTheFirstThatRaftDoesDifferently(t *testing.T) {
	forEachCase(t, func(t *testing.T, c *solvedCase) {
		expect.Equal(t, "the first stop that differs with "+c.rule, c.firstDifference(t, c.repaired()), c.guilty)
	})
}

func TestGuiltyStepIsTheLastChance(t *testing.T) {
	forEachCase(t, func(t *testing.T, c *solvedCase) {
		expect.Equal(t, "damage with "+c.rule+" from the guilty step on", c.hasDamage(t, c.repairedAfter(c.guilty-1)), false)
		expect.Equal(t, "damage with "+c.rule+" only after the guilty step", c.hasDamage(t, c.repairedAfter(c.guilty)), true)
	})
}

func TestOnlyTheRightRuleExplainsTheSteps(t *testing.T) {
	forEachCase(t, func(t *testing.T, c *solvedCase) {
		for _, choice := range c.stops[ruleQuestion].Ask.Choices {
			rule, ok := ruleOfChoice[choice.Text]
			if !ok {
				t.Fatalf("the choice %q names no rule: add it to ruleOfChoice", choice.Text)
			}
			run := c.repaired()
			if rule != notARule {
				run = c.repaired(rule)
			}
			explains := c.firstDifference(t, run) == stepQuestion
			expect.Equal(t, "a run without "+rule+" has the same five steps", explains, choice.Right)
		}
	})
}

func TestAnswersVary(t *testing.T) {
	steps := map[int]bool{}
	rules := map[string]bool{}
	for _, file := range cases.All() {
		c := solve(t, file)
		steps[c.guilty] = true
		rules[c.rule] = true
	}
	expect.Equal(t, "different positions of the guilty step", len(steps), 5)
	expect.Equal(t, "different missing rules", len(rules), 12)
}

func TestCaseHasItsReportAndCitesThePaper(t *testing.T) {
	citation := regexp.MustCompile(`(Safety|Completeness|Matching|linearizability).*§\d`)
	forEachCase(t, func(t *testing.T, c *solvedCase) {
		expect.Equal(t, "Is", cases.Is(&c.file), true)
		expect.Equal(t, "Report", cases.Report(&c.file), c.stops[reportStop].Text)
		expect.Equal(t, "a property and a section are in "+c.file.Teaches(), citation.MatchString(c.file.Teaches()), true)
	})
}

func TestOnlyBuiltInCasesHaveANumber(t *testing.T) {
	file := cases.Find("Case-10")
	expect.Equal(t, "the number of Case-10", cases.Number(file), 10)
	file.Text += "# edited\n"
	expect.Equal(t, "the number of an edited copy", cases.Number(file), 0)
	expect.Equal(t, "Find(case-13)", cases.Find("case-13"), nil)
}
