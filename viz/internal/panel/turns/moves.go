package turns

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// MoveID returns the button ID for the named move, such as "move/cut-off-s1".
func MoveID(name string) string { return "move/" + strings.ToLower(strings.ReplaceAll(name, " ", "-")) }

// availableMoves holds the moves that the player can currently choose from.
type availableMoves struct {
	moves  []*lecture.Move
	labels labels
}

// labels generates the labels for move buttons.
type labels struct {
	// serverIsolated means that a server is cut off. Cutting off another one then reconnects the first, so
	// the label of such a move ends with "instead".
	serverIsolated bool
}

// longestLabels gives each move its longest possible label. Measuring with it keeps the layout stable during play.
var longestLabels = labels{serverIsolated: true}

// suffix returns any words that move's label needs in order to describe its full effect.
func (l labels) suffix(move *lecture.Move) string {
	cutsOff := script.TraitsOf(lastAction(move)).Divides // the move partitions the servers
	ofServer := move.Place.Server != raft.None
	if l.serverIsolated && cutsOff && ofServer {
		return " instead"
	}
	return ""
}

// button returns a button labelled with move's full name, such as "Cut off S1".
func (l labels) button(move *lecture.Move) button {
	b := newButton(MoveID(move.Name), move.Name+l.suffix(move), Play{move})
	b.Kind = ui.Outlined
	return b
}

// shortButton returns a button to place next to move's server or client, so the label omits that name: "Cut off".
// Screen readers still get the full name.
func (l labels) shortButton(move *lecture.Move) button {
	b := l.button(move)
	b.Name = b.Label
	b.Label = move.Label + l.suffix(move)
	return b
}

func (l labels) shortButtons(moves []*lecture.Move) (list []button) {
	for _, move := range moves {
		list = append(list, l.shortButton(move))
	}
	return list
}

// split breaks move's label into two lines, such as "Cut off" and "S1 instead". second is "" if the move doesn't belong
// to a server.
func (l labels) split(move *lecture.Move) (first, second string) {
	if move.Place.Server == raft.None {
		return move.Name, ""
	}
	second, found := strings.CutPrefix(move.Name, move.Label+" ")
	if !found {
		second = words.Name(move.Place.Server)
	}
	return move.Label, second + l.suffix(move)
}

// hasIsolatedServer reports whether any server has lost its links to all others, in both directions.
func hasIsolatedServer(v *cluster.View) bool {
	return len(v.Servers) > 1 && slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool { return v.Isolated(s.ID) })
}

// lastAction returns move's defining action. Earlier actions are just setup: "Cut off S1" records its name, heals the
// network and then isolates S1.
func lastAction(move *lecture.Move) script.Action { return move.Actions[len(move.Actions)-1] }

// group holds the moves that belong to one server, to one client, or to neither.
type group struct {
	place script.Endpoint
	moves []*lecture.Move
}

// groupByPlace groups moves by server or client. Server groups come first, in ID order.
func groupByPlace(moves []*lecture.Move) (list []group) {
	for _, move := range moves {
		i := slices.IndexFunc(list, func(g group) bool { return g.place == move.Place })
		if i < 0 {
			i = len(list)
			list = append(list, group{place: move.Place})
		}
		list[i].moves = append(list[i].moves, move)
	}
	rank := func(g group) raft.ID { return cmp.Or(g.place.Server, raft.MaxServers+1) } // non-servers sort last
	slices.SortStableFunc(list, func(a, b group) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}
