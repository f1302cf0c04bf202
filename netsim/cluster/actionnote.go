package cluster

import (
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
)

// actionNote returns the fields of an action's note that the action itself determines. Its
// actionFunc adds the others through the observer, such as the server that "leader" stands for.
func actionNote(a script.Action) narration.Note {
	note := narration.Note{Action: a.Verb()}
	if _, trigger := a.(script.When); trigger || script.Commentary(a) {
		note.Says = narration.SaysCommentary
		return note
	}
	switch a.(type) {
	case script.Do, script.Resend:
		return note // their servers only get messages, which have their own events
	}
	for _, e := range script.EndpointsOf(a) {
		note.Named.Add(e)
	}
	return note
}
