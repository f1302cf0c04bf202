package liveness

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/builtin"
)

// repeated returns steps that perform actions in turn, from 4 s to 12 s.
func repeated(period time.Duration, actions ...string) (steps string) {
	for i, at := 0, 4*time.Second; at < 12*time.Second; i, at = i+1, at+period {
		for action := range strings.SplitSeq(actions[i%len(actions)], ";") {
			steps += fmt.Sprintf("at %v %s\n", at, action)
		}
	}
	return steps
}

func TestUndecidedRunsNameTheirReason(t *testing.T) {
	const (
		three    = "servers 3\nclients 1\n"
		behind   = three + "for 13s\nsnapshot 300\nwithout send-snapshot\nat 0s timeout s1\nat 1s crash s3\nat 3s restart s3\n"
		idle     = three + "for 13s\nworkload none\n"
		written  = "at 0s timeout s1\nat 500ms put c1 x 1\n"
		transfer = idle + "without give-up-transfer\n" + written + "at 1s cut s1 s3\nat 1s transfer s3\n"
		handover = "S1 was transferring leadership to S3 from 1s"
		queue    = "messages queue up on a link with a bandwidth of "
	)
	transfers := repeated(1500*time.Millisecond, "transfer s2", "transfer s1")
	for name, test := range map[string]struct{ scenario, want string }{
		"heartbeats fill a link":      {three + "for 20s\nbandwidth 1kbit", queue + "1kbit"},
		"frequent heartbeats":         {three + "for 11s\nheartbeat 1ms\nbandwidth 50kbit", queue + "50kbit"},
		"bandwidth in bits":           {three + "for 11s\nheartbeat 5ms\nbandwidth 9600bit", queue + "9.6kbit"},
		"reads starve a learner":      {"servers 1\nfor 8s\nreads index\nbandwidth 5kbit\nat 1s add s2", queue + "5kbit"},
		"learner falls behind":        {"servers 1\nfor 6s\nreads index\nbandwidth 10kbit\nat 1s add s2", "S2 was behind from 1"},
		"learner is never promoted":   {"servers 1\nfor 13s\nbandwidth 20kbit\nat 1s add s2\nat 2s promote s2", "S2 has not caught up"},
		"value outlasts the timeouts": {idle + "bandwidth 10kbit\n" + written + "at 1s put c1 x " + strings.Repeat("a", 2000), "at a bandwidth of 10kbit"},

		"long bound of a follower": {behind + "at 3s reorder 0.001% 10s..20s", "S3 did not catch up from 3"},
		"long bound of joint consensus": {
			three + "for 6s\nwithout leave-joint-consensus\nat 0s timeout s1\nat 1s reorder 0.01% 10s..20s\nat 2s remove s3 joint",
			"stayed in joint consensus from 2",
		},
		"repeated transfers":             {behind + transfers, "S3 did not catch up from 3"},
		"repeated transfers, and a cure": {behind + transfers + "at 12s with send-snapshot", "S3 did not catch up from 3"},
		"repeated cuts":                  {behind + repeated(400*time.Millisecond, "cut s1 s3;mend s1 s3"), "S3 did not catch up from 3"},
		"repeated crashes":               {behind + repeated(time.Second, "crash s3", "restart s3"), "S3 did not catch up from"},

		"endless transfer":               {transfer, handover},
		"endless transfer, and reads":    {"reads index\n" + transfer + "at 2s add s4\nat 9s get c1 x", handover},
		"endless transfer, and refusals": {transfer + repeated(time.Second, "put c1 x 2 via s1"), handover},
		"change still waits":             {idle + "without leader-noop\n" + written + "at 1s transfer s2\nat 9s add s4", "a membership change was waiting from 9s to 13s"},
		"change never starts": {
			idle + "without leader-noop\n" + written + "at 1s transfer s2\nat 2s add s4",
			"a membership change was waiting from 2s to 12s: S2 has not committed an entry of its current term",
		},
	} {
		t.Run(name, func(t *testing.T) {
			v := play(t, builtin.Code(), parse(t, test.scenario)).Final()
			if !v.OK() {
				t.Errorf("got the violations %+v, want none", v.Violations)
			}
			expect.Equal(t, "the verdict on progress", v.Progress, check.Unknown)
			expect.Contains(t, "the reason given for the stall", v.Stall, test.want)
		})
	}
}

// The time of a crash, a cut or a pause is no delay of the cluster.
func TestAnAbsentServerDoesNotCountAgainstProgress(t *testing.T) {
	const start = "servers 3\nclients 1\nfor 9s\nsnapshot 300\nat 0s timeout s1\n"
	for name, steps := range map[string]string{
		"crashed follower":            "at 1s crash s3\nat 8.9s restart s3",
		"isolated follower":           "at 1s isolate s3\nat 8.9s heal",
		"leader paused in a transfer": "at 1s transfer s2\nat 1s pause s1\nat 8s resume s1",
	} {
		t.Run(name, func(t *testing.T) { passes(t, builtin.Code(), parse(t, start+steps), check.Yes) })
	}
}

func TestUnfinishedChangeNamesItsReason(t *testing.T) {
	const start = "servers 3\nclients 1\nat 0s timeout s1\n"
	for scenario, want := range map[string]string{
		"for 16s\n" + start + "at 1s disk s2 1h\nat 5s remove s3":                                              "S2 completes no writes, and the new voters would be S1 and S2",
		"for 16s\n" + start + "at 1s disk s1 1h\nat 5s remove s3":                                              "S1 completes no writes, and the new voters would be S1 and S2",
		"for 12s\nwithout leave-joint-consensus\n" + start + "at 1s remove s3 joint":                           "its joint configuration is committed, but S1 has not appended the new one",
		"for 12s\n" + start + "at 1s disk s2 1h\nat 1.5s remove s3":                                            "it is in the log",
		"for 12s\nwithout check-quorum yield-when-stalled\n" + start + "at 1s crash s2\nat 1s remove s3 force": "it is in the log, but S1 has not committed it yet; S2 has not acknowledged it",
	} {
		t.Run(want, func(t *testing.T) {
			t.Log("scenario:\n" + scenario)
			left := play(t, builtin.Code(), parse(t, scenario)).Unfinished()
			if expect.Len(t, "unfinished membership changes", left, 1) {
				expect.Contains(t, "the reason why the change is unfinished", left[0].Err.Error(), want)
			}
		})
	}
}

func TestReadsThatFillALinkAreNoViolation(t *testing.T) {
	for _, name := range []string{"reads-fill-a-link.txt", "reads-starve-a-follower.txt"} {
		t.Run(name, func(t *testing.T) { passes(t, builtin.Code(), load(t, "faults/"+name), check.Unknown) })
	}
}
