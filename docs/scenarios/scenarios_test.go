package scenarios_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
)

func TestCommentsGiveHeadingSummaryTopicHintsAndPicture(t *testing.T) {
	for text, want := range map[string]string{
		"":                            "mine|||[]|0s false",
		"servers 3\n# Late: no title": "mine|||[]|0s false",
		"# 选举：谁赢？\n# Topic：course":    "选举|谁赢？|Course|[]|0s false",
		"# A: b：c\n# hint： x: y":      "A|B：c.||[x: y]|0s false",
		"seed 1\n# hint: a\nat 1s heal # Hint: b\n# prose\n# topic: T": "mine||T|[a b]|0s false",
		"# Hint 1: a\n# hint #2: b\n# Hints 3: c":                      "Hints 3|C.||[a b]|0s false",
		"# picture: soon\n# hint:":                                     "mine|||[]|0s false",
		"# topic: Wahl\n# Wahl: übrig?":                                "Wahl|Übrig?|Wahl|[]|0s false",
		"\ufeff\"needs raftarium format 3\"\r\n# A: b\r\n#Picture : 1.6 s\r\n# hint: x: y\r\n\r\n# hint: z": "A|B.||[x: y z]|1.6s true",
	} {
		s := scenarios.New("mine.txt", text)
		at, ok := s.Picture()
		if got := fmt.Sprintf("%s|%s|%s|%v|%v %v", s.Heading(), s.Summary(), s.Topic(), s.Hints(), at, ok); got != want {
			t.Errorf("%q: got heading|summary|topic|hints|picture %q, want %q", text, got, want)
		}
	}
}

func TestSearchFindsScenariosByNameAndWords(t *testing.T) {
	library := scenarios.Library()
	for query, want := range map[string]string{
		"Figure8": "figure-8 figure8-futures lesson-6", "lesson 1": "lesson-1", "ETCD": "early-read", "write torn": "torn-write",
		"asymm": "one-way-partition", "paxos": "", "split vote": "election split-vote lesson-2",
	} {
		var got []string
		for _, s := range scenarios.Search(query, library) {
			got = append(got, s.Name)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("Search(%q) = %v, want [%v]", query, got, want)
		}
	}
	if got := scenarios.Search(" ", library); len(got) != len(library) {
		t.Errorf("an empty query finds %v scenarios, want all %v", len(got), len(library))
	}
}

func TestNearestSuggestsSimilarNames(t *testing.T) {
	for name, want := range map[string]string{
		"figur8": "figure-8 figure-7", `docs\Figure_7.TXT`: "figure-7 figure-8", "lease": "lease-holds lease-broken",
		"removed-leader": "remove-leader", "": "", "paxos": "", strings.Repeat("grow", 1000): "",
	} {
		if got := scenarios.Nearest(name, scenarios.Library()); strings.Join(got, " ") != want {
			t.Errorf("Nearest(%.20q) = %v, want [%s]", name, got, want)
		}
	}
}
