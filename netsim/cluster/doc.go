// Package cluster runs servers and clients on a simulated network. A server is a Raft node with
// the key-value service on top. The package carries out their effects and the actions of users
// and scenarios. It reports each event to the judge and to the observer.
//
// A [World] is a pure function of its configuration, its seed and its actions, and can be cloned
// between any two events. A [Session] adds the journal: each action with its position among the
// events. The journal reproduces the run exactly.
//
// The package depends on the contracts in raft and kv, not on their algorithms. A [Code]
// supplies the implementations.
package cluster
