package inspector

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene/internal/thing"
)

func (ins *inspector) describeLink(l thing.Thing) {
	ins.section(ins.Texts.Begin().Str("LINK ").Endpoint(l.From).Str(" – ").Endpoint(l.To).End())
	ins.directionRows(l.From, l.To)
	ins.directionRows(l.To, l.From)
}

func (ins *inspector) directionRows(from, to script.Endpoint) {
	t, v := &ins.Texts, ins.View
	label := t.Begin().Endpoint(from).Str(" to ").Endpoint(to).End()
	isThisCut := func(c cluster.CutView) bool { return c.From == from && c.To == to }
	if i := slices.IndexFunc(v.Network.Cuts, isThisCut); i >= 0 {
		since := v.Network.Cuts[i].Since
		ins.addIn(label, t.Begin().Str("cut for ").Duration(v.Now.Sub(since)).End(), ins.Theme.Danger)
		ins.linkRow(0, since)
	} else {
		ins.add(label, "open")
	}

	var inFlight uint64
	for i := range v.InFlight {
		if m := &v.InFlight[i]; m.From == from && m.To == to {
			inFlight++
		}
	}
	ins.number("  in flight", inFlight)
}
