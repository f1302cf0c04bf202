package shell

import (
	"path/filepath"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/popup"
)

// On a desktop, a run stays connected to its file. Save derives a name from it, and "Start again" picks up the changes
// that a teacher has made in an editor. The file is either the user's own or part of a course's folder.

// setDiskFile records that the run has just been opened from the file at path, which may be "".
func (m *model) setDiskFile(path string) {
	m.origin.onDisk = diskFile{path: path, text: m.player.Base.Source.Text}
}

// diskFile returns the open run's file, and reports whether it belongs to the course.
func (m *model) diskFile() (file diskFile, inCourse bool) {
	if m.origin.onDisk.path != "" || !m.origin.inLibrary || m.isBuiltIn() {
		return m.origin.onDisk, false
	}
	return diskFile{path: m.coursePaths[m.origin.file.Name], text: m.origin.file.Text}, true
}

// reopenEditedFile reads the run's file again, and reports whether it has changed. If so, it opens the new text, or
// shows its mistake and keeps the run. A file that can no longer be read counts as unchanged, so that the run can still
// start again.
func (m *model) reopenEditedFile() (changed bool) {
	old, inCourse := m.diskFile()
	host, ok := m.host.(Folder)
	if !ok || old.path == "" || m.player.Recording != nil {
		return false
	}
	f := host.ReadScenario(old.path)
	if f.Err != nil {
		return false
	}

	sc, err := m.parseScenario(Open{Name: f.Name, Text: f.Text})
	if err != nil {
		m.showError(f.Name+" has a mistake", err.Error()+"\n\nThe run is unchanged. Correct the file, and start again.")
		return true
	}
	if sc.Source.Text == old.text {
		return false
	}

	before := m.travel
	if inCourse {
		m.reopenInCourse(scenarios.New(m.origin.file.Name, sc.Source.Text), old)
	} else {
		m.openUserFile(f)
	}
	if toast := m.screen.Toast(); m.travel != before && !toast.Bad {
		m.screen.ShowToast(popup.Toast{Text: "Started again with the changes in " + f.Name + ".", Restore: toast.Restore})
	}
	return true
}

// reopenInCourse replaces the open run's file in the teacher's library, and opens it. old is the file's earlier version.
func (m *model) reopenInCourse(file scenarios.Scenario, old diskFile) {
	// Undo may bring back the open run, whose text is then in no library.
	m.origin.inLibrary = false
	m.origin.onDisk = old

	course := m.addressLibrary()
	*course = course.With(file)
	openFromLibrary{Scenario: &file}.apply(m)
}

// parseScenario parses a scenario file, and checks that the implementation can play it.
func (m *model) parseScenario(file Open) (*script.Scenario, error) {
	sc, err := script.ParseFor(strings.NewReader(file.Text), file.Name, m.code.Known(), nil)
	if err != nil {
		return nil, err
	}
	return sc, sc.Check(m.code.Known())
}

// fileName returns the name of the run's file on the desktop, or "" if it has none.
func (m *model) fileName() string {
	if file, _ := m.diskFile(); file.path != "" {
		return filepath.Base(file.path)
	}
	return ""
}
