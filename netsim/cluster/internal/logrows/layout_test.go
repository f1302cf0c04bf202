package logrows

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// The rule: a row that is written like the others is a server, however short its log and wherever it stands.
func TestARowThatIsWrittenLikeTheOthersIsAServer(t *testing.T) {
	forms := [][2]string{{"%s: %s", " "}, {"%s\t%s", "\t"}, {"| %s | %s |", " | "}, {"%s = [%s]", ", "}, {"%s,%s,,", ","}, {"%s, %s", ", "}, {"%s;%s", ";"}}
	clusters := []string{
		"S1/S2/Spare", "S1/S2/S3/S4/Witness", "S1/S2/S3/Spare/Extra", "Leader/Follower A/Spare host", "A/B/Final leader", "Ann/Bob/Cy/Dee",
		"lab1/lab2/lab3", "Lab A/Lab B/Lab C", "Leader/part1/part2", "task1/task2/web1/web2/web3",
	}
	random := rand.New(rand.NewPCG(3, 3))
	for range slow.Count(500, 5000) {
		form := forms[random.IntN(len(forms))]
		labels := strings.Split(clusters[random.IntN(len(clusters))], "/")
		table := labelledTable{format: form[0], border: form[1]}
		for _, i := range random.Perm(len(labels)) {
			table.labels = append(table.labels, labels[i])
			table.logs = append(table.logs, []string{"2", "2", "3"}[:1+random.IntN(3)]) // no heading has these numbers
		}
		p, err := Read(table.String())
		if err != nil || len(p.Logs) != len(labels) {
			t.Fatalf("Read gives the logs %v (error %v), want %d logs, one for each row of\n%v", p.Logs, err, len(labels), table)
		}
	}
}

func TestTitlesThatLookLikeLogsAreDistinguishedFromServers(t *testing.T) {
	const (
		colons = "S1: 1 1 2\nS2: 1 1\nS3: 1\n"
		commas = "S1,1,1,2\nS2,1,1\nS3,1\n"
	)
	for text, want := range map[string]int{
		colons + "Lab: 1":                                     3,
		colons + "Lab: 1 1":                                   3,
		colons + "Lab: 1 1 2":                                 4,
		colons + "Lab leader: 1":                              4,
		colons + "Question 1: 5\nQuestion 2: 3":               3,
		"Lab 3\nlab1: 1 1\nlab2: 1\nlab3: -":                  3,
		"Exam,3\nlab1,1,1\nlab2,1,\nlab3,,":                   3,
		"Raft, 1\n" + commas:                                  3,
		"Raft, 1\n" + commas + "S1 leads":                     3,
		"Raft, 1\n" + commas + "S4,1":                         5,
		"Raft, 1\n" + colons + "S4: 1":                        4,
		"Raft, 1\n,1,2,3\n" + commas + "S4,1":                 4,
		"Raft, 1, 1\n" + commas:                               4,
		commas + "mid-term,2":                                 3,
		"web-1: 1\nweb-2: 1\nlab-1: 1\nlab-2: 1":              4,
		"a.example.com,1\nb.example.com,1,1\nc.example.com,1": 3,
		"Midterm, 2024\na.x,1,1\nb.x,1\nc.x,,":                3,
		"Leader: 1 1\nLab 1: 1\nLab 2: 1":                     3,
		"S1: 1\nS2: 1\nLab 1: 1 1\nLab 2: 1\nLab 3: 1":        5,
		commas + "Majority,2":                                 3,
		commas + "Commit index, 2":                            3,
		commas + "Raft, 1":                                    4,
		"Raft, 1\nAnn,1,1,2\nBob,1,1\nCy,1":                   4,
	} {
		p, err := Read(text)
		if expect.Equal(t, fmt.Sprintf("error of Read(%q)", text), err, nil) {
			expect.Len(t, fmt.Sprintf("logs read from %q", text), p.Logs, want)
		}
	}
}

// The rule: if every log has a host name, a CSV file gives the same logs as rows with colons.
func TestHostNamesInCSVAreReadAsBeforeAColon(t *testing.T) {
	hosts := []string{"node-a", "node-b", "db.east", "raft-0.cs.edu", "eu-west-1", "Büro-PC", "kv_1.local"}
	random := rand.New(rand.NewPCG(4, 4))
	for range slow.Count(300, 3000) {
		delimiter := []string{",", ", ", ";"}[random.IntN(3)]
		above := []string{"", "Raft logs\n", "Server,1,2,3\n", ",1,2,3\n"}[random.IntN(4)]
		csv := strings.ReplaceAll(above, ",", delimiter)
		colons := ""
		for _, host := range random.Perm(len(hosts))[:2+random.IntN(4)] {
			log := []string{"2", "2", "3"}[:1+random.IntN(3)] // no heading has these numbers
			csv += hosts[host] + delimiter + strings.Join(log, delimiter) + "\n"
			colons += hosts[host] + ": " + strings.Join(log, " ") + "\n"
		}

		want, err := Read(colons)
		if err != nil {
			t.Fatalf("Read(%q) failed: %v", colons, err)
		}
		got, err := Read(csv)
		if err != nil {
			t.Fatalf("Read(%q) failed: %v, want the logs %v", csv, err, want.Logs)
		}
		expect.DeepEqual(t, fmt.Sprintf("logs read from %q", csv), got.Logs, want.Logs)
	}
}

func TestNumberedQuestionsBelowATableAreNeverServers(t *testing.T) {
	for _, table := range []string{"S1: 1 1\nS2: 1\nS3: 1 2\n", "S1: 1\nS2: -\nS3: -\n", "Leader: 1 1\n(a) 1\n(b) 1\n", "Ann: 1 1\nBob: 1\nCy: 1\n"} {
		for _, label := range []string{"Question ", "Question", "Exercise ", "Task ", "Part "} {
			text := table
			for number := 1; number <= 8; number++ {
				text += fmt.Sprintf("%s%d: 2\n", label, number)
				p, err := Read(text)
				if err != nil || len(p.Logs) != 3 {
					t.Fatalf("Read(%q) gives the logs %v (error %v), want 3 logs", text, p.Logs, err)
				}
			}
		}
	}
}

func TestAnAmbiguousLastLineIsAServerWithAWarning(t *testing.T) {
	const text = "S1,1,1\nS2,1\nS3,1\nRound,2"
	p, err := Read(text)
	if err != nil {
		t.Fatalf("Read(%q) failed: %v", text, err)
	}
	expect.Len(t, fmt.Sprintf("logs read from %q", text), p.Logs, 4)
	expect.Contains(t, "the remarks", strings.Join(p.Remarks, " "), "Line 4 is read as a server's log")
}
