package exam

import (
	"testing"

	"raftarium/raft"
	"raftarium/raft/core"
	reference "raftarium/tests/exercises/reference/node"
	"raftarium/tests/internal/driver"
)

// A sequence that a server doesn't follow passes, so the counts show that the table isn't disarmed. Package wrong has
// the solutions that must fail.
func TestSafeServersFollowTheSequencesAndPass(t *testing.T) {
	want := [2]int{462, 953}
	for _, code := range []raft.Implementation{reference.Node(), core.Implementation()} {
		var got [2]int
		err := driver.Catch(func() { got = [2]int{checkSequences(code, false), checkSequences(code, true)} })
		if err != nil || got != want {
			t.Errorf("%s: got %v sequences without and with snapshots, and the error %v; want %v", code.Name, got, err, want)
		}
	}
}
