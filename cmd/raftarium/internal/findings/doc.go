// Package findings holds the parts of a failure's report that `run` and `hunt` share: the exit status, a violation with
// its causal chain, its likely cause, and the command that opens the run again.
package findings
