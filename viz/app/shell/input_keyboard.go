package shell

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/raft"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file routes the keyboard. In order of priority, a key goes to the shortcuts with Ctrl, the log editor, a
// presentation's remote control, an open text field, a menu or the focused control, and last to the table of
// commands. If no control has the focus (model.focus is ""), we say that the stage, the picture of the cluster, has
// it.
//
// One press can arrive twice: as a named key in Input.Keys, and as a character in Input.Runes. The character has
// priority, so that a command such as "?" works on every keyboard layout.
//
// typedKey handles a character, and handleKey a named key. Both lead to stageKey, which has the digits and the
// commands. While a control has the focus, or a menu or dialog is open (a "modal" screen), handleKey leads to
// panelKey instead.

// Stroke handles one press of a key and the characters that it types, without advancing time. Unlike
// the keys of a [Tick], several strokes act in their order, each on the result of the one before.
// Stroke may need a layout for that, and reports whether this has changed the draw list.
func (s *Shell) Stroke(keys []ui.Key, typed []rune) (changed bool) {
	changed = s.dirty && s.Layout()
	s.dirty = true
	in := ui.Input{Keys: keys, Runes: typed}
	s.pasteKey(&in)
	s.handleKeys(&in)
	return changed
}

// handleKeys passes the keys and characters of a tick to their receiver.
func (s *Shell) handleKeys(in *ui.Input) {
	m := &s.model
	if s.shortcutKeys(in) {
		return
	}
	if m.screen.Dialog() == onscreen.DialogLogs {
		s.editorKeys(in)
		return
	}
	if m.openField() == nil && s.remoteKeys(in) {
		return
	}

	if m.screen.Dialog() == onscreen.DialogLibrary && len(in.Runes) > 0 && in.Runes[0] != ' ' { // typing searches
		s.Apply(showDialog{onscreen.DialogSearch})
		m.focus = ""
		if in.Runes[0] == '/' { // a slash only opens the search, and is not typed into it
			in.Runes = in.Runes[1:]
		}
	}
	if f := m.openField(); f != nil {
		s.typeInField(f, in)
		return
	}
	if m.screen.Dialog() == onscreen.DialogAnswer {
		s.bugAnswerKeys(in)
	}

	dialogBefore, menuBefore := m.screen.Dialog(), m.screen.Menu()
	characterActed := false
	for _, r := range in.Runes {
		if s.typedKey(r, in) {
			characterActed = true
		}
	}
	if characterActed && (m.screen.Dialog() != dialogBefore || m.screen.Menu() != menuBefore) {
		return // in.Keys contains the key that opened the dialog, which must not act within it
	}

	// The name of a letter key counts only if the layout types no ASCII with it, as a Russian one does.
	characterDecides := characterActed || (len(in.Runes) > 0 && in.Runes[0] < utf8.RuneSelf)
	for _, k := range in.Keys {
		isLetter := len(k.Name) == 1
		if k.Ctrl || k.Alt || (isLetter && characterDecides) {
			continue
		}
		s.handleKey(k)
	}
}

// shortcutKeys handles the keys that are pressed with Ctrl or Command. It reports whether one of them
// has a meaning.
func (s *Shell) shortcutKeys(in *ui.Input) (used bool) {
	for _, k := range in.Keys {
		// Windows reports AltGr as Ctrl and Alt.
		if k.Ctrl && !k.Alt && !k.Shift && !k.Repeat && s.Shortcut(k.Name) {
			used = true
		}
	}
	return used
}

// Shortcut handles a capital letter that is typed with Ctrl or Command: A selects the text of the open
// field, S saves the run, and Z undoes the last action, or the last change in the log editor. It reports
// whether the letter has an effect now.
func (s *Shell) Shortcut(letter string) bool {
	m := &s.model
	f := m.openField()
	switch {
	case letter == "A" && f != nil:
		f.SelectAll()
		s.dirty = true
	case letter == "S" && m.screen.Dialog() == onscreen.NoDialog && !m.screenBlanked:
		m.screen.CloseMenu()
		s.Apply((*model).save)
	case letter == "Z" && m.screen.Dialog() == onscreen.DialogLogs:
		m.editor.Undo()
		s.dirty = true
	case letter == "Z" && f == nil && !m.screen.Modal() && !m.screenBlanked:
		s.Apply((*model).undo)
	default:
		return false
	}
	return true
}

