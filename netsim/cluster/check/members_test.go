package check

import (
	"testing"
	"time"

	"raftarium/raft"
)

// enlarged returns a cluster of three servers with leader s1 in term 1, and two servers,
// s4 and s5, that are no members.
func enlarged() *play {
	p := led()
	for id := raft.ID(4); id <= 5; id++ {
		p.j.Joined(id)
		p.logs, p.states = append(p.logs, nil), append(p.states, raft.HardState{})
		p.seqs, p.applied = append(p.seqs, 0), append(p.applied, 0)
		p.start(id)
	}
	return p
}

func ids(list ...raft.ID) []raft.ID { return list }

var (
	oldThree = raft.Config{Voters: ids(1, 2, 3), Learners: ids(4, 5)}
	both     = raft.Config{Voters: ids(1, 4, 5), Outgoing: ids(1, 2, 3)}
	newThree = raft.Config{Voters: ids(1, 4, 5)}
)

// configure lets a leader append a configuration to its log.
func (p *play) configure(id raft.ID, term raft.Term, c raft.Config) {
	p.propose(id, term, raft.EntryConfig, c.AppendTo(nil))
}

// memberCases start with the result of enlarged. Only the first violated property counts.
var memberCases = []violationCase{
	{
		name: "learners count for a commit", want: []Property{AckDurable},
		broken: func(p *play) {
			p.configure(1, 1, oldThree)
			p.replicate(1, 1, 4, 5)
			p.apply(2, 1)
		},
		legal: func(p *play) {
			p.configure(1, 1, oldThree)
			p.replicate(1, 1, 2)
			p.apply(2, 1)
		},
	},
	{
		name: "the new majority alone commits in joint consensus", want: []Property{AckDurable},
		broken: func(p *play) {
			p.configure(1, 1, both)
			p.replicate(1, 1, 4, 5)
			p.apply(2, 1)
		},
		legal: func(p *play) {
			p.configure(1, 1, both)
			p.replicate(1, 1, 2, 4)
			p.apply(2, 1)
			p.configure(1, 1, newThree)
			p.replicate(1, 1, 5)
			p.apply(3, 1)
		},
	},
	{
		name: "the old majority alone commits in joint consensus", want: []Property{AckDurable},
		broken: func(p *play) {
			p.configure(1, 1, both)
			p.replicate(1, 1, 2, 3)
			p.apply(2, 1)
		},
		legal: func(p *play) { // the old configuration suffices for the entry before
			p.replicate(1, 1, 2)
			p.configure(1, 1, both)
			p.apply(1, 1)
		},
	},
	{
		name: "the old majority alone elects in joint consensus", want: []Property{ElectionSafety},
		broken: func(p *play) {
			p.configure(1, 1, both)
			p.replicate(1, 1, 2)
			p.elect(2, 2, 3)
		},
		legal: func(p *play) {
			p.configure(1, 1, both)
			p.elect(2, 2, 3) // it does not have the new configuration, and uses the old one
		},
	},
	{
		name: "a learner elects", want: []Property{ElectionSafety},
		broken: func(p *play) {
			p.configure(1, 1, oldThree)
			p.replicate(1, 1, 2, 4)
			p.elect(2, 2, 4)
		},
		legal: func(p *play) {
			p.configure(1, 1, oldThree)
			p.replicate(1, 1, 2, 4)
			p.elect(2, 2, 3)
		},
	},
	{
		name: "an election by a configuration that is only on the disk", want: []Property{ElectionSafety},
		broken: func(p *play) {
			p.configure(1, 1, raft.Config{Voters: ids(1, 2, 3, 4)})
			p.replicate(1, 1, 2)
			p.crash(2)
			p.start(2)
			p.elect(2, 2, 3)
		},
		legal: func(p *play) { // the entry was removed, together with its configuration
			p.configure(1, 1, raft.Config{Voters: ids(1, 2, 3, 4)})
			p.replicate(1, 1, 2)
			p.save(2, raft.HardState{Term: 1}, 2)
			p.elect(2, 2, 3)
		},
	},
	{
		name: "joint consensus never ends", want: []Property{ChangeEnds},
		broken: func(p *play) {
			p.j.stabilize(p.j.now.At, 0)
			p.configure(1, 1, both)
			p.replicate(1, 1, 2, 4)
			p.apply(2, 1, 2, 4)
			p.pass(DefaultBound + time.Second)
		},
		legal: func(p *play) {
			p.j.stabilize(p.j.now.At, 0)
			p.configure(1, 1, both)
			p.replicate(1, 1, 2, 4)
			p.apply(2, 1)
			p.configure(1, 1, newThree)
			p.replicate(1, 1, 4)
			p.apply(3, 1)
			p.pass(DefaultBound + time.Second)
		},
	},
}

