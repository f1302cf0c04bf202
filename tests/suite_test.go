package tests

import (
	"flag"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
	"raftarium/tests/slow"
	"raftarium/tests/suite"
)

var (
	seeds     = flag.Int("seeds", slow.Count(1, 3), "how many seeds each of the twelve tests runs on")
	firstSeed = flag.Uint64("seed", 1, "the first seed")
	whose     = flag.String("node", "", "whose Raft runs the twelve tests: core, second or both; unless told, core on all seeds and second on the first")
)

// code returns a Raft with raftarium's service and clients.
func code(node raft.Implementation) cluster.Code {
	c := builtin.Code()
	c.Raft = node
	return c
}

// ours returns raftarium's own code.
func ours() cluster.Code { return builtin.Code() }

// second returns code with a Raft that is independent of raftarium's own.
func second() cluster.Code { return code(secondnode.Implementation()) }

// The twelve tests. Package suite describes them.

func TestBasic(t *testing.T)                       { course(t) }
func TestConcurrent(t *testing.T)                  { course(t) }
func TestUnreliable(t *testing.T)                  { course(t) }
func TestUnreliableOneKey(t *testing.T)            { course(t) }
func TestOnePartition(t *testing.T)                { course(t) }
func TestManyPartitionsOneClient(t *testing.T)     { course(t) }
func TestManyPartitionsManyClients(t *testing.T)   { course(t) }
func TestPersistOneClient(t *testing.T)            { course(t) }
func TestPersistConcurrent(t *testing.T)           { course(t) }
func TestPersistConcurrentUnreliable(t *testing.T) { course(t) }
func TestPersistPartition(t *testing.T)            { course(t) }
func TestPersistPartitionUnreliable(t *testing.T)  { course(t) }

// The tests of later versions of the course.

func TestSpeed(t *testing.T)                                  { course(t) }
func TestPersistPartitionUnreliableLinearizable(t *testing.T) { course(t) }

// course runs the test with t's name on each seed.
func course(t *testing.T) {
	t.Parallel()
	test, ok := suite.Named(t.Name())
	if !ok {
		t.Fatalf("the suite has no test %s", t.Name())
	}
	n, m := *seeds, 0
	switch *whose {
	case "":
		m = min(n, 1)
	case "core":
	case "second":
		n, m = 0, n
	case "both":
		m = n
	default:
		t.Fatalf("-node %s: it is core, second or both", *whose)
	}
	for i := range n {
		test.Judge(t, ours(), *firstSeed+uint64(i), "-node core")
	}
	for i := range m {
		test.Judge(t, second(), *firstSeed+uint64(i), "-node second")
	}
}