// typedKey handles a typed character. It reports whether the character has a meaning.
func (s *Shell) typedKey(r rune, in *ui.Input) bool {
	if r == ' ' {
		return false // Space acts by its name, in handleKey
	}

	// A character does not say whether its key is held. It counts as a repeat if all keys of the input are repeats.
	repeat := len(in.Keys) > 0
	for _, k := range in.Keys {
		altWithLetter := k.Alt && unicode.IsLetter(r) // some layouts need Alt to type a sign such as "|"
		if k.Ctrl || altWithLetter {
			return false
		}
		repeat = repeat && k.Repeat
	}
	return s.stageKey(string(unicode.ToUpper(r)), repeat)
}

// handleKey handles a key by its name.
func (s *Shell) handleKey(k ui.Key) {
	m := &s.model
	s.focusVisible = true
	modal := m.screen.Modal()
	switch k.Name {
	case "Tab":
		s.moveFocus(k.Shift)
		return
	case "F5":
		if s.desktop && !modal { // a browser reloads the page
			s.Apply(present{on: true})
		}
		return
	case "Escape":
		if m.card != nil {
			s.Apply(cards.Close{})
			return
		}
		// With the focus on a control, the first Escape only returns the focus to the stage.
		onlyLeavesControl := !modal && m.focus != "" && !m.showsExamAnswer()
		m.focus = ""
		if !onlyLeavesControl {
			s.Apply((*model).back)
		}
		return
	}

	// In a menu that has no focused entry yet, Space and Enter press the entry under the pointer, or else the entry
	// that shows this key. A held key may have opened the menu, so it presses nothing.
	presses := k.Name == "Space" || k.Name == "Enter"
	if m.screen.Menu() != nil && m.focus == "" && presses {
		if k.Repeat {
			return
		}
		if n := s.tree.Find(s.hoveredNode); n != nil && n.Role == ui.RoleMenuItem {
			s.pressNode(n.ID) // the pointer highlights it
		} else {
			s.menuKey(k.Name)
		}
		return
	}

	// Any other key presses the entry that shows it. The arrows and Space are left to panelKey, which moves the focus
	// and presses the focused entry.
	navigates := strings.HasPrefix(k.Name, "Arrow") || k.Name == "Space"
	if m.screen.Menu() != nil && !k.Repeat && !navigates && s.menuKey(k.Name) {
		return
	}

	if m.card != nil && m.focus == "" && k.Name == "Enter" {
		s.focusCard()
		return
	}
	stepsFromCard := m.hasCaptionCard() && cards.HasNode(m.focus) && (k.Name == "ArrowRight" || k.Name == "ArrowLeft")
	if modal || (m.focus != "" && !stepsFromCard) {
		s.panelKey(k)
		return
	}
	s.stageKey(widget.KeyName(k), k.Repeat)
}

// stageKey handles a key that may select a server or perform a command. name is a key's name or an upper-case
// character, and repeat says that the key is held. It reports whether the key has a meaning now.
func (s *Shell) stageKey(name string, repeat bool) bool {
	m := &s.model
	// In a menu and in the list of keys, a key only presses the entry that shows it.
	if m.screen.Menu() != nil || m.screen.Dialog() == onscreen.DialogKeys {
		return !repeat && s.menuKey(name)
	}
	isDigit := len(name) == 1 && name[0] >= '1' && name[0] <= '9'
	if isDigit && m.screen.Dialog() == onscreen.NoDialog && m.showsExamAnswer() {
		if !repeat {
			s.Apply(askNext{scene.ThingServer(raft.ID(name[0] - '0'))})
		}
		return true
	}

	// A focused control or a dialog switches the commands off. A card without text fields, such as that of a server,
	// is the exception: C still crashes the server while the focus is on the card.
	onServerCard := cards.HasNode(m.focus) && !m.cardHasFields()
	onControl := m.focus != "" && !onServerCard
	if onControl || m.screen.Dialog() != onscreen.NoDialog {
		return false
	}
	if isDigit {
		s.digitKey(int(name[0]-'0'), repeat)
		return true
	}

	c := commandByKey(name)
	if c == nil {
		return false
	}
	if c.ID == "shot" && !s.desktop { // a page cannot take a picture of its window
		return false
	}
	if !repeat || c.repeat {
		s.Apply(m.keyIntent(c))
	}
	return true
}

