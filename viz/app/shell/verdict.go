package shell

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/internal/headline"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/window"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// alarmCard returns the card of a violation: the property, the event, its meaning and the next steps.
func (s *Shell) alarmCard() headline.Card {
	v := s.player.Violation()
	c := headline.Card{ID: "violation", Caption: widget.Caption{Lead: "Violated: " + string(v.Property), Tone: widget.Violated, Text: v.Text, More: []string{scene.Defence(v.Property)}}}
	if s.player.Recording == nil {
		c.More[0] += contradiction(" ", &v.Against)
	} else {
		c.Lead = "Failed: " + string(v.Property)
		if s.view.Playback.Contradiction != nil {
			c.More[0] = "Select an operation in Histories for its tries and entries."
		}
	}
	c.Title = c.Lead
	c.Buttons = []ui.Button{closeButton(s.on("violation/close", hideAlarm{}))}
	why := ui.Button{ID: s.on("violation/why", showStory{story.Subject{Violation: s.player.AlarmIndex + 1}}), Label: "Show the causes", Kind: ui.Primary}
	if s.lesson != nil {
		c.Buttons = append(c.Buttons, s.lessonSwitch("lesson/switch"))
		why.Label = "Causes"
		why.Kind = ui.Link
	}
	if s.player.Violations > 0 {
		in := tabSpace
		if v.Property == check.Linearizability {
			in = tabHistories
		}
		c.Buttons = append(c.Buttons, why)
		if !window.Landscape(s.size) {
			c.Buttons = append(c.Buttons, s.causesButton("violation/", s.player.AlarmIndex+1, in))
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
	return before + "This contradicts the event at " + names.Clock(a.At.Duration()) + ": " + a.Text
}

// causesButton returns a button that opens a view on a violation. prefix begins its ID.
func (s *Shell) causesButton(prefix string, violation int, in tab) ui.Button {
	return ui.Button{ID: s.on(prefix+views[in].name, showCauses{violation, in}), Label: views[in].label, Value: "shows the causes", Kind: ui.Link}
}

// hideAlarm closes the card of a violation. The verdict stays.
type hideAlarm struct{}

func (hideAlarm) apply(m *model) { m.player.Alarm = false }

// showVerdict shows the whole verdict of the checkers.
type showVerdict struct{}

func (showVerdict) apply(m *model) {
	if m.player.Recording != nil {
		m.showError("Verdict", recordedVerdict(m.player.Recording))
		return
	}
	v := &m.view.Verdict
	var b strings.Builder
	if name, preset := m.rulesName(); !preset {
		b.WriteString("Rules off: " + strings.Join(m.view.Without, ", ") + "\n\n")
	} else if name != "" {
		b.WriteString("Rules: " + name + "\n\n")
	}
	b.WriteString(verdictLines(m.view))
	if v.Judged != nil {
		b.WriteString("\nJudged here: " + check.List(v.Judged) + ", and the contract. The other properties are not, yet.\n")
	}
	for i := range v.Violations {
		x := &v.Violations[i]
		b.WriteString("\n" + names.Clock(x.At.Duration()) + "  " + string(x.Property) + "\n" + x.Text + contradiction("\n", &x.Against) + "\n" + scene.Defence(x.Property) + "\n")
	}
	const title = "Verdict"
	if text := strings.TrimSpace(b.String()); len(v.Violations) == 0 {
		m.showError(title, text)
	} else {
		m.offer(title, text, "Go to the first violation", visit{event: v.Violations[0].Event})
	}
	m.prose = true
}

// verdictLines returns each line of the verdict with a sentence on its meaning.
func verdictLines(view *cluster.View) string {
	v := &view.Verdict
	lines := []string{"Safety: " + yesOrNo(v.Safety) + "\nChecks that a term has at most one leader, and that no committed entry is lost or changed."}
	if v.Judges(check.ExactlyOnce) {
		lines = append(lines, "Exactly once: "+yesOrNo(v.ExactlyOnce)+"\nChecks that each write takes effect only once, even if its client retries it.")
	}
	if v.Judges(check.Linearizability) {
		answer := string(v.Linearizable)
		if v.Linearizable == check.Unknown {
			answer = "not decided"
		}
		lines = append(lines, "Linearizable: "+answer+"\nChecks that clients get the results that a single copy of the store could give, so that no read is stale.")
	}
	if v.Judges(check.Progress) {
		lines = append(lines, "Progress: "+progressAnswer(view)+"\nChecks that clients get their replies in time while a majority of the servers is up and connected.")
	}
	return strings.Join(lines, "\n\n") + "\n"
}

// progressAnswer words the verdict on progress. Without a verdict, it states whether a client waits,
// because an idle cluster has nothing to prove.
func progressAnswer(view *cluster.View) string {
	if view.Verdict.Progress != check.Unknown {
		return string(view.Verdict.Progress)
	}
	if slices.ContainsFunc(view.Clients, func(c cluster.ClientView) bool { return c.Busy }) {
		return "not decided, because a client is waiting"
	}
	return "no client is waiting"
}

func yesOrNo(ok bool) string {
	if ok {
		return "yes"
	}
	return "no"
}
