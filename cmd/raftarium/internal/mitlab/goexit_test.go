package mitlab

import (
	"fmt"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestGoexitFailsOnlyInACallFromTheTest(t *testing.T) {
	slow.Test(t, "builds a lab")
	exitIn := func(name string) string { return fmt.Sprintf("\nif bug == %q { runtime.Goexit() }\n", name) }
	dir := edited(t,
		`"math/rand"`, `"math/rand"; "runtime"`,
		"out chan ApplyMsg) *Raft {", "out chan ApplyMsg) *Raft {"+exitIn("in Make"),
		"GetState() (int, bool) {", "GetState() (int, bool) {"+exitIn("in GetState"),
		"(int, int, bool) {", "(int, int, bool) {"+exitIn("in Start"),
		"Kill() {", "Kill() {"+exitIn("in Kill"),
		"Snapshot(index int, image []byte) {", "Snapshot(index int, image []byte) {"+exitIn("in Snapshot"),
		"case <-r.stop:", "case <-r.stop:"+exitIn("in its own goroutine"),
	)
	r := variant(t, dir, "raft", snapshotTest)

	for _, bug := range []string{"in Make", "in GetState", "in Start", "in Kill", "in Snapshot"} {
		t.Run(bug, func(t *testing.T) {
			t.Setenv("BUG", bug)
			finding := fmt.Sprint(requireFailure(t, r, job.Exit).Failure.Finding.Format())
			expect.Contains(t, "the finding", finding, "runtime.Goexit", positionOf(t, dir, "raft/raft.go", bug))
		})
	}

	t.Setenv("BUG", "in its own goroutine")
	requirePass(t, r)
}