// digitKey handles a digit from 1 to 9. It answers the open question of a lesson, or else picks the server with
// that number.
func (s *Shell) digitKey(digit int, repeat bool) {
	m := &s.model
	if m.player.AtQuestion() && m.guide.Questions.ChoicesShown() {
		s.Apply(headline.Predict(digit - 1))
		return
	}
	id := raft.ID(digit)
	if m.view.Server(id) == nil || repeat {
		return
	}
	if m.toolArmed() {
		s.Apply(chooseServer{id})
	} else {
		s.Apply(Select{scene.ThingServer(id)})
	}
}

// menuKey presses the menu entry that shows a key. It reports whether there is one.
func (s *Shell) menuKey(name string) bool {
	i := slices.IndexFunc(s.tree.Nodes, func(n ui.Node) bool { return n.Role == ui.RoleMenuItem && n.Key == widget.KeyCap(name) })
	return i >= 0 && s.pressNode(s.tree.Nodes[i].ID)
}

// moveFocus moves the focus to the next panel. The stage counts as a panel.
func (s *Shell) moveFocus(back bool) {
	s.setFocus(s.nextTabStop(back))
	s.scrollToFocus()
}

// TabInto handles a Tab that moves the focus from the page into the program. The first control gets
// it, or the last one if back is set.
func (s *Shell) TabInto(back bool) {
	s.model.focus = ""
	s.focusVisible = true
	s.moveFocus(back)
}

// scrollToFocus scrolls a dialog or the controls until the focused node and the node after it are in view.
// The focus can only move to visible nodes.
func (s *Shell) scrollToFocus() {
	m := &s.model
	n := s.tree.Find(m.focus)
	if n == nil || m.screen.Menu() != nil || m.card != nil {
		return
	}
	if m.screen.Dialog() == onscreen.NoDialog {
		s.scrollPanelsTo(n)
	} else {
		m.dialogFrame.Top += s.dialogScrollTo(n)
	}
}

// nextTabStop returns the next node for Tab. "" is the stage, which comes between the last panel and
// the first.
func (s *Shell) nextTabStop(back bool) string {
	from := s.model.focus
	if s.model.dialogHasField() && !s.onDialogButton() {
		from = fieldID
	}
	return ui.NextStop(&s.tree, from, back)
}

// panelKey handles a key while a control has the focus, or a dialog or menu is open.
func (s *Shell) panelKey(k ui.Key) {
	m := &s.model
	n := s.tree.Find(m.focus)
	if n == nil {
		// No control has the focus, so the first one gets it. Otherwise, the panel of the focused control may use the
		// key itself, as a slider does with an arrow.
		m.focus = ui.NextFocus(&s.tree, "", ui.FocusNext)
		n = s.tree.Find(m.focus)
		if m.screen.Menu() != nil {
			return // the first key highlights the first entry
		}
	} else if p := s.panelAt(n.Rect.Center()); widget.ScrollByKey(p, n, k) {
		return
	} else if i := widget.KeyIntent(p, n, k); i != nil {
		s.applyUnlessNil(i)
		return
	}

	defer s.scrollToFocus()
	switch k.Name {
	case "ArrowUp":
		m.focus = ui.NextFocus(&s.tree, m.focus, ui.FocusUp)
	case "ArrowDown":
		m.focus = ui.NextFocus(&s.tree, m.focus, ui.FocusDown)
	case "ArrowLeft":
		m.focus = ui.NextFocus(&s.tree, m.focus, ui.FocusLeft)
	case "ArrowRight":
		m.focus = ui.NextFocus(&s.tree, m.focus, ui.FocusRight)
	case "Space", "Enter":
		if n == nil || k.Repeat {
			return
		}
		// On a thing of the scene, such as a server, Enter opens its card or menu, and Space acts as a click.
		if t := s.scratch.Thing(n.ID); t.Kind != scene.Nothing && k.Name == "Enter" {
			s.Apply(cardOrMenu(n.ID, popup.Menu{Of: t, Centered: true}))
			return
		}
		s.pressNode(n.ID)
	}
}

