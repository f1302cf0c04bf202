// Package travel restores any instant of a run and keeps its branches, called futures.
//
// A future is a list of steps: [cluster.Open] with this list computes it. All other data is a
// cache or a check. Checkpoints shorten the way to an instant, and a mark for each event shows
// whether a replay is exact. Long computations take a budget of events, so that an interface
// can spread them over its frames.
//
// The code uses these terms:
//   - The playhead is the instant that the user sees. A seek moves it to another instant.
//   - The plan of a future is its list of steps, merged with the random faults.
//   - A cursor is a session that runs forward through a future. The playhead is one cursor. Others work
//     in the background, for example to compute the futures of a file ([Run.Survey]).
//   - A checkpoint is a clone of a session. To go back, a new cursor starts from an earlier checkpoint.
//   - A mark is a short hash of an event, with which each replay of the event is compared.
//
// If a machine clones itself wrongly or slowly, a seek replays from the start. An open question of a lesson
// is a limit of all seeks ([Run.Limit]), so that a new key or view cannot pass it by mistake.
//
// # Parts
//
// A [Run] coordinates these parts. Each has a file of its name, and uses only parts that are listed below it,
// except that several read the playhead's cursor. None refers to the Run.
//
//	playhead         the cursor that the user sees, with its seek and its limit
//	feed             the notes around the playhead, for the event log
//	reader           a cursor that recomputes notes and records
//	surveyor         a cursor that computes futures in the background
//	comparer         the cursors of one comparison
//	reviser          the steps of a future with one action more or less
//	engine           creates and moves all cursors, and stores the events that they compute
//	observer         moves the end of a future, and tells Options.Observe
//	health           the known defects of the machines
//	checkpointStore  all checkpoints, within a budget of memory
//	trimmer          chooses the checkpoints to drop
//	tree             the list of futures, and the changes of its shape
//	setup            the inputs that all futures share
//
// For example, the user goes back from event 9000 to event 7000. [Run.SeekEvent] gives the playhead this
// target. Its cursor has passed it, so the engine restores a new one from the checkpoint at event 4096.
// Each call of [Run.Work] then lets the engine replay some events, and compare them with their marks.
// If the user acts there, the reviser lists the steps of a new future, and the tree attaches it at event 7000.
package travel
