package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

var pageSizes = []draw.Point{{X: 1366, Y: 657}, {X: 390, Y: 664}}

// perform performs action lines, and lets durations pass.
func (r *rig) perform(lines ...string) {
	r.t.Helper()
	for _, line := range lines {
		if d, err := time.ParseDuration(line); err == nil {
			r.must(r.Pass(d))
		} else {
			r.mustDo(line)
		}
	}
	r.Layout()
}

// wantValues takes pairs of a node's ID and the end of its value.
func (r *rig) wantValues(pairs ...string) {
	r.t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		if got := r.node(pair[0]).Value; !strings.HasSuffix(got, pair[1]) {
			r.t.Errorf("%s: the UI node %s has the value %q, want it to end with %q", r.where(), pair[0], got, pair[1])
		}
	}
}

// openService opens the view of the service with three servers. S1 leads, and entry 2 has appended A.
func openService(t *testing.T, size draw.Point, settings string) *rig {
	r := open(t, size)
	r.Apply(Open{Name: "test", Text: "servers 3\nclients 2\nworkload none\nlatency 10ms\n" + settings})
	if r.name != "test" {
		t.Fatalf("opening a scenario with the settings %q: %s", settings, r.message.Text)
	}
	r.player.Playing = false
	r.Apply(showTab{onscreen.TabService})
	r.perform("timeout s1", "100ms", "append c2 x A", "200ms")
	return r
}

func TestTheServiceViewShowsTheResultsOfCompareAndSwap(t *testing.T) {
	r := openService(t, pageSizes[0], "")
	r.perform("cas c1 x A B", "100ms", "cas c2 x A C", "200ms")
	r.wantValues("piece/1/3", "x:A→B of C1 #1, entry 3", "session/1/1", "#1 → succeeded", "session/1/2", "#2 → failed")
	expect.Equal(t, "S1's x shows the replaced A of entry 2", r.tree.Find("piece/1/2") != nil, false)
	expect.Equal(t, "S1's x shows the C of the failed swap in entry 4", r.tree.Find("piece/1/4") != nil, false)
	r.perform("without keep-swap-result")
	r.wantValues("session/1/1", "#1")
}

func TestTheServiceViewShowsALaggingServersOlderValuesAndSessions(t *testing.T) {
	for _, size := range pageSizes {
		for _, settings := range []string{"", "snapshot 100"} {
			t.Run(fmt.Sprintf("size %v with settings %q", size, settings), func(t *testing.T) {
				r := openService(t, size, settings)
				r.perform("pause s3", "append c2 x B", "100ms", "get c1 x", "200ms")
				r.wantValues("piece/3/2", "x+=A of C2 #1, entry 2", "piece/1/3", "x+=B of C2 #2, entry 3", "piece/3/3", "not applied yet",
					"server/3", "applied 2", "session/1/2", "#2 → ok", "session/3/2", "#1 → ok", "session/1/1", "#1 get")
				r.perform("put c1 x C", "200ms")
				expect.Equal(t, "after the Put: S1's x still shows the A of entry 2", r.tree.Find("piece/1/2") != nil, false)
				expect.Equal(t, "after the Put: the paused S3's x still shows the A of entry 2", r.tree.Find("piece/3/2") != nil, true)
			})
		}
	}
}

func TestTheServiceViewKeepsTheButtonsKeyVisibleAmongManyKeys(t *testing.T) {
	for _, size := range pageSizes {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := openService(t, size, "")
			for key := 'a'; key < 'x'; key++ {
				r.perform("put c1 "+string(key)+" v", "60ms")
			}
			expect.Equal(t, "x, the key that the buttons write, is on screen", r.tree.Find("key/x") != nil, true)
			expect.Equal(t, "w, the last of 23 other keys, is on screen", r.tree.Find("key/w") != nil, false)
		})
	}
}

func TestAClickOnAPartOfAValueOpensTheCardOfItsEntry(t *testing.T) {
	r := openService(t, pageSizes[0], "")
	now := r.view.Now
	r.click("piece/2/2")
	r.wantCard("A is committed at index 2.")
	expect.Equal(t, "after the click: the open drawer", nameOf(r.shownDrawer()), nameOf(onscreen.NoDrawer))
	expect.Equal(t, "after the click: the time", r.view.Now, now)
}

