// Package hunt searches for runs that violate a property. Start with [Try], which performs one long run and many short
// runs for a seed. [Minimize] then shrinks a failing run to fewer faults, servers and clients, less time and a simpler
// network, while the same property is still violated first. All functions depend only on their arguments, so callers
// can run seeds in parallel.
//
// # Long runs
//
// The seed determines the network, disks, workload and a dense schedule of faults, including sequences aimed at
// particular rules of the algorithm. The usual run ends with a recovery phase, in which a random majority is healed and
// must make progress while the other servers are down, paused or cut off. In every seventh run, faults outside that
// majority are permanent, and every client must still be served.
//
// A long run is generated in full before it starts. Its seed selects a shape (scenario.go). The usual shape (usual.go)
// consists of single faults (faults.go) or scripted sequences (sequences.go, members.go), followed by a recovery
// (ending.go). The other shapes are in lock.go, lasting.go, disks.go and bandwidth.go. Each building block is a
// function that takes dice (a random number stream) and the run's setup, and returns its steps as a timeline.
//
// # Short runs
//
// A short run is generated on the fly by a driver (driver.go), which watches the cluster and reacts to events such as
// elections, for example by resending old messages. The run focuses on one or two subjects (subjects.go), which select
// its settings (settings.go) and moves (moves.go). A move is a few actions involving one server. Any failure is
// returned as an ordinary scenario.
//
// Only the subjects "recovery" and "chunks" check progress. After a membership change, a correct Raft without pre-vote
// can take a long time to elect a leader, so in a run with such a change and no PreVote message, a leaderless stall
// counts only if no election ends it within another 20 s. With leases, a short run never forces a timeout before the
// minimum election timeout, because leases assume that no timer expires earlier.
//
// # Keeping seeds stable
//
// Each kind of fault and each subject has a name and its own random numbers, so a hunt that names them in its [Options]
// keeps the same runs when a later version adds others.
//
// A seed's run depends on the order of the random draws, and the exams rely on particular seeds. Never add, remove or
// reorder a draw in existing code, even if its result is unused. In a long run, only calls that receive the dice can
// draw. Take any new choice from a substream, as [Scenario] does for the lock.
package hunt
