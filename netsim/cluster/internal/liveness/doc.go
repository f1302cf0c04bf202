// Package liveness decides when a cluster must make progress, and how soon. A [Monitor] reads a
// description of the cluster after each change, and gives the resulting bounds to the judge in
// package check, which measures the waits.
//
// Raft makes progress only if messages and writes are much quicker than the election timeout (the
// timing requirement, §5.6). A bound that is too short accuses correct code, and one that is too
// long hides a stall. So each bound depends only on the links, disks and clocks that the cluster
// needs for this kind of progress.
//
// # When progress is required
//
// No messages may be lost at random, and the cluster must have one of these:
//
//   - A stable majority (stablemajority.go): its servers are healthy and connected, no other voter
//     can reach them, and they meet the timing requirement. It must elect a leader. Example: S1, S2
//     and S3 after "partition s1 s2 s3 | s4 s5".
//   - A stable leader (stableleader.go): it is linked to a majority. It needs no election, so it must
//     commit even if the timing requirement does not hold. Example: the leader after "disk 700ms".
//
// Each fault restarts the bounds of a violation.
//
// # The bounds
//
// The examples have the default settings: five servers, messages of up to 10 ms, writes of 0.2 ms,
// election timeouts of up to 300 ms, and a client that tries another server after 150 ms.
//
// The commit bound (duties.go) limits the time until the next commit, and until the end of joint
// consensus. It is the longest of [Bound], four election timeouts, four heartbeat intervals, and the
// time in which a client finds the leader and the leader replicates an entry. It is 2 s by default,
// and 3.7 s if each write takes 700 ms. Without a leader, it starts later if votes split often.
//
// The follower bound (duties.go) limits the time until the next step of a follower that is behind.
// It uses this follower's link and disk. After "disk s3 1s", S3 gets 5.2 s, and the others keep 2 s.
//
// The client bound (access.go) limits the wait of each client. It allows ten election timeouts (3 s),
// three requests to each server (2.25 s), and twelve round trips with their writes (0.25 s), which
// is 5.5 s. If a server outside the majority has a slow disk, it may be a leader whose writes hang.
// The bound then grows by the 13 election timeouts of a takeover, to 9.4 s. While the cluster keeps
// its leader or keeps committing, 2 s replace the ten election timeouts, which gives 4.5 s.
//
// The usual bound (usual.go) is the longest wait of a client that still allows the verdict Yes. The
// bounds above decide violations, so they must be generous. This one must be tight, and a wait between
// the two is not judged. It is 4.5 s, and grows by about four times each delay of the quickest
// majority that the client reaches, while this majority has a leader or can elect one. No fault
// restarts it, and no fault outside this majority extends it. Only while the leader's writes hang, up
// to 13 election timeouts (3.9 s) of a wait do not count.
//
// The final bound (ending.go) applies to a stall that lasts to the end of the run, even without the
// timing requirement. With "latency 200ms", no election succeeds, and a run of 2 s or more ends with
// a violation that suggests longer timeouts.
package liveness
