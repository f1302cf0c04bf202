package shell

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// menu is the open menu: the actions of a thing.
type menu struct {
	Of scene.Thing
	At draw.Point
	// Centered places the menu beside the thing and ignores At. It is set if a key opened the menu.
	Centered bool
	// list returns the entries of a menu that a button opened. Such a menu has a title, and is beside
	// the node of its button.
	list          func(*Shell) []menuItem
	title, button string
}

// menuItem is an entry of a menu.
type menuItem struct {
	Label  string
	Key    string
	Line   string // its action line, "" if it changes nothing in the cluster
	Intent intent
	Chosen bool
}

// items lists the possible actions on a thing.
func (m *model) items(t scene.Thing) []menuItem {
	switch t.Kind {
	case scene.Server:
		return beforeLast(m.serverItems(t.Server), m.outlookItems(t))
	case scene.Client:
		return m.clientItems(t.Client)
	case scene.Message:
		return m.messageItems(t)
	case scene.Link:
		return m.linkItems(t)
	case scene.Cell:
		return beforeLast(m.cellItems(t), m.outlookItems(t))
	}
	return []menuItem{
		m.item("play", ""), m.item("partition", ""), m.item("slice", ""), m.item("lasso", ""), m.item("oneway", ""),
		m.item("timeout", timeoutLabel(m)), m.item("heal", ""), m.item("restart", ""),
		m.item("add", addLabel(m)),
		m.item("fire", fireLabel(m)), m.item("lose", ""), m.item("keys", ""),
	}
}

// beforeLast adds entries to a menu, whose last entry stays at the end.
func beforeLast(items, more []menuItem) []menuItem {
	return slices.Insert(items, max(len(items)-1, min(len(items), 1)), more...)
}

// item returns the menu entry of a command. If label is "", the entry has the command's label.
func (m *model) item(id, label string) menuItem {
	c := command(id)
	if label == "" {
		label = c.Label
	}
	i := c.intent(m)
	return menuItem{Label: label, Key: c.Key, Line: lineOf(i), Intent: i}
}

// do returns a menu entry that performs an action.
func do(label, key string, a script.Action) menuItem {
	return menuItem{Label: label, Key: key, Line: a.String(), Intent: act{Action: a}}
}

// lineOf returns the action line that an intent performs, or "" if it performs none.
func lineOf(i intent) string {
	if i, ok := i.(act); ok {
		return i.Action.String()
	}
	return ""
}

func (m *model) serverItems(id raft.ID) []menuItem {
	s := m.server(id)
	if s == nil {
		return nil
	}
	if !s.Up {
		return append([]menuItem{do("Restart "+serverName(id), "C", script.Restart{Servers: only(id)})}, m.memberItems(s)...)
	}
	pause := do("Pause "+serverName(id), "Z", script.Pause{Servers: only(id)})
	if s.Paused {
		pause = do("Resume "+serverName(id), "Z", script.Resume{Servers: only(id)})
	}
	items := []menuItem{do("Crash "+serverName(id), "C", script.Crash{Servers: only(id)}), pause}
	if s.Election.Running { // a leader has no election timer
		items = append(items, do("Let it time out", "T", script.Timeout{Servers: only(id)}))
	}
	if m.mayLead(id) {
		items = append(items, do("Transfer leadership here", "F", script.Transfer{To: id}))
	}
	if len(m.view.Servers) > 1 {
		items = append(items, do("Isolate "+serverName(id), "I", script.Isolate{Servers: only(id)}))
	}
	if len(m.view.Servers) > 2 {
		items = append(items, do("Leave it as the only bridge", "B", script.Bridge{Server: id}))
	}
	if len(m.view.Servers) > 1 {
		items = append(items, m.item("oneway", "Cut one way from "+serverName(id)))
	}
	more := showMenu{menu{Of: scene.ThingServer(id), Centered: true, list: (*Shell).otherVerbs}}
	return append(append(items, m.memberItems(s)...), menuItem{Label: "Other actions…", Intent: more})
}

// otherVerbs lists the verbs of the action language that need only a server, and that the menu of
// the server does not have.
func (s *Shell) otherVerbs() (items []menuItem) {
	id := s.menu.Of.Server
	listed := s.serverItems(id)
	for _, v := range script.Verbs() {
		a, err := script.ParseAction(v.Name + " " + id.String())
		if err == nil && strings.Contains(v.Usage, "SERVER") && !slices.ContainsFunc(listed, func(i menuItem) bool { return i.Line == a.String() }) {
			items = append(items, do(a.String(), "", a))
		}
	}
	return items
}

// buttonMenu returns the intent that opens a menu beside a button.
func buttonMenu(button, title string, list func(*Shell) []menuItem) intent {
	return showMenu{menu{Centered: true, list: list, title: title, button: button}}
}

// mayLead reports whether a leader can transfer its leadership to a server. The server must be a
// voter.
func (m *model) mayLead(id raft.ID) bool {
	s, leader := m.server(id), m.server(m.leader())
	return s != nil && leader != nil && s != leader && s.Standing == cluster.Voter && s.Up && !s.Paused && !leader.Paused && leader.Raft.Transferee == raft.None
}

