package shell

import (
	"regexp"
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// commandLineWords finds the signs of a message for somebody who has typed an action: a small first letter, no
// full stop, a name such as s4, the advice to name something, a virtual time, or a quoted action.
var commandLineWords = regexp.MustCompile("^[^A-Z]|[^.]$|\\b[sc]\\d+\\b|\\bname (a|another)\\b|leave a server out|\\bat \\d|[`\"]")

// answerTo returns the text with which the visualizer refuses an intent, or "". It leaves the run as it is.
func (r *rig) answerTo(i intent) string {
	if operations, ok := i.(choices.StartOperations); ok {
		i = operations.Action
	}
	switch i := i.(type) {
	case widget.Say:
		return i.Text
	case script.Action:
		if !r.player.World.Accepts(i) {
			r.Apply(i)
			return r.screen.Toast().Text
		}
	}
	return ""
}

func TestARefusedKeyOrMenuEntryAvoidsCommandLineWording(t *testing.T) {
	refusals := 0
	for _, c := range []struct {
		servers int
		steps   string
	}{
		{5, "1ms"}, {1, "1ms"}, {2, "1ms"}, {5, "crash leader"}, {5, "crash s1"}, {5, "pause s1"}, {5, "pause leader"},
		{5, "isolate s1; transfer s1"}, {5, "add s6"}, {5, "add s6; 1s"}, {5, "add s6; 1s; isolate s6; promote s6"},
		{5, "remove s1"}, {5, "demote s1"}, {5, "remove s1; 1s"}, {5, "clients 0"},
	} {
		r := open(t, laptop)
		r.Apply(SetServers{c.servers})
		r.lead().perform(strings.Split(c.steps, "; ")...)
		selections := []scene.Thing{{}}
		for _, client := range r.view.Clients {
			selections = append(selections, scene.ThingClient(client.ID))
		}
		for _, s := range r.view.Servers {
			selections = append(selections, scene.ThingServer(s.ID))
		}
		for _, r.selected = range selections {
			for _, i := range r.offeredActions() {
				answer := r.answerTo(i)
				if answer == "" {
					continue
				}
				refusals++
				if found := commandLineWords.FindString(answer); found != "" {
					t.Errorf("after %q with %d servers, %v is refused with %q; want a whole sentence without command-line wording, but found %q", c.steps, c.servers, i, answer, found)
				}
			}
		}
	}
	if refusals == 0 {
		t.Error("no key or menu entry was refused in any run, want at least one refusal to check")
	}
}

// offeredActions returns the intents of the keys for faults and clients, and of the selection's menus.
func (r *rig) offeredActions() (intents []intent) {
	for _, c := range commands {
		if c.Group == groupFaults || c.Group == groupClients {
			intents = append(intents, c.intent(r.model))
		}
	}
	for _, item := range append(r.choices().Menu(r.selected, nil), r.choices().MoreActions(r.selected.Server)...) {
		intents = append(intents, item.Intent)
	}
	return intents
}

func TestTheKeyForATransferSaysHowToChooseAServer(t *testing.T) {
	r := open(t, laptop).lead()
	r.key("F")
	r.find("toast", "S4 is already the leader. To transfer leadership, select another server first.")
	r.key("1")
	r.key("F")
	r.wantActions("transfer s1")
}
