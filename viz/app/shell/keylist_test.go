package shell

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/ui"
)

func TestTheKeyListBeginsWithTheFirstScreensButtons(t *testing.T) {
	r := open(t, laptop).withoutOffer().lead()
	names := map[string]string{} // by command ID
	for _, n := range r.tree.Nodes {
		if c := commandByNode(n.ID); c != nil && n.Role == ui.RoleButton {
			names[c.ID] = n.Label
		}
	}
	expect.Equal(t, "setup: the name of the button that partitions", names["partition"], "Partition")
	delete(names, "library") // that button shows the run's name

	r.key("?")
	for _, c := range r.commands.All {
		name, onFirstScreen := names[c.ID]
		if !onFirstScreen {
			continue
		}
		firstWord := strings.Fields(name)[0]
		if label := r.node("do/" + c.ID).Label; !strings.HasPrefix(label, firstWord) {
			t.Errorf("the list calls the button %q %q, want it to begin with %q", name, label, firstWord)
		}
		expect.Equal(t, "the heading above "+name, c.Heading, r.commands.All[0].Heading)
	}
}
