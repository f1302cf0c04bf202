package guide_test

import (
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget/widgettest"
)

// quiz has a note (stop 0), a question (1), its explanation (2) and a task (3).
const quiz = `# Quiz
# topic: Course
# hint: Restart a server.
servers 3
clients 1
workload none
election 5s..6s
for 1s
at 10ms timeout s1
at 100ms note S1 leads.
at 150ms crash s2 s3
at 160ms append c1 x secret
at 200ms ask "Can S1 commit?" "Yes" "It is alone." | right "No" "It needs two."
at 250ms note Nothing commits.
at 260ms note Commit the Append.
at 260ms when value x secret note Two of three commit.
`

// quietOwner owns a player and a guide, and shows nothing.
type quietOwner struct {
	guide   *guide.Guide
	file    scenarios.Scenario
	builtIn bool
}

func (o *quietOwner) Setting() guide.Setting      { return guide.Setting{File: &o.file, BuiltIn: o.builtIn} }
func (o *quietOwner) Halted()                     { o.guide.Interrupt() }
func (*quietOwner) Sentence() string              { return "" }
func (*quietOwner) Retell(n *cluster.Note) string { return n.Text }
func (*quietOwner) Reached()                      {}
func (*quietOwner) Answered()                     {}
func (*quietOwner) Moved(error)                   {}
func (*quietOwner) Hinted()                       {}
func (*quietOwner) LimitChanged()                 {}
func (*quietOwner) Jumped()                       {}
func (*quietOwner) NeedsAnswer()                  {}
func (*quietOwner) Settled()                      {}
func (*quietOwner) Say(string, bool)              {}
func (*quietOwner) ShowError(_, _ string)         {}
func (*quietOwner) ShowsStory() bool              { return false }
func (o *quietOwner) ExplainsViolations() bool    { return o.guide.ExplainsViolations() }

// guided is a guide with its player.
type guided struct {
	*guide.Guide
	player *playback.Player
}

// quizAt returns a guide that rests at a stop of the quiz.
func quizAt(t *testing.T, stop int) guided {
	t.Helper()
	run, err := playback.Open(builtin.Code(), widgettest.Parse(t, quiz), travel.Options{})
	if err != nil {
		t.Fatalf("opening the quiz: %v", err)
	}
	owner := &quietOwner{file: scenarios.New("quiz", quiz)}
	p := playback.NewPlayer(owner, 1000)
	owner.guide = guide.New(p, owner)
	g := guided{owner.guide, p}
	p.Load(run)
	g.Begin(builtin.Code())
	g.JumpTo(stop)
	play(g)
	return g
}

// play lets ticks pass until the run pauses, for at most a virtual second.
func play(g guided) {
	for range 1000 {
		if !g.player.ContinueSeek() && g.player.Playing {
			g.Advance(time.Millisecond, playback.Fastest)
		}
	}
}

func TestNeitherAJumpNorNextPassesAnOpenQuestion(t *testing.T) {
	g := quizAt(t, 0)
	g.player.JumpToTime(netsim.Time(time.Second), playback.Arrival{})
	play(g)
	g.Next()
	play(g)
	expect.Equal(t, "the guide is at the question after a jump past it and Next", g.At(1), true)
	expect.Equal(t, "the question is still open after the jump and Next", g.Questions.HasOpen(), true)
	expect.Len(t, "the open question's choices", g.Caption().Choices, 2)
	g.Leave()
	expect.Equal(t, "the player is at the question after Leave", g.player.AtQuestion(), false)
	expect.Equal(t, "the question is open after Leave", g.Questions.HasOpen(), false)
}

func TestAnAnswerPlaysToItsExplanation(t *testing.T) {
	for choice, want := range []string{"Not correct. Answer: No", "Correct: No"} {
		t.Run([]string{"wrong answer", "right answer"}[choice], func(t *testing.T) {
			g := quizAt(t, 1)
			g.Answer(choice)
			play(g)
			c := g.Caption()
			expect.Equal(t, "the guide is at the explanation after the answer", g.At(2), true)
			expect.Equal(t, "the verdict (Caption.Lead) after the answer", c.Lead, want)
			expect.Equal(t, "the caption's Asked after the answer", c.Asked, 1)
			expect.Equal(t, "the caption's Text after the answer", c.Text, "Nothing commits.")
		})
	}
}

func TestATaskPausesWhenItIsSolved(t *testing.T) {
	g := quizAt(t, 3)
	g.ShowHint()
	expect.Equal(t, "the task is still open after a hint", g.TaskOpen(), true)
	expect.Equal(t, "HasMoreHints() after showing the only hint", g.HasMoreHints(), false)
	expect.DeepEqual(t, "the hints in the caption", g.Caption().More, []string{"Restart a server."})
	g.ProtectStops()
	if _, err := g.player.Travel.Act(script.Restart{Servers: script.Target{All: true}}); err != nil {
		t.Fatalf("restarting all servers: %v", err)
	}
	g.player.Refresh()
	g.player.Toggle()
	play(g)
	praise, _ := g.Task()
	expect.Equal(t, "the task's success message after the restart", praise, "Two of three commit.")
	expect.Equal(t, "playing after the task is solved", g.player.Playing, false)
}

// The number of a stop means nothing in another tour.
func TestAReplacedTourDoesNotPlayOnAfterItsJump(t *testing.T) {
	for name, replaceTour := range map[string]func(guided){
		"the demonstration ends": func(g guided) { g.EndDemo() },
		"another one begins":     func(g guided) { g.ReplaceStops(nil) },
		"its future is deleted":  func(g guided) { g.ForgetFuture(g.Future(0)) },
	} {
		t.Run(name, func(t *testing.T) {
			g := quizAt(t, 3)
			g.ReplaceStops(g.player.World.Stops())
			g.JumpTo(0)
			play(g)
			if _, err := g.player.Travel.Act(script.Crash{Servers: script.Target{All: true}}); err != nil {
				t.Fatalf("crashing all servers: %v", err)
			}
			g.player.Refresh()

			g.player.Budget = 1
			g.PlayTo(1)
			if !g.player.Seeking() {
				t.Fatal("PlayTo's jump ended at once, want it still in progress when the tour is replaced")
			}
			replaceTour(g)
			for g.player.Seeking() {
				g.player.ContinueSeek()
			}
			expect.Equal(t, "Guide.PlaysToStop() after the jump", g.PlaysToStop(), false)
			expect.Equal(t, "Player.Playing after the jump", g.player.Playing, false)
		})
	}
}
