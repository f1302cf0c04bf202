package given

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/slow"
)

func TestLogsAsPeopleWriteThem(t *testing.T) {
	for _, text := range []string{
		"S1: 1 1 2 (commitIndex 2)\nS2: 1 1\nS3: 1",
		"| Node | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |",
		"S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1)", "S1：1 1 2\nS2：1 1\nS3：1", "1) 1 1 2\n2) 1 1\n3) 1",
		"S3: 1\nS1: 1 1 2\nS2: 1 1", "Server 1  1 1 2\nServer 2  1 1\nServer 3  1", "[[1,1,2],[1,1],[1]]",
		"Question 3:\nS1: 1 1 2\nS2: 1 1\nS3: 1", "(b) 1 1\n(a) 1 1 2\n(c) 1",
		"servers 3\nlog s1 [1,1,2]\nlog s2 [1,1]\nlog s3 [1]", "servers 3\nS1: 1 1 2\nS2: 1 1\nS3: 1",
	} {
		if c := parse(t, text).Config; c.Servers != 3 || fmt.Sprint(c.Given.Logs) != "[[1 1 2] [1 1] [1]]" {
			t.Errorf("%q gives %d servers with %v", text, c.Servers, c.Given.Logs)
		}
	}
	if g := parse(t, "log s1 -\nlog s2 1").Config.Given; fmt.Sprint(g.Logs) != "[[] [1]]" {
		t.Errorf("a dash gives %v", g.Logs)
	}
}

func TestAmbiguousRowsAreRefused(t *testing.T) {
	for text, cause := range map[string]string{
		"S1: 1,,2\nS2: 1":                    "index 2 is empty",
		"S1\t1\t\t2\nS2\t1":                  "index 2 is empty",
		"S1: 1\nS1: 1 2":                     "same label",
		"S1: 1\nS3: 1":                       "leave out server 2",
		"S0: 1\nS1: 1":                       "count from 1",
		"S1: 1\n1 2":                         "only some rows",
		"S1: (1,2)\nS2: (1,1)":               "an index and a term",
		"[[1,1],[2,1],[3,2]]":                "pairs of index and term",
		"index S1 S2\n1 1 1\n2 1 2":          "in columns",
		"follower 1 1 2\nfollower 2 1":       "end the label with a colon",
		"S1: 1\nQuestion 3:\nS2: 1":          "no row of a server",
		"|Node|1|2|\n|---|\n|1|1|2|\n|2|1||": "first column",
	} {
		if p, err := script.ReadLogs(text); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q gives %v, %v; want %q", text, p.Given.Logs, err, cause)
		}
	}
}

func TestRandomTextIsReadOrRefused(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	pieces := strings.Split("S1/s2/Server/log/leader/a/é/1/2/12/0/ / /\t/\n/\n/:/：/,/|/(/)/[/]/-/---/#/./\xff/\u00a0", "/")
	for range slow.Count(1000, 20_000) {
		text := ""
		for range 1 + random.IntN(12) {
			text += pieces[random.IntN(len(pieces))]
		}
		if p, err := script.ReadLogs(text); err == nil && slices.Contains(slices.Concat(p.Given.Logs...), 0) {
			t.Fatalf("%q gives %v", text, p.Given.Logs)
		}
		if sc, err := script.Parse(strings.NewReader(text), "f"); err == nil {
			sc.Warnings()
		}
	}
}

func TestShowMeProducesTheLogsFromItsFile(t *testing.T) {
	pictures, random := slices.Clone(figures), rand.New(rand.NewPCG(1, 1))
	for n := 1; n <= slow.Count(3, 4); n++ {
		eachPicture(n, func(logs []string) {
			if random.IntN(slow.Count(100, 20)) == 0 {
				pictures = append(pictures, key(logs))
			}
		})
	}
	for _, picture := range pictures {
		sc := scenarioOf(strings.Split(picture, "/"))
		a, err := cluster.Possible(builtin.Code(), sc)
		if err != nil || (a.Decision == cluster.Yes) != (a.Demo != nil) {
			t.Fatalf("%s: %v, %v", picture, &a, err)
		}
		if a.Demo == nil {
			continue
		}
		var file strings.Builder
		if _, err := a.Demo.Scenario.WriteTo(&file); err != nil {
			t.Fatal(err)
		}
		s := play(t, builtin.Code(), parse(t, file.String()))
		for _, id := range script.FirstServers(sc.Config.Servers) {
			var log []raft.Term
			for i := range s.Glance(id).Stored {
				term, _ := s.OnDisk(id, i+1)
				log = append(log, term)
			}
			if !slices.Equal(log, sc.Config.Given.Log(id)) || len(s.Judge().Violations()) > 0 {
				t.Fatalf("%s: %v has %v, with the violations %v", picture, id, log, s.Judge().Violations())
			}
		}
	}
}
