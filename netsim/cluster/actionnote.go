package cluster

import (
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
)

// actionNote returns the fields of an action's note that the action itself determines. Its effect
// adds the others through the observer, such as the server that "leader" stands for.
func actionNote(a script.Action) narration.Note {
	note := narration.Note{Action: a.Verb()}
	if _, trigger := a.(script.When); trigger || script.Commentary(a) {
		note.Says = narration.SaysCommentary
	}
	for _, e := range operands(a) {
		note.Named.Add(e)
	}
	return note
}

// operands returns the servers and clients that an action names outside a script.Target.
func operands(a script.Action) (list []script.Endpoint) {
	switch a := a.(type) {
	case script.Partition:
		for _, group := range a.Groups {
			list = append(list, group...)
		}
	case script.Cut:
		list = append(list, a.From, a.To)
	case script.Mend:
		list = append(list, a.From, a.To)
	case script.Latency:
		list = append(list, a.From, a.To)
	case script.Bridge:
		list = append(list, script.Endpoint{Server: a.Server})
	case script.Transfer:
		list = append(list, script.Endpoint{Server: a.To})
	case script.Forget:
		list = append(list, script.Endpoint{Server: a.Server})
	case script.Corrupt:
		list = append(list, script.Endpoint{Server: a.Follower})
	case script.Expire:
		list = append(list, script.Endpoint{Client: a.Client})
	case script.LoseReply:
		list = append(list, script.Endpoint{Client: a.Client})
	}
	return list
}
