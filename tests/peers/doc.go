// Package peers benchmarks raftarium's Raft against etcd-io/raft, the obvious alternative. It's a separate module, so
// that importing raftarium doesn't pull in etcd's dependencies.
//
// Both clusters are driven the same way, in one process with no network, and append each write to an in-memory log.
// Both have pre-vote and check-quorum enabled.
//
// Commands are 16 or 256 bytes long and arrive in one of three patterns: one at a time, 64 in flight (64
// single-proposal events before any message is delivered), or 64 in one message.
//
// From tests/peers:
//
//	go test -v -run TestCost .                   print the table; fail above 0.5 times etcd's cost (0.9 for one message)
//	go test -v -run TestCost . -limit 0.3        use a different limit
//	go test -run '^$' -bench . -count 10 .       produce input for benchstat
//
// The two behave differently with 64 commands in flight. raftarium limits the appends in flight to each follower and
// batches the waiting commands, whereas etcd sends each proposal immediately.
//
// The absolute numbers depend on the machine, but the ratio varies only slightly.
package peers
