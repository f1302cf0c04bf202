package netsim

// linkLatencies lists the directed links that have a latency of their own. Most runs have none.
type linkLatencies []linkLatency

type linkLatency struct {
	from, to NodeID
	latency  Range
}

// of returns the latency of a link, or fallback if it isn't listed.
func (ls linkLatencies) of(from, to NodeID, fallback Range) Range {
	for i := range ls {
		if l := &ls[i]; l.from == from && l.to == to {
			return l.latency
		}
	}
	return fallback
}

func (ls *linkLatencies) set(from, to NodeID, r Range) {
	for i := range *ls {
		if l := &(*ls)[i]; l.from == from && l.to == to {
			l.latency = r
			return
		}
	}
	*ls = append(*ls, linkLatency{from, to, r})
}
