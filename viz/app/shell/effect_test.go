package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/onscreen"
)

// The world refuses an action on a named server that it cannot affect, but accepts "all".
func TestOnlyAnActionWithAnEffectProposesPlay(t *testing.T) {
	for _, verb := range script.Verbs() {
		line := verb.Name + " all"
		if _, err := script.ParseAction(line); err != nil {
			continue
		}
		for _, before := range []string{"heal", "crash all", "pause all", "fill all", "fill s2"} {
			t.Run(before+", then "+line, func(t *testing.T) {
				r := open(t, laptop).lead()
				r.mustDo(before)
				r.must(r.Pass(time.Millisecond))
				affectsAServer := slices.ContainsFunc([]string{" s1", " s2"}, func(server string) bool {
					one := open(t, laptop).lead()
					one.mustDo(before)
					return one.Do(verb.Name+server) == nil
				})
				if r.Do(line) != nil {
					return
				}
				if got := r.currentCaption(); (got.Next == voice.Play) != affectsAServer {
					t.Errorf("the caption %q proposes %s; want Play exactly if the action affects a server (it does: %v)", got.Text, nameOf(got.Next), affectsAServer)
				}
			})
		}
	}
}

func TestATaskProposesPlayOnlyAfterAnActionWithAnEffect(t *testing.T) {
	r := openTask(t, laptop, "open=timed-4")
	for _, step := range []struct {
		line      string
		needsPlay bool
	}{{"resume all", false}, {"free all", false}, {"timeout s2", true}, {"free all", false}, {"fill all", true}} {
		r.mustDo(step.line)
		lead := r.guide.Caption().Lead
		expect.Equal(t, fmt.Sprintf("after %s: %q mentions Play", step.line, lead), strings.Contains(lead, "Play"), step.needsPlay)
		expect.Equal(t, "after "+step.line+": Play is highlighted", r.awaitsPlay(), step.needsPlay)
	}
}

func TestOnlyAChangedLinkProposesPlay(t *testing.T) {
	lines := []string{"cut s1 s2", "cut s1 -> s2", "cut s2 -> s1", "mend s1 s2", "mend s1 -> s2", "heal"}
	for _, first := range lines {
		for _, second := range lines {
			t.Run(first+", then "+second, func(t *testing.T) {
				r := open(t, laptop).lead()
				r.mustDo(first)
				before := len(r.view.Network.Cuts)
				r.mustDo(second)
				got, changed := r.currentCaption(), len(r.view.Network.Cuts) != before
				expect.Equal(t, fmt.Sprintf("the cut links go from %d to %d: the caption %q proposes Play", before, len(r.view.Network.Cuts), got.Text), got.Next == voice.Play, changed)
				if !changed && strings.Contains(got.Text, "mended") {
					t.Errorf("the caption is %q, but no link was mended", got.Text)
				}
			})
		}
	}
}

func TestTheCaptionStillProposesFireAfterANeedlessHeal(t *testing.T) {
	r := open(t, laptop).lead()
	r.mustDo("heal")
	r.must(r.Pass(time.Second))
	if got := r.currentCaption(); got.Next != voice.Fire {
		t.Errorf("the caption %q proposes %s, want Fire", got.Text, nameOf(got.Next))
	}
}

func TestTheCaptionOfAnActionOnManyServersStillNamesTheAction(t *testing.T) {
	for _, verb := range []string{"crash", "pause", "fill"} {
		r := open(t, laptop)
		r.Apply(SetServers{N: script.MaxServers})
		r.lead()
		r.mustDo(verb + " all")
		expect.Contains(t, "the caption after "+verb+" all", r.currentCaption().Text, verb)
	}
}

func TestAPhoneShowsAProposedActionLineWithoutScrolling(t *testing.T) {
	r := open(t, handset).lead()
	r.perform("fill all", "fire 5")
	r.must(r.Pass(2 * time.Second))
	r.tick(1)
	r.tapOn(command("more").node)
	r.tick(1)
	r.tapOn(command("command").node)
	if r.screen.Dialog() != onscreen.DialogCommand {
		t.Errorf("tapping the action line's button in More opens %s, want DialogCommand; the caption is %q", nameOf(r.screen.Dialog()), r.currentCaption().Text)
	}
}

func TestTheCaptionKeepsEmojiJoinersAndEscapesDirectionMarks(t *testing.T) {
	const joined = "\U0001F469\u200d\U0001F4BB"
	for value, want := range map[string]string{joined: joined, `\u200d`: `\\u200d`, "a\u200eb": `a\u200eb`} {
		r := open(t, laptop).lead()
		r.mustDo("append c1 x " + strconv.Quote(value))
		r.must(r.Pass(100 * time.Millisecond))
		expect.Contains(t, fmt.Sprintf("the caption for %q", value), r.currentCaption().Text, want)
	}
}
