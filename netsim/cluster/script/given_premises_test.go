package script_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// randomProse returns a line of words from one of several scripts, and sometimes a server's name.
func randomProse(random *rand.Rand) string {
	languages := []string{
		"Now the first two servers crash leader is down For At Term Loss network splits committed entry which wins log of",
		"Der Server ist abgestürzt und wird gewählt Netz getrennt", "Los servidores están caídos quién gana",
		"Сервер упал лидер сеть разделена", "领导者 已崩溃 网络 分区 了", "リーダー が 停止 した", "الخادم تعطل القائد", "ο ηγέτης έπεσε", "नेता विफल हुआ",
	}
	words := strings.Fields(languages[random.IntN(len(languages))] + " S2")
	line := words[random.IntN(len(words)-1)]
	for range random.IntN(7) {
		line += []string{" ", " ", " ", ", "}[random.IntN(4)] + words[random.IntN(len(words))]
	}
	return line + []string{"", ".", "?", "。", "!"}[random.IntN(5)]
}

// reading returns everything that an answer about a text's logs depends on, or the reason why there is no answer.
func reading(text string) (string, error) {
	sc, err := script.Parse(strings.NewReader(text), "f")
	if err != nil {
		return "", err
	}
	premises := sc.Premises()
	return premises.Table(sc.Config.Given, sc.Config.Servers), premises.Check(script.AboutElections)
}

func TestAKeywordWithAFullStopIsNotAServer(t *testing.T) {
	_, err := reading("S1: 1\nS2: 1\nleader.\n")
	expect.Contains(t, "the refusal", fmt.Sprint(err), `line 3, "leader."`)
}

func TestOneRefusalListsAllUnreadLinesAndAnExample(t *testing.T) {
	_, err := reading("Five machines hold logs.\nS1 (down): 1\nS2 loses power.\nS2 (langsam): 1 2\nS3: 1 x\nWho wins?\n")
	const want = `f:1:1: raftarium didn't read these lines:
  line 1, "Five machines hold logs.": found "Five", but expected a label with its colon, like 'S1:'
  line 3, "S2 loses power.": found "S2", but expected a label with its colon, like 'S1:'
  line 4, "S2 (langsam): 1 2": found "langsam", but expected a keyword, like 'leader', 'term 3' or 'crashed'
  line 5, "S3: 1 x": found "x", but expected a term, like 2
  line 6, "Who wins?": found "Who", but expected a label with its colon, like 'S1:'
Write logs like this:
`
	expect.Contains(t, "the refusal", strings.ReplaceAll(fmt.Sprint(err), "`", "'"), want)
}

func TestTheEditorGetsTheUnreadLinesAsData(t *testing.T) {
	_, err := reading("S1: 1\n S2: 1 x # y\n")
	refusal, ok := errors.AsType[*notation.Refusal](err)
	if !ok {
		t.Fatalf("got the error %v, want a refusal", err)
	}
	want := script.UnreadLine{Line: 2, Text: "S2: 1 x # y", Found: "x", Message: `found "x", but expected a term, like 2`}
	expect.DeepEqual(t, "the unread lines", refusal.Unread, []script.UnreadLine{want})
}

func TestATextOfNoKindGetsAnExampleOfEach(t *testing.T) {
	for _, text := range []string{"Dear colleague,\nwho wins?", "Alice: (1, a)\nBob: (1, a)", "1. C1: put(x,1) [0,5]"} {
		_, err := reading(text)
		expect.Contains(t, "the refusal of "+text, fmt.Sprint(err), "Write logs like", "Write a history like", "Write a scenario like")
		expect.Equal(t, "the refusal of "+text+" lists the settings", strings.Contains(fmt.Sprint(err), "the settings are"), false)
	}
}

func TestTheExamplesInARefusalAreValid(t *testing.T) {
	if _, err := reading(notation.LogsExample.Text); err != nil {
		t.Errorf("the example of logs gets %v, want an answer", err)
	}
	parse(t, notation.ScenarioExample.Text)
}

// The rule: a label with one server and any other text is that server's row, and is unread.
func TestARemarkInALabelMakesItsRowUnread(t *testing.T) {
	labels := []string{"S%d ausgefallen", "S%d†", "†S%d", "S%d x", "S%d, упал", "Server %d 宕机", "Ausgefallener S%d", "S%d лидер терм 3"}
	for _, label := range labels {
		for server := 1; server <= 3; server++ {
			rows := []string{"S1: 1", "S2: 1 1", "S3: 1 1 1"}
			rows[server-1] = fmt.Sprintf(label, server) + rows[server-1][len("S1"):]
			slices.Reverse(rows)
			text := strings.Join(rows, "\n") + "\ncommitted 1"

			table, err := reading(text)
			expect.Contains(t, "the refusal of\n"+text, fmt.Sprint(err), fmt.Sprintf("line %d, %q: found", 4-server, rows[3-server]))
			expect.Contains(t, "the table in\n"+text, table, "S1:    1\nS2:    1 1\nS3:    1 1 1\n")
		}
	}
}

