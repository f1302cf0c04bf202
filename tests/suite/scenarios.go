package suite

import "raftarium/netsim/cluster"

// These functions let other Raft implementations run the Raft-only scenarios in their own tests. Each runs one scenario
// with the given code and seed, and reports to t like [Test.Judge].

// InitialElection checks that a leader is elected, and stays leader as long as nothing fails (section 5.2).
func InitialElection(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestInitialElection", code, seed)
}

// ReElection checks that a disconnected leader is replaced, and does no harm when it returns
// (section 5.2).
func ReElection(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestReElection", code, seed)
}

// ManyElections repeatedly disconnects up to three of seven servers, and checks that the rest have a leader (section
// 5.2).
func ManyElections(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestManyElections", code, seed)
}

// BasicAgree checks that all servers apply the commands, in order (section 5.3).
func BasicAgree(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestBasicAgree", code, seed)
}

// RPCBytes checks that each command is sent roughly once to each follower, by limiting the total bytes (section 5.3).
func RPCBytes(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestRPCBytes", code, seed)
}

// FollowerFailure checks that two of three servers make progress, but one alone doesn't (section 5.3).
func FollowerFailure(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestFollowerFailure", code, seed)
}

// LeaderFailure checks that two of three servers make progress after losing their leader, but one alone doesn't
// (section 5.3).
func LeaderFailure(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestLeaderFailure", code, seed)
}

// FailAgree checks that a follower gets the missing entries when it returns (section 5.3).
func FailAgree(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestFailAgree", code, seed)
}

// FailNoAgree checks that two of five servers commit nothing, and that progress resumes when the others return (section
// 5.3).
func FailNoAgree(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestFailNoAgree", code, seed)
}

// ConcurrentStarts checks that concurrent commands get different indices (section 5.3).
func ConcurrentStarts(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestConcurrentStarts", code, seed)
}

// Rejoin checks that returning leaders discard their uncommitted entries (section 5.3).
func Rejoin(t T, code cluster.Code, seed uint64) { t.Helper(); runNamed(t, "TestRejoin", code, seed) }

// Backup checks that logs which differ in about fifty entries are repaired quickly (end of section 5.3).
func Backup(t T, code cluster.Code, seed uint64) { t.Helper(); runNamed(t, "TestBackup", code, seed) }

// Count checks that elections, agreement and idle periods need few messages (sections 5.2, 5.3).
func Count(t T, code cluster.Code, seed uint64) { t.Helper(); runNamed(t, "TestCount", code, seed) }

// Persist1 checks that state survives restarting one server or all of them (Figure 2).
func Persist1(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestPersist1", code, seed)
}

// Persist2 checks majorities that alternate and share only one server, with restarts in between
// (Figure 2).
func Persist2(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestPersist2", code, seed)
}

// Persist3 crashes the leader and a follower, then restarts the leader alongside a server that missed their latest
// entries (Figure 2).
func Persist3(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestPersist3", code, seed)
}

// Figure8 crashes leaders repeatedly, mostly before their entries are committed (section 5.4.2).
func Figure8(t T, code cluster.Code, seed uint64) { t.Helper(); runNamed(t, "TestFigure8", code, seed) }

// UnreliableAgree checks concurrent writes over a network that loses and delays messages (section
// 5.3).
func UnreliableAgree(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestUnreliableAgree", code, seed)
}

// Figure8Unreliable disconnects leaders repeatedly, and delays messages by seconds (section 5.4.2).
func Figure8Unreliable(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestFigure8Unreliable", code, seed)
}

// ReliableChurn disconnects and crashes servers repeatedly (section 5.4).
func ReliableChurn(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestReliableChurn", code, seed)
}

// UnreliableChurn is ReliableChurn over a network that loses and delays messages (section 5.4).
func UnreliableChurn(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestUnreliableChurn", code, seed)
}

// SnapshotBasic checks that servers take snapshots and that logs stay short (section 7).
func SnapshotBasic(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotBasic", code, seed)
}

// SnapshotInstall checks that disconnected servers catch up from a snapshot (section 7).
func SnapshotInstall(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotInstall", code, seed)
}

// SnapshotInstallUnreliable is SnapshotInstall over a network that loses and delays messages
// (section 7).
func SnapshotInstallUnreliable(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotInstallUnreliable", code, seed)
}

// SnapshotInstallCrash checks that crashed servers catch up from a snapshot (section 7).
func SnapshotInstallCrash(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotInstallCrash", code, seed)
}

// SnapshotInstallUnCrash is SnapshotInstallCrash over a network that loses and delays messages
// (section 7).
func SnapshotInstallUnCrash(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotInstallUnCrash", code, seed)
}

// SnapshotAllCrash checks that all servers restart from their snapshots and logs (section 7).
func SnapshotAllCrash(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotAllCrash", code, seed)
}

// SnapshotInit checks two successive restarts of all servers (section 7).
func SnapshotInit(t T, code cluster.Code, seed uint64) {
	t.Helper()
	runNamed(t, "TestSnapshotInit", code, seed)
}
