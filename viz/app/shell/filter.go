package shell

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// filter selects lines of the feed. The zero filter passes all. As an intent, it becomes the filter
// of the feed.
type filter struct {
	kind   int // index in noteKinds
	server raft.ID
	client kv.ClientID
}

func (f filter) apply(m *model) { m.feed.filter, m.feed.skip = f, 0 }

// noteKinds are the kinds of lines that a filter can select.
var noteKinds = [...]struct {
	name  string
	kinds []cluster.NoteKind
}{
	{"All", nil},
	{"Elections", []cluster.NoteKind{cluster.NoteElection, cluster.NoteLeader, cluster.NoteStepDown}},
	{"Logs", []cluster.NoteKind{cluster.NoteCommit, cluster.NoteConflict}},
	{"Operations", []cluster.NoteKind{cluster.NoteClient, cluster.NoteDuplicate}},
	{"Actions", []cluster.NoteKind{cluster.NoteAction}},
	{"Violations", []cluster.NoteKind{cluster.NoteViolation}},
}

func (f *filter) passes(n *cluster.Note) bool {
	return (f.kind == 0 || slices.Contains(noteKinds[f.kind].kinds, n.Kind)) &&
		(f.server == raft.None || n.Server == f.server || mentions(n.Text, serverName(f.server))) &&
		(f.client == 0 || n.Client == f.client || mentions(n.Text, clientName(f.client)))
}

// mentions reports whether a sentence contains a name: S1, but not S12.
func mentions(text, name string) bool {
	for {
		var found bool
		if _, text, found = strings.Cut(text, name); !found || text == "" || text[0] < '0' || text[0] > '9' {
			return found
		}
	}
}

// String returns the label of the filter's button.
func (f filter) String() string {
	var words []string
	if f.server != raft.None {
		words = append(words, serverName(f.server))
	}
	if f.client != 0 {
		words = append(words, clientName(f.client))
	}
	if f.kind != 0 {
		words = append(words, noteKinds[f.kind].name)
	}
	return cmp.Or(strings.Join(words, " "), "Filter")
}

// drawFilter draws the choices of kind, server and client.
func (s *Shell) drawFilter() {
	c, now := &s.ctx, s.feed.filter
	w, h := min(560, s.areas.whole.W-16)-46, c.ControlHeight()
	type chip struct {
		at draw.Rect
		ui.Button
	}
	var chips []chip
	var x, y float32
	const indent, gap = 60, 6
	group := ""
	add := func(of, label string, f filter) {
		b := ui.Button{ID: s.on(strings.ToLower("filter/"+of+"/"+label), f), Label: label, Value: of, Selected: f == now, Centered: true}
		bw := max(c.ButtonWidth(b), h)
		switch {
		case group == "":
			x = indent
		case of != group:
			x, y = indent, y+h+3*gap
		case x+bw > w:
			x, y = indent, y+h+gap
		}
		chips = append(chips, chip{draw.Rect{X: x, Y: y, W: bw, H: h}, b})
		x, group = x+bw+gap, of
	}
	for i := range noteKinds {
		add("Kind", noteKinds[i].name, filter{i, now.server, now.client})
	}
	add("Server", "All", filter{now.kind, raft.None, now.client})
	for i := range s.view.Servers {
		id := s.view.Servers[i].ID
		add("Server", serverName(id), filter{now.kind, id, now.client})
	}
	add("Client", "All", filter{now.kind, now.server, 0})
	for i := range s.view.Clients {
		id := s.view.Clients[i].ID
		add("Client", clientName(id), filter{now.kind, now.server, id})
	}
	in := c.Dialog(s.areas.whole, "dialog", "Filter the events", 560, y+3*h+56)
	foot := cutBottom(&in, h)
	s.scrolled(in, y+h, func(top float32) {
		for i, b := range chips {
			b.at.X, b.at.Y = b.at.X+in.X, b.at.Y+top
			if i == 0 || b.Value != chips[i-1].Value {
				c.Text(draw.Point{X: in.X, Y: b.at.Y + h/2}, b.Value, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
			}
			c.Button(b.at, b.Button)
		}
	})
	s.dialogButton(foot, "Done")
}
