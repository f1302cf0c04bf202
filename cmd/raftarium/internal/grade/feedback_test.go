package grade

import (
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/lab"
)

var embeddedPicture = regexp.MustCompile(`data:image/svg\+xml;base64,([^"]*)`)

// readable returns all that a student can learn from a page: its text, its links and its pictures.
func readable(page string) string {
	return embeddedPicture.ReplaceAllStringFunc(html.UnescapeString(page), func(address string) string {
		svg, _ := base64.StdEncoding.DecodeString(embeddedPicture.FindStringSubmatch(address)[1]) // the tests look for its contents
		return html.UnescapeString(string(svg))
	})
}

func pageOf(t rapid.TB, s *Submission) string {
	t.Helper()
	var page strings.Builder
	if err := feedbackTemplate.Execute(&page, s.feedback()); err != nil {
		t.Fatalf("writing the feedback page of %q: %v", s.Name, err)
	}
	return page.String()
}

func expectParts(t rapid.TB, what, text string, want, unwanted []string) {
	t.Helper()
	for _, part := range want {
		if !strings.Contains(text, part) {
			t.Errorf("%s: want %q in it, got:\n%.6000s", what, part, text)
		}
	}
	for _, part := range unwanted {
		if i := strings.Index(text, part); i >= 0 {
			t.Errorf("%s: want no %q in it, got: …%s…", what, part, text[max(i-200, 0):min(i+200, len(text))])
		}
	}
}

// Each text of a result may quote the compiler, the operating system or the student's code.
func TestStudentsSeeNoSeedAndNoPath(t *testing.T) {
	// Each folder begins and ends with a mark that the page does not have otherwise.
	folder := rapid.StringMatching(`ж[a-z ü&'(),.;=+-]{0,6}ж`)
	rapid.Check(t, func(t *rapid.T) {
		seed := rapid.Uint64Range(100_000, 1<<63).Draw(t, "seed")
		course := filepath.Join(append([]string{string(filepath.Separator)}, rapid.SliceOfN(folder, 1, 3).Draw(t, "course")...)...)
		temp := filepath.Join(string(filepath.Separator), folder.Draw(t, "temp"))
		path := filepath.Join(course, "alice")
		secret := rapid.SampledFrom([]string{
			path, course, filepath.Join(path, "node.go") + ":3:1", filepath.Join(temp, "work1", "x"), filepath.Join("..", "..", path),
			filepath.Join(filepath.Base(course), "alice"), "/unknown/ж/file",
			fmt.Sprint(seed), fmt.Sprintf("seed %d", seed+7), fmt.Sprintf("hunt-seed%d.raft", seed),
		}).Draw(t, "secret")
		text := fmt.Sprintf(rapid.SampledFrom([]string{"%s", "open %s: denied", "at (%s)", "%q", "a\n\t%s b", "x=%s,"}).Draw(t, "form"), secret)

		leaky := lab.Result{
			Name: "hunt", Of: 3, Seed: seed, Reason: "S1 leads", Small: text,
			Replay: text, Link: text, Scenario: text, Drawn: text, At: text,
			Pictures: failure.Pictures{SpaceTime: "<svg><text>" + html.EscapeString(text) + "</text></svg>", Histories: "<svg></svg>"},
		}
		inReason := leaky
		inReason.Name = "other"
		inReason.Reason = text
		reproduced := inReason
		reproduced.Name = leaky.Name

		s := Submission{Name: "alice", redactor: newRedactor(path, []uint64{seed}, temp)}
		s.add(&task{name: election, results: []lab.Result{leaky, inReason}, warnings: []string{text}})
		s.add(&task{name: labExercise, results: []lab.Result{leaky}, repros: map[string]*repro{"hunt": {Result: reproduced}}})
		s.add(&task{name: "00-hello", results: []lab.Result{{Name: "leads", Of: 4, Reason: text}}})
		s.add(&task{name: "02-replication", results: []lab.Result{{Name: "agrees", Of: 4, Reason: "ж"}}, graderErr: errors.New("full")})
		unusable := Submission{Name: "alice", Unusable: text, redactor: s.redactor}
		page := readable(pageOf(t, &s) + pageOf(t, &unusable))
		private := []string{"ж", fmt.Sprint(seed), fmt.Sprint(seed + 7), "href"}
		expectParts(t, fmt.Sprintf("the pages of results that quote %q (ж marks a private folder)", text), page, []string{"S1 leads", "<svg></svg>", "There is no command"}, private)

		var results strings.Builder
		if err := errors.Join(WriteGradescope(&results, []Submission{s}), WriteGradescope(&results, []Submission{unusable})); err != nil {
			t.Fatalf("writing Gradescope's results with the text %q: %v", text, err)
		}
		expectParts(t, "Gradescope's results that quote "+text, results.String(), []string{"S1 leads"}, private)
	})
}

