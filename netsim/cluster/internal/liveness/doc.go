// Package liveness decides when a cluster must make progress, and how soon. After each change, a [Monitor] reads a
// description of the [Cluster] and passes time limits (bounds) to check.Judge, which does the measuring. Start with
// [Monitor.Update].
//
// Raft makes progress only if messages and writes are much faster than the election timeout (the timing requirement,
// §5.6). Too short a bound accuses correct code, and too long a bound hides a stall, so each bound depends only on the
// links, disks and clocks needed for that kind of progress.
//
// # When progress is required
//
// There must be no random message loss, and the cluster must have one of these:
//
//   - A stable majority (stablemajority.go): healthy, connected servers that meet the timing requirement, and that no
//     other voter can reach. They must elect a leader. Example: S1, S2 and S3 after "partition s1 s2 s3 | s4 s5".
//   - A stable leader (stableleader.go): one that is connected to a majority. No election is needed, so it must commit
//     even if the timing requirement isn't met. Example: the leader after "disk 700ms".
//
// A removed voter still counts as a voter while it might campaign, which is until it learns that its removal is
// committed. It has to relearn that after each restart.
//
// Every fault restarts the bounds that lead to violations. So does each log repair step if an optimisation such as
// fast-backup is missing, because the leader may then need a round trip per entry. The bounds assume the default client
// timeout, and the Judge extends them for a client that backs off for longer.
//
// # The bounds
//
// Bounds that decide a violation must be generous, while those for the verdict Yes must be tight. A delay between the
// two is "not judged".
//
//	bound     limits the time                            if exceeded    derived in
//	commit    until the next commit                      violation      duties.go
//	follower  until a lagging follower takes a step      violation      duties.go
//	client    that a client waits                        violation      promise.go
//	final     of a stall that lasts to the end of a run  violation      monitor.go
//	usual     that a client waits                        rules out Yes  usual.go
//	election  that a majority has no leader              rules out Yes  usual.go
//
// Faults don't restart the last two, but their clocks pause while there is no healthy, connected majority.
//
// Examples use the default settings: five servers, latencies of up to 10 ms, 0.2 ms writes, election timeouts of up to
// 300 ms, and a 150 ms client timeout.
//
// # Allowances for slow code
//
// The Judge gives extra time to code that is correct but slow, such as a client or a candidate that backs off.
// tests/internal/liveness/allowances_test.go lists every allowance, with correct code that needs it and broken code
// that must still get the verdict No. A new allowance needs both.
package liveness