func TestMajoritiesFollowTheConfiguration(t *testing.T) {
	for _, c := range memberCases {
		t.Run(c.name+"/broken run", func(t *testing.T) {
			p := enlarged()
			c.broken(p)
			if got := violatedProperties(p.j.Clone()); len(got) == 0 || got[0] != c.want[0] {
				t.Errorf("the violated properties are %q, want %q first", got, c.want[0])
			}
		})
		t.Run(c.name+"/legal run", func(t *testing.T) {
			p := enlarged()
			c.legal(p)
			wantOnly(t, p.j)
		})
	}
}

// TestCommittedConfigurationAfterASnapshotMustBeUsed checks the configuration in a server's
// status. The server has a snapshot at index 2, and entry 3 contains a later
// configuration.
func TestCommittedConfigurationAfterASnapshotMustBeUsed(t *testing.T) {
	first := raft.Config{Voters: ids(1, 2, 3)}
	for _, c := range []struct {
		name   string
		commit raft.Index
		says   raft.Config
		at     raft.Index
		want   []Property
	}{
		{"reports the latest configuration, which is committed", 3, oldThree, 3, nil},
		{"reports the latest configuration, which is not committed", 2, oldThree, 3, nil},
		{"reports the snapshot's configuration, while the latest is not committed", 2, first, 2, nil},
		{"reports the snapshot's configuration, by its entry's index", 2, first, 0, nil},
		{"reports the snapshot's configuration, although a later one is committed", 3, first, 2, []Property{Contract}},
		{"reports a wrong configuration for the latest entry", 3, newThree, 3, []Property{Contract}},
		{"reports no configuration, from a machine without membership changes", 3, raft.Config{}, 0, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := enlarged()
			p.propose(1, 1, raft.EntryNoOp, nil)
			p.configure(1, 1, oldThree)
			p.replicate(1, 1, 2)
			p.apply(2, 1, 2)
			p.cover(2, &raft.Snapshot{Index: 2, Term: 1, Config: first}, 0)
			p.apply(3, 1)
			p.j.Status(2, &raft.Status{ID: 2, Term: 1, Commit: c.commit, Config: c.says, ConfigIndex: c.at})
			wantOnly(t, p.j, c.want...)
		})
	}
}

func TestProgressNeedsAMajorityOfEveryPossibleConfig(t *testing.T) {
	p := enlarged()
	const s1, s2, s3, s4, s5 = 1, 2, 4, 8, 16
	is := func(when string, set []raft.ID, want bool) {
		t.Helper()
		if got := p.j.Majority(setOf(set)); got != want {
			t.Errorf("%s: Majority(%v) = %t, want %t", when, set, got, want)
		}
	}
	is("with the voters S1, S2, S3", ids(1, 2), true)
	is("with the voters S1, S2, S3", ids(1, 4, 5), false)
	before := p.j.Reconfigured()
	p.configure(1, 1, both)
	if p.j.Reconfigured() == before {
		t.Error("Reconfigured() didn't change after a configuration was appended, want it to rise")
	}
	is("with the joint configuration appended", ids(1, 2), false)
	is("with the joint configuration appended", ids(1, 2, 4), true)
	is("with the joint configuration appended", ids(2, 3), true) // they have not received it
	if p.j.Members() != s1|s2|s3|s4|s5 {
		t.Errorf("in joint consensus, Members() = %05b, want 11111 (S1 to S5)", p.j.Members())
	}
	p.replicate(1, 1, 2, 4)
	p.apply(2, 1)
	is("with the joint configuration committed", ids(2, 3), false)
	p.configure(1, 1, newThree)
	p.replicate(1, 1, 4, 5)
	p.apply(3, 1)
	is("after the change to S1, S4, S5", ids(1, 4), true)
	is("after the change to S1, S4, S5", ids(2, 3), false)
	if p.j.Members() != s1|s4|s5 {
		t.Errorf("after the change, Members() = %05b, want 11001 (S5, S4 and S1)", p.j.Members())
	}
	wantOnly(t, p.j)
}

func TestASnapshotNamesTheConfigurationThatWasCommitted(t *testing.T) {
	for _, c := range []struct {
		name  string
		names raft.Config
		want  []Property
	}{
		{"the committed configuration", oldThree, nil},
		{"other voters", newThree, []Property{StateMachineSafety}},
		{"other learners", raft.Config{Voters: oldThree.Voters}, []Property{StateMachineSafety}},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := enlarged()
			p.configure(1, 1, oldThree)
			p.replicate(1, 1, 2)
			p.apply(2, 1)
			p.j.Compacted(1, 2, []byte("state"))
			p.j.Installed(4, &raft.Snapshot{Index: 2, Term: 1, Config: c.names, Data: []byte("state")})
			wantOnly(t, p.j, c.want...)
		})
	}
}