func TestTheRedactorKeepsOrdinaryReasons(t *testing.T) {
	clean := newRedactor("/home/raftarium/download/alice", []uint64{3, 987654}).compile()
	for text, want := range map[string]string{
		"S3 leads term 3 with 2/3 of the votes, not (n+1)/2": "",
		"node.go imports os/exec":                            "",
		"node.go imports " + module + "raft/core":            "",
		"try 27 (kvraft/client.go:59) fails":                 "",
		"panic: oh no (election.go:987)":                     "",
		"/home/raftarium/download/alice/a/node.go:3:1: bad":  "node.go:3:1: bad",
		"with seed 3": "with seed …",
	} {
		if want == "" {
			want = text
		}
		expect.Equal(t, "redacting "+text, clean(text), want)
	}
}

func TestTheRedactorKeepsWordsThatMatchAFoldersName(t *testing.T) {
	reasons := []string{"node.go imports os/exec", "S1 has 2/3 of the votes", "try 27 (kvraft/client.go:59) fails", "the leader and/or a client"}
	folder := rapid.SampledFrom([]string{"os", "2", "kvraft", "and", "course"})
	rapid.Check(t, func(t *rapid.T) {
		course := filepath.Join(append([]string{string(filepath.Separator)}, rapid.SliceOfN(folder, 1, 3).Draw(t, "course")...)...)
		clean := newRedactor(filepath.Join(course, "ann"), nil, filepath.Join(course, "runs")).compile()
		for _, reason := range reasons {
			expect.Equal(t, "the redacted reason for a course in "+course, clean(reason), reason)
		}
	})
}

// failing returns a submission whose tests of exercise 1 have failed in runs that the student can repeat.
func failing(results ...lab.Result) *Submission {
	k := task{name: election, repros: map[string]*repro{}}
	for _, r := range results {
		r.Of = 1
		r.Seed = 1
		k.results = append(k.results, r)
		k.repros[r.Name] = &repro{Result: r, command: "check " + r.Name}
	}
	s := &Submission{Name: "alice"}
	s.add(&k)
	return s
}

// outline returns the failures of a page, with the folded ones after their heading.
func outline(s *Submission) string {
	var groups []string
	for _, g := range s.feedback().Exercises[0].Failures {
		text := g.First.Name
		if len(g.Others) > 0 {
			text += ", " + g.AlsoFails + ":"
		}
		for _, other := range g.Others {
			text += " " + other.Name
		}
		groups = append(groups, text)
	}
	return strings.Join(groups, "; ")
}

