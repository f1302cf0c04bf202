package lecture

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Move is one choice available to the player in a [Task]. Its fields are read-only.
type Move struct {
	Name  string          // full name, for lists: "Cut off S1"
	Label string          // short name, shown next to its server or client: "Cut off"
	Place script.Endpoint // that server or client, or zero
	// Actions starts with a "press" of Name, which marks the move in the saved run.
	Actions []script.Action

	precondition serverCondition
}

// serverCondition is the state that a move's server must be in for the move to be offered.
type serverCondition uint8

const (
	always serverCondition = iota
	connected
	disconnected
	leading
	notLeading
)

// waitMove is the name of the move that only lets a turn pass.
const waitMove = "Wait"

type moveSet struct {
	list   []*Move // in definition order
	byName map[string]*Move
}

// addMoves expands one "move" line, for every server that could ever exist.
func (set *moveSet) addMoves(line script.Move) {
	for _, name := range line.Standard {
		set.addStandard(name)
	}

	label := script.Caption(line.Label)
	do, isOperation := line.Action.(script.Do)
	switch {
	case line.ViaLeader:
		for _, id := range script.FirstServers(script.MaxServers) {
			do.Via = id
			set.add(Move{Name: label + " at " + words.Name(id), Label: label, Place: script.Endpoint{Server: id}, precondition: leading}, do)
		}
	case isOperation:
		set.add(Move{Name: label, Label: label, Place: script.Endpoint{Client: do.Client}}, do)
	case line.Action != nil:
		set.add(Move{Name: label, Label: label}, line.Action)
	}
}

// addStandard expands one keyword of a line such as "move isolate timeout". Duplicate moves are ignored.
func (set *moveSet) addStandard(name string) {
	add := func(m Move, actions ...script.Action) {
		if set.byName[m.Name] == nil {
			set.add(m, actions...)
		}
	}
	switch name {
	case "heal":
		add(Move{Name: "Heal the network", Label: "Heal the network"}, script.Heal{})
	case "wait":
		add(Move{Name: waitMove, Label: waitMove})
	}

	for _, id := range script.FirstServers(script.MaxServers) {
		server := script.Target{IDs: []raft.ID{id}}
		serverMove := func(label string, precondition serverCondition) Move {
			return Move{Name: label + " " + words.Name(id), Label: label, Place: script.Endpoint{Server: id}, precondition: precondition}
		}
		switch name {
		case "isolate":
			add(serverMove("Cut off", connected), script.Heal{}, script.Isolate{Servers: server})
			add(serverMove("Reconnect", disconnected), script.Heal{})
		case "timeout":
			add(serverMove("Time out", notLeading), script.Timeout{Servers: server})
		case "crash":
			add(serverMove("Crash", always), script.Crash{Servers: server})
		case "restart":
			add(serverMove("Restart", always), script.Restart{Servers: server})
		case "wipe":
			m := serverMove("Wipe disk", always)
			m.Name = "Wipe " + words.Name(id)
			add(m, script.Wipe{Servers: server})
		case "promote":
			add(serverMove("Promote", always), script.Promote{Servers: server})
		case "transfer":
			m := serverMove("Transfer here", notLeading)
			m.Name = "Transfer to " + words.Name(id)
			add(m, script.Transfer{To: id})
		}
	}
}

// add adds a move. If one with that name exists, it appends the actions to that move instead.
func (set *moveSet) add(m Move, actions ...script.Action) {
	existing := set.byName[m.Name]
	if existing == nil {
		existing = &m
		existing.Actions = []script.Action{script.Press{Label: m.Name}}
		set.list = append(set.list, existing)
		set.byName[m.Name] = existing
	}
	existing.Actions = append(existing.Actions, actions...)
}

// Find returns the move with the given name, or nil. It ignores case, whitespace, and surrounding quotes and
// periods.
func Find(moves []*Move, name string) *Move {
	for _, m := range moves {
		if m.Name == name {
			return m
		}
	}
	for _, m := range moves {
		if strings.EqualFold(normalizeName(m.Name), normalizeName(name)) {
			return m
		}
	}
	return nil
}

func normalizeName(name string) string {
	return strings.Join(strings.Fields(strings.Trim(name, `"“”„«»'‘’.。 `)), "")
}

// serverStateAllows reports whether m's server, if any, is on the network and meets m's precondition.
func (m *Move) serverStateAllows(s *cluster.Session) bool {
	id := m.Place.Server
	if id == raft.None {
		return true
	}
	server := s.Glance(id)
	if server.Away {
		return false
	}
	switch m.precondition {
	case connected:
		return !s.Isolated(id)
	case disconnected:
		return s.Isolated(id)
	case leading:
		return server.Up && server.Role == raft.Leader
	case notLeading:
		return server.Up && server.Role != raft.Leader
	}
	return true
}

// isRedundant reports whether m would repeat a client operation or change nothing.
func (m *Move) isRedundant(s *cluster.Session, played []*Move) bool {
	if m.IsOperation() {
		return slices.ContainsFunc(played, func(earlier *Move) bool { return earlier.Label == m.Label })
	}
	switch last := m.Actions[len(m.Actions)-1]; {
	case last == script.Action(script.Heal{}):
		return len(s.Cuts()) == 0
	case last.Verb() == script.LoseReply{}.Verb():
		return s.LosesReply()
	case changesLinks(last): // a no-op if m was also the last move to change links
		for _, earlier := range slices.Backward(played) {
			if slices.ContainsFunc(earlier.Actions, changesLinks) {
				return earlier == m
			}
		}
	}
	return false
}

// IsOperation reports whether m starts a client operation.
func (m *Move) IsOperation() bool {
	return slices.ContainsFunc(m.Actions, func(a script.Action) bool {
		_, ok := a.(script.Do)
		return ok
	})
}

func changesLinks(a script.Action) bool {
	traits := script.TraitsOf(a)
	return traits.Cuts || traits.Mends
}

// describeGroup describes moves that differ only in their server, in one phrase.
func describeGroup(moves []*Move) string {
	first := moves[0]
	if first.precondition == leading {
		return first.Label + " at a leader"
	}

	alternatives := []string{first.Name}
	for _, m := range moves[1:] {
		alternatives = append(alternatives, words.Name(m.Place.Server))
	}
	phrase := words.Join(alternatives, "or")
	if first.precondition == connected {
		phrase += ", which also repairs any earlier cut"
	}
	return phrase
}
