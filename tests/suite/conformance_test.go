package suite

import (
	"errors"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

func conformanceTest(t *testing.T, name string) Test {
	t.Helper()
	tests := ConformanceTests()
	i := slices.IndexFunc(tests, func(test Test) bool { return test.Name == name })
	if i < 0 {
		t.Fatalf("ConformanceTests has no %s", name)
	}
	return tests[i]
}

// hasty sends its messages without waiting for the disk.
type hasty struct{ raft.Machine }

func (h hasty) Step(ev raft.Event, out *raft.Effects) {
	h.Machine.Step(ev, out)
	for i := range out.Sends {
		out.Sends[i].After = 0
	}
}

func TestAFailedConformanceTestShowsItsSituationAndHowToRepeatIt(t *testing.T) {
	code := builtin.Code()
	code.Raft = raft.Implementation{Name: "hasty", New: func() raft.Machine { return hasty{secondnode.Implementation().New()} }}
	test := conformanceTest(t, "TestRequests")

	var log namedLog
	test.Judge(&log, code, 1)
	expect.Contains(t, "the failure", log.String(), "would forget its vote in a crash\n", "2. RequestVote from S4", "-run '^TestMine/one$' -v")

	_, err := test.Run(code, 1)
	_, isFailure := errors.AsType[*Failure](err)
	expect.Equal(t, "Run's error is a *Failure", isFailure, true)
}

func TestAConformanceTestForAMissingFeaturePassesWithACaveat(t *testing.T) {
	code := builtin.Code()
	code.Raft = secondnode.Implementation()
	test := conformanceTest(t, "TestSnapshotTransfers")

	result, err := test.Run(code, 1)
	expect.Equal(t, "the error", err, nil)
	expect.Contains(t, "the caveats", result.Caveats, "not checked: ", `"snapshots"`)
}

// deaf drops each RequestVoteReply that refuses the vote, without reading its term.
type deaf struct{ raft.Machine }

func (d deaf) Step(ev raft.Event, out *raft.Effects) {
	if delivery, ok := ev.(*raft.Deliver); ok {
		if reply, ok := delivery.Msg.(*raft.RequestVoteReply); ok && !reply.Granted {
			return
		}
	}
	d.Machine.Step(ev, out)
}

func TestAWarningIsACaveat(t *testing.T) {
	code := builtin.Code()
	code.Raft = raft.Implementation{Name: "deaf", New: func() raft.Machine { return deaf{secondnode.Implementation().New()} }}
	test := conformanceTest(t, "TestLateReplies")

	result, err := test.Run(code, 1)
	expect.Equal(t, "the error", err, nil)
	expect.Contains(t, "the caveats", result.Caveats, "warning: a server ignored the newer term in a reply")
}

func TestOurCodePassesTheConformanceTests(t *testing.T) {
	slow.Test(t, "plays all tables, and hunts with ten seeds")
	for _, test := range ConformanceTests() {
		t.Run(test.Name, func(t *testing.T) {
			result, err := test.Run(builtin.Code(), 1)
			expect.Equal(t, "the error", err, nil)
			expect.Equal(t, "the caveats", result.Caveats, "")
		})
	}
}
