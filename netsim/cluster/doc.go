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
//     in both.
//   - For unfinished machines, [Code.Judged] names the properties that count, and [Code.Features] limits
//     the hunt. The tests of the exercises and the seeded bugs do not check that a server reports the last
//     configuration in its log.
//
// # Files
//
// Start at world.go, system.go, events.go, dispatch.go and session.go. The other files, by subject:
//
//   - the implementations: code.go, machinecall.go
//   - servers: server.go, effects.go, service.go, servicesnapshots.go, status.go
//   - clients: client.go, operations.go, workload.go, pauses.go
//   - disks: disk.go, disklog.go, saving.go, tornwrite.go, given.go
//   - quick restarts: sharedlog.go, sharedstart.go, checkpoint.go
//   - messages: digest.go, bandwidth.go, flood.go, via.go
//   - actions: actions.go, and actions_SUBJECT.go for each subject, such as actions_links.go
//   - random faults: schedule.go, plan.go
//   - membership: membership.go, operator.go, changekinds.go, changerequest.go, changewait.go, lastconfig.go
//   - facts for conditions and tasks: facts.go, facttext.go, committedstore.go, goalfacts.go
//   - the verdict: progress.go, culprit.go; limit.go ends a run that needs too much memory
//   - the observer and its records: observer.go, tracer.go, completions.go, retries.go, output.go, records.go, executions.go,
//     overwritten.go, decisions.go, counts.go, takeover.go, refusals.go
//   - the narration: note.go, notebook.go, narrated.go, words.go
//   - the view: view.go, fillview.go, refresh.go, viewlog.go, worldref.go, glance.go
//   - questions about given logs: answer.go, answer_possible.go, proofs.go
//   - the examples for their answers: example.go, examplesearch.go, tactics.go, demorun.go
//   - rules that are switched off: bug.go, switches.go, rerun.go, explain.go
//   - recordings: playback.go, playback_servers.go, playback_clients.go
package cluster
