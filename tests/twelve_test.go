package tests

import (
	"testing"

	"raftarium/tests/suite"
)

// The twelve tests of the key-value service. This command runs only them:
//
//	go test -v ./tests -twelve
//
// It runs each test on two seeds. These scenarios miss rare timings, such as Figure 8 of the paper, so follow them with
// `go run ./cmd/raftarium hunt`.
//
// Their scenarios are in suite/play.go. A cluster has five servers, unless the test states a number.
// Change a number or a fault here, and the test runs your scenario. Only the slow run, which CI
// uses, insists on the original ones.

// One client appends to a key and reads it, without faults.
func TestBasic(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 1}))
}

// Five clients work concurrently, each on its own key.
func TestConcurrent(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5}))
}

// The network delays, reorders and loses messages, so clients retry.
func TestUnreliable(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5, Unreliable: true}))
}

// Five clients append to the same key over an unreliable network.
func TestUnreliableOneKey(t *testing.T) {
	twelve(t, suite.OneKey(suite.Test{Servers: 3, Clients: 5, Unreliable: true}))
}

// The majority makes progress. Operations in the minority complete only after the heal.
func TestOnePartition(t *testing.T) {
	twelve(t, suite.OnePartition(suite.Test{}))
}

// The servers split into two random groups about once a second, while one client works.
func TestManyPartitionsOneClient(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 1, Partitions: true}))
}

// The servers split repeatedly while five clients work.
func TestManyPartitionsManyClients(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5, Partitions: true}))
}

// All servers crash and restart after each round. One client's Appends must survive.
func TestPersistOneClient(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 1, Crash: true}))
}

// All servers crash and restart after each round of five clients.
func TestPersistConcurrent(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5, Crash: true}))
}

// All servers crash and restart, and the network is unreliable.
func TestPersistConcurrentUnreliable(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5, Crash: true, Unreliable: true}))
}

// The servers split repeatedly during each round, and all crash and restart after it.
func TestPersistPartition(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5, Crash: true, Partitions: true}))
}

// All faults occur together: partitions, crashes and an unreliable network.
func TestPersistPartitionUnreliable(t *testing.T) {
	twelve(t, suite.Generic(suite.Test{Clients: 5, Crash: true, Partitions: true, Unreliable: true}))
}