func (m *model) clientItems(id kv.ClientID) []menuItem {
	var items []menuItem
	if int(id) <= m.view.Active { // a client that left starts no operation
		for _, kind := range [...]string{"append", "put", "get"} {
			items = append(items, m.item(kind, ""))
		}
		items = append(items, m.item("reads", "Answer Gets by "+m.nextReads().String()))
	}
	if m.hasSession(id) {
		items = append(items, do("Expire its session", "", script.Expire{Client: id}))
	}
	me := script.Endpoint{Client: id}
	if leader := m.leader(); leader != raft.None {
		s := script.Endpoint{Server: leader}
		if m.view.IsCut(me, s) || m.view.IsCut(s, me) {
			items = append(items, do("Mend the link to "+serverName(leader), "", script.Mend{From: me, To: s}))
		} else {
			items = append(items, do("Cut off from "+serverName(leader)+", the leader", "", script.Cut{From: me, To: s}))
		}
	}
	return items
}

// hasSession reports whether the leader has a registered session of a client.
func (m *model) hasSession(id kv.ClientID) bool {
	s := m.server(m.leader())
	return s != nil && !s.Paused && slices.ContainsFunc(s.KV.Sessions, func(k kv.Session) bool { return k.Client == id && k.ID != 0 })
}

func (m *model) messageItems(t scene.Thing) []menuItem {
	msg := m.message(t.Message)
	if msg == nil || msg.Lost {
		return nil
	}
	link := scene.ThingLink(msg.From, msg.To)
	items := []menuItem{
		do("Drop this message", "D", script.Drop{Message: t.Message}),
		{Label: "Stop time and look at it", Intent: freeze{t}},
	}
	return append(items, m.linkItems(link)...)
}

func (m *model) linkItems(t scene.Thing) []menuItem {
	there, back := m.view.IsCut(t.From, t.To), m.view.IsCut(t.To, t.From)
	name := endpointName(t.From) + " \u2192 " + endpointName(t.To)
	var items []menuItem
	if there {
		items = append(items, do("Mend "+name, "", script.Mend{From: t.From, To: t.To, OneWay: true}))
	} else {
		items = append(items, do("Cut "+name, "X", script.Cut{From: t.From, To: t.To, OneWay: true}))
	}
	if there && back {
		return append(items, do("Mend both ways", "", script.Mend{From: t.From, To: t.To}))
	}
	return append(items, do("Cut both ways", "", script.Cut{From: t.From, To: t.To}))
}

func (m *model) cellItems(t scene.Thing) []menuItem {
	var items []menuItem
	s := m.server(t.Server)
	if s != nil {
		if e := s.Raft.Entry(t.Index); e != nil && e.Kind == raft.EntryCommand {
			if cmd, err := kv.DecodeCommand(e.Data); err == nil {
				if c := m.asker(); c != 0 {
					items = append(items, do("Get "+cmd.Op.Key+" through "+endpointName(script.Endpoint{Client: c}), "Y",
						script.Do{Client: c, Op: kv.Op{Kind: kv.Get, Key: cmd.Op.Key}}))
				}
			}
		}
	}
	return append(items, m.serverItems(t.Server)...)
}

// showMenu opens the menu of a thing.
type showMenu struct{ Menu menu }

func (i showMenu) apply(m *model) {
	menu := i.Menu
	m.menu = &menu
	if menu.Of.Kind != scene.Nothing && menu.Of != m.selected {
		m.selected, m.byMenu = menu.Of, !m.inspects()
	}
}

// fromMenu is the intent of a menu entry. It also closes the menu.
type fromMenu struct{ intent }

func (i fromMenu) apply(m *model) {
	m.menu = nil
	i.intent.apply(m)
}

func (s *Shell) drawMenu() {
	if s.menu == nil {
		return
	}
	c := &s.ctx
	items := s.items(s.menu.Of)
	if s.menu.list != nil {
		items = s.menu.list(s)
	}
	if len(items) == 0 {
		s.menu = nil
		return
	}
	m := ui.Menu{ID: "menu", Label: cmp.Or(s.menu.title, s.thingName(s.menu.Of))}
	for i := range items {
		key := keyCap(items[i].Key)
		if c.Touch {
			key = ""
		}
		m.Items = append(m.Items, ui.MenuItem{ID: s.on("menu/"+strconv.Itoa(i), fromMenu{items[i].Intent}), Label: items[i].Label, Key: key, Selected: items[i].Chosen})
	}
	at := s.menu.At
	if s.menu.Centered {
		at = s.areas.stage.Center()
		if n := s.tree.Find(s.menu.Of.ID()); n != nil && s.menu.Of.Kind != scene.Nothing {
			at = draw.Point{X: n.Rect.X + n.Rect.W, Y: n.Rect.Y}
		} else if n := s.tree.Find(s.menu.button); n != nil && s.menu.button != "" {
			if at = (draw.Point{X: n.Rect.X, Y: n.Rect.Y + n.Rect.H}); s.areas.bar.Contains(n.Rect.Center()) {
				_, h := c.MenuSize(m)
				at.Y = n.Rect.Y - h
			}
		}
	}
	r := c.Menu(s.areas.whole.Inset(6), at, m)
	// The action line of the current entry is shown below the menu, so that users learn the action
	// language.
	for i := range items {
		if id := m.Items[i].ID; items[i].Line != "" && (id == s.under || id == s.focus) {
			c.Tooltip(s.areas.whole, r, items[i].Line, "")
		}
	}
}
