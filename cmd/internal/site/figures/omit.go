package figures

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Each book figure illustrates one idea. This file strips the irrelevant details from its view.

// withServers returns v with only the given servers and no clients. If ids is empty, it removes nothing. Either way,
// the Servers slice is a copy.
func withServers(v cluster.View, ids []int) cluster.View {
	v.Servers = slices.Clone(v.Servers)
	if len(ids) == 0 {
		return v
	}
	isShown := func(e script.Endpoint) bool { return slices.Contains(ids, int(e.Server)) }

	v.Servers = slices.DeleteFunc(v.Servers, func(s cluster.ServerView) bool { return !slices.Contains(ids, int(s.ID)) })
	v.Clients = nil
	v.Active = 0
	v.OmitMessages(func(m cluster.MessageView) bool { return !isShown(m.From) || !isShown(m.To) })
	v.Network.Cuts = slices.DeleteFunc(slices.Clone(v.Network.Cuts), func(c cluster.CutView) bool { return !isShown(c.From) || !isShown(c.To) })
	return v
}

// omitOverwrites hides a server's overwritten entries unless its last overwrite came after event since.
func omitOverwrites(v *cluster.View, since netsim.EventID) {
	for i := range v.Servers {
		if s := &v.Servers[i]; s.LastOverwrite.Event <= since {
			s.Overwritten = nil
		}
	}
}
