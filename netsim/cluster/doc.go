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
//
// # Decisions
//
//   - The observer has no effect on the run. The packages in the folder internal get values or a read-only
//     interface, and have no way back to the world.
//   - A Save is one record of the disk, so a snapshot, the Raft state and the change of the log become
//     durable together.
//   - Entries never change after their creation. So messages, disks and clones share them, and a clone is
//     cheap.
//   - A machine's state has no absolute time and no event number, so that two ways to the same situation
//     have the same hash.
//   - The journal has only the actions of the user. A "when" and the retries of the operator are part of
//     the world's state, so a replay repeats them.
//   - The world, and not the client, sends a request to the server that "via" names. It also writes given
//     logs to the disks. So both work with any machines. With registered sessions, such a client still
//     registers first, at any server and with retries.
//   - Exam answers use proofs and examples, because a search of all states has millions of them after three
//     timeouts. The search for an example tries one further election, for up to 60,000 events. The slow
//     tests in tests/internal/given compare the answers with an exhaustive search of small clusters.
//   - view.go declares the [View], and fillview.go overwrites it from the world, so new state needs a line
//     in both. [World.View] sets the few fields whose source is outside the system and the observer.
//   - For unfinished machines, [Code.Judged] names the properties that count, and [Code.Features] limits
//     the hunt. The tests of the exercises and the seeded bugs do not check that a server reports the last
//     configuration in its log.
//
// # Structure
//
// The World drives the machines. Delivering, stepping, saving and sending call each other, so they are all its
// methods, in these files:
//
//   - world.go: its fields, New, Clone and AppendState
//   - world_events.go: the main loop, which passes each event to its machine
//   - world_servers.go, world_clients.go: starting, stopping and stepping machines, and changes of membership
//   - world_effects.go, world_service.go: the effects of a node and of a service
//   - world_actions.go: actions
//   - world_playback.go: the steps of a recording
//   - world_queries.go: the methods with which callers read a run
//
// Its parts own their state, and have no way back to it. They get at most a system (system.go), which has the
// servers, the clients, the network and the judge, and no method that steps a machine.
//
//   - operator requests and retries changes of membership: operator.go, change*.go
//   - scriptState has the stops, expectations and triggers: scriptstate.go
//   - factReader evaluates their facts: facts.go, goalfacts.go, facttext.go, committedstore.go
//   - requiredProgress tells the judge when the cluster must make progress: progress.go
//   - memoryBudget ends a run that needs too much memory: limit.go
//   - checkpoints and sharedLog make restarts quick: checkpoint.go, sharedlog.go, sharedstart.go
//   - ruleRerun finds the steps in which a switched-off rule matters: rerun.go, switches.go, bug.go, explain.go
//   - observer passes each report to the narrator and to its records: observer.go, tracer.go, records.go,
//     completions.go, retries.go, executions.go, overwritten.go, decisions.go, refusals.go, takeover.go, counts.go
//   - viewFiller copies the system and these records into a View: fillview.go, view.go, viewlog.go, worldref.go
//
// The other files, by subject:
//
//   - the journal and random faults: session.go, plan.go, schedule.go
//   - the implementations: code.go, machinecall.go, culprit.go, playback.go
//   - servers: server.go, serverlist.go, membership.go, lastconfig.go
//   - clients: client.go, clientlist.go, workload.go, pauses.go, via.go
//   - disks: disk.go, disklog.go, saveloop.go, tornwrite.go, given.go
//   - messages: digest.go, bandwidth.go, flood.go
//   - actions: actions.go, and actions_SUBJECT.go for each subject, such as actions_links.go
//   - the narration: note.go, notebook.go, narrated.go, words.go
//   - questions about given logs: answer.go, answer_possible.go, proofs.go
//   - the examples for their answers: example.go, examplesearch.go, tactics.go, demorun.go
package cluster
