// Package script defines the language of actions and scenarios. The interface, scenario files,
// the command line and tests all use the same [Action], which has one line as its text.
//
// A scenario file has header lines ([Config]), followed by actions with their times. Parsing
// never panics. Each [Error] names the line, the column, the input found and the valid input.
//
// A user can go back in a run and act differently. Each such branch is called a future, and together they
// form a tree.
//
// The copies of a "resend" arrive within the link's latency. Loss, bandwidth and a present cut do not
// affect them, but a new cut drops them.
//
// A "when" tests its fact at once, and then after every event. Its action is the next event, and lines that
// trigger together act in their order. "when violation" does not see a violation that appears only in the
// final verdict. A violation that "expect violation" finds does not change the exit status of a run. A
// later one changes it only if its status is a lower number.
package script

// The parser accepts one spelling of each line, the standard form, which is also the one that String prints. If a
// line fails, package spelling rewrites it, and the parser tries once more:
//
//	"Cut S1, S2"   readAction fails at "S1,"
//	"cut s1 s2"    readAction looks up the verb, calls its readCut, and checks the result
//
// Package lex splits a line into tokens. A scanner hands them out and keeps the first mistake, and arguments
// converts them to values such as durations. These two have all the state of the parser. The grammar is in plain
// functions named read..., each beside the type that it returns.
//
// The files are grouped by their names:
//
//	action.go, verbs.go      the interfaces of an action, and the table of verbs
//	actions_*.go             the actions by subject, each with its syntax, its check and its help
//	facts*.go                the conditions of "expect", "when" and "goal"
//	config.go, settings.go   the header lines, which flags can also set
//	parse.go                 reading one line, with scanner.go, arguments.go and values.go
//	file*.go                 reading a whole file; start at file.go
//	scenario.go              checking and writing the result
//	given*.go                the logs at the start of a run, and whether Raft can produce them
