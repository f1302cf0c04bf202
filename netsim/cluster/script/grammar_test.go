package script

import (
	"testing"

	"raftarium/netsim/cluster/script/internal/spelling"
)

func TestStandardFormNormalizesTheDocumentedExamples(t *testing.T) {
	for typed, want := range map[string]string{
		"@ 2 sec: Crash S1, S2":                      "at 2s crash s1 s2",
		"> 1. `seed 3`":                              "seed 3",
		"latency from 1ms to 5ms":                    "latency 1ms..5ms",
		"at t=2s latency server 1 and s2: 8-16 ms":   "at 2s latency s1 s2 8ms..16ms",
		"at 1m 30s PUT C1 Name Ann":                  "at 1m30s put c1 Name Ann",
		"at 1s expect Server 1 log [1, 2]":           "at 1s expect s1 log 1 2",
		`at 1s move "Stop it": Crash server 1`:       `at 1s move "Stop it" crash s1`,
		"at 1s when server 5 leads, then isolate S5": "at 1s when s5 leads isolate s5",
	} {
		if form, err := standardForm(typed, spelling.InFile); err != nil || form.Text() != want {
			t.Errorf("standardForm(%q) = %q, %v; want %q", typed, form.Text(), err, want)
		}
	}
}
