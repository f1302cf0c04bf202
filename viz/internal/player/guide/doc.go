// Package guide leads the user through the stops of a scenario: its notes, questions and tasks.
//
// The current stop follows from the run at the playhead, not from the buttons that were pressed, so
// every way through time shows the right text. A [Guide] drives the player to the stops, hides the
// events after an open question, and writes the caption. It draws nothing.
//
// # Words
//
//   - A stop is identified by its index in [StopList.Stops], from 0.
//   - A future is a branch of the run. A scenario may have several. An action of the user starts an unscripted future,
//     which no stop describes.
//   - A task is a stop at which the user must act, and an attempt is the user's work on it. In a task in turns, the user
//     chooses one move after another from a list, and the run plays for one turn after each.
//   - A presentation is the mode in which a lecturer has only the keys Next and Back.
//   - A demonstration shows why the answer to an exam question is right.
//
// # Parts
//
// Each part has its own file, changes only its own fields, and uses only parts above it in this list. The struct of a
// part names those that it uses.
//
//	StopList    the stops, wherever the playhead is
//	Position    the playhead among the stops
//	Questions   the user's answers; it limits the player to the first open question
//	Turns       the attempt at a task in turns, and its effects
//	Tasks       whether a task is solved, and its hints
//	Staging     the lines "hide" and "press" of a scenario
//	Picture     the details that a lesson draws or leaves out; course.go has our choices for each lesson
//	Captions    the text at the playhead
//	way         plays the run to a stop, tick by tick
//	TurnPlayer  plays the moves of a task in turns
//	Guide       turns Next, Back and the other commands into calls of the parts
//
// Only the last three move the playhead.
//
// # Example
//
// The run rests at stop 1, a question, and stop 2 is a note with its result. Questions has limited the player to stop 1.
// [Guide.Answer] records the choice, which lifts the limit, and plays to stop 2, which is now the destination of Position.
// In each tick, the shell calls [Guide.Pass], and the way advances the run. Captions keeps the question on the screen
// meanwhile. When the run reaches the event of stop 2, the way pauses it and clears the destination. [Position.Current]
// now finds stop 2 among the stops that the run has passed, and Captions shows it with the reply to the choice.
package guide
