package netsim

// linkLatencies lists latency overrides for directed links. Most runs have none.
type linkLatencies []linkLatency

type linkLatency struct {
	from, to NodeID
	latency  Range
}

// lookup returns the link's latency override, or fallback if it has none.
func (ls linkLatencies) lookup(from, to NodeID, fallback Range) Range {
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
