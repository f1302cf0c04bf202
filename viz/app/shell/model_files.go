package shell

import (
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/player/address"
)

// On a desktop, a run stays connected to its file. Save derives a name from it, and "Start again" picks up the changes
// that a teacher has made in an editor. The file is either the user's own or part of a course's folder.

// diskFile returns the open run's file, and reports whether it belongs to the course.
func (m *model) diskFile() (file address.DiskFile, inCourse bool) {
	if m.origin.inLibrary && !m.isBuiltIn() {
		return address.NewDiskFile(m.coursePaths[m.origin.file.Name], m.origin.file.Text), true
	}
	return m.origin.onDisk, false
}

// reopenEditedFile reads the run's file again, and reports whether it has changed. If so, it opens the new text, or
// shows its mistake and keeps the run. A file that can no longer be read counts as unchanged, so that the run can still
// start again.
func (m *model) reopenEditedFile() (changed bool) {
	old, inCourse := m.diskFile()
	host, ok := m.host.(Folder)
	if !ok || old.Path == "" || m.player.Recording != nil {
		return false
	}
	f := host.ReadScenario(old.Path)
	if f.Err != nil {
		return false
	}

	sc, err := m.parseScenario(Open{Name: f.Name, Text: f.Text})
	if err != nil {
		m.showError(f.Name+" has a mistake", err.Error()+"\n\nThe run is unchanged. Correct the file, and start again.")
		return true
	}
	if address.NewDiskFile(old.Path, sc.Source.Text) == old {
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
func (m *model) reopenInCourse(file scenarios.Scenario, old address.DiskFile) {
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
