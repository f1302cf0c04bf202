// Package run implements `raftarium run`, which plays one scenario in the terminal and checks it.
//
// command.go has the flags. The runner (run.go) coordinates these parts, none of which depends on the runner:
//
//	simulation      plays and narrates one future (simulation.go)
//	statePrinter    prints the state for --at and --until (state.go)
//	examiner        answers exam questions for --about (answer.go)
//	futureChecker   checks the "expect" lines in every future (futures.go)
//	report          holds a whole run's results, for text or JSON output (report.go)
//
// futures.go explains futures, and stops.go explains stops and tasks. Package tasks plays the tasks' solutions.
package run