func TestAPageOrdersAndFoldsFailures(t *testing.T) {
	const hint = ". Does a follower set its timer again?"
	contract := func(name, text string) lab.Result {
		return lab.Result{Name: name, Property: check.Contract, Reason: "machine contract is violated at 1s: " + text}
	}
	unseen := failing(lab.Result{Name: "a", Reason: "1", Directed: true}, lab.Result{Name: "b", Reason: "2"})
	unseen.Tests[0].repro.extraSeed = true

	for _, c := range []struct {
		name, want string
		s          *Submission
	}{
		{"a directed test comes first", "c; a; b", failing(
			lab.Result{Name: "a", Reason: "1"}, lab.Result{Name: "b", Reason: "2"}, lab.Result{Name: "c", Reason: "3", Directed: true})},
		{"a failure that needs an extra seed comes last", "b; a", unseen},
		{"equal hints are folded", "a, 1 more test fails in a similar way: c; b", failing(
			lab.Result{Name: "a", Reason: "s1 waits" + hint}, lab.Result{Name: "b", Reason: "s1 waits"}, lab.Result{Name: "c", Reason: "nobody leads" + hint})},
		{"reasons that differ only in numbers are folded", "a, 1 more test fails in a similar way: b", failing(
			lab.Result{Name: "a", Reason: "c1 waits; it knows s1 to have index 2"}, lab.Result{Name: "b", Reason: "c2 waits; it knows s3 to have index 17"})},
		{"a generic last clause folds nothing", "a; b", failing(
			lab.Result{Name: "a", Reason: "s1 should lead; that is still not so"}, lab.Result{Name: "b", Reason: "c1 should end; that is still not so"})},
		{"panics have their own group", "a, 1 more test fails because your code panics: c; b, 1 more test fails in a similar way: d", failing(
			contract("a", "S1: panic: oh no"), contract("b", "S1: saved entries from index 5 on, but its log ends at 2"),
			contract("c", "C2: panic in Inspect: nil"), contract("d", "S3: saved entries from index 9 on, but its log ends at 4"))},
	} {
		t.Run(c.name, func(t *testing.T) {
			expect.Equal(t, `the page's failed tests (";" separates groups)`, outline(c.s), c.want)
		})
	}
}

// Whichever tests fail, the page begins with one of the earliest step, and within it with a directed one.
func TestAPageBeginsWithTheEarliestStep(t *testing.T) {
	exams := slices.DeleteFunc(catalog.All(), func(e lab.Exercise) bool { return len(e.Steps) == 0 })
	rapid.Check(t, func(t *rapid.T) {
		exam := &exams[rapid.IntRange(0, len(exams)-1).Draw(t, "exercise")]
		k := task{name: exam.Name, exercise: exam}
		for _, test := range exam.Tests {
			res := lab.Result{Name: test.Name, Of: 1, Seed: 1, Reason: test.Name}
			res.Passed = rapid.Bool().Draw(t, "passed")
			res.Directed = rapid.Bool().Draw(t, "directed")
			k.results = append(k.results, res)
		}
		k.repros, _ = findRepros(exerciseRepros(exam, k.results), nil, nil) // without secret seeds, nothing can fail
		s := &Submission{Name: "alice"}
		s.add(&k)
		page := readable(pageOf(t, s))

		for i, step := range exam.Steps {
			failed := slices.DeleteFunc(slices.Clone(k.results), func(res lab.Result) bool {
				return res.Passed || !slices.Contains(step.Tests, res.Name)
			})
			if len(failed) > 0 {
				first := failed[max(0, slices.IndexFunc(failed, func(res lab.Result) bool { return res.Directed }))]
				advice := fmt.Sprintf("Fix <b>%s</b> first. This test belongs to step %d ", first.Name, i+1)
				expectParts(t, "the page for "+exam.Name, page, []string{advice, step.Title}, nil)
				return
			}
		}
		expectParts(t, "the page without a failed step in "+exam.Name, page, nil, []string{"Fix <b>"})
	})
}

func TestAPageOffersOnlyARunThatExists(t *testing.T) {
	offer := []string{"how to watch the run"}
	expectParts(t, "the page of a failure with a scenario", pageOf(t, failing(lab.Result{Name: "a", Reason: "x", Scenario: "servers 3"})), offer, nil)
	expectParts(t, "the page of a failure without a scenario", pageOf(t, failing(lab.Result{Name: "a", Reason: "x"})), []string{"<pre>check a"}, offer)
}

