// Package hunt searches for runs that violate a property. A seed determines the network, the
// disks, the workload and a dense schedule of faults. Some sequences of faults target one rule
// of the algorithm. Each run ends with a recovery phase: a random majority is healed and must
// make progress, while the other servers are down, paused or cut off. In every seventh run, all
// faults outside that majority last forever, and each client must be served.
//
// [Try] adds short runs to this long one. Each has one or two subjects, with a few kinds of moves. A
// driver makes them, watches the cluster, and resends old messages at moments such as an election. Some
// of these runs also require a majority to recover. A finding of the driver is an ordinary scenario.
//
// Each kind of fault and each subject has a name and its own random numbers. So a hunt that names them
// in its [Options] keeps its runs when a later version adds others.
//
// So there are two ways to make a run, each with its own files:
//   - A long run is drawn in full before it starts. Its seed selects a shape (scenario.go). The usual one
//     (usual.go) consists of single faults (faults.go) or planned sequences of them (sequences.go,
//     members.go), and a recovery (ending.go). The others are in lock.go, lasting.go, disks.go and bandwidth.go.
//     Each piece is a function that takes dice and the run's setup, and returns its steps as a timeline.
//   - A short run is made while it runs, by a driver (driver.go). Its subject (subjects.go) selects the
//     settings (settings.go) and the moves (moves.go), which are a few actions around one server.
//
// The order of the random draws decides the run of a seed, and the exams rely on certain seeds. So do not
// add, remove or reorder a draw in existing code, even one whose result is unused. In a long run, only a
// call that is given the dice can draw. A new choice takes its numbers from a substream, as the lock does
// in [Scenario].
//
// [Minimize] reduces a failing run to fewer faults, servers and clients, less time and a simpler
// network. The same property must still be violated first.
//
// All functions depend only on their arguments, so callers can run seeds in parallel.
//
// Of the short runs, only those of the subjects recovery and chunks judge progress. After a change of
// membership, a correct Raft without pre-vote can need a long time to elect a leader. So if a run has such
// a change and no PreVote message, a stall without a leader counts only if no election ends it within
// another 20 s. With leases, a short run never forces a timeout before the minimum election timeout,
// because a lease assumes that no timer expires earlier.
package hunt
