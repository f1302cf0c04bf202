package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/viz/scene"
)

// Account holds the facts on the card of a server's event, so that a caller can compare two cards. Each clause can
// stand alone: it never has "it" for an entry, and none is left out for lack of room.
type Account struct {
	Outcome []Clause // the bold line
	Details []Clause // the second line
	Marks   []scene.Thing

	done effects
	// notDone says, for each kind of effect, that the server had none of that kind.
	notDone [effectKinds]string
}

// AccountOf returns the account of the latest event. It's empty if the card would only name the event, or if the event
// isn't a server's.
func AccountOf(in In) Account {
	e := latestEvent(in)
	if e == nil || in.allowsOnlyName() || !e.isForRunningServer() {
		return Account{}
	}
	e.spellsOut = true
	s := tellServerEvent(e)
	s.endLine(true)

	st := &s.now.Raft
	return Account{
		Outcome: s.bold.clauses,
		Details: s.clauses,
		Marks:   append(s.allMarks(), arrival(e)...),
		done:    s.effects(),
		notDone: [effectKinds]string{
			onRole:    fmt.Sprintf("remains %s in term %d", roleNoun(st.Role), st.Term),
			onVote:    "keeps its vote",
			onLog:     "leaves its log as it is",
			onCommit:  fmt.Sprint("keeps its commitIndex at ", st.Commit),
			onService: "applies nothing",
			toClients: "doesn't answer " + waitingClient(e) + " yet",
			toServers: words.Either(slices.ContainsFunc(s.sent, s.isReply), "sends only its reply", "sends nothing to the other servers yet"),
		},
	}
}

// Omission says what the server didn't do, although it does in other. It returns nil if there is no such kind of effect.
func (a *Account) Omission(other *Account) []Clause {
	for kind := range effectKinds {
		if len(a.done[kind]) == 0 && len(other.done[kind]) > 0 {
			return []Clause{{Text: a.notDone[kind], IsPredicate: true, joint: opens}}
		}
	}
	return nil
}

// waitingClient names the client whose request arrives in e, or else stands for any client.
func waitingClient(e *event) string {
	if client := e.sender().Client; client != 0 {
		return words.Client(client)
	}
	return "any client"
}
