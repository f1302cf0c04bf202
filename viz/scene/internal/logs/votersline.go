package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/ui"
)

// After a membership change, the legend begins with a line that names the voters and their majority. While the servers
// disagree, the voters column shows each one's configuration instead.

// reservesVotersLine reports whether the legend needs an extra line. It keeps the line during later changes, so that
// the rows don't move each time.
func reservesVotersLine(v *cluster.View, in *In) bool {
	isSpecialTable := in.Series != nil || in.Answer != nil || in.Pair.Paired
	if isSpecialTable || in.Hidden.Tools() || !in.Focus.Shows(focus.Voters) {
		return false
	}
	for i := range v.Servers {
		// Loading a snapshot also sets ConfigIndex, so that alone doesn't prove a change.
		st := &v.Servers[i].Raft
		changeInLog := st.ConfigIndex >= st.FirstIndex()
		hasNonVoters := st.ConfigIndex > 0 && len(st.Config.Voters) != len(v.Servers)
		if changeInLog || hasNonVoters {
			return true
		}
	}
	return false
}

// agreedVoters returns the voters that the line names, or nil if there is no line. It could answer an open question.
func agreedVoters(v *cluster.View, in *In) []raft.ID {
	if !reservesVotersLine(v, in) || in.Asking || votersDiffer(v) {
		return nil
	}
	for i := range v.Servers {
		if slices.Equal(v.Servers[i].Raft.Config.Voters, v.Config.Voters) {
			return v.Config.Voters
		}
	}
	return nil // without a leader, the view's configuration can be out of date
}

// drawVotersLine writes "Voters: S1, S2 and S4. Any 2 of these 3 are a majority." in r, or a shorter form.
func drawVotersLine(cv *canvas.Canvas, r draw.Rect, voters []raft.ID) {
	t := cv.Texts.Begin().Str("Voters: ")
	for i, id := range voters {
		if i > 0 && i == len(voters)-1 {
			t.Str(" and ")
		} else if i > 0 {
			t.Str(", ")
		}
		t.Server(id)
	}
	names := t.Str(". ").End()

	count := uint64(len(voters))
	quorum := uint64(raft.Quorum(len(voters)))
	short := t.Begin().Str("A majority is ").Num(quorum).Str(" of ").Num(count).Str(".").End()
	majority := short
	if quorum < count {
		majority = t.Begin().Str("Any ").Num(quorum).Str(" of these ").Num(count).Str(" are a majority.").End()
	}
	cv.Tree.Add(ui.Node{ID: "logs/voters", Role: ui.RoleText, Label: t.Begin().Str(names).Str(majority).End(), Rect: r})

	if cv.Width(names, draw.SansBold, canvas.Small)+cv.Width(majority, draw.Sans, canvas.Small) > r.W {
		names = cv.Fit(t.Begin().Str("Voters: ").Members(voters, "S").Str(". ").End(), draw.SansBold, canvas.Small, r.W)
	}
	namesWidth := cv.Width(names, draw.SansBold, canvas.Small)
	at := draw.Point{X: r.X, Y: r.Center().Y}
	cv.Text(at, names, draw.SansBold, canvas.Small, draw.Left, cv.Theme.Text)
	at.X += namesWidth + 1
	majority = cv.FirstFitting(r.W-namesWidth-1, draw.Sans, canvas.Small, majority, short)
	cv.Text(at, majority, draw.Sans, canvas.Small, draw.Left, cv.Theme.Text)
}
