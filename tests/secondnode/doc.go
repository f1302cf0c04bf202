// Package secondnode is a second Raft implementation that depends only on package raft. It implements just Figure 2 of
// the paper, the no-op entry from §8, and the conflict hints from the end of §5.3. It shows that the contract, tests
// and checkers don't depend on raftarium's own Raft.
//
// The code prefers simplicity to speed. Each step saves all its changes in one Save, which its messages, applied
// entries and answers wait for. A leader keeps sending each follower everything from nextIndex onwards until it is
// acknowledged. There are no rule switches, pipelining or batching, and no reads that bypass the log: a service that
// requests one gets no answer.
//
//	node.go       server state and event handling; start at Step
//	election.go   leader election, §5.2 and §5.4.1
//	replicate.go  log replication and commitment, §5.3 and §5.4.2
//	inspect.go    copying, comparing and inspecting a server
package secondnode
