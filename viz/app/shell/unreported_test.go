package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// voteHider and sessionHider are our machines without the optional fields in their statuses.
type (
	voteHider    struct{ raft.Machine }
	sessionHider struct{ kv.Server }
)

func (m voteHider) Clone() raft.Machine { return voteHider{m.Machine.Clone()} }
func (m sessionHider) Clone() kv.Server { return sessionHider{m.Server.Clone()} }

func (m voteHider) Inspect(st *raft.Status) {
	m.Machine.Inspect(st)
	st.Vote = raft.None
}

func (m sessionHider) Inspect(st *kv.ServerStatus) {
	m.Server.Inspect(st)
	st.Sessions = nil
}

// openHiding opens a run in which S1 leads and has applied an Append. If hides is set, the machines report no votes and
// no sessions.
func openHiding(t *testing.T, hides bool) *rig {
	h := new(memory)
	o := Options{Code: code, Host: h, Desktop: true}
	if hides {
		o.Code.Raft.New = func() raft.Machine { return voteHider{code.Raft.New()} }
		o.Code.Server.New = func() kv.Server { return sessionHider{code.Server.New()} }
	}
	s, err := New(o)
	if err != nil {
		t.Fatalf("creating the shell: %v", err)
	}
	r := &rig{Shell: s, model: &s.model, t: t, host: h, size: laptop}
	r.Apply(Open{Name: "test", Text: "servers 3\nclients 2\nworkload none\nlatency 10ms\nwithout keep-answers\n"})
	r.player.Playing = false
	r.tick(1)
	r.perform("timeout s1", "100ms", "append c2 x A", "200ms")
	return r
}

func TestFieldsThatTheCodeNeverFillsAreNotShown(t *testing.T) {
	for _, hides := range []bool{false, true} {
		t.Run(fmt.Sprintf("hides=%v", hides), func(t *testing.T) {
			shows := func(nodes []ui.Node, text string) bool {
				for _, n := range nodes {
					if strings.Contains(n.Label, text) {
						return true
					}
				}
				return false
			}
			r := openHiding(t, hides)
			expect.Equal(t, "the logs have a session table", shows(r.tree.Nodes, "Session of"), !hides)

			r.click("server/2")
			expect.Equal(t, "S2's card has currentTerm", shows(r.tree.Nodes, "currentTerm"), true)
			expect.Equal(t, "S2's card has votedFor", shows(r.tree.Nodes, "votedFor"), !hides)
			r.key("Escape")

			r.Apply(showTab{onscreen.TabService})
			r.Layout()
			expect.Equal(t, "the Service view has a session table", shows(r.tree.Nodes, "Session of"), !hides)

			r.wantRows(scene.ThingServer(2), map[string]any{"currentTerm": 1})
			expect.Equal(t, "the details have votedFor", shows(r.tree.Nodes, "votedFor"), !hides)
		})
	}
}
