package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/bar"
	"raftarium/viz/internal/frame/topbar"
	"raftarium/viz/internal/player/guide"
	"raftarium/viz/internal/widget"
)

// This file fills the bar at the top of the window, and lists the entries of its menu.

// programName is the name of the program, which is also the name of its own Raft, server and client.
const programName = topbar.Program

// Title returns the title of the window. If the user runs their own Raft, server or client, it includes their names.
func (s *Shell) Title() string {
	if !s.codeNames.IsCustom() {
		return programName
	}
	return programName + " \u00b7 " + s.codeNames.All
}

// drawTop draws the bar at the top.
func (s *Shell) drawTop(f frame) {
	m := &s.model
	in := topbar.In{
		Commands:    &s.commands,
		Code:        s.codeNames,
		Title:       m.runTitle(),
		Highlighted: s.highlightedID(),
		Narrow:      s.areas.Narrow,
		HasTurns:    m.guide.HasTurns(),
		LargeType:   m.settings.Large,
		HideVerdict: m.showsWrittenHistory(), // the verdict of the run would seem to be about the history
		TestFailed:  m.onlyTestFails(),
		Views:       viewTabs,
		Offered:     m.offeredViews(),
		Current:     int(m.screen.Tab()),
		HidesTools:  m.hidesTools(),
	}
	if in.HidesTools { // the link to free play says whether it skips stops
		in.SkipsStops = !in.HasTurns && m.guide.Following() != guide.NoStop
	}
	if m.puzzleNumber() > 0 {
		in.Dots = puzzleDots{library: &m.library, progress: &m.course, open: m.origin.file.Name}
	}
	topbar.Draw(s.surface(), f, s.areas.Top, &in)
}

// puzzleDots lets the library draw the progress in the puzzles, in the top bar.
type puzzleDots struct {
	library  *library.Library
	progress *library.Progress
	open     string // the name of the open puzzle
}

func (d puzzleDots) Width() float32 { return d.library.DotsWidth() }

func (d puzzleDots) Draw(c widget.Surface, r draw.Rect) { d.library.DrawDots(c, r, d.progress, d.open) }

// programItems lists the commands that do not change the run. It adds the buttons that have no room on a phone, and
// searches s.tree to see which ones are missing. An item with a Command gets its intent from the command with that ID.
func (s *Shell) programItems() (items []widget.Item) {
	if dialog.HasManual(s.model.host) {
		items = append(items, dialog.BookItem, widget.Item{Label: "Manual", Intent: widget.OpenManual{Page: "index.html"}})
	}
	if s.model.inTurnBasedTask() {
		items = append(items, s.turnsIn().ItemsWithoutButton(&s.tree)...)
	}
	if s.areas.Narrow {
		items = append(items, widget.Item{Command: "library", Label: "Lessons"}, widget.Item{Command: "link", Label: "Share"})
	}
	if s.tree.Find(bar.SpeedID) == nil && !s.model.inTurnBasedTask() {
		items = append(items, widget.Item{Label: "Speed", Intent: speedMenu()})
	}
	return append(items,
		widget.Item{Command: "present"},
		submenu("Appearance", (*Shell).appearanceItems),
		submenu("Save", saveItems),
		widget.Item{Command: "keys", Label: "All actions and keys"},
		widget.Item{Label: "About", Intent: dialog.About},
	)
}

// submenu returns an entry that opens another list in the place of the program's menu.
func submenu(title string, list menuList) widget.Item {
	return widget.Item{Label: title, Intent: buttonMenu(topbar.MenuID, title, list)}
}

func (s *Shell) appearanceItems() []widget.Item {
	return []widget.Item{
		{Command: "theme", Label: "Theme: " + string(s.model.settings.Theme)},
		{Command: "large", Label: "Large type", Chosen: s.model.settings.Large},
		{Command: "motion", Label: "Motion: " + string(s.model.settings.Motion)},
	}
}

func saveItems(*Shell) []widget.Item {
	return []widget.Item{{Command: "save", Label: "Save this run"}, savePNG, saveSVG, {Command: "frame"}}
}
