package shell

import (
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script"
)

// act performs an action. A non-empty Group names a control: successive actions of the same
// control are undone together.
type act struct {
	Action script.Action
	Group  string
}

func (i act) apply(m *model) { _ = m.act(i.Action, i.Group) } // the toast reports an error

// acts performs several actions as one.
type acts struct{ Actions []script.Action }

func (i acts) apply(m *model) {
	if len(i.Actions) == 0 {
		return
	}
	before := situationOf(&m.view)
	lines := make([]string, 0, len(i.Actions))
	text := ""
	for _, a := range i.Actions {
		if m.act(a, "") != nil {
			return
		}
		text = m.toast.Text
		lines = append(lines, a.String())
	}
	m.toast.Line = strings.Join(lines, "; ")
	if len(lines) > 1 {
		text = "Done: " + lines[0] + ", and " + strconv.Itoa(len(lines)-1) + " more."
	}
	m.toast.Text = text
	m.toast.Undo = undoing(before, situationOf(&m.view))
}

// undo reverts the action in the toast.
type undo struct{}

func (undo) apply(m *model) {
	t := m.toast
	switch {
	case t == nil:
	case t.swap != nil:
		m.replace(*t.swap)
		m.say("The run from before is back.", false)
	case len(t.Undo) > 0:
		acts{t.Undo}.apply(m)
		if m.toast != nil && !m.toast.Bad {
			m.toast.Undo = nil // an undo of an undo would be confusing
		}
	}
}

// act performs an action, reports it in a toast and keeps the actions that undo it. Successive
// actions with the same key, such as the moves of a slider, are undone together.
func (m *model) act(a script.Action, key string) error {
	line := a.String()
	before := situationOf(&m.view)
	text, err := m.world.Act(a)
	m.refresh()
	if err != nil {
		m.toast = &toast{Text: err.Error(), Line: line, Bad: true, left: toastTicks}
		return err
	}
	m.acts++
	t := &toast{Text: text, Line: line, left: toastTicks, key: key, Undo: undoing(before, situationOf(&m.view))}
	if key != "" && m.toast != nil && m.toast.key == key && len(m.toast.Undo) > 0 {
		t.Undo = m.toast.Undo
	}
	m.toast = t
	return nil
}

// actLine performs a typed action. The caller reports the error.
func (m *model) actLine(line string) error {
	a, err := script.ParseAction(line)
	if err != nil {
		return err
	}
	if err = m.act(a, ""); err != nil {
		m.toast = nil
	}
	return err
}

var actionForm = form{
	title: "Type an action", help: "As in a scenario file: crash leader, partition s1 s2 | s3 s4 s5, latency s1 s2 80ms.", ok: "Do it",
	mode: "text",
	submit: func(m *model, text string) string {
		if text == "" {
			return ""
		}
		return problem(m.actLine(text))
	},
}