// remoteKeys handles the keys of a remote control during a presentation, wherever the focus is. It
// reports whether the tick had one. A remote sends F5 and Escape from one button, so Escape must not
// end the presentation: the next B would then cut links.
func (s *Shell) remoteKeys(in *ui.Input) bool {
	m := &s.model
	if !m.presenting || m.screen.Dialog() != onscreen.NoDialog {
		return false
	}
	// B and the period blank the screen, or bring it back. Remotes send the keys of an American keyboard, so both the
	// key and the character count. One press may arrive as both, so the screen is toggled only once, after the loop.
	blanks := slices.ContainsFunc(in.Runes, func(r rune) bool { return r == 'b' || r == 'B' || r == '.' })
	used := blanks
	for _, k := range in.Keys {
		k.Name = s.remoteName(k)
		if k.Ctrl || !slices.Contains([]string{"B", "Period", "PageDown", "PageUp", "F5", "Escape"}, k.Name) {
			continue
		}
		used = true
		switch {
		case k.Repeat: // a held key does nothing, and neither does its character
			blanks = false
		case k.Name == "B" || k.Name == "Period":
			blanks = true
		case m.screenBlanked: // the other keys of the remote only bring the screen back
			m.screenBlanked = false
		case k.Name == "F5":
			s.Apply(present{on: true})
		case k.Name == "PageDown" || k.Name == "PageUp":
			m.screen.CloseMenu()
			s.Apply(cards.Close{})
			s.Apply(pageKey(k.Name)(m))
		case m.screen.Menu() != nil || m.card != nil || m.toolArmed() || m.showsExamAnswer(): // Escape has something to close
			s.Apply((*model).back)
		case !m.embedded: // Escape
			m.say("F2 ends the presentation.")
		}
	}

	switch {
	case blanks && !m.embedded:
		m.screenBlanked = !m.screenBlanked
	case m.screenBlanked && !used && len(in.Keys) > 0: // no key acts on a cluster that the lecturer cannot see
		m.screenBlanked = false
		used = true
	}
	return used
}

// remoteName returns the name of a key, but PageDown and PageUp for the vertical arrows, which many remotes send in
// their place. The arrows keep their meaning in a run without stops, in a menu, and among controls that the user has
// reached with the keyboard.
func (s *Shell) remoteName(k ui.Key) string {
	movesFocus := s.model.screen.Menu() != nil || (s.model.focus != "" && s.focusVisible)
	turnsStops := s.model.guide.Active() && !movesFocus && !k.Shift
	switch {
	case turnsStops && k.Name == "ArrowDown":
		return "PageDown"
	case turnsStops && k.Name == "ArrowUp":
		return "PageUp"
	}
	return k.Name
}

// focusCard moves the focus into the card: to its field, to its first control if the focus has a ring that shows this
// choice, or else to its close button.
func (s *Shell) focusCard() {
	m := &s.model
	switch {
	case m.cardHasFields():
		m.focus = m.cards.NextField()
	case s.focusVisible && !m.hasCaptionCard():
		m.focus = m.cards.FirstControl()
	default: // Space must not press a fault that the user has not chosen
		m.focus = cards.CloseID
	}
	s.dirty = true
}
