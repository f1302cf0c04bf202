package catalog

import "raftarium/netsim/cluster/check"

// entries is sorted from easiest to hardest.
var entries = []Entry{
	{"anchovy", "one-vote-per-term", check.ElectionSafety,
		`The dashboard showed two leaders in the same term for some time. Both sent heartbeats,
and followers kept switching between them. No server had crashed, and the clocks were
correct. We found only an ordinary election just before.`},
	{"barbel", "answer-after-commit", check.AckDurable,
		`A customer has a receipt for an order that we do not have. Our client log shows that the
write returned OK. The leader changed a moment later, and no server has had the order
since. Support says that this happens occasionally, always during a failover.`},
	{"bream", "session-table", check.ExactlyOnce,
		`A customer was charged twice. The network was losing packets, and our client library
correctly retried the request. Both attempts returned OK. The ledger has the same amount
twice in a row.`},
	{"carp", "majority-to-win", check.ElectionSafety,
		`We take servers down in pairs for maintenance, and expect the others to wait. Instead,
each half of the cluster elected a leader in the same term.`},
	{"char", "reads-through-log", check.Linearizability,
		`The web shop showed an old price. One client read the old value after the update had
been acknowledged. Later reads return the new price.`},
	{"chub", "truncate-only-on-conflict", check.AckDurable,
		`A follower acknowledged some entries, and a few milliseconds later they were missing
from its log. It had not crashed. The network team reports reordered packets that night,
but cannot explain the data loss.`},
	{"cod", "retry-election", check.Progress,
		`After we lost a leader, the service was unavailable until we restarted it. A majority of
the servers was up and connected the whole time. There seems to have been an election
without a winner, and no activity after it.`},
	{"dace", "save-before-send", check.AckDurable,
		`After a power failure, a server restarted without some state that it had acknowledged.
Other servers had received its message and relied on it, but the state is not on its
disk. The disk is slow, but has always been reliable.`},
	{"eel", "append-consistency-check", check.LogMatching,
		`We compare the logs of our servers every night. Tonight two logs have the same entry,
with the same index and term, but different entries before it. The follower had been
unreachable for a while, and then accepted all entries that it received.`},
	{"flounder", "election-restriction", check.LeaderCompleteness,
		`A server returned after a few minutes offline, and soon became leader. Some committed
entries are missing from its log. It continues to lead, and no server has rejected it.`},
	{"goby", "persistent-vote", check.AckDurable,
		`Servers in a rack with unreliable power restart often. One of them granted its vote to a
candidate, but we found no record of that on its disk. We do not know how it would vote
after a restart.`},
	{"grayling", "truncate-on-conflict", check.LogMatching,
		`A former leader was cut off with a few writes that no other server had. It reconnected
minutes ago, and the new leader reports no problem with it. But its log differs from the
others: it still contains the old writes.`},
	{"gurnard", "check-applied-entry", check.AckDurable,
		`A client received OK for a write that no server has. The leader changed at that time.
The log has another client's write at the index where we expected this one.`},
	{"hake", "votes-count-for-their-term", check.ElectionSafety,
		`One server started several elections until it won. We counted its votes in the term that
it claims to lead, and they are not a majority. Another server won that term with a real
majority.`},
	{"halibut", "dedup-at-apply", check.ExactlyOnce,
		`Our detection of duplicate requests passes all our tests. But in production, an Append
took effect twice. The client had sent the request to one server and the retry to
another.`},
	{"herring", "leader-counts-own-disk", check.AckDurable,
		`The leader has our slowest disk. It reported entries as committed while its own write
was still in progress, and then lost power. One more server is unavailable, and those
entries are on too few disks.`},
	{"ide", "refuse-stale-appends", check.AckDurable,
		`A leader had been replaced, but did not know it yet. It sent a few entries to its
followers, and one accepted them. That follower lost entries that it had just
acknowledged to the new leader.`},
	{"ling", "step-down-on-higher-term", check.ElectionSafety,
		`The old leader was unreachable for a while, and has reconnected. The dashboard shows it
as the leader of the latest term. It also shows another server as the leader of that
term.`},
	{"loach", "majority-to-commit", check.AckDurable,
		`We expected four servers to be safer than three. But an acknowledged write was on only
two of them, both in the same rack. When that rack lost power, the other servers had no
record of the write.`},
	{"mackerel", "one-sequence-number", check.ExactlyOnce,
		`A customer's counter is too high by one. We checked the servers' session table several
times, and it would have detected a duplicate. The servers report no duplicate: they saw
two operations.`},
	{"minnow", "current-term-commit", check.LeaderCompleteness,
		`An entry was on a majority of the servers, and was reported as committed. Two elections
later, the new leader did not have it, and it was overwritten on all servers. The vendor
says that all votes were correct.`},
	{"mullet", "persistent-log", check.AckDurable,
		`Every server restarts without data, and then catches up from the others. We thought that
this was normal, until we restarted two servers at once.`},
	{"perch", "commit-up-to-last-new-entry", check.StateMachineSafety,
		`Two servers applied different commands at the same index. The faulty one had been cut
off for a while, with some entries that no other server had accepted. It applied them as
soon as it reconnected to the leader.`},
	{"pike", "compare-last-terms", check.LeaderCompleteness,
		`A server with a very long, mostly uncommitted log won an election against servers that
had all committed writes. Those writes are now lost. The voters do check logs: we have
seen them reject other candidates.`},
	{"plaice", "keep-vote-within-term", check.ElectionSafety,
		`We had two leaders in one term, and one server had voted for both. That server does
record its votes: it rejected a third candidate in another term. Between the two votes,
it received an ordinary message from a leader.`},
	{"roach", "stale-appends-keep-timer", check.Progress,
		`An old leader can send messages but cannot receive any, and the whole cluster is
stalled. The other servers know that it is outdated, and reject its messages. But none
of them starts an election.`},
	{"ruffe", "reset-timer-only-on-grant", check.Progress,
		`One server keeps requesting votes, and gets none because its log is behind. Any of the
other servers could win, but none starts an election. There is no leader for seconds,
and clients wait.`},
	{"salmon", "sessions-in-snapshot", check.ExactlyOnce,
		`A client's retry took effect a second time on some servers, while all others detected
the duplicate. The affected servers had been initialized from a copy, or restarted after
a log cleanup.`},
	{"sardine", "match-only-what-was-sent", check.LeaderTruth,
		`The leader's statistics show that a follower has all entries. The follower lacks the
latest ones, and never acknowledged them. Its reply was for a request sent before those
entries existed.`},
	{"smelt", "leader-noop", check.Progress,
		`A majority follows the new leader, and the network is healthy. A write from before the
election is on all servers, but stays uncommitted until a client sends a new write.`},
	{"sole", "ignore-stale-replies", check.LeaderTruth,
		`After a short absence, a server became leader for the second time. Its status shows that
a follower has certain entries, but the follower replaced them long ago. One packet had
been in flight for an unusually long time.`},
	{"sprat", "persistent-term", check.AckDurable,
		`A server took part in an election and restarted. It then treated a term as new, although
it had already replied in that term. Its disk has no record of the term.`},
	{"tench", "confirm-before-read", check.Linearizability,
		`Our leader answers reads without a log entry. While it was cut off from the other
servers, it returned a stale value. The others had already acknowledged a newer write.`},
	{"trout", "retry-elsewhere", check.Progress,
		`One application server hangs after a failover, while the others work. It still sends
requests. The cluster has a leader, which commits every request that it receives.`},
	{"tuna", "snapshot-keeps-later-entries", check.AckDurable,
		`A follower was slightly behind, and received a snapshot. After installing it, the
follower lacked entries that it had already acknowledged. They came after the end of the
snapshot, and no request had told it to remove them.`},
	{"turbot", "compacted-prefix-matches", check.AckDurable,
		`Just after a follower compacted its log, it received a delayed message from the leader,
with entries that it had already seen. We expected no change. Instead, its log became
shorter, and acknowledged entries were lost.`},
	{"vendace", "send-snapshot", check.Progress,
		`While a server was offline, the others cleaned up their logs. It is online again and
replies to every request, but never catches up. When another server went down, the
service stalled although a majority was up.`},
	{"wrasse", "snapshot-with-state", check.StateMachineSafety,
		`A server lost power during a log cleanup. After the restart, its state and its log were
inconsistent. At one index, its state machine diverged from those of the other servers.`},
	{"zander", "wait-for-read-index", check.Linearizability,
		`Our reads bypass the log. The trace shows that the leader confirms its leadership for
each read, and it really is the leader. But one client read an old value after another
client's update had been acknowledged. No server was cut off.`},
	{"zingel", "chunks-in-order", check.StateMachineSafety,
		`A server received a large state in several parts, and now has a state that no server
ever had. Its beginning and its end are from different days. The link to this server is
known to delay and duplicate some packets.`},
}
