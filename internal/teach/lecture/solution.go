package lecture

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script"
)

// informalSeparators convert the other separators that people type between moves into commas. The scenario parser
// can't split on these, because a label may contain them, and only the task knows its moves.
var informalSeparators = []*strings.Replacer{
	strings.NewReplacer("，", ",", "；", ",", "、", ",", "\t", ",", "|", ",", "->", ",", "=>", ",", "→", ","),
	strings.NewReplacer(" and then ", ",", " and ", ",", " then ", ","),
	strings.NewReplacer(`"`, ",", "“", ",", "”", ",", "„", ",", "«", ",", "»", ",", "‘", ",", "’", ",", ". ", ",", "。", ","),
}

// splitSolution re-splits a solution's move names at informal separators, so that "Crash S1 then Wait" becomes two
// moves. Names that already match a move are left alone.
func splitSolution(moves []*Move, names []string) []string {
	isMove := func(name string) bool { return Find(moves, name) != nil }
	split := slices.Clone(names)
	// Drop a trailing comment.
	if last := len(split) - 1; last >= 0 && !isMove(split[last]) {
		split[last], _, _ = strings.Cut(split[last], " //")
	}

	for _, separators := range informalSeparators {
		var next []string
		for _, name := range split {
			if parts := splitAt(separators, name); !isMove(name) && slices.ContainsFunc(parts, isMove) {
				next = append(next, parts...)
			} else {
				next = append(next, name)
			}
		}
		split = next
	}
	if len(split) > script.MaxMoves || slices.Contains(split, "") {
		return names
	}
	return split
}

// splitAt splits name at the separators, dropping blank parts.
func splitAt(separators *strings.Replacer, name string) (parts []string) {
	for part := range strings.SplitSeq(separators.Replace(" "+name), ",") {
		if normalizeName(part) != "" {
			parts = append(parts, strings.TrimSpace(part))
		}
	}
	return parts
}
