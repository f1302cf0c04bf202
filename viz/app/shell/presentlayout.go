package shell

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The font sizes of a presentation in a window of 1280 x 720 points. They grow with the window.
const (
	sentenceSize = 36
	choiceSize   = 24
	remarkSize   = 22
)

// drawPresentation fills the window with one sentence, the cluster and the logs. The sentence is at
// the top, because the audience's heads hide the bottom of a screen.
func (s *Shell) drawPresentation(f frame) {
	a, c := &s.areas, &s.ctx
	if s.blank {
		c.List.Rect(a.whole, 0, draw.RGB(0))
		c.Add(ui.Node{ID: s.on("present/blank", present{true}), Role: ui.RoleButton, Label: "Show the presentation", Rect: a.whole, Focusable: true})
		return
	}
	k := max(min(a.whole.W/1280, a.whole.H/720), 0.52)
	r := draw.Rect{X: 28 * k, Y: 14 * k, W: a.whole.W - 56*k, H: a.whole.H - 14*k - 4}
	now := s.slideCaption()
	f.Options.Hover = scene.Thing{} // the ring of a resting pointer looks like a role
	foot := cutBottom(&r, max(c.ControlHeight(), 32*k))
	s.drawSentence(&r, &now, k)
	s.drawSlideChoices(&r, &now, k)
	a.stage, a.tabs, a.slide = r, draw.Rect{X: r.X, Y: r.Y}, true
	s.place(views[s.tab].panel(&s.model), f, r)
	s.drawSlideFoot(foot, &now, k)
}

// drawSentence draws the caption at the top of r, and takes its room from r. Two lines are always
// reserved, so that the cluster stays in its place.
func (s *Shell) drawSentence(r *draw.Rect, now *caption, k float32) {
	c, size := &s.ctx, sentenceSize*k
	now.text = s.forDevice(now.text)
	height := func(text string) float32 { return c.ParagraphHeight(r.W, text, draw.SansBold, size) }
	least := height("\n ")
	for size > remarkSize*k && height(now.text) > r.H*0.34 { // only a text of over four lines shrinks
		size -= k
	}
	at := cutTop(r, min(max(height(now.text), least), r.H/2))
	old := c.Clip(at)
	c.Paragraph(at, now.text, draw.SansBold, size, now.ink(c.Theme))
	c.Add(ui.Node{ID: "caption/text", Role: ui.RoleText, Label: now.text, Rect: at})
	c.Unclip(old)
	if now.choices != nil {
		return
	}
	remark := s.forDevice(strings.Join(append([]string{now.lead}, now.more...), "  ·  "))
	at = cutTop(r, c.ParagraphHeight(r.W, remark+" ", draw.Sans, remarkSize*k)+6*k)
	if remark != "" && !now.stale {
		at.Y += 3 * k
		c.Paragraph(at, remark, draw.Sans, remarkSize*k, now.tone.color(c.Theme))
		c.Add(ui.Node{ID: "caption/lead", Role: ui.RoleText, Label: remark, Rect: at})
	}
}

// drawSlideChoices draws the numbered choices at the top of r, and takes their room from r.
func (s *Shell) drawSlideChoices(r *draw.Rect, now *caption, k float32) {
	gap, columns := 10*k, min(len(now.choices), 3)
	if r.W < r.H {
		columns = 1
	} else if len(now.choices) == 4 {
		columns = 2
	}
	for first := 0; first < len(now.choices); first += columns {
		list := now.choices[first:min(first+columns, len(now.choices))]
		w, h := (r.W+gap)/float32(columns)-gap, float32(0)
		for _, choice := range list {
			h = max(h, s.choiceHeight(w, choice, choiceSize*k))
		}
		row := cutTop(r, h+gap)
		for i, choice := range list {
			s.drawChoice(draw.Rect{X: row.X + float32(i)*(w+gap), Y: row.Y + gap/2, W: w, H: h}, first+i, choice, choiceSize*k)
		}
	}
}

// drawSlideFoot draws the clock, the last message, and the buttons.
func (s *Shell) drawSlideFoot(r draw.Rect, now *caption, k float32) {
	c := &s.ctx
	c.Add(ui.Node{ID: "transport", Role: ui.RoleGroup, Label: "Presentation", Rect: r})
	play := s.iconButton("play", draw.IconPlay)
	if play.Label = "Play"; s.playing {
		play.Label, play.Icon = "Pause", draw.IconPause
	}
	end := s.iconButton("present", draw.IconCross)
	end.Label = "End the presentation"
	buttons := []ui.Button{end, s.iconButton("theme", draw.IconTheme), s.iconButton("later", draw.IconStep), play, s.iconButton("earlier", draw.IconStepBack)}
	if s.embedded {
		play.IconOnly, play.Kind, play.Key, play.Disabled = false, ui.Primary, "", s.asking()
		_, task := s.task()
		if s.talk.on() && !s.playing && !s.strayed() && !task {
			if play.ID = s.on("stops/next", nextStop{}); s.following() == noStop && !s.asking() {
				play.ID, play.Label, play.Icon = s.on("stops/next", toStop(0)), "Again", draw.IconRestart
			}
		}
		buttons = []ui.Button{play, buttons[len(buttons)-1]}
		if s.hintDue() {
			buttons = append(buttons, ui.Button{ID: s.on("stops/hint", showHint{}), Label: "Hint"})
		}
	}
	if !s.embedded && s.areas.narrow {
		buttons = slices.Delete(buttons, 1, 2)
	}
	for _, b := range buttons {
		c.Button(cutRight(&r, c.ButtonWidth(b)), b)
	}
	clock, size := clockText(s.view.Now.Duration()), max(15*k, ui.SizeSmall+1)
	if now.stop != noStop {
		clock += "   " + strconv.Itoa(now.stop+1) + "/" + strconv.Itoa(len(s.talk.stops))
	}
	c.Label(draw.Point{X: cutLeft(&r, 10*size).X, Y: r.Center().Y}, "clock", clock, draw.Sans, size, draw.Left, c.Theme.Dim, false)
	text, color := "", c.Theme.Dim
	if broken := s.view.Verdict.Violations; s.toast != nil {
		text = s.toast.Text
	} else if len(broken) > 0 {
		text, color = "Violated: "+string(broken[0].Property), c.Theme.Danger
	} else if praise, task := s.task(); task && praise == "" {
		text = "Right-click or hold a server for its actions."
	}
	if text != "" && r.W > 0 {
		c.Text(r.Center(), text, draw.Sans, remarkSize*k, draw.Center, r.W, color)
		c.Add(ui.Node{ID: "toast", Role: ui.RoleText, Label: text, Rect: r})
	}
}
