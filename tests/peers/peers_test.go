package peers

import "testing"

// cluster is a group of servers with an elected leader.
type cluster interface {
	// commit commits commands and returns the number that the leader applied. There are events
	// events with each proposals each.
	commit(events, each int) (int, error)
	// entries returns the length of the log.
	entries() int
	// messages returns the number of messages so far.
	messages() int
}

// contender is a Raft implementation.
type contender struct {
	name string
	new  func(size, bytes int) (cluster, error)
}

var (
	ours = contender{"raftarium", newOurs}
	etcd = contender{"etcd", newEtcd}
)

// shape describes how commands arrive.
type shape struct {
	name         string
	events, each int
	commits      int // commits in a turn of the comparison: enough for some hundredths of a second
}

var shapes = []shape{
	{"one at a time", 1, 1, 1 << 14},
	{"64 in flight", 64, 1, 1 << 14},
	{"64 in one message", 1, 64, 1 << 16},
}

// longest is the maximum length of a log before a new cluster replaces the old one. Otherwise a run
// would also measure the memory of an ever-growing log.
const longest = 1 << 16

// runner commits commands and replaces its cluster when necessary.
type runner struct {
	contender contender
	size      int
	bytes     int // the size of a command
	cluster   cluster
}

// renew creates a new cluster if there is none, or if its log is too long.
func (r *runner) renew(tb testing.TB) {
	if r.cluster != nil && r.cluster.entries() < longest {
		return
	}
	var err error
	if r.cluster, err = r.contender.new(r.size, r.bytes); err != nil {
		tb.Fatalf("starting %s with %d servers: %v", r.contender.name, r.size, err)
	}
}

// run commits the commands of a shape once.
func (r *runner) run(tb testing.TB, s shape) {
	got, err := r.cluster.commit(s.events, s.each)
	if err != nil {
		tb.Fatalf("%s with %d servers, %s: committing: %v", r.contender.name, r.size, s.name, err)
	}
	if want := s.events * s.each; got != want {
		tb.Fatalf("%s with %d servers, %s: %d of %d commands were applied, want all", r.contender.name, r.size, s.name, got, want)
	}
}
