// Package cluster runs servers and clients on a simulated network. A server is a Raft node with the key-value service
// on top. The package delivers events to these machines, carries out their effects, and performs the actions of users
// and scenarios. It reports each event to the checkers ([check.Judge]) and to the observer, which keeps the trace and
// the narration.
//
// A [World] is a pure function of its configuration, seed and actions, and can be cloned between any two events. A
// [Session] adds the journal, which lists each action with its position among the events and so reproduces the run
// exactly. Start with [Open], drive the run with [Session.Advance] and [Session.Do], and read its state with
// [World.View].
//
// The package depends on the contracts in raft and kv, not on their algorithms. A [Code] supplies the implementations.
//
// # Decisions
//
//   - The observer never affects the run. The packages under internal receive values or a read-only interface, so they
//     can't change the world.
//   - A Save is a single disk record, so the snapshot, Raft state and log change in it become durable together.
//   - Entries are immutable. Messages, disks and clones share them, which makes cloning cheap.
//   - A machine's state contains no absolute times or event numbers, so two paths to the same situation give the same
//     hash.
//   - The journal records only actions from outside the world. Pending "when" triggers and the operator's retries are
//     part of the world's state, so a replay repeats them.
//   - The world, rather than the client, routes a request to the server named by "via". It also writes a scenario's
//     given logs to the disks, so both features work with any machines. With registered sessions, a client using "via"
//     still registers first, at any server and with retries.
//   - Exam answers rely on proofs and examples, because an exhaustive search reaches millions of states after three
//     timeouts. The search for an example tries one more election, for up to 60,000 events. The slow tests in
//     tests/internal/given compare the answers with an exhaustive search of small clusters.
//   - view.go declares [View] and fillview.go fills it in, so new state needs a line in both. [World.View] sets the few
//     fields that come from neither the system nor the observer.
//   - For unfinished machines, [Code.Judged] selects the properties to check and [Code.Features] limits the hunt. Tests
//     of exercises and seeded bugs don't check that a server reports the last configuration in its log.
//
// # Structure
//
// World drives the machines. Delivering, stepping, saving and sending call each other, so they are all World methods,
// in these files:
//
//   - world.go: the fields, newWorld, Clone and AppendState
//   - world_events.go: the main loop, which passes each event to its machine
//   - world_servers.go, world_clients.go: starting, stopping and stepping machines, and membership changes
//   - world_effects.go, world_service.go: node and service effects
//   - world_actions.go: actions
//   - world_playback.go: playing back a recording
//   - world_queries.go: methods for inspecting a run
//
// World's components own their state and hold no reference to the World. At most they receive a system (system.go),
// which holds the servers, clients, network and checkers but has no method that steps a machine.
//
//   - operator requests and retries membership changes: operator.go, change*.go
//   - scriptState holds the stops, expectations and triggers: scriptstate.go
//   - factReader evaluates their facts: facts.go, goalfacts.go, facttext.go, committedstore.go
//   - requiredProgress tells the checkers when the cluster must make progress: progress.go
//   - memoryBudget ends a run that needs too much memory: limit.go
//   - checkpoints and sharedLog speed up restarts: checkpoint.go, sharedlog.go, sharedstart.go
//   - ruleRerun finds the steps in which a disabled rule matters: rerun.go, switches.go, bug.go, explain.go
//   - observer passes each report to the narrator and to its own records: observer.go, tracer.go, records.go,
//     completions.go, retries.go, executions.go, overwritten.go, decisions.go, refusals.go, takeover.go, counts.go
//   - viewFiller copies the system and those records into a View: fillview.go, view.go, viewlog.go, worldref.go
//
// The other files, by subject:
//
//   - the journal and random faults: session.go, plan.go, schedule.go
//   - implementations: code.go, machinecall.go, panicstack.go, playback.go
//   - servers: server.go, serverlist.go, membership.go, lastconfig.go
//   - clients: client.go, clientlist.go, workload.go, pauses.go, via.go
//   - disks: disk.go, disklog.go, saveloop.go, tornwrite.go, given.go
//   - messages: digest.go, bandwidth.go, flood.go
//   - actions: actions.go, and one actions_SUBJECT.go per subject, such as actions_links.go
//   - narration: note.go, notebook.go, narrated.go
//   - questions about given logs: answer.go, answer_possible.go, proofs.go
//   - examples for the answers: example.go, examplesearch.go, tactics.go, demorun.go
package cluster
