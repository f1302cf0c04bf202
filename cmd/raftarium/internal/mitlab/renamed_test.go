package mitlab

import (
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
)

// The rule: a correct Raft is never accused because of a part of the lab's interface that the probe has not found.
func TestARenamedPartOfTheInterfaceIsNamedAndNotBlamed(t *testing.T) {
	const conditionalInstall = "func (r *Raft) CondInstallSnapshot(term, index int, _ []byte) bool { return term > 0 }; func (r *Raft) Kill() {"
	for _, c := range []struct {
		name   string
		edits  []string
		status int
		text   string
	}{
		{"renamed CommandIndex", []string{"CommandIndex", "CommandId"}, statusNotJudged, "ApplyMsg has no field `CommandIndex int`"},
		{"renamed SnapshotTerm", []string{"SnapshotTerm", "LastTerm"}, 0, "state machine safety"},
		{"renamed SnapshotTerm with CondInstallSnapshot", []string{"SnapshotTerm", "LastTerm", "func (r *Raft) Kill() {", conditionalInstall}, statusNotJudged, "no field `SnapshotTerm int`"},
		{"renamed ReadSnapshot", []string{"ReadSnapshot", "LoadImage"}, statusNotJudged, "The Persister has no method ReadSnapshot"},
		{"renamed snapshot offset", []string{"snapshot", "picture", "firstBase", "earliest", "Base", "Cut"}, 0, `checks that need the field "lastIncludedIndex"`},
		{"renamed term of a reply", []string{"Term, Retry int", "Epoch, Retry int", "a.Term", "a.Epoch"}, 0, "state machine safety"},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectReport(t, variant(t, edited(t, c.edits...), "raft", snapshotTest), c.status, c.text)
		})
	}
}

func TestTheOnlyFieldThatFitsIsUsedIfATrialConfirmsIt(t *testing.T) {
	r := variant(t, edited(t, "Entries", "Entry"), "raft", "persistence")
	report := expectReport(t, r, 0, allJudged, "fields identified in trial runs: entries=Entry")
	expect.Len(t, "unread fields after Entries is renamed to Entry", report.Unread, 0)
	if len(report.Reasons) > 0 {
		t.Errorf("after Entries is renamed to Entry: got the reasons not to judge %q, want none", report.Reasons)
	}

	t.Setenv("BUG", "unsaved-log")
	r.inference = inference{}
	r.Seeds = []uint64{1, 2, 3}
	requireFailure(t, r, judge.Persistence)

	// Only Spare fits leaderCommit, but it never agrees with commitIndex.
	t.Setenv("BUG", "")
	dir := edited(t, "PrevTerm, Commit int", "PrevTerm, Spare int; Done float64",
		"r.commit, append", "-5, float64(r.commit), append", "u.Commit", "int(u.Done)")
	report = expectReport(t, variant(t, dir, "raft", "persistence"), 0, "could fit: Spare.", "name it with --field leaderCommit=NAME")
	if slices.Contains(report.Inferred, "leaderCommit=Spare") {
		t.Errorf("got the inferred fields %q, want no leaderCommit=Spare, because Spare never agrees with commitIndex", report.Inferred)
	}
}

func TestTheLogsAreDrawnWithoutAReadableRole(t *testing.T) {
	dir := edited(t, "roleFollower", "modeA", "roleCandidate", "modeB", "roleLeader", "modeC")
	r := variant(t, dir, "raft", "agreement")
	t.Setenv("BUG", "always-truncate")
	report := expectReport(t, r, cli.StatusUnsafe, "covered by commitIndex", "   term ")
	if text := plainText(t, report); strings.Contains(text, "follower, term") {
		t.Errorf("with roles called modeA to modeC: want no server labelled as a follower, got:\n%s", text)
	}
}

func TestNumericRolesNeedConstantsAndRepliesMustBeEmpty(t *testing.T) {
	dir := edited(t, "roleFollower", "modeA", "roleCandidate", "modeB", "roleLeader", "modeC",
		"b Ballot) {\n\tvar a Answer", "b Ballot) {\n\ta := Answer{Term: -1}")
	report := expectReport(t, variant(t, dir, "raft", "election"), 0,
		"Declare constants named Follower, Candidate and Leader", "Give each RPC an empty reply")
	if text := plainText(t, report); strings.Contains(text, "--field") {
		t.Errorf("with roles called modeA to modeC: want no advice to use --field, got:\n%s", text)
	}
}
