package scenarios_test

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/glossary"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// firstThree names the best results: by the scenario, or else by the question.
func firstThree(x *scenarios.Index, query string) (names []string) {
	matches := x.Rank(query)
	for _, m := range matches[:min(len(matches), 3)] {
		if m.Scenario != nil {
			names = append(names, m.Scenario.Name)
		} else {
			names = append(names, m.Question.Text)
		}
	}
	return names
}

func TestEachQuestionFindsItsAnswerFirst(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	for _, q := range scenarios.Questions() {
		matches := x.Rank(q.Text)
		if len(matches) == 0 || !reflect.DeepEqual(matches[0].Question, &q) {
			t.Errorf("%q finds %q, want its own answer first", q.Text, firstThree(x, q.Text))
			continue
		}
		if matches[0].Partial {
			t.Errorf("%q has only a partial match, want a direct answer", q.Text)
		}
		if q.Scenario != "" && matches[0].Scenario == nil {
			t.Errorf("%q leads to no scenario, want %v", q.Text, q.Scenario)
		} else if q.Scenario != "" && matches[0].Scenario.Name != q.Scenario {
			t.Errorf("%q leads to the scenario %s, want %v", q.Text, matches[0].Scenario.Name, q.Scenario)
		}
		if strings.Count(q.Answer+" ", ". ") > 2 {
			t.Errorf("the answer to %q is %q, want at most two sentences", q.Text, q.Answer)
		}
	}
}

func TestMostRewordingsFindTheirAnswer(t *testing.T) {
	slow.Test(t, "ranks many queries")
	data, err := os.ReadFile("testdata/rewordings.txt")
	if err != nil {
		t.Fatalf("reading the queries: %v", err)
	}
	x := scenarios.NewIndex(scenarios.Library())
	found, all := 0, 0
	for line := range strings.Lines(string(data)) {
		query, want, ok := strings.Cut(strings.TrimSpace(line), " | ")
		if !ok {
			continue
		}
		all++
		names := firstThree(x, query)
		if slices.ContainsFunc(names, func(name string) bool { return name == want || strings.Contains(name, " "+want) }) {
			found++
		} else {
			t.Logf("%q finds %q, want %s", query, names, want)
		}
	}
	t.Logf("%d of %d find their answer", found, all)
	if all == 0 || found*5 < all*4 {
		t.Errorf("%v of %v rewordings find their answer among the first three results, want at least 80%%; the misses are above", found, all)
	}
}

func TestAQueryWithAnotherSubjectHasNoDirectAnswer(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	for _, known := range []string{"leader", "snapshot", "follower", "quorum", "cluster"} {
		if matches := x.Rank(known); len(matches) == 0 || matches[0].Partial {
			t.Errorf("%q finds only %q, want a direct answer", known, firstThree(x, known))
		}
		for _, subject := range []string{"Grafana metrics", "TLS certificates", "Docker image"} {
			query := subject + " for the " + known
			if matches := x.Rank(query); len(matches) > 0 && !matches[0].Partial {
				t.Errorf("%q has the direct answer %q, want at most a partial match", query, firstThree(x, query)[0])
			}
		}
	}
}

func TestEachBasicTermFindsItsDefinition(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	for _, term := range []string{
		"Raft", "linearizable", "term", "majority", "heartbeat", "split vote", "replicated state machine",
		"Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety",
	} {
		matches := x.Rank("what is " + strings.ToLower(term))
		if len(matches) == 0 || matches[0].Question == nil {
			t.Errorf("\"what is %s\" finds %q, want a question first", strings.ToLower(term), firstThree(x, "what is "+strings.ToLower(term)))
			continue
		}
		expect.Contains(t, "the first question for "+term, matches[0].Question.Text, term)
	}
}

func TestOtherSubjectsFindNothing(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	for _, query := range []string{
		"asdf qwerty", "xyzzy", "banana", "How do I bake a chocolate cake?", "How do I change a flat tyre?", "best time to visit Paris",
		"What is the capital of France?", "why is the sky blue", "colourless green ideas sleep furiously", "cheap flights to Rome next week",
		"my cat is stuck in a tree", "lorem ipsum dolor sit amet", "how many legs does a spider have", "who wrote Hamlet", "what is the", "why", "12345", "?!", "\xff\x00",
		"\xff", "\x00", strings.Repeat("z", 100_000),
	} {
		if names := firstThree(x, query); names != nil {
			t.Errorf("%.40q finds %q, want nothing", query, names)
		}
	}
}

