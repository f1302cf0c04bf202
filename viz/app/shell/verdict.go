package shell

import (
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// alarmCard returns the card of a violation: the property, the event, its meaning and the next steps.
func (s *Shell) alarmCard() card {
	v := s.broken()
	c := card{id: "violation", caption: caption{lead: "Violated: " + string(v.Property), tone: toneViolated, text: v.Text, more: []string{scene.Defence(v.Property)}}}
	if s.recording == nil {
		c.more[0] += contradiction(" ", &v.Against)
	} else if c.lead = "Failed: " + string(v.Property); s.view.Playback.Contradiction != nil {
		c.more[0] = "Select an operation in Histories for its tries and entries."
	}
	c.title, c.buttons = c.lead, []ui.Button{closeButton(s.on("violation/close", hideAlarm{}))}
	why := ui.Button{ID: s.on("violation/why", showStory{story.Subject{Violation: s.fired + 1}}), Label: "Show the causes", Kind: ui.Primary}
	if s.lesson != nil {
		c.buttons = append(c.buttons, s.lessonSwitch("lesson/switch"))
		why.Label, why.Kind = "Causes", ui.Link
	}
	if in := tabSpace; s.seen > 0 {
		if v.Property == check.Linearizability {
			in = tabHistories
		}
		if c.buttons = append(c.buttons, why); !isLandscape(s.size) {
			c.buttons = append(c.buttons, s.causesButton("violation/", s.fired+1, in))
		}
	}
	return c
}

// contradiction describes the event that a violation contradicts. The description starts with before. It
// is empty if there is no such event.
func contradiction(before string, a *check.Against) string {
	if a.Event == 0 {
		return ""
	}
	return before + "This contradicts the event at " + clockText(a.At.Duration()) + ": " + a.Text
}

// causesButton returns a button that opens a view on a violation. prefix begins its ID.
func (s *Shell) causesButton(prefix string, violation int, in tab) ui.Button {
	return ui.Button{ID: s.on(prefix+views[in].name, showCauses{violation, in}), Label: views[in].label, Value: "shows the causes", Kind: ui.Link}
}

// hideAlarm closes the card of a violation. The verdict stays.
type hideAlarm struct{}

func (hideAlarm) apply(m *model) { m.alarm = false }

// showVerdict shows the whole verdict of the checkers.
type showVerdict struct{}

func (showVerdict) apply(m *model) {
	if m.recording != nil {
		m.showError("Verdict", recordedVerdict(m.recording))
		return
	}
	v := &m.view.Verdict
	var b strings.Builder
	word := func(ok bool) string {
		if ok {
			return "yes"
		}
		return "no"
	}
	if len(m.view.Without) > 0 {
		b.WriteString("Rules off: " + strings.Join(m.view.Without, ", ") + "\n\n")
	}
	b.WriteString("Safety: " + word(v.Safety) + "\n")
	if v.Judges(check.ExactlyOnce) {
		b.WriteString("Exactly once: " + word(v.ExactlyOnce) + "\n")
	}
	if v.Judges(check.Linearizability) {
		b.WriteString("Linearizable: " + string(v.Linearizable) + "\n")
	}
	if v.Judges(check.Progress) {
		b.WriteString("Progress: " + string(v.Progress) + "\n")
	}
	if v.Judged != nil {
		b.WriteString("\nJudged here: " + check.List(v.Judged) + ", and the contract. The other properties are not, yet.\n")
	}
	for i := range v.Violations {
		x := &v.Violations[i]
		b.WriteString("\n" + clockText(x.At.Duration()) + "  " + string(x.Property) + "\n" + x.Text + contradiction("\n", &x.Against) + "\n" + scene.Defence(x.Property) + "\n")
	}
	const title = "Verdict"
	if text := strings.TrimSpace(b.String()); len(v.Violations) == 0 {
		m.showError(title, text)
	} else {
		m.offer(title, text, "Go to the first violation", visit{event: v.Violations[0].Event})
	}
}
