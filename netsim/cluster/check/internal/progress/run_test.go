package progress

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// ledRun is a run with five committed entries, whose only server leads.
type ledRun struct {
	idleRun
	logEnd  int
	applied raft.Index
}

func (*ledRun) Committed() int { return 5 }

func (r *ledRun) Server(raft.ID) Server {
	return Server{Up: true, Leading: true, StatusLeaderTerm: 2, LogEnd: r.logEnd, Applied: r.applied}
}

func TestALeaderIsBlamedOnlyForWhatItLeftUndone(t *testing.T) {
	const notCommitted = "leader did not commit and apply the entries in its log"
	const notApplied = "leader did not apply all the committed entries"
	for name, c := range map[string]struct {
		run         ledRun
		stuck, idle string
	}{
		"it has an uncommitted entry":         {ledRun{logEnd: 6, applied: 5}, notCommitted, notCommitted},
		"it has applied all of a shorter log": {ledRun{logEnd: 3, applied: 3}, notApplied, "leader lacked some of the 5 committed entries"},
		"it never saves its log":              {ledRun{logEnd: 0, applied: 3}, notApplied, notApplied},
	} {
		t.Run(name, func(t *testing.T) {
			expect.Contains(t, "the delay", describeStuckLeader(&c.run), c.stuck)
			expect.Contains(t, "the violation", describeIdleLeader(&c.run), c.idle)
		})
	}
}
