package run

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/format/state"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdata/stale"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

func TestEveryFlagAgreesWithTheReportOnAViolationsNumber(t *testing.T) {
	stale.EachOvertaken(t, clitest.Program().Code, func(t *testing.T, r stale.Run) {
		rep, _ := decoded[report](t, r.Text, "run", "-")
		all := rep.Verdict.Violations
		inTimeOrder := slices.IsSortedFunc(all, func(a, b findings.ViolationJSON) int { return int(a.Event) - int(b.Event) })
		expect.Equal(t, "the report is in time order", inTimeOrder, true)
		expect.Equal(t, "the event after the report's link", opened(t, "", rep.Link).Events+1, all[0].Event)

		for i, v := range all[:min(len(all), slow.Count(3, 4))] {
			name := fmt.Sprint("violation:", i+1)
			expect.Equal(t, "the event after --at "+name, opened(t, r.Text, "-", "--at", name).Events+1, v.Event)

			st, _ := decoded[state.State](t, r.Text, "run", "-", "--until", name)
			expect.Equal(t, "the last event of --until "+name, netsim.EventID(st.Events), check.RevealedBy(&r.All[i]))
			if len(st.Verdict.Violations) <= i {
				t.Fatalf("--until %s lists %+v, want at least %d violations", name, st.Verdict.Violations, i+1)
			}
			expect.Equal(t, "that violation in the list of --until "+name, st.Verdict.Violations[i].Text, v.Text)

			for _, about := range []string{name, fmt.Sprintf("%s@%d", name, v.Event)} {
				told, _ := decoded[report](t, r.Text, "run", "-", "--explain", "--about", about)
				if len(told.Story) == 0 {
					t.Fatalf("--about %s explains nothing, want %q", about, v.Text)
				}
				expect.Equal(t, "the end of --about "+about, told.Story[len(told.Story)-1].Detail, v.Text)
			}
		}
	})
}

func TestWhenAndExpectSeeAStaleReadAsItReturns(t *testing.T) {
	stale.Each(t, clitest.Program().Code, func(t *testing.T, r stale.Run) {
		const steps = "at 0s when violation linearizability expect violation linearizability\n"
		rep, _ := decoded[report](t, r.Text+steps, "run", "-")
		if len(rep.Whens) != 1 || !rep.Whens[0].Triggered || len(rep.Expectations) != 1 {
			t.Fatalf(`got %+v and %+v, want one "when" that triggers one "expect"`, rep.Whens, rep.Expectations)
		}
		expect.Equal(t, `the time of the "when", in seconds`, *rep.Whens[0].Seconds, r.First.At.Duration().Seconds())
		expect.Equal(t, `the "expect" passes`, rep.Expectations[0].OK, true)
	})
}

func TestAHuntsFailureOpensAtItsOwnViolation(t *testing.T) {
	stale.EachOvertaken(t, clitest.Program().Code, func(t *testing.T, r stale.Run) {
		want := check.ByPriority(r.All)[0]
		start, number := failure.First(clitest.Program().Code, r.Scenario, want.Property)
		expect.Equal(t, "the event after the link", netsim.EventID(start.Events+1), want.Event)
		expect.Equal(t, "the failure's number", number, slices.Index(r.All, want)+1)
	})
}
