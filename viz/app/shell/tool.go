package shell

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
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

// slicing returns the intent of a line across links. If the line divides a whole network in two, that
// is a partition; otherwise it cuts single links. The intent is nil if the line crosses no link.
func slicing(v *cluster.View, crossed [][2]raft.ID) intent {
	if len(crossed) == 0 {
		return nil
	}
	// The first server is on one side, and the servers across the line from it are on the other.
	groups, far := make([][]script.Endpoint, 2), map[raft.ID]bool{}
	for i := range v.Servers {
		id, side := v.Servers[i].ID, 0
		if far[id] = slices.Contains(crossed, [2]raft.ID{v.Servers[0].ID, id}); far[id] {
			side = 1
		}
		groups[side] = append(groups[side], script.Endpoint{Server: id})
	}
	var cuts acts
	clean := len(v.Network.Cuts) == 0 && len(crossed) == len(groups[0])*len(groups[1])
	for _, link := range crossed {
		clean = clean && far[link[0]] != far[link[1]]
		cuts.Actions = append(cuts.Actions, script.Cut{From: script.Endpoint{Server: link[0]}, To: script.Endpoint{Server: link[1]}})
	}
	if clean {
		return act{Action: script.Partition{Groups: groups}}
	}
	return cuts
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
	if m.tab = tabCluster; m.phone && m.drawer == drawerMore {
		m.drawer = noDrawer
	}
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
