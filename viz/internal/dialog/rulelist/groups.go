package rulelist

import (
	"slices"

	"raftarium/raft"
)

// Group has the rules of one kind.
type Group struct {
	Name, About string
	Rules       []*raft.Rule
}

// kinds are the headings of the list, in this order.
var kinds = [...]struct {
	kind        raft.RuleKind
	name, about string
}{
	{raft.Safety, "Safety", "without one of these, committed state can be lost or differ"},
	{raft.Liveness, "Liveness", "without one of these, progress can stop"},
	{raft.Cost, "Cost", "without one of these, the same takes more time or messages"},
	{otherKind, "Others", ""},
}

// otherKind stands for each kind that the interface does not know.
const otherKind raft.RuleKind = ""

func kindOf(r *raft.Rule) raft.RuleKind {
	switch r.Kind {
	case raft.Safety, raft.Liveness, raft.Cost:
		return r.Kind
	}
	return otherKind
}

// Groups sorts rules by their kind. Within a kind, they keep their order. No group is empty.
func Groups(rules []raft.Rule) []Group {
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
			groups = append(groups, Group{Name: k.name, About: k.about, Rules: slices.Clip(sorted[from:])})
		}
	}
	return groups
}
