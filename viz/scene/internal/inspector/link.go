package inspector

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene/internal/thing"
)

// describeLink adds the rows about both directions of a link, because each can be cut on its own.
func (ins *inspector) describeLink(l thing.Thing) {
	ins.addHeading(ins.Texts.Begin().Str("LINK ").Endpoint(l.From).Str(" – ").Endpoint(l.To).End())
	ins.addDirectionRows(l.From, l.To)
	ins.addDirectionRows(l.To, l.From)
}

// addDirectionRows adds whether one direction of a link is cut, and the number of messages in flight on it.
func (ins *inspector) addDirectionRows(from, to script.Endpoint) {
	t, v := &ins.Texts, ins.View
	label := t.Begin().Endpoint(from).Str(" to ").Endpoint(to).End()
	isThisCut := func(c cluster.CutView) bool { return c.From == from && c.To == to }
	if i := slices.IndexFunc(v.Network.Cuts, isThisCut); i >= 0 {
		since := v.Network.Cuts[i].Since
		ins.addColored(label, t.Begin().Str("cut for ").Duration(v.Now.Sub(since)).End(), ins.Theme.Danger)
		ins.linkLastRowToTime(since)
	} else {
		ins.addRow(label, "open")
	}

	var inFlight uint64
	for i := range v.InFlight {
		if m := &v.InFlight[i]; m.From == from && m.To == to {
			inFlight++
		}
	}
	ins.addNumber("  in flight", inFlight)
}
