package shell

import (
	"raftarium/viz/internal/frame/bar"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/internal/widget"
)

// drawBar draws the bar at the bottom: that of a presentation, or the actions with the controls of time.
func (s *Shell) drawBar(f frame) {
	m := &s.model
	p := m.player
	in := bar.In{
		Commands:             &s.commands,
		Targets:              m.choices(),
		Stops:                &s.head.source,
		Recording:            p.Recording,
		Speed:                m.settings.Speed.String(),
		Highlighted:          s.highlightedID(),
		Playing:              p.Playing,
		Computing:            p.SeekIsLong(), // a jump takes long enough to show its progress
		Full:                 p.Full(),       // the run has reached its limit of memory
		Alarm:                p.Alarm,        // a violation has stopped time
		AwaitsPlay:           m.awaitsPlay(),
		CardHasPrimaryButton: m.cardHasFields(),
		MoreOpen:             m.screen.Drawer() == onscreen.DrawerMore,
		DetailsOpen:          s.shownDrawer() == onscreen.DrawerDetails,
	}
	if m.presenting {
		in.AwaitsPlay = in.AwaitsPlay || m.proposesPlay()
		bar.DrawForPresentation(s.surface(), s.areas.Bar, &in, s.head.in.Margin(), s.areas.Scale)
		return
	}
	track := m.bar.Draw(s.surface(), s.areas.Bar, &in)
	if s.place(&m.timeline, track) { // the bar leaves room for the timeline, whose panel also handles drags there
		m.timeline.DrawTrack(f, track)
	}
}

// menuSpeeds are the speeds in the menu. A number is a step on the scale from Slowest to Fastest. The keys for
// slower and faster also reach the steps in between.
var menuSpeeds = [...]playback.Speed{playback.Auto, playback.Slowest, 3, 5, 7, 9, 12, playback.Fastest}

// speedMenu returns the intent that opens the menu of speeds.
func speedMenu() intent {
	return buttonMenu(bar.SpeedID, "Speed", func(s *Shell) []widget.Item {
		items := []widget.Item{{Command: "slower"}, {Command: "faster"}}
		for _, v := range menuSpeeds {
			items = append(items, widget.Item{Label: v.String(), Intent: setSpeed{v}, Chosen: v == s.model.settings.Speed})
		}
		return items
	})
}
