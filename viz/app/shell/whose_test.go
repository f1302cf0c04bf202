package shell

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// If there is little room, the bar shortens its text. It omits the student's own name last.
func TestBarFitsTheImplementationName(t *testing.T) {
	theirs := code
	theirs.Raft.Name, theirs.Server.Name, theirs.Client.Name = "sams raft", "reference", "reference"
	for _, c := range []struct {
		size draw.Point
		want string
	}{
		{wide, "Raft: sams raft"},
		{phone, "sams raft"},
	} {
		s, err := New(Options{Code: theirs, Host: new(memory)})
		if err != nil {
			t.Fatalf("creating the shell: %v", err)
		}
		r := &rig{Shell: s, model: &s.model, t: t, host: new(memory), size: c.size}
		r.tick(1)
		n := r.node("whose")
		when := fmt.Sprintf("size %v", c.size)
		expect.Equal(t, when+": the label", n.Label, c.want)
		expect.Equal(t, when+": the role", n.Role, ui.RoleStatus)
		expect.Equal(t, when+": the full text", n.Value, "Raft: sams raft · server + client: reference")
		expect.Contains(t, when+": the window's title", r.Title(), n.Value)
	}
	r := open(t, wide)
	if n := r.tree.Find("whose"); n != nil {
		t.Errorf("the bar names the reference implementation with %+v, want no name", n)
	}
}
