package shell

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// Paste takes a text from the clipboard: into the open field, as a history, or else as logs into the editor.
type Paste struct{ Text string }

func (i Paste) apply(m *model) {
	if m.dialogHasField() {
		edit{printable(m.field.Text+i.Text[:min(len(i.Text), maxPaste)], maxField)}.apply(m)
		return
	}
	editing := m.dialog == dialogLogs
	if !editing && (m.dialog != noDialog || m.presenting) {
		return
	}
	if !editing && isHistory(i.Text) {
		openHistory{text: i.Text}.apply(m)
		return
	}
	p, err := script.ReadLogs(i.Text)
	if err != nil {
		m.refusePaste(err)
		return
	}
	if e, g := &m.editor, p.Given; p.Only != raft.None || editing && len(g.Logs) == 1 { // one row replaces one log
		if !editing {
			m.openEditor(script.Given{}, 1)
		}
		row := cmp.Or(int(p.Only), e.row+1) - 1
		for len(e.Logs) <= row {
			e.Logs = append(e.Logs, nil)
		}
		e.Logs[row] = g.Logs[0]
		if term, stated := g.Terms[1]; stated {
			e.Terms[raft.ID(row+1)] = term
		}
		moveCursor{row, len(g.Logs[0])}.apply(m)
	} else {
		m.openEditor(g, len(g.Logs))
		moveCursor{len(g.Logs), 0}.apply(m)
	}
	m.editor.remark = strings.Join(p.Remarks, " ")
}

// pasteKey handles Ctrl+V for a host that can read the clipboard. A page sends [Paste] instead.
func (s *Shell) pasteKey(in *ui.Input) {
	host, ok := s.host.(interface{ Clipboard() (string, error) })
	if !ok || !slices.Contains(in.Keys, ui.Key{Name: "V", Ctrl: true}) {
		return
	}
	text, err := host.Clipboard()
	if err != nil {
		s.refusePaste(err)
		s.dirty = true
		return
	}
	s.Apply(Paste{text})
}

func (m *model) refusePaste(err error) {
	if text := "Not pasted: " + err.Error() + "."; m.dialog == dialogLogs {
		m.editor.problem = text
	} else {
		m.say(text, true)
	}
}

// maxPaste is the size limit of a pasted text, in bytes.
const maxPaste = 64 << 10