func TestTypicalMistakesAreFoldedIntoFewGroups(t *testing.T) {
	slow.Test(t, "builds two programs")
	const replication = "02-replication"
	const accept = "func (n *node) acceptEntries(m *raft.AppendEntries) {\n"
	in := map[string]int{replication: 2}
	truncates := submit(t, "truncates", in, replace(t, "replication.go", accept, accept+"if m.PrevIndex < n.lastIndex() { n.truncate(m.PrevIndex + 1) }\n"))
	panics := submit(t, "panics", in, replace(t, "election.go", stand, stand+"panic(1)\n"))
	all := grade(t, Options{Dirs: []string{truncates, panics}, Exercises: []string{replication}, Feedback: true})

	// agreement belongs to an earlier step than last-new-entry, which names the mistake.
	got := outline(&all[0])
	if !strings.HasPrefix(got, "agreement, ") {
		t.Errorf("a Raft that always truncates: got the failures %q, want a group with agreement first", got)
	}
	expect.Contains(t, "the failures of a Raft that always truncates", got, "; last-new-entry;")
	if strings.Count(got, ";") > 3 {
		t.Errorf("a Raft that always truncates: got the failures %q, want at most four groups between semicolons", got)
	}
	expectParts(t, "the failures of a Raft that panics (a semicolon starts a second group)", outline(&all[1]), []string{"because your code panics"}, []string{";"})
}

