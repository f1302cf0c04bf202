package shell

import (
	"cmp"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/bugreport"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/internal/player/address"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// This file opens dialogs and menus, and takes the text that the user submits or pastes.

// dialogs has the contents of the dialogs.
type dialogs struct {
	dialogFrame  widget.Dialog
	ruleToShow   string // the next layout of onscreen.DialogRules scrolls there
	field        widget.Field
	message      widget.Message   // of onscreen.DialogMessage
	renamed      *travel.Future   // of onscreen.DialogRename
	bugAnswer    bugreport.Answer // kept while other dialogs are open
	practiceQuiz exam.Practice    // of onscreen.DialogPractice; kept
	files        dialog.FileList  // of onscreen.DialogOpen
	editor       logeditor.Editor
}

// showDialog opens a dialog; onscreen.NoDialog closes it.
type showDialog struct{ Dialog onscreen.Dialog }

// apply also resets the scroll position and the text field, which all dialogs share.
func (i showDialog) apply(m *model) {
	m.screen.ShowDialog(i.Dialog)
	m.dialogFrame.Top = 0
	m.field = widget.Field{}
	if f := dialogKinds[i.Dialog].form; f != nil && f.initial != nil {
		m.field.Text = f.initial(m)
		m.field.SelectAll()
	}
}

// showMessage opens a dialog with a text.
func (m *model) showMessage(message widget.Message) {
	m.screen.ShowDialog(onscreen.DialogMessage)
	m.message = message
	m.dialogFrame.Top = 0
}

// showError shows an error in a dialog, because it is too long for a toast.
func (m *model) showError(title, text string) {
	m.showMessage(widget.Message{Title: title, Text: text})
}

// explainWords requests the dialog that defines all words on the screen, for the keyboard and for screen readers. It
// closes any open dialog. The next layout calls showWords after it has drawn the run, and before any menu or dialog.
func (m *model) explainWords() {
	m.wordsRequested = true
	m.screen.ShowDialog(onscreen.NoDialog)
}

// openField returns the field that receives typed text: that of a dialog, or the focused one of a card.
// It returns nil if there is none.
func (m *model) openField() *widget.Field {
	switch {
	case m.dialogHasField():
		return &m.field
	case m.cardHasFields() && !m.screen.Modal():
		return m.cards.Field(m.focus)
	}
	return nil
}

// fieldMode returns the keyboard for the fields on the screen.
func (m *model) fieldMode() string {
	if m.dialogHasField() {
		return inputModeOf(m.screen.Dialog())
	}
	return "text"
}

// This section has the dialogs that ask for one line of text: an action, a seed, a time or the name of a future. They
// share model.field. After a problem, the dialog stays open and shows the problem with the field.

// form is a dialog with one text field.
type form struct {
	prompt  *dialog.Prompt      // nil if the dialog draws its field itself
	mode    string              // the keyboard of a phone, as a value of HTML's inputmode
	initial func(*model) string // the selected text at the start; nil is ""
	// submit acts on the text. It returns the problem with it, or "" to close the dialog.
	submit func(m *model, text string) (problem string)
}

// maxField is the size limit of the text in a field, in bytes.
const maxField = widget.FieldBytes

// fieldID is the node of the text field of a dialog.
const fieldID = dialog.FieldID

// submit submits the text of the open field.
func (m *model) submit() {
	open := m.screen.Dialog()
	if f := dialogKinds[open].form; f != nil {
		m.field.Error = f.submit(m, strings.TrimSpace(m.field.Text))
		if m.field.Error != "" {
			return
		}
	}
	if m.screen.Dialog() == open { // the form may have opened another dialog
		m.screen.CloseDialog()
	}
}

func (m *model) dialogHasField() bool { return dialogKinds[m.screen.Dialog()].form != nil }

// problem returns the text of an error, or "" for nil.
func problem(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

var actionForm = form{
	prompt: &dialog.ActionPrompt,
	mode:   "text",
	submit: func(m *model, text string) string {
		if text == "" {
			return ""
		}
		return problem(m.actLine(text))
	},
}

var seedForm = form{
	prompt:  &dialog.SeedPrompt,
	mode:    "numeric",
	initial: func(m *model) string { return strconv.FormatUint(m.view.Seed, 10) },
	submit: func(m *model, text string) string {
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return "A seed is a whole number from 0 to 18446744073709551615."
		}
		newSeed{seed}.apply(m)
		return ""
	},
}

var timeForm = form{
	prompt: &dialog.TimePrompt,
	mode:   "text",
	submit: func(m *model, text string) string {
		to, err := parseInstant(text)
		if err == nil {
			m.visit(to)
		}
		return problem(err)
	},
}

// parseInstant returns the intent that goes to a typed time or event.
func parseInstant(text string) (widget.Visit, error) {
	to, err := dialog.ParseInstant(text)
	return widget.Visit{Event: to.Event, At: to.At}, err
}

var renameForm = form{
	prompt: &dialog.FutureNamePrompt,
	mode:   "text",
	submit: func(m *model, text string) string {
		err := m.travel.Rename(m.renamed, text)
		if err == nil {
			m.userChanges++
			m.screen.ShowDialog(onscreen.DialogFutures)
		}
		return problem(err)
	},
}

// The effect of a paste depends on the text and on the screen. An open field takes any text. Otherwise, a history of
// client operations is checked for linearizability, and logs, as an exam prints them, go into the log editor.

// Paste takes a text from the clipboard: into the open field, as a history, or else as logs into the editor.
type Paste struct{ Text string }

func (i Paste) apply(m *model) {
	if f := m.openField(); f != nil {
		f.Insert(i.Text[:min(len(i.Text), maxPaste)])
		return
	}

	editing := m.screen.Dialog() == onscreen.DialogLogs
	if !editing && (m.screen.Dialog() != onscreen.NoDialog || m.presenting) {
		return
	}
	if !editing && address.IsHistory(i.Text) {
		openWrittenHistory{text: i.Text}.apply(m)
		return
	}

	p, err := script.ReadLogs(i.Text)
	if err != nil {
		m.refusePaste(err)
		return
	}
	if !editing {
		m.openEditor(script.Given{}, 1) // one empty log, which the paste then fills or replaces
	}
	remark := strings.Join(p.Remarks, " ")
	namesOneServer := p.Only != raft.None
	fillsOneRow := editing && len(p.Given.Logs) == 1
	if namesOneServer || fillsOneRow {
		m.editor.PasteLog(p.Only, p.Given, remark)
	} else {
		m.editor.PasteLogs(p.Given, remark)
	}
}

// refusePaste shows why a paste has failed: in the log editor if that is open, and else in a toast.
func (m *model) refusePaste(err error) {
	text := "Not pasted: " + err.Error() + "."
	if m.screen.Dialog() == onscreen.DialogLogs {
		m.editor.ShowProblem(text)
	} else {
		m.sayProblem(text)
	}
}

// maxPaste is the size limit of a pasted text, in bytes.
const maxPaste = 64 << 10

// A menu lists either the actions on a thing, such as a link of the network, or the entries behind a button. The
// entries are made again in each layout, so they follow the run while the menu is open.

// menuList returns the entries of a menu that a button opened.
type menuList func(*Shell) []widget.Item

// menuOfThing lists the possible actions on a thing.
func (m *model) menuOfThing(t scene.Thing) []popup.Entry {
	return m.menuItems(m.choices().Menu(t, m.examQuestions(t)))
}

// menuItems completes the entries of a panel with the labels, keys and intents of their commands.
func (m *model) menuItems(entries []widget.Item) (items []popup.Entry) {
	for _, e := range entries {
		item := popup.Entry{Label: e.Label, Chosen: e.Chosen}
		i := e.Intent
		if c := command(e.Command); c != nil {
			item.Key = c.Key
			item.Label = cmp.Or(item.Label, c.Label)
			if i == nil {
				i = c.intent(m)
			}
		}
		item.Intent = i
		item.Line = lineOf(i)
		_, item.OpensMenu = i.(showMenu)
		items = append(items, item)
	}
	return items
}

// actionLinesMenu returns the intent that opens the menu with the rarest actions on a server.
func actionLinesMenu(id raft.ID) intent {
	list := func(s *Shell) []widget.Item { return s.model.choices().ActionLines(id) }
	return showMenu{menu: popup.Menu{Of: scene.ThingServer(id), Centered: true}, list: list}
}

// lineOf returns the action line that an intent performs, such as "crash s2", or "" if it performs none.
func lineOf(i intent) string {
	switch i := i.(type) {
	case script.Action:
		return i.String()
	case choices.StartOperations:
		return i.Action.String()
	}
	return ""
}

// buttonMenu returns the intent that opens a menu beside a button. Despite its name, Menu.Centered places a menu
// beside its button or its thing, and not at the pointer.
func buttonMenu(button, title string, list menuList) intent {
	return showMenu{popup.Menu{Centered: true, Title: title, Button: button}, list}
}

// cardOrMenu returns the intent that opens the card of a thing, or else its menu. node may be "".
func cardOrMenu(node string, m popup.Menu) intent {
	if hasFloatingCard(m.Of) {
		return openCard{Of: m.Of, Node: node}
	}
	return showMenu{menu: m}
}

// showMenu opens a menu. Without a list, it has the actions of its thing.
type showMenu struct {
	menu popup.Menu
	list menuList
}

func (i showMenu) apply(m *model) {
	if m.card != nil {
		m.closeCard()
	}
	m.screen.OpenMenu(i.menu)
	m.menuList = i.list
	m.selectForMenu(i.menu.Of, m.hasDetailsSubject())
}
