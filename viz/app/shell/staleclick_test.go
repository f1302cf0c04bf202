package shell

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/internal/frame/navigation"
)

// In a slow frame, a second click finds the controls of the layout from before the first one.
func TestALessonsButtonsDoNothingAfterItsRunIsReplaced(t *testing.T) {
	for _, button := range []intent{navigation.Previous{}, navigation.Next{}, navigation.GoToStop(0), navigation.GoToStop(3)} {
		r := openWith(t, laptop, Options{})
		r.tick(5)
		before := r.view.Events

		r.Apply(button)

		expect.Equal(t, fmt.Sprintf("the playhead's event after %T in free play", button), r.view.Events, before)
	}
}
