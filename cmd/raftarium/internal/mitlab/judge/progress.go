package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// withClusterState adds the states of the servers to the probe's evidence for a lack of progress. A held lock
// or a blocked call is the likely cause, and stays first. Without one, the states say more than the goroutines.
func (j *judge) withClusterState(lines []job.Line) []job.Line {
	blocks := func(l job.Line) bool { return l.Kind == job.HeldLock || l.Kind == job.OpenCall }
	if slices.ContainsFunc(lines, blocks) {
		return append(lines, j.clusterState()...)
	}
	return append(j.clusterState(), lines...)
}

// clusterState describes the running servers of a cluster without progress.
func (j *judge) clusterState() []job.Line {
	lines := j.lastExchange()
	for i := range min(j.clusterSize, tape.MaxServers) {
		s := &j.servers[i]
		if s.down {
			continue
		}
		if r := s.lastRefusal; s.refusalsInARow > 3 {
			lines = append(lines, j.fact(r, r.Site, "has refused %d AppendEntries in a row with prevLogIndex %d", s.refusalsInARow, j.requestOf(r).Index))
		}
		var parts []string
		if st := s.state; st != nil {
			if st.Role >= 0 {
				parts = append(parts, fmt.Sprintf("%s in term %d", roleNames[st.Role], st.Term))
			}
			if st.Base >= 0 {
				parts = append(parts, fmt.Sprint("last index ", s.log.Last()))
			}
			if st.Commit >= 0 {
				parts = append(parts, fmt.Sprint("commitIndex ", st.Commit))
			}
			if st.Next != nil {
				parts = append(parts, fmt.Sprint("nextIndex ", st.Next))
			}
		}
		text := fmt.Sprintf("last state of %s: %s", job.Name(i), strings.Join(append(parts, fmt.Sprint("applied ", s.applied)), ", "))
		lines = append(lines, job.Line{Text: text, NamesServer: true})
	}
	return lines
}

// lastExchange describes the last request with a reply that the network has not dropped.
func (j *judge) lastExchange() (lines []job.Line) {
	if len(j.sent) == 0 {
		return append(lines, job.Line{Text: "no server has sent an RPC"})
	}
	// The messages of a server that is cut off say nothing about the majority.
	for _, e := range slices.Backward(j.sent) {
		if m := e.Message; m.Request != tape.None && m.Latency > 0 {
			request := j.sent[m.Request]
			lines = append(lines, j.fact(request, request.Site, "sends the last request that gets a reply"))
			if m.RPC == tape.RequestVote && !m.OK {
				lines = append(lines, j.fact(e, e.Site, "refuses its vote to %s in term %d", nameOf(request), request.Message.Term))
			}
			return lines
		}
	}
	return append(lines, job.Line{Text: "no request has got a reply"})
}
