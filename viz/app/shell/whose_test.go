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
		t.Run(fmt.Sprint("size ", c.size), func(t *testing.T) {
			s, err := New(Options{Code: theirs, Host: new(memory)})
			if err != nil {
				t.Fatalf("creating the shell: %v", err)
			}
			r := &rig{Shell: s, model: &s.model, t: t, host: new(memory), size: c.size}
			r.tick(1)
			n := r.node("whose")
			expect.Equal(t, "the implementation name's label", n.Label, c.want)
			expect.Equal(t, "the implementation name's role", n.Role, ui.RoleStatus)
			expect.Equal(t, "the implementation name's full text", n.Value, "Raft: sams raft · server + client: reference")
			expect.Contains(t, "the window's title", r.Title(), n.Value)
		})
	}
}

func TestBarDoesNotNameTheReferenceImplementation(t *testing.T) {
	r := open(t, wide)
	if n := r.tree.Find("whose"); n != nil {
		t.Errorf("the bar names the implementation %q, want no name", n.Label)
	}
}
