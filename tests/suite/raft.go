package suite

import (
	"cmp"
	"strconv"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// longReordering adds a long delay to two out of three round trips (42% in each direction). Unlike the course, it
// delays requests as well as replies.
var longReordering = script.Reorder{
	Ratio: netsim.Percent(42), Detour: netsim.Range{Min: 200 * time.Millisecond, Max: 2200 * time.Millisecond},
}

// RaftTests returns the Raft-only tests in the course's order: elections, agreement, persistence. Where the course
// passes commands directly to a server, these tests send client requests.
func RaftTests() []Test {
	tests := []Test{
		{Name: "TestInitialElection", What: "initial election", Servers: 3, play: initialElection},
		{Name: "TestReElection", What: "election after network failure", Servers: 3, play: reElection},
		{Name: "TestManyElections", What: "multiple elections", Servers: 7, play: manyElections},

		{Name: "TestBasicAgree", What: "basic agreement", Servers: 3, play: basicAgree},
		{Name: "TestRPCBytes", What: "RPC byte count", Servers: 3, play: rpcBytes},
		{Name: "TestFollowerFailure", What: "test progressive failure of followers", Servers: 3, play: followerFailure},
		{Name: "TestLeaderFailure", What: "test failure of leaders", Servers: 3, Clients: 4, play: leaderFailure},
		{Name: "TestFailAgree", What: "agreement after follower reconnects", Servers: 3, play: failAgree},
		{Name: "TestFailNoAgree", What: "no agreement if too many followers disconnect", Clients: 2, play: failNoAgree},
		{Name: "TestConcurrentStarts", What: "concurrent commands", Servers: 3, Clients: 5, play: concurrentStarts},
		{Name: "TestRejoin", What: "rejoin of partitioned leader", Servers: 3, Clients: 4, play: rejoin},
		{Name: "TestBackup", What: "leader backs up quickly over incorrect follower logs", Clients: 99, play: backup},
		{Name: "TestCount", What: "RPC counts aren't too high", Servers: 3, Clients: 10, play: count},

		{Name: "TestPersist1", What: "basic persistence", Servers: 3, play: persist1},
		{Name: "TestPersist2", What: "more persistence", play: persist2},
		{Name: "TestPersist3", What: "partitioned leader and one follower crash, leader restarts", Servers: 3, play: persist3},
		{Name: "TestFigure8", What: "Figure 8", play: figure8},
		{Name: "TestUnreliableAgree", What: "unreliable agreement", Clients: 5, Unreliable: true, play: unreliableAgree},
		{Name: "TestFigure8Unreliable", What: "Figure 8 (unreliable)", Clients: 5, Unreliable: true, play: figure8Unreliable},
		{Name: "TestReliableChurn", What: "churn", Clients: 3, play: churn},
		{Name: "TestUnreliableChurn", What: "unreliable churn", Clients: 3, Unreliable: true, play: churn},
	}
	prepareRaftTests(tests)
	return tests
}

// RaftSnapshotTests returns the course's Raft-only snapshot tests.
func RaftSnapshotTests() []Test {
	tests := []Test{
		{Name: "TestSnapshotBasic", What: "snapshots basic", play: installSnapshotTest(false, false)},
		{Name: "TestSnapshotInstall", What: "install snapshots (disconnect)", play: installSnapshotTest(true, false)},
		{Name: "TestSnapshotInstallUnreliable", What: "install snapshots (disconnect+unreliable)", Unreliable: true, play: installSnapshotTest(true, false)},
		{Name: "TestSnapshotInstallCrash", What: "install snapshots (crash)", play: installSnapshotTest(false, true)},
		{Name: "TestSnapshotInstallUnCrash", What: "install snapshots (unreliable+crash)", Unreliable: true, play: installSnapshotTest(false, true)},
		{Name: "TestSnapshotAllCrash", What: "crash and restart all servers", play: allCrash},
		{Name: "TestSnapshotInit", What: "snapshot initialization after crash", play: snapshotInit},
	}
	for i := range tests {
		tests[i].Servers, tests[i].Snapshot = 3, raftSnapshotLimit
	}
	prepareRaftTests(tests)
	return tests
}

// prepareRaftTests gives Raft-only tests their users and default settings.
func prepareRaftTests(tests []Test) {
	for i := range tests {
		t := &tests[i]
		t.Clients = cmp.Or(t.Clients, 1)
		t.play = withUsers(t.play)
	}
	applyDefaults(tests)
}

// withUsers wraps play so that it first adds the users, each with its own key.
func withUsers(play func(*run)) func(*run) {
	return func(r *run) {
		users := r.newUsers(r.test.Clients)
		for _, u := range users {
			u.key = strconv.Itoa(u.number)
		}
		play(r)
	}
}
