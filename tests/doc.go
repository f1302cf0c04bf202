// Package tests tests raftarium from outside: the twelve tests of the service (twelve_test.go), the
// other tests of package suite, determinism, random faults, and a violation for every disabled rule.
// The tests use only the contracts and the simulation, and never the internals of a machine.
package tests
