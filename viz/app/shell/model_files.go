package shell

import (
	"strings"

	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/address"
)

// On a desktop, a run stays connected to its file. Save derives a name from it, and "Start again" picks up the changes
// that a teacher has made in an editor. The file is either the user's own or part of a course's folder, in which case
// opening it from the library picks up the changes too.

// diskFile returns the open run's file, and reports whether it belongs to the course.
func (m *model) diskFile() (file address.DiskFile, inCourse bool) {
	if m.origin.inLibrary && !m.isBuiltIn() {
		return address.NewDiskFile(m.coursePaths[m.origin.file.Name], m.origin.file.Text), true
	}
	return m.origin.onDisk, false
}

// isLibraryFile reports whether the library's scenario of the given name is that file, or a copy of it.
func (m *model) isLibraryFile(name string, file address.DiskFile) bool {
	if m.coursePaths[name] == file.Path {
		return true
	}
	found, err := m.addressLibrary().Find(name)
	return err == nil && address.NewDiskFile(file.Path, found.Text) == file
}

// readIfEdited reads a file again, and returns its decoded text if that differs from old. It also returns the file if
// it has a mistake. A file that can no longer be read counts as unchanged, so that its run still opens.
func (m *model) readIfEdited(old address.DiskFile) (edited *File, mistake error) {
	host, ok := m.host.(Folder)
	if !ok || old.Path == "" {
		return nil, nil
	}
	f := host.ReadScenario(old.Path)
	if f.Err != nil {
		return nil, nil
	}

	sc, err := m.parseScenario(Open{Name: f.Name, Text: f.Text})
	if err != nil {
		return &f, err
	}
	f.Text = sc.Source.Text
	if address.NewDiskFile(old.Path, f.Text) == old {
		return nil, nil
	}
	return &f, nil
}

// reopenEditedFile reads the run's file again, and reports whether it has changed. If so, it opens the new text, or
// shows its mistake and keeps the run.
func (m *model) reopenEditedFile() (changed bool) {
	if m.player.Recording != nil {
		return false
	}
	old, inCourse := m.diskFile()
	f, err := m.readIfEdited(old)
	if f == nil {
		return false
	}
	if err != nil {
		m.showError(f.Name+" has a mistake", err.Error()+"\n\nThe run is unchanged. Correct the file, and start again.")
		return true
	}

	reopen := func() {
		if m.openScenarioFile(*f) {
			m.startFile()
		}
	}
	if inCourse {
		file := m.updateCourse(m.origin.file.Name, f.Text)
		reopen = func() { openFromLibrary{Scenario: file}.apply(m) }
	}
	before := m.run // only now, because updateCourse changes its origin
	reopen()

	if m.travel != before.travel && !m.screen.Toast().Bad {
		toast := popup.Toast{Text: "Started again with the changes in " + f.Name + "."}
		if before.isWorthKeeping() {
			toast.Restore = restoreRun{&before}
		}
		m.screen.ShowToast(toast)
	}
	return true
}

// rereadCourseFile returns the latest version of a library file, which can only differ if it's part of a course's
// folder. If that version has a mistake, it shows the mistake and returns nil.
func (m *model) rereadCourseFile(file *scenarios.Scenario) *scenarios.Scenario {
	if course := m.addressLibrary(); !course.Custom || !course.Has(file) {
		return file
	}
	f, err := m.readIfEdited(address.NewDiskFile(m.coursePaths[file.Name], file.Text))
	switch {
	case f == nil:
		return file
	case err != nil:
		m.showError(f.Name+" has a mistake", err.Error()+"\n\nCorrect the file, and open it again.")
		return nil
	}
	return m.updateCourse(file.Name, f.Text)
}

// updateCourse replaces the text of the named file in the teacher's library, and returns the new version.
func (m *model) updateCourse(name, text string) *scenarios.Scenario {
	// Undo may bring back the open run, whose text is then in no library.
	if old, inCourse := m.diskFile(); inCourse && m.origin.file.Name == name {
		m.origin.inLibrary = false
		m.origin.onDisk = old
	}

	file := scenarios.New(name, text)
	course := m.addressLibrary()
	*course = course.With(file)
	return &file
}

// parseScenario parses a scenario file, and checks that the implementation can play it.
func (m *model) parseScenario(file Open) (*script.Scenario, error) {
	sc, err := script.ParseFor(strings.NewReader(file.Text), file.Name, m.code.Known(), nil)
	if err != nil {
		return nil, err
	}
	return sc, sc.Check(m.code.Known())
}
