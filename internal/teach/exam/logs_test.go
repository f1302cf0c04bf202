package exam

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
)

// keyOf returns all the text of the parts in a teacher's file.
func keyOf(t *testing.T, text string) (string, error) {
	t.Helper()
	q, err := NewFile("f", text).Question(t.Context(), builtin.Code())
	return fmt.Sprint(q.Parts), err
}

// The rule: the premises, the questions and the key call the servers by the teacher's labels, exactly as typed.
func TestTheKeyUsesOnlyTheTeachersLabels(t *testing.T) {
	otherName := regexp.MustCompile(`\b(S\d|Ann|Bob|Cy)\b`)
	random := rand.New(rand.NewPCG(227, 2))
	pick := func(texts ...string) string { return texts[random.IntN(len(texts))] }
	keys := 0
	for range 40 {
		table := "index: 1 2 3\n"
		for _, name := range []string{"ann", "bob", "cy"} {
			table += name + pick("", "", "", " (crashed)", " (leader, term 2)") + ": " + pick("1", "1 1", "1 1", "1 1 2", "1 2", "2 1") + "\n"
		}
		table += pick("", "", "committed 1\n") + pick("", "partition bob | ann cy\n") + pick("", "faults last\n")
		for _, about := range []string{"possible", "electable", "safe", "committable", "electable:bob"} {
			key, err := keyOf(t, table+"# about: "+about)
			if err != nil {
				continue
			}
			keys++
			if name := otherName.FindString(key); name != "" {
				t.Fatalf("the key to %q for\n%scalls a server %s, want its label:\n%s", about, table, name, key)
			}
		}
	}
	if keys < 50 {
		t.Errorf("got %d keys, want at least 50", keys)
	}
}

func TestACommandThatLooksLikeAServerIsQuotedUnchanged(t *testing.T) {
	key, _ := keyOf(t, "# about: possible\nNode 1: 1(x=S2)\nNode 2: 1(x=S3)\nNode 3: -\n")
	expect.Contains(t, "the key", strings.ToLower(key), `node 1 has "x=s2" and node 2 has "x=s3"`)
}

func TestTheKeyAnswersWithTheFaultsThatThePremisesState(t *testing.T) {
	const table = "# about: electable\nAnn: 1 1\nBob: 1\nCy (crashed): 1\n"
	for lines, want := range map[string][]string{
		"":                       {"Cy is down.", "Ann, Bob and Cy.", "Bob and Cy: yes, with 2 of 3 votes (Bob and Cy), but only after a restart of Cy."},
		"committed 1":            {"Cy is down.", "up to index 1", "Ann, Bob and Cy."},
		"faults last":            {"Cy is down and never restarts.", "Bob: no, with 1 of 3 votes (Bob).", "Cy: no, because a crashed server"},
		"partition Ann | Bob Cy": {"A partition separates Ann from Bob and Cy.", "(Ann, Bob and Cy), but only after the network heals."},
	} {
		key, err := keyOf(t, table+lines)
		if err != nil {
			t.Fatalf("with %q: %v", lines, err)
		}
		for _, part := range want {
			expect.Contains(t, fmt.Sprintf("the key with %q", lines), key, part)
		}
	}
}

func TestTheKeyRequiresNoNeedlessRecovery(t *testing.T) {
	for table, want := range map[string]string{
		"A: 1\nB: 1\nC (crashed): 1\npartition A | B C": "Yes, but only after the network heals.",
		"A: 1\nB (crashed): 1\nC (crashed): 1":          "Yes, but only after a restart of B or C.",
	} {
		key, err := keyOf(t, "# about: electable:a\n"+table)
		if err != nil {
			t.Fatalf("%s: %v", table, err)
		}
		expect.Contains(t, "the key for\n"+table, key, want)
	}
}

func TestALabelReadsAsANameInASentence(t *testing.T) {
	for label, want := range map[string]string{
		"Ann":        "Ann is down.",
		"Follower A": "Follower A is down.",
		"ann":        "Server “ann” is down.",
		"leader":     "Server “leader” is down.",
		"Leader":     "Server “Leader” is down.",
		"(a)":        "Server (a) is down.",
	} {
		expect.Equal(t, "a sentence about "+label, sentenceName(label)+" is down.", want)
	}

	key, _ := keyOf(t, "# about: electable\nleader (crashed): 1 1\n(a): 1 1\n(b): 1")
	expect.Contains(t, "the key", key, "Server “leader” is down. Server “leader” was the leader.", "Server (a): yes")
}
