package shell

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/exam"
)

var editorWindow = draw.Point{X: 1366, Y: 657}

// enterKeys presses a key for each character. A slash is Enter.
func (r *rig) enterKeys(text string) {
	for _, c := range text {
		r.key(strings.NewReplacer("/", "Enter", " ", "Space", "<", "Backspace").Replace(string(c)))
	}
}

func TestGivenLogsWorkInFuturesViewsAndLinks(t *testing.T) {
	r := open(t, editorWindow)
	r.paste("1 2 4\n1 2\n1 2\n1\n1 3")
	r.goTo(netsim.Time(1e9))
	r.key("Home")
	r.enterKeys("5TY")
	r.goTo(netsim.Time(2e9))
	for range 6 {
		r.key("V")
		r.tick(5)
	}
	r.Apply((*model).copyLink)
	_, fragment, _ := strings.Cut(r.model.host.(*memory).copied, "#")
	other := open(t, editorWindow)
	other.OpenAddress(fragment, true)
	other.settle()
	expect.Equal(t, "the linked run: the digest, which should equal the original run's", other.view.Digest, r.view.Digest)
	expect.Equal(t, "the linked run: the number of futures", len(other.player.Base.Futures), 2)
	expect.Equal(t, "the linked run: the given logs are missing", other.player.Base.Config.Given.IsZero(), false)
}

func TestStageAndAnswersWarnOfImpossibleLogs(t *testing.T) {
	r := open(t, editorWindow)
	r.Apply(Open{"i.txt", "servers 3\nlog s1 1 2\nlog s2 1 4\nlog s3 1 3 5\n"})
	expect.Equal(t, "the toast is an error", r.screen.Toast().Bad, true)
	expect.Contains(t, "the toast", r.screen.Toast().Text, "Raft cannot produce")
	r.Apply(exam.Ask{About: script.Fact{Kind: script.FactSafe, N: 2, Term: 2}})
	r.tick(1)
	r.click("outlook/commit")
	expect.Contains(t, "the remark beside an answer about impossible logs", r.node("outlook/remark/1").Label, "Raft cannot produce")
	if !strings.HasPrefix(r.node("outlook/answer").Label, "No.") {
		t.Errorf("the answer to whether entry 2 of term 2 can still be committed: got %q, want \"No.\" at its start", r.node("outlook/answer").Label)
	}
}

func TestPastedLogsOpenInTheClusterWithAllSafetyRules(t *testing.T) {
	for name, before := range map[string]func(*rig){
		"each safety rule off": func(r *rig) {
			for _, rule := range r.rules {
				if rule.Kind == raft.Safety {
					r.mustDo("without " + rule.Name)
				}
			}
		},
		"a scenario without a rule": func(r *rig) { r.OpenAddress("open=election-restriction", true) },
		"a lesson in Service":       func(r *rig) { r.Apply(Open{"a.txt", "# topic: Course\n# view: service\nat 1s note Look."}) },
		"another view":              func(r *rig) { r.Apply(showTab{onscreen.TabSpaceTime}) },
	} {
		t.Run("after "+name, func(t *testing.T) {
			r := open(t, editorWindow)
			before(r)
			r.settle()
			r.paste("1 1 2\n1 1\n1 3 3")
			for _, rule := range r.rules {
				if rule.Kind == raft.Safety && slices.Contains(r.view.Without, rule.Name) {
					t.Errorf("%s is off for the pasted logs, want every safety rule on", rule.Name)
				}
			}
			got := r.node("sentence/text").Label
			expect.Equal(t, "after pasting logs: the caption", got, exam.Invitation)
			expect.Equal(t, "after pasting logs: the view", nameOf(r.screen.Tab()), nameOf(onscreen.TabCluster))
			expect.Equal(t, "after pasting logs: the number of servers", len(r.view.Servers), 3)
			r.Apply(exam.Ask{About: script.Fact{Kind: script.FactElectable, Server: 2}})
			if got := r.examAnswer.Answer.Decision; got != cluster.No {
				t.Errorf("the answer to whether S2 can win is %q (%s), want %q", got, r.examAnswer.Answer.Reason, cluster.No)
			}
		})
	}
}
