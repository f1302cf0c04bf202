package turns

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// MoveID returns the ID of the button for the move with a name: "move/cut-off-s1".
func MoveID(name string) string { return "move/" + strings.ToLower(strings.ReplaceAll(name, " ", "-")) }

// offer has the moves among which the player can choose in one state of the cluster.
type offer struct {
	moves  []*lecture.Move
	labels labels
}

// labels words the buttons of moves.
type labels struct {
	// serverIsolated means that a server is cut off. Cutting off another one then reconnects the first, so
	// the label of such a move ends with "instead".
	serverIsolated bool
}

// longestLabels gives each move its longest label. The layout measures with it, so that it stays the same during play.
var longestLabels = labels{serverIsolated: true}

// suffix returns the words that a button adds to the name of a move, so that it says all that it does.
func (l labels) suffix(move *lecture.Move) string {
	cutsOff := script.TraitsOf(lastAction(move)).Divides // it splits the servers into sides without a link
	ofServer := move.Place.Server != raft.None
	if l.serverIsolated && cutsOff && ofServer {
		return " instead"
	}
	return ""
}

// button returns the button of a move, labelled with its whole name: "Cut off S1".
func (l labels) button(move *lecture.Move) button {
	b := newButton(MoveID(move.Name), move.Name+l.suffix(move), Play{move})
	b.Kind = ui.Outlined
	return b
}

// shortButton returns the button of a move that stands at its server or client, so that its label can
// omit that name: "Cut off". Screen readers still get the whole name.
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

// split returns the label of a move in two lines, such as "Cut off" and "S1 instead". second is "" for
// a move that belongs to no server.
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

// hasIsolatedServer reports whether a server has lost its links to all others, in both directions.
func hasIsolatedServer(v *cluster.View) bool {
	isIsolated := func(s cluster.ServerView) bool {
		return !slices.ContainsFunc(v.Servers, func(other cluster.ServerView) bool {
			a, b := script.Endpoint{Server: s.ID}, script.Endpoint{Server: other.ID}
			return a != b && !(v.IsCut(a, b) && v.IsCut(b, a))
		})
	}
	return len(v.Servers) > 1 && slices.ContainsFunc(v.Servers, isIsolated)
}

// lastAction returns the action that characterizes a move. Earlier ones only prepare it: "Cut off S1" records its name,
// heals the network, and then isolates S1.
func lastAction(move *lecture.Move) script.Action { return move.Actions[len(move.Actions)-1] }

// group has the moves of one server or client, or those without a place.
type group struct {
	place script.Endpoint
	moves []*lecture.Move
}

// groupByPlace groups moves by the server or client that they belong to. The groups of the servers come first, in the
// order of their IDs.
func groupByPlace(moves []*lecture.Move) (list []group) {
	for _, move := range moves {
		i := slices.IndexFunc(list, func(g group) bool { return g.place == move.Place })
		if i < 0 {
			i = len(list)
			list = append(list, group{place: move.Place})
		}
		list[i].moves = append(list[i].moves, move)
	}
	rank := func(g group) raft.ID { return cmp.Or(g.place.Server, raft.MaxServers+1) } // without a server: last
	slices.SortStableFunc(list, func(a, b group) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}
