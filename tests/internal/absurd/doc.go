// Package absurd tests that no verdict passes absurd code, such as a Raft that does nothing.
//
// The table is in absurd_test.go. Its machines are in machines_test.go, and its versions of an MIT lab in builds_test.go.
package absurd
