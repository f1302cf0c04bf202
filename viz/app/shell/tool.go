package shell

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// tool selects the effect of a drag on the stage.
type tool uint8

// The tools. Without a tool, a drag cuts links and a drag with Shift draws a lasso.
const (
	noTool tool = iota
	toolSlice
	toolLasso
	toolOneWay // the next two servers are the ends of a one-way cut
)

// choose adds a server to the choice of the armed tool, or removes it.
func (m *model) choose(n int) {
	id := raft.ID(n)
	if m.server(id) == nil {
		return
	}
	if i := slices.Index(m.stage.chosen, id); i >= 0 {
		m.stage.chosen = slices.Delete(m.stage.chosen, i, i+1)
		return
	}
	m.stage.chosen = append(m.stage.chosen, id)
	if m.stage.tool == toolOneWay && len(m.stage.chosen) == 2 {
		m.finish()
	}
}

// finish applies the armed tool to the chosen servers.
func (m *model) finish() {
	tool, chosen := m.stage.tool, m.stage.chosen
	switch {
	case tool == toolOneWay && len(chosen) == 2:
		m.stage.tool, m.stage.chosen = noTool, nil
		act{Action: script.Cut{From: script.Endpoint{Server: chosen[0]}, To: script.Endpoint{Server: chosen[1]}, OneWay: true}}.apply(m)
	case tool == toolSlice || tool == toolLasso:
		m.stage.tool, m.stage.chosen = noTool, nil
		if a := isolating(chosen, len(m.view.Servers)); a != nil {
			act{Action: a}.apply(m)
		}
	}
}

// isolating returns the action that cuts a group off from the other servers. It returns nil if one
// side is empty.
func isolating(ids []raft.ID, servers int) script.Action {
	if len(ids) == 0 || len(ids) >= servers {
		return nil
	}
	ids = slices.Clone(ids)
	slices.Sort(ids)
	return script.Isolate{Servers: script.Target{IDs: ids}}
}

// slicing returns the intent of a line across links. If the line divides the servers into separate
// groups, that is a partition; otherwise it cuts single links. The intent is nil if the line
// crosses no link.
func slicing(g *scene.Geometry, line []draw.Point, servers int, cut bool) intent {
	crossed := map[[2]raft.ID]bool{}
	var order [][2]raft.ID
	for _, d := range g.CrossedLinks(line) {
		if d.From.Server == raft.None || d.To.Server == raft.None {
			continue
		}
		p := [2]raft.ID{min(d.From.Server, d.To.Server), max(d.From.Server, d.To.Server)}
		if !crossed[p] {
			crossed[p] = true
			order = append(order, p)
		}
	}
	if len(order) == 0 {
		return nil
	}
	if groups := parts(servers, crossed); groups != nil && !cut {
		return act{Action: script.Partition{Groups: groups}}
	}
	var acts acts
	for _, p := range order {
		acts.Actions = append(acts.Actions, script.Cut{From: script.Endpoint{Server: p[0]}, To: script.Endpoint{Server: p[1]}})
	}
	return acts
}

// parts returns the groups of servers that remain without the crossed links. It returns nil if
// there is only one group or if a crossed link is within a group.
func parts(servers int, crossed map[[2]raft.ID]bool) [][]script.Endpoint {
	group := make([]int, servers+1)
	n := 0
	for id := 1; id <= servers; id++ {
		if group[id] != 0 {
			continue
		}
		n++
		for queue := []int{id}; len(queue) > 0; queue = queue[1:] {
			if group[queue[0]] != 0 {
				continue
			}
			group[queue[0]] = n
			for o := 1; o <= servers; o++ {
				if group[o] == 0 && !crossed[[2]raft.ID{raft.ID(min(queue[0], o)), raft.ID(max(queue[0], o))}] {
					queue = append(queue, o)
				}
			}
		}
	}
	if n < 2 {
		return nil
	}
	for p := range crossed {
		if group[p[0]] == group[p[1]] {
			return nil
		}
	}
	out := make([][]script.Endpoint, n)
	for id := 1; id <= servers; id++ {
		out[group[id]-1] = append(out[group[id]-1], script.Endpoint{Server: raft.ID(id)})
	}
	return out
}

// setTool arms a tool, or disarms it if it is armed.
type setTool struct{ Tool tool }

func (i setTool) apply(m *model) {
	m.stage.chosen, m.stage.stroke = nil, nil
	if m.stage.tool == i.Tool {
		m.stage.tool = noTool
		return
	}
	m.stage.tool = i.Tool
	m.tab, m.drawer = tabCluster, noDrawer
	if i.Tool == toolOneWay && m.selected.Kind == scene.Server {
		m.stage.chosen = append(m.stage.chosen, m.selected.Server)
	}
}

// choose adds a server to the choice of an armed tool, or removes it.
type choose struct{ Server int }

func (i choose) apply(m *model) { m.choose(i.Server) }

// finish applies an armed tool to the chosen servers.
type finish struct{}

func (finish) apply(m *model) { m.finish() }
