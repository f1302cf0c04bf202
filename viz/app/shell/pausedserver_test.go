package shell

import (
	"strings"
	"testing"
	"time"

	"raftarium/viz/scene"
)

func TestAPausedServerHasAResumeButton(t *testing.T) {
	r := openAfterAction(t, "pause s2")
	r.click("resume/2")
	r.wantActions("pause s2", "resume s2")
	if r.tree.Find("resume/2") != nil {
		t.Error("the Resume button stays after S2 has resumed, want it gone")
	}
}

func TestTheCaptionSuggestsResumeAfterAPause(t *testing.T) {
	r := open(t, wide).lead()
	id := r.leader()
	r.Apply(fire(r.model))
	r.Pass(time.Second)
	r.mustDo("pause " + id.String())
	r.Pass(time.Second)
	r.key("Space")
	r.tick(2)

	want := "Resume " + strings.ToUpper(id.String()) + "."
	if got := r.currentCaption().Text; !strings.HasSuffix(got, want) {
		t.Errorf("1s after pausing the leader: got the caption %q, want it to end with %q", got, want)
	}
	if got := r.proposedNode(r.currentCaption()); got != scene.ResumeID(id) {
		t.Errorf("1s after pausing the leader: got the highlighted button %q, want %q", got, scene.ResumeID(id))
	}
}
