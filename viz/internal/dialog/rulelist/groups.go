package rulelist

import (
	"slices"

	"raftarium/raft"
)

// Group holds the rules of one kind or topic.
type Group struct {
	Name        string
	Description string // what a topic's rules are about, or ""
	Rules       []*raft.Rule
}

// kinds lists the group headings in display order.
var kinds = [...]struct {
	kind raft.RuleKind
	name string
}{
	{raft.Safety, "Safety"},
	{raft.Liveness, "Liveness"},
	{raft.Cost, "Cost"},
	{otherKind, "Others"},
}

// otherKind is the catch-all for unrecognised kinds.
const otherKind raft.RuleKind = ""

func kindOf(r *raft.Rule) raft.RuleKind {
	switch r.Kind {
	case raft.Safety, raft.Liveness, raft.Cost:
		return r.Kind
	}
	return otherKind
}

// ByKind groups rules by kind, preserving their order within each kind. Empty groups are omitted.
func ByKind(rules []raft.Rule) []Group {
	groups := make([]Group, 0, len(kinds))
	sorted := make([]*raft.Rule, 0, len(rules))
	for _, k := range kinds {
		from := len(sorted)
		for i := range rules {
			if kindOf(&rules[i]) == k.kind {
				sorted = append(sorted, &rules[i])
			}
		}
		if len(sorted) > from {
			groups = append(groups, Group{Name: k.name, Rules: slices.Clip(sorted[from:])})
		}
	}
	return groups
}
