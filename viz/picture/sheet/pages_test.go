package sheet_test

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/picture/sheet"
)

// printout is a scenario's worksheet, as unescaped HTML.
type printout struct {
	stops []lecture.Stop
	whole string
	pages []string // for the students
	back  string
}

func printFile(t *testing.T, file scenarios.Scenario) printout {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(file.Text), file.File())
	if err != nil {
		t.Fatalf("parsing %s: %v", file.Name, err)
	}
	stops, err := lecture.Stops(code, sc)
	if err != nil {
		t.Fatalf("finding the stops of %s: %v", file.Name, err)
	}
	s, err := sheet.New(t.Context(), code, sc)
	if err != nil {
		t.Fatalf("making the sheet of %s: %v", file.Name, err)
	}
	var b strings.Builder
	if err := s.WriteHTML(&b); err != nil {
		t.Fatalf("writing the sheet of %s: %v", file.Name, err)
	}

	whole := html.UnescapeString(b.String())
	front, back, _ := strings.Cut(whole, `<section id="answers"`)
	return printout{stops: stops, whole: whole, pages: strings.Split(front, "<section")[1:], back: back}
}

// expectNoSpoilers checks that each question follows the notes that lead up to it, and that its page shows nothing later.
func (p printout) expectNoSpoilers(t *testing.T) {
	t.Helper()
	handedOut := ""
	for n, page := range p.pages {
		handedOut += page
		expect.Equal(t, fmt.Sprintf("page %d asks for a name", n+1), strings.Contains(page, "Name:"), true)
		expect.Equal(t, fmt.Sprintf("page %d has its number", n+1), strings.Contains(page, fmt.Sprintf("Page %d of %d", n+1, len(p.pages))), true)

		for i, question := range p.stops {
			if question.Ask == nil || !strings.Contains(page, question.Ask.Question) {
				continue
			}
			for k, stop := range p.stops {
				expect.Equal(t, fmt.Sprintf("at %q, students have seen %q", question.Text, stop.Text), strings.Contains(handedOut, stop.Text), k <= i)
			}
			for _, remark := range []string{">no majority<", ">Majority", ">Minority", ">will be overwritten", "✓"} {
				expect.Equal(t, fmt.Sprintf("the page of %q has the remark %q", question.Text, remark), strings.Contains(page, remark), false)
			}
		}
	}
}

func TestALessonsPageBeginsWithWhatHappenedAndHidesItsAnswer(t *testing.T) {
	for _, lesson := range scenarios.Library()[1:15] {
		t.Run(lesson.Name, func(t *testing.T) {
			p := printFile(t, lesson)
			p.expectNoSpoilers(t)

			page := 0
			secrets := lesson.Hints()
			for _, stop := range p.stops {
				if page >= len(p.pages) || !strings.Contains(p.pages[page], stop.Text) {
					t.Fatalf("page %d of %d lacks %q, want a page for each question, with the notes before it", page+1, len(p.pages), stop.Text)
				}
				if stop.Ask != nil {
					page++
					for _, c := range stop.Ask.Choices {
						secrets = append(secrets, c.Reply)
					}
				}
			}
			front := strings.Join(p.pages, "")
			for _, s := range secrets {
				expect.Equal(t, fmt.Sprintf("the hint or reply %q is on the front", s), strings.Contains(front, s), false)
				expect.Equal(t, fmt.Sprintf("the hint or reply %q is on the back", s), strings.Contains(p.back, s), true)
			}
		})
	}
}

