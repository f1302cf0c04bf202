package judge

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// request returns the events of a leader whose log is unreadable, and that sends entries with some terms.
func request(server, term, after int, command string, terms ...int) []tape.Event {
	m := &tape.Message{RPC: tape.AppendEntries, To: 2, Request: tape.None, Term: term, Index: after, Last: command, Fresh: true}
	for _, t := range terms {
		m.Terms = append(m.Terms, t, 1)
	}
	return []tape.Event{
		{Kind: tape.Change, Server: server, State: &tape.State{Term: term, Role: tape.Leader, Base: tape.Unknown}},
		{Kind: tape.Send, Server: server, Message: m},
	}
}

func TestRequestsShowBrokenLogsOnlyIfTheirIndexesAreConfirmed(t *testing.T) {
	for name, c := range map[string]struct {
		second []tape.Event
		rule   string
	}{
		"an equal entry":              {request(1, 4, 0, "c", 1, 1, 3), ""},
		"a replaced entry":            {request(1, 4, 1, "x", 2, 4), ""},
		"another command":             {request(1, 4, 2, "x", 3), LogMatching},
		"another previous entry":      {request(1, 4, 1, "c", 2, 3), LogMatching},
		"a leader replaces its entry": {request(0, 3, 1, "x", 3), AppendOnly},
	} {
		for index, indexes := range map[int]string{1: "confirmed", 0: "contradicted"} { // of the apply; the second Raft counts differently in its messages
			t.Run(name+"/indexes "+indexes+" by applyCh", func(t *testing.T) {
				events := []tape.Event{{Kind: tape.Boot, N: 3}, {Kind: tape.Boot, Server: 1, N: 3}, {Kind: tape.Apply, Server: 2, N: index, Text: "a"}}
				for _, more := range [][]tape.Event{request(0, 3, 0, "a", 1), request(0, 3, 1, "c", 1, 3), c.second} {
					events = append(events, more...)
				}
				got := ""
				if v := Check(events, false, nil); v.Failure != nil {
					got = v.Failure.Finding.Rule
				}
				want := c.rule
				if index == 0 {
					want = ""
				}
				expect.Equal(t, "the broken rule (empty for none)", got, want)
			})
		}
	}
}
