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

// ours is the name of raftarium's own implementations.
const ours = topbar.Program

// Title returns the title of the window. It includes the name of foreign code.
func (s *Shell) Title() string {
	if !s.whose.IsCustom() {
		return ours
	}
	return ours + " \u00b7 " + s.whose.All
}

// drawTop draws the bar at the top.
func (s *Shell) drawTop(f frame) {
	in := topbar.In{
		Commands:    &s.commands,
		Code:        s.whose,
		Title:       s.title(),
		Highlighted: s.highlightedID(),
		Narrow:      s.areas.Narrow,
		HasTurns:    s.guide.HasTurns(),
		LargeType:   s.settings.Large,
		HideVerdict: s.showsWritten(), // the verdict of the run would seem to be about the history
		TestFailed:  s.onlyTestFails(),
		Views:       viewTabs,
		Offered:     s.offeredViews(),
		Current:     int(s.screen.Tab()),
		Minimal:     s.hidesTools(),
	}
	if in.Minimal {
		in.Skips = !in.HasTurns && s.guide.Following() != guide.NoStop
	}
	if s.puzzleNumber() > 0 {
		in.Dots = puzzleDots{&s.library, &s.course, s.origin.file.Name}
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

// programItems lists the commands that do not change the run. A phone has no buttons for Lessons and Share.
func (s *Shell) programItems() (items []widget.Item) {
	if dialog.HasManual(s.host) {
		items = append(items, dialog.BookItem, widget.Item{Label: "Manual", Intent: widget.OpenManual{Page: "index.html"}})
	}
	if s.inTurns() {
		items = append(items, s.turnsIn().ItemsWithoutButton(&s.tree)...)
	}
	if s.areas.Narrow || s.hidesTools() {
		items = append(items, widget.Item{Command: "library", Label: "Lessons"}, widget.Item{Command: "link", Label: "Share"})
	}
	if s.tree.Find(bar.SpeedID) == nil && !s.inTurns() {
		items = append(items, widget.Item{Label: "Speed: " + s.settings.Speed.String(), Intent: speedMenu()})
	}
	items = append(items,
		widget.Item{Command: "present"},
		widget.Item{Command: "theme", Label: "Theme: " + string(s.settings.Theme)},
		widget.Item{Command: "large", Label: "Large type", Chosen: s.settings.Large},
		widget.Item{Command: "motion", Label: "Motion: " + string(s.settings.Motion)},
	)
	items = append(items, widget.Item{Command: "save", Label: "Save this run"})
	if s.tree.Find(topbar.ViewsID) == nil {
		items = append(items, saveItems...)
	}
	items = append(items, widget.Item{Command: "frame"})
	if !s.areas.Narrow { // on a phone, a tap explains a word, and the menu has no room
		items = append(items, widget.Item{Command: "words"})
	}
	items = append(items,
		widget.Item{Command: "keys", Label: "All actions and keys"},
		dialog.PaperItem,
		widget.Item{Label: "About", Intent: dialog.About},
	)
	return items
}
