package logrows

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func hasFirstRowNote(p LogSet) bool {
	return slices.ContainsFunc(p.Remarks, func(remark string) bool { return strings.HasPrefix(remark, "The first row") })
}

func TestTheFirstRowGetsItsLikelierReadingAndANoteIfUnclear(t *testing.T) {
	const (
		numberedRows = "\nS1: 1 1 2\nS2: 1 1\nS3: 1"
		namedRows    = "\nAnn: 1 1 2\nBob: 1 1\nCy: 1"
		bareRows     = "\n1 1 2\n1 1\n1"
	)
	for _, c := range []struct {
		text    string
		servers int
		note    bool
	}{
		{"index 1 2 3" + numberedRows, 3, false},
		{"Log index: 01 02 03" + namedRows, 3, false},
		{"Server / Index | 1 | 2 | 3" + namedRows, 3, false},
		{"1 2 3 (log index)" + bareRows, 3, false},
		{"    1 2 3" + numberedRows, 3, false},
		{"Server 1 2 3" + numberedRows, 3, false},
		{"Server 1 2 3" + namedRows, 3, false},
		{"1 2 3" + namedRows, 3, false},
		{"Index: 123\nAnn: 112\nBob: 11\nCy: 1", 3, false},
		{"S1: 1 2 3 (highest index)\nS2: 1 2\nS3: 1", 3, false},
		{"Server 1 2 3\nServer 2 2\nServer 3 2", 3, false},
		{"Leader: 1 2 3\nS1: 1 2\nS2: 1", 3, false},
		{"| Leader | 1 | 2 |\n|---|---|---|\n| Follower | 1 | |\n| Follower | 1 | |", 3, false},
		{"A: 1 2 3\nB: 1 2\nC: 1", 3, false},
		{"New leader: 1 1 2\nFollower 1: 1 1\nFollower 2: 1", 3, false},
		{"Log of S1: 1 2 3\nLog of S2: 1 2\nLog of S3: 1", 3, false},
		{"Distributed systems, 2024" + numberedRows + "\nAnswer: -", 3, false},
		{"C2\nTotal marks: 5" + numberedRows, 3, false},
		{"Ann: 1 2\nBob: 1 2 2\nCy: 1", 3, false},

		{"Indicies: 1 2 3" + namedRows, 3, true},
		{"Índice: 1 2 3" + namedRows, 3, true},
		{"Slot: 1 2 3" + namedRows, 3, true},
		{"Entry no.: 1 2 3" + namedRows, 3, true},
		{"Log position  1 2 3" + namedRows, 3, true},
		{"Rang 1 2 3" + namedRows, 3, true},
		{"Rang: 1 2 3" + numberedRows, 3, true},
		{"i: 1 2 3" + numberedRows, 3, true},
		{"Rang: 1 2 3\nHost A: 1 1 2\nHost B: 1\nHost C: 1", 3, true},
		{"Rang: 1 2 3\nLeader: 1 1 2\nFollower: 1\nFollower: 1", 3, true},
		{"1 2 3 (index 1 to 3)" + bareRows, 3, true},

		{"1 2 3" + bareRows, 4, true},
		{"1 2 3 (commit index 2)" + bareRows, 4, true},
		{"Node: 1 2 3\nNode: 1 2\nNode: 1", 3, true},
		{"| Name | 1 | 2 |\n|---|---|---|\n| Bob | 1 | |\n| Cy | 1 | |", 2, true},
		{"#1\n# 1.2\n1 2 3" + bareRows, 4, true},
		{"Indira: 1 2 3" + namedRows, 4, true},
		{"Dee: 1 2 3 (highest index)" + namedRows, 4, true},
		{"Old leader: 1 2" + numberedRows, 4, true},
		{"Old leader: 2 3" + numberedRows, 4, true},
		{"Old leader 1" + numberedRows, 4, true},
		{"Crashed server   1 2 3" + numberedRows, 4, true},
		{"Alice: 1 2 3\nS2: 1 2\nS3: 1", 3, true},
		{"New leader: 1 2 3\nFollower A: 1 3\nFollower B: 1", 3, true},
		{"New leader 1 2 3\nFollower A 1 3\nFollower B 1", 3, true},
		{"New leader,1,2,3\nFollower A,1,3,\nFollower B,1,,", 3, true},
		{"New leader for term 3: 1 2 3\n(a) 1 2\n(b) 1", 3, true},
		{"Primary: 1 2 3\nReplica 1: 1 2\nReplica 2: 1", 3, true},
		{"Chef: 1 2 3\nF1: 1 2\nF2: 1", 3, true},
		{"L: 1 2 3\nF1: 1 2\nF2:", 3, true},
		{"L 1 2 3\nF1 1 2\nF2 1", 3, true},
		{"L: 1 2 3\nF: 1 2\nF: 1", 3, true},
		{"I: 1 2 3\nJ: 1 2\nK: 1", 3, true},
		{"Ann: 1 2 3\nLeader: 1 2 3\nVoter 1: 1", 3, true},
		{"Leader at index 3: 1 2 3\nFollower A: 1 2\nNew server: (empty)", 3, true},
		{"I: 1 2 3\nII: 1 2\nIII: 1", 3, true},
		{"| Ann | 1 | 2 |\n|---|---|---|\n| Bob | 1 | |\n| Cy | 1 | |", 3, true},
	} {
		t.Run(c.text, func(t *testing.T) {
			p, err := Read(c.text)
			if err != nil {
				t.Fatalf("Read: %v", err)
			}
			expect.Len(t, "server logs", p.Logs, c.servers)
			expect.Equal(t, fmt.Sprintf("the remarks %q include one about the first row", p.Remarks), hasFirstRowNote(p), c.note)
		})
	}
}

