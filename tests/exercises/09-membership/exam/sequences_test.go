package exam

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/raft/core"
	reference "raftarium/tests/exercises/reference/node"
	"raftarium/tests/internal/driver"
)

// A sequence that a server doesn't follow passes, so the counts show that the table isn't disarmed. Package wrong has
// the solutions that must fail.
func TestSafeServersFollowTheSequencesAndPass(t *testing.T) {
	want := [2]int{580, 1280}
	for _, code := range []raft.Implementation{reference.Node(), core.Implementation()} {
		var got [2]int
		err := driver.Catch(func() { got = [2]int{checkSequences(code, false), checkSequences(code, true)} })
		expect.Equal(t, code.Name+": failure", err, nil)
		expect.Equal(t, code.Name+": numbers of followed sequences, without and with snapshots", got, want)
	}
}

// In a cluster of three voters, a follower and its leader are a majority. So if leaders send only what they have saved,
// a follower may commit an entry as soon as it has saved it too. No later leader would then overwrite that entry.
func TestAFollowerThatCommitsWithItsLeaderIsNotAccused(t *testing.T) {
	code := reference.Node()
	code.New = func() raft.Machine { return eagerFollower{reference.Node().New()} }
	if err := driver.Catch(func() { checkSequences(code, true) }); err != nil {
		t.Errorf("the sequences reject a correct, eager follower, want a pass: %v", err)
	}
}

// eagerFollower commits a new configuration of three voters as soon as it arrives.
type eagerFollower struct{ raft.Machine }

func (f eagerFollower) Step(ev raft.Event, out *raft.Effects) {
	if message, ok := ev.(*raft.Deliver); ok {
		if m, ok := message.Msg.(*raft.AppendEntries); ok && endsWithThreeVoters(m.Entries) {
			committed := *m
			committed.Commit = m.PrevIndex + raft.Index(len(m.Entries))
			ev = &raft.Deliver{From: message.From, Msg: &committed}
		}
	}
	f.Machine.Step(ev, out)
}

func endsWithThreeVoters(entries []raft.Entry) bool {
	if len(entries) == 0 || entries[len(entries)-1].Kind != raft.EntryConfig {
		return false
	}
	config, err := raft.DecodeConfig(entries[len(entries)-1].Data)
	return err == nil && len(config.Voters) == 3
}