// outlined reports whether a node has the outline of a highlight.
func (r *rig) outlined(id string) bool {
	at := r.node(id).Rect.Center()
	return slices.ContainsFunc(r.List().Cmds, func(c draw.Cmd) bool {
		return c.Stroke == r.Theme().Text && c.Fill == 0 && (c.Op == draw.OpRect && c.Rect.Contains(at) || c.Op == draw.OpCircle && widget.Distance(c.Center, at) < 1)
	})
}

func TestPointingHighlightsAllPlacesOfAnOperation(t *testing.T) {
	r := openService(t, pageSizes[0], "")
	check := func(same []string, others ...string) {
		t.Helper()
		for _, pointed := range same {
			r.move(r.node(pointed).Rect.Center())
			for _, id := range append(others, same...) {
				if got := r.outlined(id); got != slices.Contains(same, id) {
					t.Errorf("pointer on %s: %s is highlighted: got %v, want %v; the operation's places are %q", pointed, id, got, !got, same)
				}
			}
		}
	}
	r.perform("append c1 x A", "200ms") // the same text in another operation
	check([]string{"client/1", "piece/1/3", "piece/3/3", "session/2/1", "cell/2/3"}, "client/2", "piece/1/2", "cell/2/2", "cell/2/1")
	r.Apply(showTab{onscreen.TabCluster})
	r.perform("append c1 x B", "15ms")
	check([]string{"client/1", "cell/1/4", r.find("message/", "AppendEntries from S1").ID}, "client/2", "cell/1/3")
}

func TestAnAppendThatIsAppliedTwiceIsRedInTheServiceView(t *testing.T) {
	for _, rule := range []string{"session-table", "one-sequence-number"} {
		t.Run("without "+rule, func(t *testing.T) {
			r := openService(t, pageSizes[0], "without "+rule)
			r.perform("lose reply", "append c1 x B", "400ms")
			const again = "applied, although it repeats entry 3"
			r.wantValues("piece/1/3", "entry 3", "piece/1/4", again, "cell/1/4", again)
			for id, want := range map[string]bool{"piece/1/3": false, "piece/1/4": true} {
				if red := slices.ContainsFunc(r.List().Cmds, func(c draw.Cmd) bool {
					return c.Fill == r.Theme().Danger && c.Rect.Contains(r.node(id).Rect.Center())
				}); red != want {
					t.Errorf("%s is red: got %v, want %v, because entry 4 repeats entry 3", id, red, want)
				}
			}
		})
	}
}

func TestLesson8ShowsASkippedEntryInTheServiceView(t *testing.T) {
	file := libraryFile(t, "lesson-8")
	for _, size := range pageSizes {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size)
			r.Apply(openFromLibrary{&file, 6})
			r.settle()
			r.wantValues("session/2/1", "#2 → ok")
			if r.screen.Tab() != onscreen.TabCluster {
				t.Errorf("the lesson opens in the view %s, want the cluster", nameOf(r.screen.Tab()))
			}
			r.Apply(showTab{onscreen.TabService})
			r.settle()
			r.wantValues("cell/2/2", "committed", "cell/2/3", "skipped: a duplicate of entry 2", "piece/2/2", "entry 2")
			if r.tree.Find("piece/2/3") != nil {
				t.Error("the skipped entry 3 has a piece in S2's value, want none")
			}
			for _, want := range []onscreen.Tab{onscreen.TabCluster, onscreen.TabService} {
				r.screen.ShowTab(want)
				if r.openView(r.viewLink()); r.screen.Tab() != want {
					t.Errorf("the view's link opens %s, want %s", nameOf(r.screen.Tab()), nameOf(want))
				}
			}
		})
	}
}

