package shell

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestPageUpAndPageDownUndoEachOtherAfterLeavingAnAttempt(t *testing.T) {
	for away, back := range map[string]string{"PageDown": "PageUp", "PageUp": "PageDown"} {
		t.Run(away+" then "+back, func(t *testing.T) {
			r := openTask(t, laptop, "open=timed-4&present=1")
			press := func(key string) {
				r.key(key)
				r.settle()
			}
			task := r.guide.Current()
			r.mustDo("timeout s2")
			r.must(r.Pass(time.Second))
			attempt := r.player.Playhead()
			for range r.origin.file.Hints() {
				press("PageDown")
			}
			press(away)
			if r.guide.InUnscriptedFuture() {
				t.Fatalf("after %s: the run is still in the user's attempt, want it back in the lesson's script", away)
			}
			if !r.guide.At(task) {
				t.Fatalf("after %s: the run is at %v, want it at the start of the task", away, r.view.Now)
			}
			r.find("caption/lead", strings.Replace(back, "Page", "Page ", 1)+" returns to your attempt")
			press(back)
			if got := r.player.Playhead(); got != attempt {
				t.Fatalf("%s after %s leads to %v, want the attempt at %v", back, away, got.At, attempt.At)
			}
			press(away)
			press(away)
			if r.origin.file.Name == "timed-4" && r.guide.Current() == task {
				t.Errorf("a second %s stays at the task, want it to leave", away)
			}
		})
	}
}

func TestTryAgainGivesUpTheAttempt(t *testing.T) {
	r := openTask(t, laptop, "open=timed-4&present=1")
	task := r.guide.Current()
	r.mustDo("timeout s2")
	r.key("PageUp")
	r.settle()
	r.mustDo("timeout s3")
	r.pressNodes("stops/again")
	r.settle()
	r.key("PageDown")
	r.settle()
	expect.Equal(t, "after Try again and Page Down: back in the abandoned attempt", r.guide.InUnscriptedFuture(), false)
	expect.Equal(t, "after Try again and Page Down: at the start of the task", r.guide.At(task), true)
}
