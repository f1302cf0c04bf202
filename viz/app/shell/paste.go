package shell

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/logrows"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// Paste takes a text from the clipboard: into the open field, or else as logs into the editor.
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
	g, p, err := pastedLogs(i.Text)
	if err != nil {
		m.refusePaste(err)
		return
	}
	if e := &m.editor; p.Only != raft.None || editing && len(g.Logs) == 1 { // one row replaces one log
		if !editing {
			m.openEditor(script.Given{}, 1)
		}
		row := cmp.Or(int(p.Only), e.row+1) - 1
		for len(e.Logs) <= row {
			e.Logs = append(e.Logs, nil)
		}
		e.Logs[row] = g.Logs[0]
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
const maxPaste = logrows.MaxText

// pastedLogs reads the header lines of a scenario, or a row of terms for each server. g has one log
// for each server, or the one pasted row. p has the findings of the reader of rows.
func pastedLogs(text string) (g script.Given, p logrows.Picture, err error) {
	if len(text) > maxPaste || !hasHeaders(text) {
		p, err = logrows.Read(text)
		return script.Given{Logs: p.Logs}, p, err
	}
	sc, err := script.Parse(strings.NewReader(text), "")
	if first, ok := errors.AsType[*script.Error](err); ok {
		return g, p, fmt.Errorf("line %w", first)
	} else if err != nil || len(sc.Config.Given.Logs) == 0 {
		return g, p, logrows.ErrNoRows
	}
	n := 0
	for line := range strings.Lines(text) {
		n++
		_, _, remarks, err := logrows.Line(line)
		if errors.Is(err, logrows.ErrHole) {
			return g, p, &logrows.Error{Line: n, Err: err}
		}
		p.Remarks = append(p.Remarks, remarks...)
	}
	for g = sc.Config.Given; sc.Set["servers"] && len(g.Logs) < sc.Config.Servers; {
		g.Logs = append(g.Logs, nil)
	}
	return g, p, nil
}

// hasHeaders reports whether a text has a header line of a scenario that describes the logs.
func hasHeaders(text string) bool {
	for line := range strings.Lines(strings.ToLower(text)) {
		if f := strings.Fields(line); len(f) > 1 && (slices.Contains([]string{"servers", "committed"}, f[0]) && len(f[1]) < 4 && f[1][0] <= '9' ||
			slices.Contains([]string{"log", "term"}, f[0]) && f[1][0] == 's') {
			return true
		}
	}
	return false
}
