package scenarios_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestCommentsGiveHeadingSummaryTopicHintsAndPicture(t *testing.T) {
	for name, c := range map[string]struct {
		text, heading, summary, topic string
		hints                         []string
		picture                       time.Duration // 0 for none
	}{
		"an empty file":           {heading: "mine"},
		"a title after a setting": {text: "servers 3\n# Late: no title", heading: "mine"},
		"full-width colons":       {text: "# 选举：谁赢？\n# Topic：course", heading: "选举", summary: "谁赢？", topic: "Course"},
		"two colons in a line":    {text: "# A: b：c\n# hint： x: y", heading: "A", summary: "B：c.", hints: []string{"x: y"}},
		"comments among steps":    {text: "seed 1\n# hint: a\nat 1s heal # Hint: b\n# prose\n# topic: T", heading: "mine", topic: "T", hints: []string{"a", "b"}},
		"numbered hints":          {text: "# Hint 1: a\n# hint #2: b\n# Hints 3: c", heading: "Hints 3", summary: "C.", hints: []string{"a", "b"}},
		"spaces in a name":        {text: "#\u3000To\u00a0Pic\t: T\n#HINT1:a", heading: "mine", topic: "T", hints: []string{"a"}},
		"invalid values":          {text: "# picture: soon\n# hint:", heading: "mine"},
		"a title after the topic": {text: "# topic: Wahl\n# Wahl: übrig?", heading: "Wahl", summary: "Übrig?", topic: "Wahl"},
		"a BOM, a format line and CRLF": {
			text:    "\ufeff\"needs raftarium format 3\"\r\n# A: b\r\n#Picture : 1.6 s\r\n# hint: x: y\r\n\r\n# hint: z",
			heading: "A", summary: "B.", hints: []string{"x: y", "z"}, picture: 1600 * time.Millisecond,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Logf("mine.txt contains %q", c.text)
			s := scenarios.New("mine.txt", c.text)
			at, ok := s.Picture()
			expect.Equal(t, "the heading", s.Heading(), c.heading)
			expect.Equal(t, "the summary", s.Summary(), c.summary)
			expect.Equal(t, "the topic", s.Topic(), c.topic)
			expect.DeepEqual(t, "the hints", s.Hints(), c.hints)
			expect.Equal(t, "the picture's time", at, c.picture)
			expect.Equal(t, "the file sets a picture's time", ok, c.picture != 0)
		})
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
