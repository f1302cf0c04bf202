package sim

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestLogNamesActionsThatNeverTookEffect(t *testing.T) {
	for _, c := range []struct{ name, actions, want string }{
		{"a when that acts", "when value x foo heal", ""},
		{"a fact that never holds", "when value x bar crash leader", "never triggered: at 0s when value x bar crash leader\n"},
		{"a refused action", "when value x foo restart s1", "not done: at 0s when value x foo restart s1: "},
		{"a waiting change", "crash s3;remove s2", "not done: at 0s remove s2: it still has to wait: S3 does not reply"},
	} {
		t.Run(c.name, func(t *testing.T) {
			log := new(recorder)
			cluster := Test(log, Seed(1))
			for action := range strings.SplitSeq(c.actions, ";") {
				cluster.Do("%s", action)
			}
			cluster.Client().Put("x", "foo")
			log.Reset()
			log.cleanup()

			expect.Equal(t, "the inner test failed", log.failed, false)
			if c.want == "" {
				expect.Equal(t, "the inner test's log", log.String(), "")
			}
			expect.Contains(t, "the inner test's log", log.String(), c.want)
		})
	}
}
