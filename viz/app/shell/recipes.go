package shell

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// While one safety rule is off in free play, the caption helps the user to break the cluster. Package voice has the
// recipes. This file supplies the controls for the steps that the action bar lacks.

// The IDs of those controls.
const (
	recipeButtonID = "sentence/try"
	watchRuleID    = "sentence/watch"
)

// testedRule returns the only safety rule that is off in free play, or "". It's also "" once something is damaged, and
// for code other than ours, which may not break in the same way.
func testedRule(m *model) string {
	isDamaged := slices.ContainsFunc(m.view.Verdict.Violations, rule.IsDamage)
	if isDamaged || m.isScripted() || m.presenting || m.code.Custom().Any() {
		return ""
	}

	name := ""
	for i := range m.rules {
		r := &m.rules[i]
		if r.Kind != raft.Safety || !rule.IsOff(m.view, r.Name) {
			continue
		}
		if name != "" {
			return ""
		}
		name = r.Name
	}
	return name
}

// followRecipe is an intent to perform the actions of a [voice.Button].
type followRecipe struct{ actions []script.Action }

func (i followRecipe) apply(m *model) {
	do, isOperation := i.actions[0].(script.Do)
	if !isOperation {
		m.performActions(i.actions, "")
		return
	}

	if do.Op.Kind == kv.Append {
		do.Op.Value = choices.FreeTokens(m.player.World, 1)
	}
	m.startOperations(do)
}

// recipeCue returns the button among the servers for the step that caption proposes.
func recipeCue(c widget.Surface, m *model, caption *voice.Caption) scene.Cue {
	button := caption.Button
	cue := scene.Cue{ID: c.On(recipeButtonID, followRecipe{button.Actions}), Label: button.Label}
	if do, ok := button.Actions[0].(script.Do); ok && !m.isPhone { // on a phone, it would cover the server beside the client
		cue.Beside = scene.ThingClient(do.Client)
	}
	return cue
}

// appendProposedLink appends the link to the rule's demonstration if caption proposes it. In a view without a cluster,
// a link also stands in for recipeCue.
func appendProposedLink(list []ui.Button, c widget.Surface, m *model, caption *voice.Caption) []ui.Button {
	switch {
	case m.captionCover() != noCover:
		return list
	case caption.Next == voice.WatchRule:
		id := c.On(watchRuleID, widget.WatchRule{Rule: testedRule(m)})
		c.SetTooltip(id, "Opens a short run that shows what goes wrong without this rule.")
		return append(list, ui.Button{ID: id, Label: "Watch it break", Kind: ui.Link})
	case caption.Next == voice.PressButton && m.screen.Tab() != onscreen.TabCluster:
		cue := recipeCue(c, m, caption)
		return append(list, ui.Button{ID: cue.ID, Label: cue.Label, Kind: ui.Link})
	}
	return list
}