func TestATeachersLessonLosesNoStopAndNoFigure(t *testing.T) {
	for seed := range uint64(slow.Count(8, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			text := fmt.Sprintf("servers %d\nworkload none\nfor 20s\n", 3+random.IntN(5))
			for i := range 1 + random.IntN(14) {
				stop := fmt.Sprintf("note Stop %d.", i)
				if random.IntN(4) == 0 {
					stop = fmt.Sprintf(`ask "Stop %d?" right "Yes" "Right." | "No" "Wrong."`, i)
				}
				text += fmt.Sprintf("at %[1]ds put c1 x v%[2]d\nat %[1]d.9s %[3]s\n", i+1, i, stop)
			}

			p := printFile(t, scenarios.New("mine.txt", text))
			p.expectNoSpoilers(t)
			for i, stop := range p.stops {
				altText := fmt.Sprintf("C1 got OK for put x v%d.", i)
				expect.Equal(t, "the sheet has the text "+stop.Text, strings.Contains(p.whole, stop.Text), true)
				expect.Equal(t, "the sheet has the figure of "+stop.Text, strings.Contains(p.whole, altText), true)
				if _, below, found := strings.Cut(p.whole, stop.Text+` <i class="pointer">(picture below)`); found {
					next, _, _ := strings.Cut(below, "</svg>")
					expect.Equal(t, "the next figure belongs to "+stop.Text, strings.Contains(next, altText), true)
				}
			}
		})
	}
}

func TestNoTextOfALessonOrPuzzlePrintsBelowSevenPoints(t *testing.T) {
	const printedWidth = 186 * 72 / 25.4 // in points, on both A4 and Letter
	smallest := func(pattern, text string) float64 {
		least := 1e9
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
			n, _ := strconv.ParseFloat(match[1], 64)
			least = min(least, n)
		}
		return least
	}
	for _, file := range scenarios.Library() {
		if !file.Lesson() && !strings.HasPrefix(file.Name, "puzzle-") {
			continue
		}
		parts := strings.Split(printFile(t, file).whole, "<svg")
		expect.Contains(t, "the style sheet", parts[0], "max-width: 186mm", "svg { display: block; width: 100%")
		points := smallest(`font(?:-size)?: ([\d.]+)pt`, parts[0])
		for _, svg := range parts[1:] {
			points = min(points, smallest(`font-size="([\d.]+)"`, svg)*printedWidth/smallest(`viewBox="0 0 ([\d.]+)`, svg))
		}
		if points < 7 {
			t.Errorf("the smallest text of %s prints at %.1f points, want at least 7", file.Name, points)
		}
	}
}

func TestOnlyBuiltInLessonsOmitWhatTheyDoNotDiscuss(t *testing.T) {
	for name, detail := range map[string]string{"lesson-2": ">Logs<", "lesson-3": "a leader has committed it", "lesson-6": ">C1<"} {
		file := mustFind(t, name)
		expect.Equal(t, name+" draws "+detail, strings.Contains(printFile(t, file).whole, detail), false)
		file.Text += "# edited\n"
		expect.Equal(t, "an edited "+name+" draws "+detail, strings.Contains(printFile(t, file).whole, detail), true)
	}
}

func TestALessonsTaskCanBeSolvedAndMarkedOnPaper(t *testing.T) {
	for _, lesson := range scenarios.Library()[1:15] {
		t.Run(lesson.Name, func(t *testing.T) {
			p := printFile(t, lesson)
			page := p.pages[len(p.pages)-1]
			moves := len(p.stops[len(p.stops)-1].Turns.Solution)

			if lines := strings.Count(page, `class="line"`); lines <= moves {
				t.Errorf("the task has %d lines, want more than its solution's %d moves", lines, moves)
			}
			for setting, fact := range map[string]string{"without leader-noop": "doesn't add a no-op", "election 1h": "An election starts only"} {
				expect.Equal(t, "the task's page says "+fact, strings.Contains(page, fact), strings.Contains(lesson.Text, setting))
			}
			expect.Equal(t, "the key has a criterion", strings.Contains(p.back, "Accept any answer"), true)
			expect.Equal(t, "the criterion is the generic one", strings.Contains(p.back, "reach the task's goal"), false)
			expect.Equal(t, "the task's page has the criterion", strings.Contains(page, "Accept any answer"), false)
		})
	}
}
