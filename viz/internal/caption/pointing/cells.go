package pointing

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// cellPattern matches "S2's entry 3", "S2's old entry 3" and "its “Tea”".
var cellPattern = regexp.MustCompile(`\b(S[1-9][0-9]?['’]s|[Ii]ts) (?:(old )?entry ([0-9]+)\b|“([^”]+)”)`)

// The groups of cellPattern.
const (
	ownerGroup = 1 + iota
	oldGroup
	indexGroup
	valueGroup
)

// Cells returns the log cells that text names with their owner, as in "S2's entry 3" or "S2's “Tea”". The word "its"
// stands for the last server named before it. An entry that the server has removed goes by its value, or by "old entry
// 3".
func Cells(text string, v *cluster.View) (cells []scene.Cells) {
	var owner raft.ID
	searched := 0 // owner is the last server in text[:searched]
	for _, at := range cellPattern.FindAllStringIndex(text, -1) {
		match := cellPattern.FindStringSubmatch(text[at[0]:at[1]])
		owner = cmp.Or(lastServerIn(text[searched:at[0]]+match[ownerGroup]), owner)
		searched = at[1]

		s := v.Server(owner)
		if s == nil {
			continue
		}
		if value := match[valueGroup]; value != "" {
			cells = append(cells, cellsWithValue(s, value)...)
			continue
		}

		index, _ := strconv.ParseUint(match[indexGroup], 10, 64) // an overflow gives an index that no log has
		isOld := match[oldGroup] != ""
		e := s.Raft.Entry(raft.Index(index))
		if isOld {
			e = facts.Overwritten(s, raft.Index(index))
		}
		if e != nil {
			cells = append(cells, scene.Cells{Server: s.ID, From: e.Index, To: e.Index, Overwritten: isOld})
		}
	}
	return cells
}

// lastServerIn returns the last server that text names, or raft.None.
func lastServerIn(text string) raft.ID {
	names := serverPattern.FindAllString(text, -1)
	if len(names) == 0 {
		return raft.None
	}
	number, _ := strconv.Atoi(names[len(names)-1][1:]) // the pattern allows at most two digits
	return raft.ID(number)
}

// cellsWithValue returns s's recent and removed entries that write value, ignoring any spaces around it.
func cellsWithValue(s *cluster.ServerView, value string) (cells []scene.Cells) {
	writesValue := func(e *raft.Entry) bool { return strings.TrimSpace(string(facts.CommandOf(e).Op.Value)) == value }
	firstRecent := max(s.Raft.Last(), facts.RecentEntries) - facts.RecentEntries + 1
	for i := max(s.Raft.FirstIndex(), firstRecent); i <= s.Raft.Last(); i++ {
		if writesValue(s.Raft.Entry(i)) {
			cells = append(cells, scene.Cells{Server: s.ID, From: i, To: i})
		}
	}
	for _, e := range slices.Concat(s.Overwriting, s.Overwritten) {
		if writesValue(&e) {
			cells = append(cells, scene.Cells{Server: s.ID, From: e.Index, To: e.Index, Overwritten: true})
		}
	}
	return cells
}
