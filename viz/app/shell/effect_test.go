package shell

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/voice"
)

// The world refuses an action on a named server that it cannot affect, but accepts "all".
func TestOnlyAnActionWithAnEffectProposesPlay(t *testing.T) {
	for _, verb := range script.Verbs() {
		line := verb.Name + " all"
		if _, err := script.ParseAction(line); err != nil {
			continue
		}
		for _, before := range []string{"heal", "crash all", "pause all", "fill all", "fill s2"} {
			r := open(t, laptop).lead()
			r.must(r.Do(before))
			r.must(r.Pass(time.Millisecond))
			affectsAServer := slices.ContainsFunc([]string{" s1", " s2"}, func(server string) bool {
				one := open(t, laptop).lead()
				one.must(one.Do(before))
				return one.Do(verb.Name+server) == nil
			})
			if r.Do(line) != nil {
				continue
			}
			if got := r.sentenceNow(); (got.Next == voice.Play) != affectsAServer {
				t.Errorf("after %q and %q, the sentence is %q", before, line, got.Text)
			}
		}
	}
}

func TestATaskProposesPlayOnlyAfterAnActionWithAnEffect(t *testing.T) {
	r := openTask(t, laptop, "open=lesson-4")
	for _, step := range []struct {
		line      string
		needsPlay bool
	}{{"resume all", false}, {"free all", false}, {"timeout s2", true}, {"free all", false}, {"fill all", true}} {
		r.must(r.Do(step.line))
		lead := r.guide.Caption().Lead
		if strings.Contains(lead, "Play") != step.needsPlay || r.awaitsPlay() != step.needsPlay {
			t.Errorf("after %q, the heading is %q, and the highlight of Play is %v", step.line, lead, r.awaitsPlay())
		}
	}
}
