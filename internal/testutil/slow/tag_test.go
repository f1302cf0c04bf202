//go:build slow

package slow

import "testing"

// If a version of Go did not record the tags of a test, the slow tests would be skipped.
func TestTheBuildTagAloneAddsTheSlowTests(t *testing.T) {
	t.Setenv(Variable, "")
	if !On() {
		t.Errorf("On() = false with -tags slow and an empty $%s, want true, or else the slow tests are silently skipped", Variable)
	}
	if hasBuildTag("slo") {
		t.Error(`hasBuildTag("slo") = true, want false for a mere prefix of the tag "slow"`)
	}
}
