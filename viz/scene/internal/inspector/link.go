package inspector

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene/internal/thing"
)

// describeLink describes both directions of a link, because they can be cut independently.
func describeLink(rows *table, v *cluster.View, l thing.Thing) {
	rows.addHeading(rows.texts.Begin().Str("LINK ").Endpoint(l.From).Str(" – ").Endpoint(l.To).End())
	addDirectionRows(rows, v, l.From, l.To)
	addDirectionRows(rows, v, l.To, l.From)
}

// addDirectionRows shows whether one direction of a link is cut, and how many messages are in flight.
func addDirectionRows(rows *table, v *cluster.View, from, to script.Endpoint) {
	t := rows.texts
	label := t.Begin().Endpoint(from).Str(" to ").Endpoint(to).End()
	isThisCut := func(c cluster.CutView) bool { return c.From == from && c.To == to }
	if i := slices.IndexFunc(v.Network.Cuts, isThisCut); i >= 0 {
		since := v.Network.Cuts[i].Since
		t.Begin().Str("cut for ").Duration(v.Now.Sub(since))
		rows.addLink(label, t.End(), danger, check.Moment{At: since})
	} else {
		rows.add(label, "open")
	}

	var inFlight uint64
	for i := range v.InFlight {
		if m := &v.InFlight[i]; m.From == from && m.To == to {
			inFlight++
		}
	}
	rows.addNumber("  in flight", inFlight)
}
