package shell

import (
	"errors"
	"strings"
	"testing"
)

func TestCopyIsReportedOnlyAfterItsResult(t *testing.T) {
	for name, ask := range map[string]func(*rig){
		"link":  func(r *rig) { r.Apply(copyLink{}) },
		"frame": func(r *rig) { r.Apply(copyFrame{}) },
		"history": func(r *rig) {
			r.Apply(openHistory{text: staleRead})
			r.Apply(copyLink{})
		},
	} {
		for _, result := range []error{nil, errors.New("not allowed")} {
			r := open(t, wide)
			r.host.fails = ErrCopyPending
			saysCopied := func() bool { return strings.HasPrefix(r.status(), "Copied") }
			saysRefused := func() bool { return strings.Contains(r.Mirror(1), "was not copied") }
			ask(r)
			r.tick(5)
			if r.host.copied == "" || saysCopied() || saysRefused() {
				t.Errorf("%s: the host got %q; before its result, the screen has %s", name, r.host.copied, r.Mirror(1))
			}
			r.Apply(CopyEnded{result})
			r.tick(1)
			if saysCopied() != (result == nil) || saysRefused() != (result != nil) {
				t.Errorf("%s: after the result %v, the screen has %s", name, result, r.Mirror(1))
			}
		}
	}
}