// The rule: Premises.Table writes a text that reads back with the same logs and premises.
func TestAWrittenTableReadsBack(t *testing.T) {
	random := rand.New(rand.NewPCG(228, 2))
	for range slow.Count(200, 1000) {
		g := script.Given{Logs: randomQuestion(random).logs(), Committed: raft.Index(random.IntN(2)), Terms: map[raft.ID]raft.Term{}}
		n := len(g.Logs)
		g.Logs[random.IntN(n)] = [][]raft.Term{nil, {12}, {1, 12, 12}}[random.IntN(3)]
		want := script.Premises{Lasting: random.IntN(2) == 0}
		for _, id := range script.FirstServers(n) {
			switch random.IntN(6) {
			case 0:
				want.Down = append(want.Down, id)
			case 1:
				want.Leaders = append(want.Leaders, id)
			case 2:
				want.OldLeaders = append(want.OldLeaders, id)
				g.Terms[id] = 20
			}
		}
		if random.IntN(2) == 0 {
			want.Partition = [][]raft.ID{{2}, {1, 3}}
		}

		text := want.Table(g, n)
		sc := parse(t, text)
		got := sc.Premises()
		expect.Equal(t, text+"the logs", sc.Config.Given.String(), g.String())
		expect.Equal(t, text+"the premises",
			fmt.Sprint(got.Down, got.Leaders, got.OldLeaders, got.Partition, got.Lasting, got.Unread, got.DownOnlyInLabel),
			fmt.Sprint(want.Down, want.Leaders, want.OldLeaders, want.Partition, want.Lasting, want.Unread, want.DownOnlyInLabel))
	}
}

func TestAPartitionLineUsesTheTablesLabels(t *testing.T) {
	const table = "Leader: 1 1\nFollower A: 1\nFollower B: 1\n"
	for line, want := range map[string]string{
		"partition Leader | Follower A, Follower B": "partition s1 | s2 s3",
		"Partition: {S1, S3} | {S2}":                "partition s1 s3 | s2",
		"partition s2 # cut off":                    "partition s2",
	} {
		if sc := parse(t, table+line); expect.Len(t, "the steps for "+line, sc.Steps, 1) {
			expect.Equal(t, "the step for "+line, sc.Steps[0].Action.String(), want)
		}
	}
	for line, want := range map[string]string{
		"partition S1 | S4":           `line 4, "partition S1 | S4": found "S4", but expected the label of one row`,
		"partition S1 | S1":           "isn't in a group yet",
		"partition S1 | S2 for a bit": `found "for"`,
		"partition s1\npartition s2":  "only one `partition` line",
	} {
		parse(t, table+line) // the table still runs
		_, err := reading(table + line)
		expect.Contains(t, "the error for "+line, fmt.Sprint(err), want)
	}
}

func TestATableWithBytesThatAreNotTextGetsNoAnswer(t *testing.T) {
	for _, damaged := range []string{"\xff", "\x00", "\x1b", "\ufffd"} {
		_, err := reading("A: 1 1\nB: 1(a" + damaged + ")\nC: 1\n")
		expect.Contains(t, fmt.Sprintf("the error for %q", damaged), fmt.Sprint(err), "line 2")
	}
}

// The rule: text that touches an entry has the form of a command, so it's never silently read as part of the label.
func TestAKeywordInPlaceOfACommandGetsNoAnswer(t *testing.T) {
	for _, keyword := range []string{"down", "stopped", "leader", "term 2"} {
		for _, log := range []string{"1(%s)", "1(x=1) 2(%s)", "1(%s) 2(x=1)"} {
			row := "S1: " + fmt.Sprintf(log, keyword)
			_, err := reading(row + "\nS2: 1\nS3: 1\n")
			expect.Contains(t, "the refusal of "+row, fmt.Sprint(err), "could be a command")
		}
	}
	for _, row := range []string{"S1(down): 1 2", "S1: 1(x=down) 2(put(down))"} {
		if _, err := reading(row + "\nS2: 1\nS3: 1\n"); err != nil {
			t.Errorf("%s: got %v, want an answer", row, err)
		}
	}
}
