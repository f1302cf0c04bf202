package sheet_test

import (
	"context"
	"errors"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/picture/sheet"
)

var code = builtin.Code()

func parse(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test.txt")
	if err != nil {
		t.Fatalf("parsing the scenario that begins %.60q: %v", text, err)
	}
	return sc
}

func mustFind(t *testing.T, name string) scenarios.Scenario {
	t.Helper()
	file, ok := scenarios.Find(name)
	if !ok {
		t.Fatalf("found no built-in scenario %q, want one", name)
	}
	return file
}

func pages(t *testing.T, text string) (front, back string) {
	t.Helper()
	s, err := sheet.New(t.Context(), code, parse(t, text))
	if err != nil {
		t.Fatalf("making a sheet of the scenario that begins %.60q: %v", text, err)
	}
	var b strings.Builder
	if err := s.WriteHTML(&b); err != nil {
		t.Fatalf("writing the sheet of the scenario that begins %.60q: %v", text, err)
	}
	front, back, _ = strings.Cut(b.String(), `id="answers"`)
	return front, back
}

func TestPicturesShowTheViewOfTheHeader(t *testing.T) {
	const steps = "workload none\nclients 1\nat 1ms put c1 x a\nat 1s note Done\n"
	plain, _ := pages(t, steps)
	service, _ := pages(t, "# Title\n# view: service\n"+steps)
	expect.Equal(t, "without a view header, the sheet mentions sessions", strings.Contains(strings.ToLower(plain), "session"), false)
	expect.Equal(t, "with '# view: service', the sheet mentions sessions", strings.Contains(strings.ToLower(service), "session"), true)
}

func TestEachStopShowsItsOwnFuture(t *testing.T) {
	front, _ := pages(t, "\"needs raftarium format 2\"\nworkload none\nfuture 1\nat 20ms note One\nfuture 2 from 1 at 10ms\nat 10ms crash s2\nat 20ms note Two\n")
	one, two, found := strings.Cut(front, ">Two <")
	if !found {
		t.Fatal("the front lacks future 2's note \"Two\", want the stops of both futures")
	}
	expect.Equal(t, "future 1 shows the crash that only future 2 has", strings.Contains(one, "crashed"), false)
	expect.Equal(t, "future 2 shows S2's crash", strings.Contains(two, "S2: crashed"), true)
}

func TestTextsAreEscapedAndFailuresShown(t *testing.T) {
	front, back := pages(t, "# <u>Title\nworkload none\nat 1ms put c1 x <u>\nat 2ms expect leaders 1\nat 2ms note S1 הוא המנהיג <u>\n")
	expect.Equal(t, "the back of a sheet without questions", back, "")
	expect.Equal(t, "unescaped <u> tags on the front", strings.Count(front, "<u>"), 0)
	expect.Contains(t, "the front", front, `dir="rtl">S1 הוא המנהיג &lt;u&gt;`, "fails in this run")
}

