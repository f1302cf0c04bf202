package choices

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file builds context menus and card buttons. Menus only list actions that are currently possible. An item with
// just a Command takes its label and effect from the command table. If it also has an Intent, Command only supplies the
// keyboard shortcut to display.

// Menu returns the context menu for t, or for the whole cluster if t has none. For a server or a log entry, the extra
// items are inserted before the last item.
func (in In) Menu(t scene.Thing, extra []widget.Item) []widget.Item {
	switch t.Kind {
	case scene.Server:
		return insertBeforeLast(in.serverItems(t.Server), extra)
	case scene.Client:
		return in.clientItems(t.Client)
	case scene.Message:
		return in.messageItems(t)
	case scene.Link:
		return in.linkItems(t)
	case scene.Cell:
		return insertBeforeLast(in.cellItems(t), extra)
	}
	return []widget.Item{
		{Command: "play"}, {Command: "partition"}, {Command: "slice"}, {Command: "lasso"}, {Command: "oneway"},
		{Command: "timeout", Label: in.TimeoutLabel()}, {Command: "heal"}, {Command: "restart"},
		{Command: "add", Label: in.AddLabel()},
		{Command: "fire", Label: in.FireLabel()}, {Command: "lose"}, {Command: "keys"},
	}
}

// noKey is the Command for an item with no keyboard shortcut.
const noKey = ""

// actionItem returns a menu item that performs a and displays command's keyboard shortcut.
func actionItem(label, command string, a script.Action) widget.Item {
	return widget.Item{Label: label, Command: command, Intent: a}
}

// MoreActions lists the less common actions that currently apply to a server. They aren't in its main menu.
func (in In) MoreActions(id raft.ID) []widget.Item {
	s := in.View.Server(id)
	if s == nil {
		return nil
	}

	items := []widget.Item{actionItem("Fill its disk, so that writes wait", noKey, script.Fill{Servers: Only(id)})}
	if s.DiskFull {
		items[0] = actionItem("Free space on its disk", noKey, script.Free{Servers: Only(id)})
	}
	if s.Up && s.Writing > 0 {
		items = append(items, actionItem("Crash it during its disk write", noKey, script.Tear{Servers: Only(id)}))
	}

	items = append(items, actionItem("Crash it and erase its disk", noKey, script.Wipe{Servers: Only(id)}))
	if voters := in.View.Config.Voters; len(voters) > 1 && slices.Contains(voters, id) {
		items = append(items, actionItem("Make it a learner instead of a voter", noKey, script.Demote{Servers: Only(id)}))
	}
	return items
}

// cellItems returns a log entry's menu: a Get for its key, followed by its server's menu.
func (in In) cellItems(t scene.Thing) []widget.Item {
	key, ok := in.keyOf(t)
	client := in.Client()
	if !ok || client == 0 {
		return in.serverItems(t.Server)
	}
	get := actionItem("Get "+key+" through "+words.Client(client), "get", script.Do{Client: client, Op: kv.Op{Kind: kv.Get, Key: key}})
	return append([]widget.Item{get}, in.serverItems(t.Server)...)
}

// keyOf returns the key of the command in a log cell. ok is false if the cell has no command, or if the command
// opens or ends a session.
func (in In) keyOf(cell scene.Thing) (key string, ok bool) {
	e := facts.EntryAt(in.View, cell.Server, cell.Index)
	if e == nil || e.Kind != raft.EntryCommand {
		return "", false
	}
	cmd, err := kv.DecodeCommand(e.Data)
	hasKey := cmd.Op.Kind == kv.Get || cmd.Op.Kind.Writes()
	return cmd.Op.Key, err == nil && hasKey
}

func (in In) serverItems(id raft.ID) []widget.Item {
	s := in.View.Server(id)
	if s == nil {
		return nil
	}
	if !s.Up {
		return append([]widget.Item{actionItem("Restart "+words.Name(id), "crash", script.Restart{Servers: Only(id)})}, in.memberItems(s)...)
	}

	pause := actionItem("Pause "+words.Name(id), "pause", script.Pause{Servers: Only(id)})
	if s.Paused {
		pause = actionItem("Resume "+words.Name(id), "pause", script.Resume{Servers: Only(id)})
	}
	items := []widget.Item{actionItem("Crash "+words.Name(id), "crash", script.Crash{Servers: Only(id)}), pause}
	if s.Election.Running && !s.Paused { // a leader has no election timer
		items = append(items, actionItem("Let it time out", "timeout", script.Timeout{Servers: Only(id)}))
	}

	if in.transferRefusal(id) == "" {
		items = append(items, actionItem("Transfer leadership here", "transfer", script.Transfer{To: id}))
	}
	if len(in.View.Servers) > 1 {
		items = append(items, actionItem("Isolate "+words.Name(id), "isolate", script.Isolate{Servers: Only(id)}))
	}

	if len(in.View.Servers) > 2 {
		items = append(items, actionItem("Split the network, with it on both sides", "bridge", script.Bridge{Server: id}))
	}
	if len(in.View.Servers) > 1 {
		items = append(items, widget.Item{Command: "oneway", Label: "Cut its messages to one server…"})
	}
	items = append(items, in.memberItems(s)...)
	return append(items, widget.Item{Label: "More actions…", Intent: OpenMoreActions{id}})
}