func TestLabelsOfSeveralWordsKeepTheirMeaning(t *testing.T) {
	for text, want := range map[string]string{
		"Old leader: 2\nS1: 1\nS2: 1 1":                       "logs [[1] [1 1] [2]], leaders [], down []",
		"S1: 1\nNew leader: 2\nS3: 1 1":                       "logs [[1] [2] [1 1]], leaders [s2], down []",
		"New leader S2: 2\nS1, crashed: 1\nFollower S3: 1 1":  "logs [[1] [2] [1 1]], leaders [s2], down [s1]",
		"Leader: 2\nCrashed follower: 1\nSlow follower: -":    "logs [[2] [1] []], leaders [s1], down [s2]",
		"X: 2\nY: 1\nZ: 1":                                    "logs [[2] [1] [1]], leaders [], down []",
		"New leader: S1\nS1: 2\nS2: 1\nS3: 1\nName a leader:": "logs [[2] [1] [1]], leaders [], down []",
	} {
		p, err := Read(text)
		if got := fmt.Sprintf("logs %v, leaders %v, down %v", p.Logs, p.Leaders, p.Down); err != nil || got != want {
			t.Errorf("Read(%q):\n got %s (error %v)\nwant %s", text, got, err, want)
		}
	}
}

func TestDoubtfulRowIsRefusedOrGetsANote(t *testing.T) {
	const rows = "S1: 1 1\nS2: 1\nS3: 1\n"
	for text, want := range map[string]string{
		rows + "Index: 1 2":              "doesn't look like a server's log",
		rows + "nextIndex: 3 2 2":        "doesn't look like a server's log",
		rows + "Current term: 3":         "doesn't look like a server's log",
		rows + "The other followers: 1":  "doesn't look like a server's log",
		rows + "Follower 4-5: 1":         "doesn't look like a server's log",
		rows + "Timeout: 5":              "Line 4 is read as a server's log",
		"Leader: 2\n" + rows:             "Line 1 is read as a server's log",
		"Ann: 1 1\nBob: 1\nSlot: 1 2":    "Line 3 is read as a server's log",
		rows + "Old leader:":             `Ignored: "Old leader:"`,
		"Crashed server 1 1\n" + rows:    `Ignored: "Crashed server 1 1"`,
		"Slot: 4 5\nAnn: 1 1\nBob: 1":    "label it `S1:`",
		"Rang: 1 2\nS1: 1 1\nS2: 1 x":    "label it `S3:`",
		"Slot: 1 2\nAnn: 1 1 1\nBob: 1":  "is read as a heading",
		"Rang: 0 1\nAnn: 1 1\nBob: 1 1 ": "If it is a heading, write the whole logs",
	} {
		p, err := Read(text)
		if got := fmt.Sprint(p.Remarks, err); !strings.Contains(got, want) {
			t.Errorf("Read(%q) gives the remarks %q and the error %v, want %q in either", text, p.Remarks, err, want)
		}
	}
}

// labelledTable is a table whose rows can be renamed.
type labelledTable struct {
	format string // of a row, with its label and its cells
	border string
	labels []string
	logs   [][]string
}

func (t labelledTable) String() (text string) {
	for i, label := range t.labels {
		text += fmt.Sprintf(t.format+"\n", label, strings.Join(t.logs[i], t.border))
	}
	return text
}

var (
	clearLabels   = []string{"index", "Log index", "Indices", "Server", "S1", "S2", "S3", "S4", "S5", "Server 1", "Leader", "Follower A", "A"}
	unclearLabels = strings.Split("Slot/Position/Indicies/Rang/Peer/i/Old leader/New leader/Primary/Slow node/L/F1/F2/Ann/Linda/Indira/Host 2/東京", "/")
)

