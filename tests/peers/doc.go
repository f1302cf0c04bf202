// Package peers compares the cost of raftarium's Raft with that of etcd-io/raft, which users would
// choose otherwise. Both run in the same way, in the same process and on the same machine. The
// package is a separate module, so that importing raftarium does not add its dependencies.
//
// Both clusters run in one process without a network, and append each write to a log in memory.
// Pre-vote and check-quorum are on in both.
//
// Commands have 16 or 256 bytes and arrive in three shapes: one at
// a time, 64 in flight (64 events with one proposal each before any message is delivered), and 64
// in one message.
//
// From tests/peers:
//
//	go test -v -run TestCost .                   the table; fails over 0.5 times etcd's cost, 0.9 in one message
//	go test -v -run TestCost . -limit 0.3        the same with another limit
//	go test -run '^$' -bench . -count 10 .       for benchstat
//
// With 64 commands in flight, the two work differently. raftarium limits the number of appends in
// flight to a follower and combines the waiting commands. etcd sends each proposal immediately.
//
// The figures depend on the machine. The ratio depends on it only slightly.
package peers
