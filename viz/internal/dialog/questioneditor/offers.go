package questioneditor

import (
	"slices"

	"raftarium/internal/plaintext/notation"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// offer is a text with which the user can fill an empty editor.
type offer struct{ id, label, text string }

// offersFor returns an example of each kind of question, and v's logs if a table can hold them.
func offersFor(v *cluster.View) []offer {
	offers := []offer{
		{"editor/example/logs", "Example logs", notation.LogsExample.Text + "\n"},
		{"editor/example/history", "Example history", notation.HistoryExample.Text + "\n"},
	}
	if g := logsOf(v); slices.ContainsFunc(g.Logs, hasEntries) {
		offers = append(offers, offer{"editor/run", "The logs of this run", script.Premises{}.Table(g, len(g.Logs))})
	}
	return offers
}

func hasEntries(log []raft.Term) bool { return len(log) > 0 }

// logsOf extracts the logs from v, without current terms. The result is empty if any log is compacted, or if a log or
// current term exceeds the limits for given logs.
func logsOf(v *cluster.View) script.Given {
	g := script.Given{Logs: make([][]raft.Term, len(v.Servers))}
	for i := range v.Servers {
		st := &v.Servers[i].Raft
		if st.FirstIndex() > 1 || st.Last() > script.MaxGivenEntries || st.Term > script.MaxGivenTerm {
			return script.Given{}
		}
		for _, e := range st.Log {
			g.Logs[i] = append(g.Logs[i], e.Term)
		}
	}
	return g
}