func TestNewFailsOnTooManyStopsOrAnInterrupt(t *testing.T) {
	if _, err := sheet.New(t.Context(), code, parse(t, strings.Repeat("at 1ms note Again\n", 10_000))); err == nil || !strings.Contains(err.Error(), "10000 stops") {
		t.Errorf("New with 10000 notes: got the error %v, want one about 10000 stops", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := sheet.New(ctx, code, parse(t, "for 2h\nat 1h note Late\n")); !errors.Is(err, context.Canceled) {
		t.Errorf("after an interrupt: got the error %v, want context.Canceled", err)
	}
}

func TestTheHandoutOfTheIntroductionRevealsItsPartsInSteps(t *testing.T) {
	intro := mustFind(t, scenarios.Intro)
	s, err := sheet.New(t.Context(), code, parse(t, intro.Text))
	if err != nil {
		t.Fatalf("making the introduction's sheet: %v", err)
	}
	for word, want := range map[string]int{"follower": 7, ">Logs<": 11, "term ": 0, ">commit<": 0, "Violation": 0} {
		first := 1 + slices.IndexFunc(s.Front, func(p sheet.Panel) bool { return strings.Contains(string(p.Picture), word) })
		if first != want {
			t.Errorf("%q first appears in picture %d, want %d (0 means never)", word, first, want)
		}
	}
}

func TestANoteFramesItsEntryAndAQuestionDoesNot(t *testing.T) {
	const run = "servers 3\nworkload none\nfor 1s\nat 0s timeout s1\nat 100ms isolate s3\nat 110ms put c1 x a via s1\n"
	for stop, counts := range map[string]bool{
		"note Entry 2 is committed.":                             true,
		`ask "Is entry 2 safe?" right "Yes" "So." | "No" "Why?"`: false,
	} {
		front, _ := pages(t, run+"at 200ms "+stop+"\n")
		expect.Equal(t, "at the stop `"+stop+"`, the picture says 'on 2 of 3'", strings.Contains(front, ">on 2 of 3<"), counts)
	}
}

func TestAPuzzleStatesItsFlawAndItsMovesAndKeepsItsSolutionOnTheBack(t *testing.T) {
	const puzzle = `servers 3
workload none
at 1s without one-vote-per-term
at 1s flaw "Servers vote <twice>." "Servers vote once."
at 1s move isolate crash restart wait
at 1s move "C1 pays" put c1 x 1 via leader
at 1s goal leaders 0 "Done."
at 1s solution Crash S2, Wait
at 1s note Break it.
`
	front, back := pages(t, puzzle)
	moves := "<ul><li>Cut off S1, S2 or S3, which also repairs any earlier cut</li><li>Reconnect S1, S2 or S3</li><li>Crash S1, S2 or S3</li>" +
		"<li>Restart S1, S2 or S3</li><li>Wait</li><li>C1 pays at a leader</li></ul>"
	for _, want := range []string{"Servers vote &lt;twice&gt;.", moves} {
		if !strings.Contains(front, want) {
			t.Errorf("the front lacks %q, want the puzzle's flaw and moves there", want)
		}
	}
	for _, secret := range []string{"<li>Crash S2</li><li>Wait</li>", "Servers vote once."} {
		expect.Equal(t, "the solution's '"+secret+"' is on the front", strings.Contains(front, secret), false)
		expect.Equal(t, "the solution's '"+secret+"' is on the back", strings.Contains(back, secret), true)
	}
}

func TestACaseNumbersTheStepsThatItsQuestionOffers(t *testing.T) {
	for _, file := range slow.OneIn(6, cases.All()) {
		s, err := sheet.New(t.Context(), code, parse(t, file.Text))
		if err != nil {
			t.Fatalf("making a sheet of %s: %v", file.Name, err)
		}
		var html strings.Builder
		if err := s.WriteHTML(&html); err != nil {
			t.Fatalf("writing the sheet of %s: %v", file.Name, err)
		}

		const firstStep = 2 // after the report and the scene
		for i, step := range s.Front[firstStep : firstStep+5] {
			want := fmt.Sprintf("<b>Step %d of 5:</b> %s", i+1, template.HTMLEscapeString(step.Text))
			expect.Equal(t, file.Name+" has "+want, strings.Contains(html.String(), want), true)
		}
		expect.Equal(t, "the numbered notes of "+file.Name, strings.Count(html.String(), "<b>Step "), 5)
		expect.Equal(t, "the headings of "+file.Name+"'s repaired run", strings.Count(html.String(), cases.RepairedHeading), 1)
	}
}

func TestALessonsNotesHaveNoNumbers(t *testing.T) {
	front, _ := pages(t, strings.Replace(cases.Find("case-9").Text, cases.Topic, "Course", 1))
	expect.Equal(t, "the lesson has a numbered step", strings.Contains(front, "<b>Step "), false)
}

func TestACaseOnPaperShowsTheTermsOfItsMessages(t *testing.T) {
	front, _ := pages(t, cases.Find("case-9").Text)
	_, step, _ := strings.Cut(front, "S2 votes for S3, although")
	step, _, _ = strings.Cut(step, "</figure>")
	for _, label := range []string{">term 2: yes<", ">term 3: yes<"} {
		expect.Equal(t, "step 1 has the label "+label, strings.Contains(step, label), true)
	}
}
