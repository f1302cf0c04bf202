//go:build slow

package slow

import "testing"

// If a version of Go did not record the tags of a test, the slow tests would be skipped.
func TestTheBuildTagAloneAddsTheSlowTests(t *testing.T) {
	t.Setenv(Variable, "")
	if !On() {
		t.Error("On() = false with the tag slow, want true")
	}
	if hasBuildTag("slo") {
		t.Error(`hasBuildTag("slo") = true, want false`)
	}
}
