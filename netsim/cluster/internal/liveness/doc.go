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
// A former voter counts as a voter while it may campaign. It may do so until it knows that its
// removal is committed, and so again after each restart.
//
// Each fault restarts the bounds of a violation. Without a rule of the kind cost, such as fast-backup,
// the leader may need a round trip for each entry of a log that it repairs. Each such step restarts
// the bounds too. The bounds expect a client with the default timeout. The judge adds time for one that
// pauses for longer, and then retries.
//
// # The bounds
//
// The bounds that decide a violation must be generous. Those for the verdict Yes must be tight, and a
// delay between the two is not judged. The file of each bound derives it:
//
//	bound     limits the time                            if exceeded    file
//	commit    until the next commit                      violation      duties.go
//	follower  until a follower that lags takes a step    violation      duties.go
//	client    that a client waits                        violation      promise.go
//	final     of a stall that lasts to the end of a run  violation      monitor.go
//	usual     that a client waits                        rules out Yes  usual.go
//	election  in which a majority has no leader          rules out Yes  usual.go
//
// No fault restarts the bounds for Yes, and time without a healthy, connected majority pauses their count.
//
// The examples in these files have the default settings: five servers, messages of up to 10 ms, writes of
// 0.2 ms, election timeouts of up to 300 ms, and a client that tries another server after 150 ms.
//
// # Allowances for slow code
//
// The judge gives more time to code that is correct but slow, such as a client that pauses before it retries.
// tests/internal/liveness/allowances_test.go lists every such case. Each has correct code that needs it, and
// broken code that must still get the verdict No. A new allowance needs both.
package liveness
