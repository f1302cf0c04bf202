package plain_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/plain"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/syllabus"
)

// A correct Raft must get full points even if the course provides no service.
func TestTheReferenceRaftPassesWithThePlainService(t *testing.T) {
	slow.Test(t, "runs several exercises")
	code := cluster.Code{Raft: node.Node(), Server: plain.Server(), Client: plain.Client()}
	// The test of the handout's READMEs runs all seeds, and the hunt.
	o := lab.Options{Seeds: []uint64{1}, Skip: []string{lab.HuntName}}
	for _, e := range catalog.All() {
		if kind := syllabus.Named(e.Name).Kind; kind == syllabus.Service || kind == syllabus.Bugs {
			continue // the Raft is given, or there is none
		}
		t.Run(e.Name, func(t *testing.T) {
			e.Run(code, o, nil, func(res lab.Result) {
				if !res.Passed {
					t.Errorf("the reference fails %s on seed %d, want a pass: %s", res.Name, res.Seed, res.Reason)
				}
			})
		})
	}
}

// Two clients may write the same text, and one client may write it twice.
func TestThePlainServiceDistinguishesIdenticalWrites(t *testing.T) {
	playPlain(t, `servers 1
clients 2
workload none
for 2s
at 1s append c1 x a
at 1.2s append c2 x a
at 1.4s append c2 x a
at 1.6s put c1 x ""
at 1.7s append c2 x b
at 1.8s put c1 x ""
`)
}

// playPlain runs a scenario with the plain service above the reference Raft. It fails the test at a violation.
func playPlain(t *testing.T, text string) *cluster.Session {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	s, err := cluster.Open(cluster.Code{Raft: node.Node(), Server: plain.Server(), Client: plain.Client()}, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario: %v", err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	v := s.Final()
	for _, got := range v.Violations {
		t.Errorf("got a violation of %s at %v, want none: %s\nscenario:\n%s", got.Property, got.At, got.Text, text)
	}
	expect.Equal(t, "the clients' history is linearizable", v.Linearizable, check.Yes)
	return s
}

func TestThePlainServiceSkipsAWriteThatItsClientGaveUp(t *testing.T) {
	playPlain(t, `servers 1
clients 1
workload none
for 2s
at 400ms crash s1
at 400ms put c1 x old via s1
at 600ms restart s1
at 1.2s put c1 x new
at 1.4s resend c1 -> s1
at 1.6s get c1 x
`)
}

func TestABroadcastPutViaOneServerCompletes(t *testing.T) {
	s := playPlain(t, `servers 3
clients 1
workload none
for 140ms
at 10ms timeout s2
at 100ms put c1 x a via s2
`)
	if st := s.Stats(); st.Puts != 1 {
		t.Errorf("40ms after a Put via s2, %d Puts have completed, want 1", st.Puts)
	}
}

func TestRetriesDoNotFillTheLogOfALeader(t *testing.T) {
	s := playPlain(t, `servers 3
clients 1
workload none
for 5s
at 10ms timeout s1
at 100ms crash s2 s3
at 100ms put c1 x a
at 4s restart all
`)
	var v cluster.View
	s.View(&v)
	if last := v.Servers[0].Raft.Last(); last > 10 {
		t.Errorf("s1 has %d entries after one Put was retried for 4s without a majority, want at most 10", last)
	}
	expect.Equal(t, "completed Puts 1s after the majority restarted", s.Stats().Puts, 1)
}
