package shell

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/docs/scenarios"
)

// coverHost records the calls of CoverRun.
type coverHost struct {
	Host
	calls []bool
}

func (h *coverHost) CoverRun(covered bool) { h.calls = append(h.calls, covered) }

func TestTheLibraryHasAnEntryInTheHistoryWhileItIsOpen(t *testing.T) {
	r := open(t, laptop)
	host := &coverHost{Host: r.host}
	r.model.host = host
	for _, id := range []string{"button/library", "library/search", "dialog/close", "button/library"} {
		r.click(id)
		r.tick(1)
	}
	r.ShowLibrary(false) // Back
	r.tick(1)
	if want := []bool{true, false, true}; !slices.Equal(host.calls, want) || r.dialog != noDialog {
		t.Errorf("got the calls %v and dialog %d, want %v and none", host.calls, r.dialog, want)
	}
}

func TestEachNameOfTheLibraryIsAnAddress(t *testing.T) {
	r := open(t, laptop)
	for _, sc := range scenarios.Library() {
		r.OpenAddress(sc.Name, false)
		if got := r.origin.file.Name; got != sc.Name || r.dialog != noDialog {
			t.Errorf("#%s opens %q with dialog %d", sc.Name, got, r.dialog)
		}
	}
	r.OpenAddress("lesson-3&step=2", false)
	r.settle()
	if got := r.here(); got.Open != "lesson-3" || got.Step != 2 {
		t.Errorf("got %+v, want step 2 of lesson 3", got)
	}
	r.OpenAddress("leson-1", false)
	r.tick(1)
	r.find("", "Did you mean lesson-1")
}

func TestAProgramsActionLeavesATask(t *testing.T) {
	r := open(t, laptop)
	for lesson := 1; lesson <= len(r.library.Lessons); lesson++ {
		r.OpenAddress(fmt.Sprintf("open=lesson-%d&step=99", lesson), false)
		r.settle()
		if err := r.Do("isolate s24"); err == nil || !r.inTurns() {
			t.Errorf("lesson %d: got the error %v for an unknown server, want one, and the task to stay", lesson, err)
		}
		r.must(r.Do("isolate s2"))
		r.must(r.Advance("100ms"))
		r.tick(1)
		if r.inTurns() || !r.player.World.Isolated(2) {
			t.Errorf("lesson %d: got the cuts %v, want S2 isolated outside the task", lesson, r.view.Network.Cuts)
		}
	}
}
