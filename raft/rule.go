package raft

import (
	"encoding/binary"
	"slices"
	"strings"
)

// RuleKind is the worst consequence of switching a rule off.
type RuleKind string

// The kinds of rules.
const (
	Safety   RuleKind = "safety"   // committed state can be lost or differ between servers
	Liveness RuleKind = "liveness" // progress can stop
	Cost     RuleKind = "cost"     // the same work takes more time or messages
)

// Rule describes one rule of the algorithm that can be switched off, to show the fault
// that it prevents. Package netsim/cluster/lesson has a scenario of this fault under the
// name of each rule of safety or liveness.
type Rule struct {
	Name    string   // argument of --without: lower case, words joined by "-"
	Kind    RuleKind // worst consequence of switching it off
	Layer   string   // "raft", "kv server" or "kv client"
	Defends string   // the property that the rule protects; a run without it may violate a dependent property first
	Section string   // section of the paper or the dissertation that states it, e.g. "§5.4.1"
	Summary string   // the rule in one sentence
	// Needs is the feature that a driver must use for the rule to matter, or empty. A
	// driver offers only the rules whose feature it uses.
	Needs Feature
	// Site is the place at which the code checks the rule, as a file of its module and a
	// function: "raft/core/commit.go:advanceCommit". It may be empty.
	Site string
}

// RuleTable lists the rules of one kind of machine. Fill it in the declarations of
// package variables. After that, any number of goroutines may read it.
type RuleTable struct {
	Layer string // the Layer of all its rules
	rules []Rule
}

// RuleID is the position of a rule in its [RuleTable].
type RuleID uint

// Add appends a rule to the table, and returns its ID for [RuleSet.On].
func (t *RuleTable) Add(r Rule) RuleID {
	r.Layer = t.Layer
	t.rules = append(t.rules, r)
	return RuleID(len(t.rules) - 1)
}

// Rules returns the rules in the order of their addition. The caller owns the slice.
func (t *RuleTable) Rules() []Rule { return slices.Clone(t.rules) }

// Without returns the set in which the named rules are off. It ignores unknown names,
// which belong to other layers.
func (t *RuleTable) Without(names []string) RuleSet {
	var off []byte
	for i := range t.rules {
		if slices.Contains(names, t.rules[i].Name) {
			off = append(off, make([]byte, i+1-len(off))...)
			off[i] = 1
		}
	}
	return RuleSet{string(off)}
}

// AppendOff appends the names of the rules that are off in s, in the order of the table.
// The set must come from this table.
func (t *RuleTable) AppendOff(names []string, s RuleSet) []string {
	for i := 0; i < len(s.off); i++ {
		i += strings.IndexByte(s.off[i:], 1)
		names = append(names, t.rules[i].Name)
	}
	return names
}

// RuleSet states which rules of a [RuleTable] are in force: in the zero value, all are. It
// holds any number of rules. It is immutable, so that clones can share it, and comparable
// with ==.
type RuleSet struct {
	off string // a byte for each rule, 1 if it is off; ends with the last such rule
}

// On reports whether a rule is in force.
func (s RuleSet) On(r RuleID) bool { return r >= RuleID(len(s.off)) || s.off[r] == 0 }

// AllOn reports whether all rules are in force.
func (s RuleSet) AllOn() bool { return s.off == "" }

// AppendState appends the set for [Machine.AppendState].
func (s RuleSet) AppendState(b []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s.off))), s.off...)
}
