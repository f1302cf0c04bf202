package shell

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/playback"
	"raftarium/viz/ui"
)

// startRecording opens the text of a recording as the current run.
func (m *model) startRecording(text, name string) error {
	rec, err := recording.Read(text, name)
	if err != nil {
		return err
	}
	return m.playBack(rec)
}

func (m *model) playBack(rec *recording.Recording) error {
	played, err := playback.OpenRecording(rec)
	if err != nil {
		return err
	}
	m.replace(m.newRun(played, names.Printable(cmp.Or(rec.Title, "Recording"), maxField)))
	m.guide.Begin(m.code)
	if t := m.firstTab(); t != tabCluster {
		m.tab = t
	}
	m.dialog = noDialog
	m.drawer = drawerIfWide
	m.toast = nil
	return nil
}

// restartRecording starts the open recording again. It refuses a scenario with other settings.
func (m *model) restartRecording(sc *script.Scenario) error {
	if m.player.Recording == nil || sc != m.player.Recording.Scenario {
		return errors.New("a recording has fixed settings: `raftarium lab` records another run")
	}
	return m.playBack(m.player.Recording)
}

// openRecording opens a file that is a recording.
type openRecording Open

func (i openRecording) apply(m *model) {
	m.player.Halt()
	if err := m.startRecording(i.Text, i.Name); err != nil {
		m.showError(i.Name+" was not opened", err.Error())
	}
}

// toRecordingEnd goes to the last instant of a recording, which has its failure.
type toRecordingEnd struct{}

func (toRecordingEnd) apply(m *model) {
	// A seek uses the checkpoints, and playing the last instant raises the alarm.
	end := m.player.Recording.End.At
	m.player.JumpToTime(end-1, playback.Arrival{Arrived: func() { GoTo{At: end, Hold: true}.apply(m) }})
}

// recordingPanel describes a recording in Details, while nothing is selected.
type recordingPanel struct{ top, height float32 }

func (p *recordingPanel) Scroll(by draw.Point) { p.top += by.Y }

// draw reports whether the panel needs another layout, because its height has changed.
func (p *recordingPanel) draw(c *ui.Context, r draw.Rect, rec *recording.Recording) bool {
	before := p.height
	c.Panel(r, "recording", "Recording")
	most := c.ScrollContent(r, p.height, p.top, func(top float32) {
		p.height = describeRecording(c, rec, draw.Rect{X: r.X + 14, Y: top + 12, W: r.W - 28}) - top
	})
	p.top = min(max(p.top, 0), most)
	return p.height != before
}

// describeRecording writes the failure and the remarks from the top of r, and returns their end.
func describeRecording(c *ui.Context, rec *recording.Recording, r draw.Rect) float32 {
	count := 0
	write := func(color draw.Color, text string) {
		r.H = c.Paragraph(r, text, draw.Sans, ui.SizeBody, color)
		c.Add(ui.Node{ID: "recording/text/" + strconv.Itoa(count), Role: ui.RoleText, Label: text, Rect: r})
		r.Y, count = r.Y+r.H+10, count+1
	}
	if f := rec.Failure; f != nil {
		title := f.Rule
		if f.Section != "" {
			title += " (" + f.Section + ")"
		}
		write(c.Theme.Danger, title+": "+f.Text)
		for _, line := range f.Lines[:min(len(f.Lines), 12)] {
			write(c.Theme.Text, line)
		}
	}
	if rec.Code.Playback.Lab() {
		write(c.Theme.Dim, "Terms, roles and logs are inferred from your fields. They show the memory, not the Persister. S1 is your server 0.")
	}
	if unread := rec.Code.Playback.Unread; len(unread) > 0 {
		write(c.Theme.Dim, "Not readable, and not judged: "+strings.Join(unread, ", ")+". The visualizer shows only their values in messages.")
	}
	for _, text := range rec.Remarks[:min(len(rec.Remarks), 16)] {
		write(c.Theme.Dim, text)
	}
	write(c.Theme.Dim, "You can go to any instant, but you cannot change the run.")
	return r.Y
}

// recordedVerdict returns the text of the verdict's dialog.
func recordedVerdict(rec *recording.Recording) string {
	text := "Nothing was judged."
	if len(rec.Code.Judged) > 0 {
		text = "Judged: " + check.List(rec.Code.Judged) + ". Other properties are not judged."
	}
	if f := rec.Failure; f != nil {
		text += "\n\n" + names.Clock(rec.End.At.Duration()) + "  " + f.Rule + "\n" + f.Text
	}
	return text
}