func TestNamesPrefixesAndTyposFindTheirScenario(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	cases := map[string]string{
		"lesson 1": "lesson-1", "Lesson 12": "lesson-12", "figure 7": "figure-7", "asymm": "one-way-partition", "odd number": "four-servers",
		"lastApplied": "lesson-11", "lastapplied": "lesson-11", "snapshott contents": "lesson-12", "split brain": "lesson-3",
		"put returned timeout but value is there": "late-write", "no response from leader did my command get lost": "late-write",
		"dedup": "lesson-8", "duplicate": "lesson-8", "idempotent": "lesson-8", "InstallSnapshot": "lagging-snapshot", "torn": "torn-write",
	}
	for _, s := range slow.OneIn(4, scenarios.Library()) {
		cases[s.Name] = s.Name
	}
	for query, want := range cases {
		if names := firstThree(x, query); names == nil || names[0] != want {
			t.Errorf("%q finds %q, want %q first", query, names, want)
		}
	}
}

// firstAnswer returns the question of the best result, or "" if that is partial or has no question.
func firstAnswer(x *scenarios.Index, query string) string {
	matches := x.Rank(query)
	if len(matches) == 0 || matches[0].Partial || matches[0].Question == nil {
		return ""
	}
	return matches[0].Question.Text
}

func TestATypoInAWordOfFiveLettersIsCorrected(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	const question = "What happens when the leader crashes?"
	for _, word := range []string{"happens", "leader", "crashes"} {
		for _, i := range slow.OneIn(2, []int{1, 2, 3, 4}) {
			missing := word[:i] + word[i+1:]
			wrong := word[:i] + "q" + word[i+1:]
			extra := word[:i] + "q" + word[i:]
			swapped := word[:i] + word[i+1:i+2] + word[i:i+1] + word[i+2:]
			for _, typo := range []string{missing, wrong, extra, swapped} {
				query := strings.Replace(question, word, typo, 1)
				if got := firstAnswer(x, query); got != question {
					t.Errorf("%q directly matches the question %q, want %q", query, got, question)
				}
			}
		}
	}
	for typo, word := range map[string]string{"quorm": "quorum", "comit": "commit", "lesae": "lease"} {
		if got := firstThree(x, typo); len(got) == 0 || !slices.Contains(firstThree(x, word), got[0]) {
			t.Errorf("%q finds %q, want the first to be among %q, the results for %q", typo, got, firstThree(x, word), word)
		}
	}
}

func TestOneUnknownWordDoesNotHideAnAnswer(t *testing.T) {
	x := scenarios.NewIndex(scenarios.Library())
	for _, query := range []string{"leader crashes", "follower restarts", "odd number of nodes", "snapshot contents", "random timeouts"} {
		want := firstAnswer(x, query)
		if want == "" {
			t.Errorf("%q finds only %q, want a direct answer", query, firstThree(x, query))
			continue
		}
		words := strings.Fields(query)
		for i := range len(words) + 1 {
			longer := strings.Join(slices.Insert(slices.Clone(words), i, "zebra"), " ")
			if got := firstAnswer(x, longer); got != want {
				t.Errorf("%q directly matches the question %q, want %q, as without \"zebra\"", longer, got, want)
			}
		}
	}
}

func TestAnIndexOfUserFilesOmitsBuiltInAnswers(t *testing.T) {
	x := scenarios.NewIndex([]scenarios.Scenario{scenarios.New("four-servers", "# Quiz: an odd case"), scenarios.New("b", "# 选举：谁赢？")})
	for _, query := range []string{"odd nodes", "选"} {
		matches := x.Rank(query)
		if len(matches) == 0 || matches[0].Scenario == nil {
			t.Fatalf("%q finds %q, want one of the user's scenarios first", query, firstThree(x, query))
		}
		expect.Equal(t, "the built-in question in the first match for "+query, matches[0].Question, nil)
	}
}

func TestTheSearchFindsEachDefinitionOfTheGlossary(t *testing.T) {
	index := scenarios.NewIndex(scenarios.Library())
	for _, e := range glossary.All() {
		query := "what does " + e.Word + " mean"
		matches := index.Rank(query)
		defines := func(m scenarios.Match) bool { return m.Question != nil && m.Question.Answer == e.Definition }
		if place := slices.IndexFunc(matches, defines); place != 0 {
			t.Errorf("%q finds %q, want the glossary's definition first (it is at index %v; -1 means absent)", query, firstThree(index, query), place)
		}
	}
}

func BenchmarkNewIndex(b *testing.B) {
	for b.Loop() {
		scenarios.NewIndex(scenarios.Library())
	}
}

func BenchmarkRank(b *testing.B) {
	x := scenarios.NewIndex(scenarios.Library())
	for b.Loop() {
		x.Rank("why does a node coming back from a partition force a new election")
	}
}
