// Package guide leads the user through a scenario's stops: its notes, questions and tasks.
//
// A [Guide] drives the player from stop to stop, hides the events after an open question, and writes the caption. It
// draws nothing. The current stop is derived from the playhead rather than from button presses, so the text is right
// however the user got there.
//
// # Terms
//
//   - A stop is identified by its index in [StopList.Stops].
//   - A future is a branch of the run, and a scenario may have several. When the user acts, the run forks into an
//     unscripted future, which no stop describes.
//   - A stretch is the run between two stops. A built-in lesson divides a long stretch into beats, each with a caption.
//   - A task is a stop at which the user must act, and an attempt is their work on it. In a turn-based task, the user
//     picks moves from a list, and the run plays one turn after each.
//   - A presentation is the mode in which a lecturer uses only Next and Back.
//   - A demonstration shows why the answer to an exam question is right.
//
// # Structure
//
// Each component has its own file, modifies only its own fields, and depends only on those above it in this list. Its
// struct shows which ones.
//
//	StopList    the stops, independent of the playhead
//	Position    where the playhead is among the stops
//	Questions   the user's answers; keeps the player from passing an open question
//	Case        the steps, wrong choices and headings of a case in "Find the bug"
//	Turns       the attempt at a turn-based task, and its effects
//	Tasks       whether a task is solved, and its hints
//	Staging     the scenario's "hide" and "press" lines
//	Picture     which details a lesson draws, as configured in styles.go
//	Captions    the text at the playhead
//	stopPlayer  plays the run up to a stop, tick by tick; in a lesson it follows timetables
//	TurnPlayer  plays the moves in a turn-based task
//	Guide       implements Next, Back and the other commands
//
// Only the last three move the playhead.
//
// # Example
//
// Suppose stop 1 is a question, and stop 2 is a note giving the result. The run is paused at stop 1, and Questions
// won't let the player go further. [Guide.Answer] records the user's choice, which lifts that limit, and makes stop 2
// the Position's destination. On each tick the shell calls [Guide.Advance], and stopPlayer advances the run while Captions
// keeps the question on screen. At stop 2's event, stopPlayer pauses and clears the destination. [Position.Current] now
// finds stop 2 among the stops that the run has passed, so Captions shows it, along with feedback on the answer.
package guide
