package lecture

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// DescribeMoves returns a phrase for each kind of move, such as "Time out S1, S2 or S3", for a reader
// who has no buttons. v shows the start of the task. The list includes moves that only become possible later.
func (t *Task) DescribeMoves(v *cluster.View) (phrases []string) {
	var labels []string
	kinds := map[string][]*Move{}
	for _, m := range t.moves {
		if m.Place.Server != raft.None && v.Server(m.Place.Server) == nil {
			continue
		}
		if !slices.Contains(labels, m.Label) {
			labels = append(labels, m.Label)
		}
		kinds[m.Label] = append(kinds[m.Label], m)
	}

	for _, label := range labels {
		phrases = append(phrases, describeKind(kinds[label]))
	}
	return phrases
}

// describeKind joins the names of moves that differ only in their server.
func describeKind(moves []*Move) string {
	first := moves[0]
	if first.needs == leading {
		return first.Label + " at a leader"
	}

	var phrase strings.Builder
	phrase.WriteString(first.Name)
	for i, m := range moves[1:] {
		separator := ", "
		if i == len(moves)-2 {
			separator = " or "
		}
		phrase.WriteString(separator + words.Name(m.Place.Server))
	}
	if first.needs == connected {
		phrase.WriteString(", which heals an earlier cut")
	}
	return phrase.String()
}