// randomTable returns a table whose first row usually counts up.
func randomTable(random *rand.Rand) labelledTable {
	forms := [][2]string{{"%s: %s", " "}, {"%s\t%s", "\t"}, {"| %s | %s |", " | "}, {"%s = [%s]", ", "}}
	form := forms[random.IntN(len(forms))]
	styles := []string{"S1/S2/S3/S4/S5", "index/S1/S2/S3/S4", "A/B/C/D/E", "Ann/Bob/Cy/Dee/Eve", "L/F1/F2/F3/F4",
		"Slot/Ann/Bob/Cy/Dee", "Leader/Follower A/Follower B/Follower C/Follower D", "Old leader/S1/S2/S3/S4"}
	labels := strings.Split(styles[random.IntN(len(styles))], "/")

	t := labelledTable{format: form[0], border: form[1], labels: labels[:2+random.IntN(4)]}
	for row := range t.labels {
		countsUp := row == 0 && random.IntN(4) > 0
		var log []string
		for i := range 1 + random.IntN(4) {
			term := 1 + i/2
			if countsUp {
				term = 1 + i
			}
			log = append(log, fmt.Sprint(term))
		}
		t.logs = append(t.logs, log)
	}
	return t
}

// The rule: renaming a row changes the number of servers only if a reading has the note, or both labels are clear.
func TestRenamingARowNeverChangesTheServersSilently(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	labels := slices.Concat(clearLabels, unclearLabels)
	changes := 0
	for range slow.Count(1000, 5000) {
		table := randomTable(random)
		renamed := table
		renamed.labels = slices.Clone(table.labels)
		row := random.IntN(2) * random.IntN(len(table.labels)) // most often the first
		renamed.labels[row] = labels[random.IntN(len(labels))]

		before, errBefore := Read(table.String())
		after, errAfter := Read(renamed.String())
		if errBefore != nil || errAfter != nil || len(before.Logs) == len(after.Logs) {
			continue
		}
		changes++
		bothClear := slices.Contains(clearLabels, table.labels[row]) && slices.Contains(clearLabels, renamed.labels[row])
		if !bothClear && !hasFirstRowNote(before) && !hasFirstRowNote(after) {
			t.Fatalf("Read finds %d servers in\n%vbut %d after renaming a row in\n%vand neither has a note about the first row, want one", len(before.Logs), table, len(after.Logs), renamed)
		}
	}
	if changes == 0 {
		t.Error("no renaming has changed the number of servers, want at least one to check")
	}
}

// The rule: the label that a note proposes gives the other reading, without a note.
func TestTheAdviceOfANoteGivesTheOtherReading(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	followed := 0
	for range slow.Count(500, 3000) {
		table := randomTable(random)
		table.labels[0] = unclearLabels[random.IntN(len(unclearLabels))]
		guessed, err := Read(table.String())
		if err != nil || !hasFirstRowNote(guessed) {
			continue
		}

		_, label, _ := strings.Cut(guessed.Remarks[0], "label it `")
		table.labels[0] = strings.TrimSuffix(label, ":`.")
		other, err := Read(table.String())
		if err != nil && containsAny(err.Error(), "the heading ends at index", "has no row: if its log is empty") {
			continue // the other reading is no valid table
		}
		followed++
		if err != nil {
			t.Fatalf("following the note %q gives\n%vwhich Read refuses: %v", guessed.Remarks[0], table, err)
		}
		if len(other.Logs) == len(guessed.Logs) {
			t.Fatalf("following the note %q gives\n%vwhich still has %d logs, want the first row to switch between heading and log", guessed.Remarks[0], table, len(other.Logs))
		}
		if hasFirstRowNote(other) {
			t.Fatalf("following the note %q gives\n%vwith the remarks %q, want none about the first row", guessed.Remarks[0], table, other.Remarks)
		}
	}
	if followed == 0 {
		t.Error("no table got a note about its first row, want at least one to check")
	}
}

func TestAnUnknownCornerAboveServersInACSVFileIsAHeading(t *testing.T) {
	for _, servers := range []string{"Leader,1,1\nF1,1", "I,1,2\nJ,2,3", "S1,1\nS2,1,2"} {
		for _, separator := range []string{",", ", ", ";"} {
			text := strings.ReplaceAll("Rang,1,2,3\n"+servers, ",", separator)
			got, err := Read(text)
			if err != nil {
				t.Fatalf("Read(%q) failed: %v", text, err)
			}
			expect.Len(t, fmt.Sprintf("logs read from %q", text), got.Logs, 2)
			expect.Contains(t, fmt.Sprintf("%q: remarks", text), fmt.Sprint(got.Remarks), "read as a heading")
		}
	}
}