func (in In) clientItems(id kv.ClientID) []widget.Item {
	var items []widget.Item
	// Clients with an ID above Active have left, and can't start operations.
	if int(id) <= in.View.Active {
		items = []widget.Item{
			{Command: "append"}, {Command: "put"}, {Command: "get"},
			{Command: "reads", Label: "Answer Gets by " + in.NextReads().String()},
		}
	}
	if in.hasSession(id) {
		items = append(items, actionItem("Expire its session", noKey, script.Expire{Client: id}))
	}

	if leader := in.Leader(); leader != raft.None {
		client, server := script.Endpoint{Client: id}, script.Endpoint{Server: leader}
		if in.View.IsCut(client, server) || in.View.IsCut(server, client) {
			items = append(items, actionItem("Repair the link to "+words.Name(leader), noKey, script.Mend{From: client, To: server}))
		} else {
			items = append(items, actionItem("Cut off from "+words.Name(leader)+", the leader", noKey, script.Cut{From: client, To: server}))
		}
	}
	return items
}

// hasSession reports whether the leader has a registered session for the client.
func (in In) hasSession(id kv.ClientID) bool {
	s := in.View.Server(in.Leader())
	return s != nil && !s.Paused && slices.ContainsFunc(s.KV.Sessions, func(k kv.Session) bool { return k.Client == id && k.ID != 0 })
}

func (in In) messageItems(t scene.Thing) []widget.Item {
	msg := in.View.Message(t.Message)
	if msg == nil || msg.Lost {
		return nil
	}
	link := scene.ThingLink(msg.From, msg.To)
	items := []widget.Item{
		actionItem("Drop this message", "drop", script.Drop{Message: t.Message}),
		{Label: "Pause the run and inspect it", Intent: Freeze{t}},
	}
	return append(items, in.linkItems(link)...)
}

// linkItems returns a link's menu: one item for the direction from t.From to t.To, and one for both directions.
func (in In) linkItems(t scene.Thing) []widget.Item {
	isCut, isCutBack := in.View.IsCut(t.From, t.To), in.View.IsCut(t.To, t.From)
	name := names.Link(t.From, t.To)
	var items []widget.Item
	if isCut {
		items = append(items, actionItem("Repair "+name, noKey, script.Mend{From: t.From, To: t.To, OneWay: true}))
	} else {
		items = append(items, actionItem("Cut "+name, "oneway", script.Cut{From: t.From, To: t.To, OneWay: true}))
	}
	if isCut && isCutBack {
		return append(items, actionItem("Repair both ways", noKey, script.Mend{From: t.From, To: t.To}))
	}
	return append(items, actionItem("Cut both ways", noKey, script.Cut{From: t.From, To: t.To}))
}

// insertBeforeLast inserts more before the last item. If there is only one item, it stays first instead.
func insertBeforeLast(items, more []widget.Item) []widget.Item {
	return slices.Insert(items, max(len(items)-1, min(len(items), 1)), more...)
}

// memberItems returns the possible membership changes for a server.
func (in In) memberItems(s *cluster.ServerView) []widget.Item {
	name, t := words.Name(s.ID), Only(s.ID)
	remove := actionItem("Remove "+name+" from the cluster", noKey, script.Remove{Servers: t})
	switch {
	// The server exists, but the configuration does not contain it.
	case s.Standing == cluster.Outside:
		return []widget.Item{actionItem("Add "+name+" to the cluster", noKey, script.Add{Servers: t})}
	case s.Standing == cluster.Learner:
		return []widget.Item{actionItem("Promote "+name+" to a voter", noKey, script.Promote{Servers: t}), remove}
	// The last voter cannot be removed.
	case len(in.View.Config.Voters) > 1:
		return []widget.Item{remove}
	}
	return nil
}

// CardActions returns the buttons for a server's card. A server that is up always has the same four, so that they don't
// move when its role changes. An unavailable button has no intent, which disables it. Restart shares Crash's keyboard
// shortcut.
func (in In) CardActions(id raft.ID) []widget.Item {
	s := in.View.Server(id)
	if s == nil {
		return nil
	}
	if !s.Up {
		return []widget.Item{actionItem("Restart", "crash", script.Restart{Servers: Only(id)})}
	}

	crash := actionItem("Crash", "crash", script.Crash{Servers: Only(id)})
	timeout := widget.Item{Label: "Time out", Command: "timeout"}
	if s.Election.Running && !s.Paused { // a leader has no election timer
		timeout.Intent = script.Timeout{Servers: Only(id)}
	}

	isolate := widget.Item{Label: "Isolate", Command: "isolate"}
	if len(in.View.Servers) > 1 {
		isolate.Intent = script.Isolate{Servers: Only(id)}
	}
	pause := actionItem("Pause", "pause", script.Pause{Servers: Only(id)})
	if s.Paused {
		pause = actionItem("Resume", "pause", script.Resume{Servers: Only(id)})
	}
	return []widget.Item{crash, timeout, isolate, pause}
}

// cardCommands lists the commands that appear as buttons on cards.
var cardCommands = []string{"crash", "timeout", "isolate", "pause", "append", "put", "get", "drop"}

// OtherActions returns the [In.Menu] for a server, client or message, minus the items that its card makes redundant.
func (in In) OtherActions(t scene.Thing, extra []widget.Item) []widget.Item {
	return slices.DeleteFunc(in.Menu(t, extra), func(item widget.Item) bool {
		_, opensCard := item.Intent.(Freeze)
		return opensCard || slices.Contains(cardCommands, item.Command)
	})
}
