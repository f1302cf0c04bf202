package link

import (
	"testing"
	"time"

	"raftarium/internal/testutil/splice"
)

func TestSplicedLinks(t *testing.T) {
	parse := func(fragment string) error {
		_, err := Parse(fragment)
		return err
	}
	moment := Start{Scenario: scenario0, At: time.Second, Events: 12, Digest: "0a1b2c3d", View: "keys", Select: "cell/3/17", About: "entry:4:2"}
	samples := append(splice.Files(t, "testdata/*.txt"), moment.Encode())
	splice.Test(t, append(samples, splice.Literals(t, parse, "*_test.go")...), parse)
}
