// Package article describes a lesson for its page in the manual. It has only data, so that the manual
// needs neither the simulation nor the graphics.
package article

// Stop is a note, a question or a task. An article has all stops of a lesson, in their order.
type Stop struct {
	Text      string
	Direction string   // of the text: "ltr" or "rtl"
	Choices   []Choice // of a question
	Task      *Task
	// Rewinds reports that the stop is the first one of a further future.
	Rewinds bool
	// Failed reports that an expectation fails, so the text may not match the picture.
	Failed bool
	// Figure is nil unless the Selection asks for it.
	Figure *Figure
}

// Selection names the stops that get a figure. The zero value names none.
type Selection struct {
	// All names each stop, unless its figure would repeat the previous one. Step names one stop, from 1.
	All  bool
	Step int
	// Last is the last stop of which the page has a figure, or 0 for the end. All figures leave room for the
	// servers up to it.
	Last int
	// View is zero for the parts with which the scenario opens.
	View View
}

// View has the parts that a figure shows.
type View struct {
	Cluster bool // the servers, the clients and the messages
	Logs    bool
	Service bool // the values and the session table
}

// Choice is an answer to a question, with its explanation.
type Choice struct {
	Text, Reply string
	Right       bool
}

// Task has the details of a task in turns. It is zero for another task.
type Task struct {
	Flaw, Rule      string // of a puzzle: the fault, and the rule of real Raft
	Moves, Solution []string
}

// Figure is the picture of a stop, for a laptop and for a phone.
type Figure struct {
	Description  string // for screen readers
	Wide, Narrow Image
}

// Image has an svg element for each theme.
type Image struct{ Light, Dark string }