func TestADroppedMessageIsLostWhilePaused(t *testing.T) {
	r := openService(t, pageSizes[0], "")
	r.Apply(showTab{onscreen.TabCluster})
	r.perform("append c1 x B", "5ms")
	id := r.find("message/", "Request").ID
	r.click(id)
	message := r.selected
	r.perform(fmt.Sprint("drop ", message.Message))
	r.wantValues(id, "lost: dropped by an action")

	r.size = wide // so that all of the inspector's rows fit
	r.Apply(Select{message})
	expect.Contains(t, "the inspector's row about the loss", r.details().inspected("lost"), "dropped by an action")
	for _, n := range r.tree.Nodes {
		if n.Label == "arrives" {
			t.Errorf("the inspector says that the message arrives at %s, want no arrival for a dropped message", n.Value)
		}
	}
}

func TestScrollingReachesEverySessionOfALargeService(t *testing.T) {
	for _, size := range pageSizes {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size)
			r.Apply(SetServers{N: 9})
			r.lead().Apply(showTab{onscreen.TabService})
			r.perform("clients 100", "fire 100 x from A", "500ms", "append c1 x "+strings.Repeat("long", 200), "200ms")
			seen := map[string]bool{}
			for last := float32(-1); r.values.ScrollY > last; r.Layout() {
				for _, n := range r.tree.Nodes {
					if strings.HasPrefix(n.ID, "session/") || strings.HasPrefix(n.ID, "piece/") && strings.Contains(n.Value, "long") {
						seen[n.ID] = true
					}
				}
				last = r.values.ScrollY
				r.values.Scroll(draw.Point{Y: 100})
			}
			if len(seen) != 9*100+9 {
				t.Errorf("scrolling shows %d sessions and long pieces, want 909: 100 sessions and one long Append on each of 9 servers", len(seen))
			}
		})
	}
}

func TestLesson8ShowsNothingStaleOnTheWayToItsTask(t *testing.T) {
	file := libraryFile(t, "lesson-8")
	r := open(t, pageSizes[0])
	r.Apply(openFromLibrary{&file, 7})
	r.settle()
	r.find("caption/text", "x is “abb”")
	r.key("PageDown")
	for r.tick(1); r.guide.PlaysToStop(); r.tick(1) {
		if text := r.guide.Caption().Text; strings.Contains(text, "abb") {
			t.Fatalf("x is %q, and the caption says %q, want no mention of the earlier value \"abb\"", r.x(), text)
		}
	}
	if _, task := r.guide.Task(); !task {
		t.Errorf("after Page Down, the lesson is at stop %d, want its task", r.guide.Current()+1)
	}
}

func TestASessionKeepsItsReplyAfterManyOtherCommands(t *testing.T) {
	r := openService(t, pageSizes[0], "")
	for range 520 {
		r.mustDo("put c1 y B")
	}
	r.perform("30s")
	r.wantValues("session/1/1", "#520 ok", "session/1/2", "#1 → ok")
}

func TestAnEntryIsNotShownAsCommittedBeforeTheRepliesArrive(t *testing.T) {
	r := openService(t, pageSizes[0], "")
	r.Apply(showTab{onscreen.TabCluster})
	r.perform("append c2 x B", "25ms")
	for _, id := range []string{"cell/1/3", "cell/2/3", "cell/3/3"} {
		r.find(id, "not known to be committed")
	}
	if got := r.node("index/3").Value; got != "" {
		t.Errorf("index 3 is marked %q before the leader knows of a majority, want no mark yet", got)
	}
}

func TestServiceAlignsEachServerWithItsLog(t *testing.T) {
	for servers := 1; servers <= 9; servers++ {
		t.Run(fmt.Sprint(servers, " servers"), func(t *testing.T) {
			r := open(t, laptop)
			r.Apply(SetServers{N: servers})
			r.lead().Apply(showTab{onscreen.TabService})
			r.perform("append c1 x A", "500ms")
			for id := 1; id <= servers; id++ {
				want := r.node(fmt.Sprint("server/", id)).Rect.Center().Y
				if got := r.node(fmt.Sprint("cell/", id, "/1")).Rect.Center().Y; max(got-want, want-got) > 2 {
					t.Errorf("S%d's log is at y=%v, want it within 2 points of the server at y=%v", id, got, want)
				}
			}
		})
	}
}
