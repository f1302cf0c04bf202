package steptext

// effectKind groups the predicates that say what a server did, such as "appends D".
// The kinds are in the order in which a server usually acts.
type effectKind uint8

const (
	onRole    effectKind = iota // its term, role and own vote
	onVote                      // a vote that it forgets
	onLog                       // deleted and appended entries
	onCommit                    // its commit index
	onService                   // applied entries, sessions and snapshots
	toClients                   // replies to clients
	toServers                   // messages to servers
	effectKinds
)

// effects holds the predicates that a card has yet to tell.
type effects [effectKinds][]string

// take removes and returns the predicates of the given kinds.
func (all *effects) take(kinds ...effectKind) (predicates []string) {
	for _, kind := range kinds {
		predicates = append(predicates, all[kind]...)
		all[kind] = nil
	}
	return predicates
}

// takeAll removes and returns all predicates.
func (all *effects) takeAll() []string {
	return all.take(onRole, onVote, onLog, onCommit, onService, toClients, toServers)
}
