package check

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func TestAViolationInvolvesTheServersInItsTexts(t *testing.T) {
	hint := newPhrase("; %v did too", raft.ID(4))

	v := led().j.findings.fail(Contract, 1, "%v sent %v to %v%s", kv.ClientID(6), raft.Term(7), raft.ID(2), hint)
	v.cite(Moment{}, "%v was first", raft.ID(5))

	var involved []raft.ID
	for id := range raft.ID(8) {
		if v.Involves(id) {
			involved = append(involved, id)
		}
	}
	expect.Equal(t, "the violation's text", v.Text, "C6 sent 7 to S2; S4 did too")
	expect.DeepEqual(t, "the servers involved in S1's violation, which cites S5", involved, []raft.ID{1, 2, 4, 5})
}
