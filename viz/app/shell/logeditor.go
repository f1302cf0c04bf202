package shell

import (
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// editLogs opens the editor with the logs on the stage.
type editLogs struct{}

func (editLogs) apply(m *model) {
	if c := &m.player.Base.Config; m.view.Now == 0 && !c.Given.IsZero() {
		m.openEditor(logeditor.WithoutInferredTerms(c.Given, c.Servers), c.Servers)
	} else {
		m.openEditor(logeditor.LogsOf(m.view), len(m.view.Servers))
	}
}

// openEditor opens the editor with a copy of g for n servers.
func (m *model) openEditor(g script.Given, n int) {
	m.player.Halt()
	showDialog{dialogLogs}.apply(m)
	m.editor = logeditor.New(g, n)
}

func (s *Shell) drawEditor() { s.editor.Draw(s.surface(), &s.dialogFrame) }

// clearLogs empties the draft.
func (m *model) clearLogs() {
	m.editor.Empty()
	m.dialogFrame.Top = 0
}

// startFromLogs starts a paused run from the draft.
func (m *model) startFromLogs() {
	if !m.editor.Valid() {
		return
	}
	sc := m.setup().WithLogs(m.editor.Complete(), len(m.editor.Logs), m.rules)
	m.inNewEntry(func() { m.restart(sc, freePlay, "A new run from your logs.", "") })
	m.toast.Silent = !m.toast.Bad // the sentence names the questions
	m.dialog = noDialog
	m.drawer = noDrawer
	m.tab = tabCluster
	m.player.Playing = false
	m.warnOfLogs()
}

// warnOfLogs shows the warnings on the run, most of which concern its given logs.
func (m *model) warnOfLogs() {
	if warnings := m.player.Base.Warnings(); len(warnings) > 0 {
		if m.toast == nil { // an existing one may offer Undo
			m.toast = newToast(popup.Toast{})
		}
		m.toast.Text = strings.Join(warnings, " ")
		m.toast.Bad = true
		m.toast.Silent = false
	}
}

// showOrigin opens a run from empty logs to the draft.
func (m *model) showOrigin() {
	a, err := cluster.Possible(m.code, m.editor.Scenario())
	if err != nil || a.Demo == nil {
		m.editor.ShowProblem("The logs are possible, but their run cannot be shown.")
		return
	}
	before := m.travel
	m.inNewEntry(func() { m.restart(a.Demo.Scenario, a.Demo.Title, a.Demo.Title+".", "") })
	if m.travel == before {
		return
	}
	m.dialog = noDialog
	m.drawer = noDrawer
	m.player.Playing = false
	m.toast.Silent = true
	m.guide.PlayDemo(guide.Demo{Title: a.Demo.Title, Last: widget.Item{Label: "Edit logs", Intent: editLogs{}}})
}

// editorKeys handles the keyboard while the editor is open. After Tab, a button has the keys, until
// the user types a digit.
func (s *Shell) editorKeys(in *ui.Input) {
	if s.focus == "button/logs" { // the button that opened the editor
		s.focus = ""
	}
	// A Japanese input method types full-width digits and its own comma.
	for _, r := range strings.ReplaceAll(norm.NFKC.String(string(in.Runes)), "、", ",") {
		if r >= '0' && r <= '9' {
			s.focus = ""
		}
		if s.inGrid() {
			s.Apply(logeditor.Key(r))
		}
	}
	for _, k := range in.Keys {
		switch {
		case k.Ctrl || k.Alt || s.dialog != dialogLogs:
		case k.Name == "Tab" || k.Name == "Escape" || !s.inGrid():
			s.dirty = true
			s.key(k)
		case logeditor.Edits(k.Name):
			s.Apply(logeditor.Key(k.Name))
		}
	}
}

func (s *Shell) inGrid() bool { return s.focus == "" || s.focus == logeditor.CursorID }