func TestNamesAreEscapedInPagesAndFileNames(t *testing.T) {
	parts := []string{"a", "A", "ü", "u\u0308", "<script>", "&", `"`, "'", "/", `\`, "..", ":", "*", "-", " ", "\n", "\x00", "\xff", "\u202e", strings.Repeat("é", 130)}
	name := rapid.Map(rapid.SliceOfN(rapid.SampledFrom(parts), 1, 4), func(list []string) string { return strings.Join(list, "") })
	safe := regexp.MustCompile(`^[\pL\pM\pN_][\pL\pM\pN_ .-]*\.html$`)
	tags := strings.Count(pageOf(t, &Submission{Name: "a", Unusable: "a"}), "<")
	rapid.Check(t, func(t *rapid.T) {
		var all []Submission
		for _, name := range rapid.SliceOfN(name, 1, 6).Draw(t, "names") {
			all = append(all, Submission{Name: name, Unusable: name, student: identify(name + "_1_assignsubmission_file")})
		}
		taken := map[string]bool{}
		for i, file := range feedbackNames(all) {
			if !safe.MatchString(file) {
				t.Fatalf("%q gets the file %q, want a plain name that matches %s", all[i].Name, file, safe)
			}
			if len(file) > 255 {
				t.Fatalf("%q gets a file name of %d bytes, want at most 255", all[i].Name, len(file))
			}
			if taken[strings.ToLower(file)] {
				t.Fatalf("%q gets the file %q, want a name that is not among %v", all[i].Name, file, taken)
			}
			taken[strings.ToLower(file)] = true
			if page := pageOf(t, &all[i]); strings.Count(page, "<") != tags {
				t.Fatalf("the name %q adds tags to its page, want it escaped:\n%s", all[i].Name, page)
			}
		}
	})
}

// feedbackOf grades a class, and returns the readable contents of its pages by the names of their files.
func feedbackOf(t *testing.T, o Options) map[string]string {
	t.Helper()
	o.Feedback = true
	o.Pictures = true
	all, notes := gradeWithNotes(t, o)
	dir := t.TempDir()
	if err := WriteFeedback(dir, all, io.Discard); err != nil || len(notes) > 0 {
		t.Fatalf("writing the feedback: got the error %v and the notes %q, want neither", err, notes)
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != len(all) {
		t.Fatalf("got the files %v and the error %v, want %d pages", entries, err, len(all))
	}
	pages := map[string]string{}
	for _, e := range entries {
		page, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			t.Fatalf("reading a feedback page: %v", err)
		}
		pages[e.Name()] = readable(string(page))
	}
	return pages
}

func TestNoPageNamesTheFileOfAnotherStudent(t *testing.T) {
	dir := t.TempDir()
	alice, bob := filepath.Join(dir, "alice.go"), filepath.Join(dir, "bob.go")
	if err := errors.Join(os.WriteFile(alice, []byte("package main\n"), 0o666), os.WriteFile(bob, []byte("package main\n"), 0o666)); err != nil {
		t.Fatalf("writing the submissions: %v", err)
	}
	pages := feedbackOf(t, Options{Dirs: []string{alice, bob}, Exercises: []string{election}})
	expectParts(t, "Alice's page", pages["alice.go.html"], []string{"could not be graded"}, []string{"bob", dir})
	expectParts(t, "Bob's page", pages["bob.go.html"], []string{"could not be graded"}, []string{"alice", dir})
}

// secretSeed is so long that the coordinates of a picture do not contain it or its neighbours by chance.
const (
	secretSeed   = 7319420551
	secretDigits = "73194205"
)

func TestTheFeedbackRepeatsAFailureWithAPublicSeed(t *testing.T) {
	slow.Test(t, "builds three programs")
	in := map[string]int{election: 1}
	alice := submit(t, "alice", in, replace(t, "election.go", " && (n.vote == raft.None || n.vote == from)", ""))
	bob := submit(t, "bob", in, replace(t, "node.go", "type node struct {", "var _ = missing\n\ntype node struct {"))
	pages := feedbackOf(t, Options{Dirs: []string{alice, bob}, Exercises: []string{election}, Seeds: []uint64{secretSeed}})

	private := []string{secretDigits, filepath.Dir(filepath.Dir(alice)), "raftarium try", "127.0.0.1"}
	expectParts(t, "the page of Alice, whose Raft votes twice", pages["alice.html"],
		[]string{"election safety is violated", "<svg", "because of election safety", checkCommand(election) + " --tests hunt --seeds "}, append(private, "bob"))
	expectParts(t, "Alice's page", pages["alice.html"], []string{"graded with different random seeds"}, nil)
	expectParts(t, "the page of Bob, whose code doesn't compile", pages["bob.html"], []string{"undefined: missing", checkCommand(election)}, append(private, "alice"))
}

func TestTheFeedbackForAnMITLabSuggestsTheLabCommand(t *testing.T) {
	slow.Test(t, "builds a lab twice")
	dir := plantBug(t, copyLab(t, "alice", false), `"unsaved-vote"`)
	pages := feedbackOf(t, Options{Dirs: []string{dir}, Seeds: []uint64{secretSeed}, Limits: lab.DefaultLimits})
	expectParts(t, "the page for the bug unsaved-vote", pages["alice.html"], []string{"with an empty votedFor", "<pre>raftarium lab --test persistence "}, []string{secretDigits, filepath.Dir(dir), ".rec.txt"})
}

func TestAnAnswerAboutASeededBugHasNoCommand(t *testing.T) {
	s := Submission{Name: "alice"}
	s.add(&task{name: "10-find-the-bug", results: []lab.Result{{Name: "cod", Points: 1, Of: 4, Seed: 5, Reason: "the event is not right"}}})
	expectParts(t, "the page of a partly right answer", pageOf(t, &s), []string{"1 of 4 points", "the event is not right"}, []string{"<pre>", "secret"})
}

func TestALineBreakInAReportRevealsNoPath(t *testing.T) {
	path := absolute(filepath.Join("my secret", "alice"))
	clean := newRedactor(path, []uint64{7}).compile()
	for report, want := range map[string]string{
		"FAIL a, seed 7:\n  open " + path:                               "FAIL a, seed …:\n  open …",
		"open " + strings.Replace(path, "my secret", "my\n  secret", 1): "",
	} {
		expect.Equal(t, fmt.Sprintf("publicReport(%q)", report), publicReport(report, clean), want)
	}
}
