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
// its leader or keeps committing, 2 s replace the ten election timeouts, which gives 4.5 s. The reply
// "expired" does not end a wait. A client has this bound only while all of these conditions hold:
//
//   - It reaches the present leader, or else a healthy majority and every other server that could
//     become leader. Servers do not forward requests.
//   - If it must wait for an election, no other server can disturb the majority. Either they are cut
//     off, or pre-vote, leader-stickiness and check-quorum are on.
//   - Other clients cannot starve it. The setting "sessions" is unset or at least the number of
//     clients, and the setting "uncommitted" is unset.
//
// The final bound (ending.go) applies to a stall that lasts to the end of the run, even without the
// timing requirement. With "latency 200ms", no election succeeds, and a run of 2 s or more ends with
// a violation that suggests longer timeouts.
//
// # The bounds for Yes
//
// The bounds above decide violations, so they must be generous. Those for the verdict Yes must be
// tight, and a delay between the two is not judged. No fault restarts them, and time without a healthy,
// connected majority pauses their count.
//
// The usual bound (usual.go) limits the wait of a client. It is 4.5 s: 2 s for timers (or four election
// timeouts, if that is more), 2.25 s to find the leader, and 0.25 s for messages and writes. Only the
// quickest majority that the client reaches can extend the last part:
//
//   - While the client reaches a leader that is as quick as this majority, the part covers two
//     requests: one to register a session, and the operation. That is four times the sum of the client's
//     latency, the servers' latency and the time of a write. So writes of 1 s give a bound of 8.4 s.
//     Without a rule of the kind cost, each other operation adds a commit.
//   - Without such a leader, the part is 14 times the majority's slowest message or write, which
//     includes an election. A majority that is too slow for an election gets no extra time.
//
// While the leader's writes hang and a quicker majority exists, up to 13 election timeouts (3.9 s) of a
// wait do not count. While the client has no client bound, for example because messages are lost, 2 s of
// continuous waiting beside a majority rule out Yes, whatever the links and disks.
//
// Example: in tests/internal/liveness/testdata/bounds/outage-beside-a-slow-disk.txt, a leader with a hanging
// disk blocks three healthy servers for 44 s. The fifth server has a slow disk and could become leader,
// so it extends the client bound, and there is no violation. It does not extend the usual bound, because
// the three are a majority without it. So the run is not judged.
//
// The election bound (usual.go) limits the time in which a healthy, connected majority has no leader,
// even if no client waits. It is ten election timeouts (3 s), and at least [Bound].
//
// At the end of a run, a client that has waited for 2 s rules out Yes, and so does a connected follower
// that is over 2 s behind. A follower whose own link or disk is slower than the majority's may be further
// behind, by the time that these need. A transfer of leadership that does not end rules out Yes too, and
// so does a change of membership that is given up.
//
// # Allowances for slow code
//
// tests/internal/liveness/allowances_test.go lists every case in which the checkers give more time. Each
// has correct code that needs it, and broken code that must still get the verdict No.
//
//   - Silence: the pause of a client postpones the verdict, as docs/limits.md describes. No silence excuses
//     a leader that does not commit the entries in its log.
//   - Retry: if a silence of over 187 ms ends with a retry, the bounds of that operation grow by three
//     times its longest silence for each server.
//   - Backlog: a client may wait while the entries before its request are committed, and twice if it must
//     first register a session.
//   - Repair: commits may wait while a follower that they need takes steps. At most four leaders in a row
//     get this time. The count starts again after a fault, and when a removed server starts an election.
//
// A client that lists any rule gets neither silence nor retry. A Raft that has rules for optimisations, and
// has them all on, does not get backlog. It gets repair only where elections are slow or can be disturbed.
package liveness
