// Package tests holds raftarium's black-box tests. They cover the twelve service tests (twelve_test.go), the rest of
// package suite, determinism, random faults, and the violation caused by each disabled rule. They use only the
// contracts and the simulation, never a machine's internals.
package tests
