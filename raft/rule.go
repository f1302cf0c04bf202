package raft

import (
	"encoding/binary"
	"slices"
	"strings"
)

// RuleKind classifies a rule by the worst consequence of switching it off.
type RuleKind string

// The kinds of rules.
const (
	Safety   RuleKind = "safety"   // committed state can be lost or differ between servers
	Liveness RuleKind = "liveness" // progress can stop
	Cost     RuleKind = "cost"     // the same work takes more time or messages
)

// Rule describes a rule of the algorithm that can be switched off to demonstrate the failure it prevents. For each
// safety or liveness rule, package internal/teach/rulelesson has a scenario of the same name that shows the failure.
type Rule struct {
	Name    string   // lower-case, hyphenated name, as passed to --without
	Kind    RuleKind // worst consequence of switching it off
	Layer   string   // "raft", "kv server" or "kv client"
	Defends string   // the property that the rule protects; a run without it may violate a dependent property first
	Section string   // where the paper or dissertation states it, such as "§5.4.1"
	Summary string   // the rule in one sentence
	// Brief optionally replaces Summary in a failure report. Set it if Summary also says what happens without the rule.
	Brief string
	// Needs is the feature that the rule depends on, if any. A driver offers the rule only if it uses that feature.
	Needs Feature
	// Site optionally says where the code consults the rule, as a module-relative path and a function name:
	// "raft/core/commit.go:advanceCommit".
	Site string
}

// RuleTable lists the rules for one kind of machine. Populate it in package-level variable declarations. After that,
// it's safe for concurrent reads.
type RuleTable struct {
	Layer string // copied into each rule by Add
	rules []Rule
}

// RuleID is a rule's index in its [RuleTable].
type RuleID uint

// Add appends a rule to the table, and returns its ID for [RuleSet.On].
func (t *RuleTable) Add(r Rule) RuleID {
	r.Layer = t.Layer
	t.rules = append(t.rules, r)
	return RuleID(len(t.rules) - 1)
}

// Rules returns the rules in the order they were added. The caller owns the slice.
func (t *RuleTable) Rules() []Rule { return slices.Clone(t.rules) }

// Without returns a RuleSet with the named rules switched off. It ignores unknown names, since they may belong to other
// layers.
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

// AppendOff appends the names of the rules that are off in s, in table order. The set must come from this table.
func (t *RuleTable) AppendOff(names []string, s RuleSet) []string {
	for i := 0; i < len(s.off); i++ {
		i += strings.IndexByte(s.off[i:], 1)
		names = append(names, t.rules[i].Name)
	}
	return names
}

// RuleSet records which rules in a [RuleTable] are switched on, for a table of any size. The zero value has every rule
// on. A RuleSet is immutable, so clones can share it, and is comparable with ==.
type RuleSet struct {
	off string // one byte per rule, 1 if it's off; no trailing zeros
}

// On reports whether rule r is switched on.
func (s RuleSet) On(r RuleID) bool { return r >= RuleID(len(s.off)) || s.off[r] == 0 }

// AllOn reports whether every rule is switched on.
func (s RuleSet) AllOn() bool { return s.off == "" }

// AppendState appends the set's encoding, for use in [Machine.AppendState].
func (s RuleSet) AppendState(b []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s.off))), s.off...)
}
