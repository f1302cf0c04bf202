package shell

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
)

func (r *rig) reportsFailedExpectations() bool { return r.Tree().Find("expectations") != nil }

// openAtEnd opens a scenario, and goes to its last moment.
func openAtEnd(t *testing.T, size draw.Point, text string) *rig {
	t.Helper()
	r := open(t, size)
	r.Apply(Open{Name: "my.txt", Text: text})
	r.settle()
	r.key("End")
	r.settle()
	r.screen.DismissToast()
	r.tick(1)
	return r
}

func TestAFailedExpectationIsReportedOnceThePlayheadPassesIt(t *testing.T) {
	const scenario = "servers 3\nfor 2s\nat 1s expect leaders 2\nat 1200ms expect leaders 1\nat 1500ms expect value x b\n"
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			r := openAtEnd(t, size, scenario)
			checkLayout(t, r)
			expect.Equal(t, "the link", r.node("expectations").Label, "2 expectations failed")

			r.click("expectations")
			expect.Equal(t, "the number of failures in the dialog", len(r.message.Findings), 2)
			expect.Contains(t, "the first failure's heading", r.message.Findings[0].Heading, "1.00 s", "leaders 2")
			expect.Contains(t, "the second failure's heading", r.message.Findings[1].Heading, "1.50 s", "value x b")

			r.click("dialog/ok")
			r.settle()
			expect.Equal(t, "the link at the first failure", r.node("expectations").Label, "1 expectation failed")

			r.key("Home")
			r.settle()
			expect.Equal(t, "a failure is reported at the start", r.reportsFailedExpectations(), false)
		})
	}
}

func TestExpectationsThatHoldAreNotReported(t *testing.T) {
	r := openAtEnd(t, laptop, "servers 3\nfor 2s\nat 1s expect leaders 1\n")
	expect.Equal(t, "a failure is reported", r.reportsFailedExpectations(), false)
}

// A lesson's own card reports the failure, at the stop that it affects.
func TestALessonDoesNotReportAFailedExpectationTwice(t *testing.T) {
	r := openAtEnd(t, laptop, "servers 3\nfor 2s\nat 1s expect leaders 2\nat 1500ms note Two servers lead.\n")
	expect.Equal(t, "the card's heading", r.guide.Caption().Lead, "This run differs from its scenario")
	expect.Equal(t, "the footer reports the failure too", r.reportsFailedExpectations(), false)
}
