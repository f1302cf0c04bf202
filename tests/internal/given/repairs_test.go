package given

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// after returns the table once the given faults have ended. Its text is unchanged. A crashed server is on side 0.
func (table faultyTable) after(ended cluster.Faults) faultyTable {
	repaired := faultyTable{text: table.text, logs: table.logs}
	for i, side := range table.side {
		restarts := slices.Contains(ended.Down, raft.ID(i+1))
		if restarts || (side == 1 && ended.Partitioned) {
			side = 0
		}
		repaired.side = append(repaired.side, side)
		repaired.sides[side] = append(repaired.sides[side], table.logs[i])
	}
	return repaired
}

// The rule: an answer names exactly the smallest sets of faults whose end makes it a yes.
func TestTheFaultsThatMustEndAgreeWithASearch(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 4))
	counts := map[string]int{}
	for tables := 0; tables < slow.Count(25, 75); {
		table := randomFaultyTable(random)
		if origin, err := parse(t, table.text).Origin(); err != nil || !origin.Possible {
			continue
		}
		tables++

		s := startWithFaults(t, table.text)
		outcomes := map[string]map[string]bool{} // by the faults that have ended
		for question := range table.outcomes("6") {
			a := askAbout(t, s, question)
			if a.WhileDown != cluster.No {
				continue
			}
			counts[fmt.Sprintf("%d choices, needed: %t", len(a.Repairs.Choices), a.Repairs.AreNeeded)]++

			var smallest []cluster.Faults
			for _, ended := range (cluster.Faults{Down: a.Down, Partitioned: a.Partitioned}).Subsets() {
				name := fmt.Sprint(ended)
				if outcomes[name] == nil {
					outcomes[name] = table.after(ended).outcomes("67")
				}
				isEnough := outcomes[name][question]
				if isEnough && !slices.ContainsFunc(smallest, ended.Includes) {
					smallest = append(smallest, ended)
				}
				if !isEnough && slices.ContainsFunc(a.Repairs.Choices, ended.Includes) {
					t.Fatalf("%s%s\ngot %v\nbut the search finds no way if %+v end", table.text, a.Question, &a, ended)
				}
			}
			if a.Repairs.AreNeeded {
				expect.Equal(t, table.text+a.Question+" The faults that must end", fmt.Sprint(a.Repairs.Choices), fmt.Sprint(smallest))
			}
		}
	}
	t.Log("answers:", counts)
	if counts["1 choices, needed: true"] == 0 || counts["2 choices, needed: true"] == 0 {
		t.Errorf("the answers are %v, want some with one choice and some with two", counts)
	}
}

func TestAVerdictNamesTheFaultsThatMustEnd(t *testing.T) {
	table := func(servers int, crashed ...int) (text string) {
		for id := 1; id <= servers; id++ {
			if slices.Contains(crashed, id) {
				text += fmt.Sprintf("S%d (crashed): 1\n", id)
			} else {
				text += fmt.Sprintf("S%d: 1\n", id)
			}
		}
		return text
	}
	for text, want := range map[string]string{
		table(3, 3) + "partition S1":          "Yes after the network heals.",
		table(3, 3) + "partition S2":          "Yes after the network heals, or after a restart of S3.",
		table(3, 2, 3):                        "Yes after a restart of S2 or S3.",
		table(3, 2, 3) + "partition S1":       "Yes after a restart of S2 or S3, once the network heals.",
		table(3, 1, 2):                        "Yes after a restart of S1.",
		table(5, 2, 3, 4, 5):                  "Yes after a restart of any 2 of S2, S3, S4 and S5.",
		table(5, 1, 2, 3, 4):                  "Yes after a restart of S1, together with S2, S3 or S4.",
		table(5, 2, 3, 4) + "partition S4 S5": "Yes after a restart of S2, S3 or S4, once the network heals, or after a restart of S2 and S3.",
		table(8, 2, 3, 4, 5, 6, 7, 8):         "Yes, for example after a restart of S2, S3, S4, S5, S6, S7 and S8.",
	} {
		a := askAbout(t, startWithFaults(t, text), "s1 electable")
		expect.Contains(t, text+"\nthe verdict", a.Verdict(), want)
	}
}
