// Package script defines the language of actions and scenarios. The interface, scenario files, the command line and
// tests all use the same [Action] values, each of which is written as one line of text.
//
// A scenario file consists of header lines ([Config]) followed by timed actions ([Step]). [Parse] reads a file into a
// [Scenario], and [ParseAction] reads a single action. Parsing never panics. Each [Error] gives the line and column,
// what was found, and what was expected.
//
// A user can go back in a run and act differently. Each such branch is called a [Future], and together they form a
// tree.
//
// Messages copied by "resend" arrive within the link's latency. They're unaffected by loss, bandwidth and existing
// cuts, but a new cut drops them.
//
// A "when" tests its [Fact] immediately, and again after every event. Its action runs as the next event, and lines that
// trigger together run in order. "when violation" doesn't see violations that appear only in the final verdict. A
// violation matched by "expect violation" doesn't affect the run's exit status, and a later violation only does so if
// its status code is lower.
package script

// The parser accepts just one spelling of each line, called the standard form, which is also what String prints. If a
// line doesn't parse, package spelling rewrites it and the parser tries again:
//
//	"Cut S1, S2"   readAction fails at "S1,"
//	"cut s1 s2"    readAction looks up the verb, calls readCut, and validates the result
//
// Package lex splits a line into tokens. The scanner type hands them out and remembers the first error, and the
// arguments type converts them to values such as durations. Those two hold all the parser's state. The grammar is a set
// of plain readX functions, each next to the type that it returns.
//
// A guide to the files:
//
//	action.go, verbs.go      the action interfaces and the verb table
//	actions_*.go             actions by topic, with their syntax, validation and help
//	facts*.go                conditions for "expect", "when" and "goal"
//	config.go, settings.go   header lines, which flags can also set
//	parse.go                 parsing one line, using scanner.go, arguments.go and values.go
//	file*.go                 parsing a whole file; start at file.go
//	scenario.go              validating and writing a scenario
//	given*.go                initial ("given") logs, and whether Raft can produce them
