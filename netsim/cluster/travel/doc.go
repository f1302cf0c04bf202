// Package travel restores any position in a run and keeps the run's branches, called futures. Start with [Open] and
// [Run].
//
// A future is just a list of steps, from which [cluster.Open] can compute all its events. Everything else is a cache or
// a check. Long computations take an event budget, so that an interface can spread them over several frames.
// An event in which the checkers search for a wrong result counts as several; see check.Judge.Work.
//
// The package uses these terms:
//   - A position ([Moment]) is an event count plus a time.
//   - The playhead is the position that the user sees. A seek moves it.
//   - A future's plan is its steps merged with the random faults.
//   - A cursor is a session that runs forward through a future. The playhead is one cursor. Others work in the
//     background, for example to compute the futures loaded from a file ([Run.Survey]).
//   - A checkpoint is a clone of a session. To go back, a new cursor starts from an earlier checkpoint.
//   - A mark is a short hash of an event, used to verify every replay of it.
//
// If a machine's Clone is wrong or slow, seeks replay from the start instead. A lesson's open question limits all seeks
// ([Run.Limit]), so that a newly added key or view can't skip past it by mistake.
//
// # Components
//
// A [Run] coordinates the following components, each in a file of the same name. Each uses only those listed below it,
// except that several read the playhead's cursor. None refers to the Run.
//
//	playhead         the cursor that the user sees, with its seek and limit
//	eventLog         the notes around the playhead
//	reader           a cursor that recomputes notes and records
//	surveyor         a cursor that computes futures in the background
//	comparer         the cursors for one comparison
//	reviser          derives a future's steps with one action added or removed
//	engine           creates and moves all cursors, and stores the events they compute
//	observer         advances a future's end and calls Options.Observe
//	health           the machines' known defects
//	checkpointStore  all checkpoints, within a memory budget
//	trimmer          chooses which checkpoints to evict
//	tree             the futures, and changes to their structure
//	setup            the inputs that all futures share
//
// Suppose the user goes back from event 9000 to event 7000. [Run.SeekEvent] gives the playhead this target. Its cursor
// is already past it, so the engine restores a new cursor from the checkpoint at event 4096. Each call to [Run.Work]
// then replays some events and checks them against their marks. If the user acts there, the reviser lists the steps for
// a new future, and the tree attaches it at event 7000.
package travel
