package grade

import (
	"strings"
	"testing"
)

func TestGradescopeGetsScoresAndReasonsWithoutSeeds(t *testing.T) {
	all := class()
	for i, sample := range []string{"gradescope.json", "gradescope-partly.json", "gradescope-unusable.json"} {
		var text strings.Builder
		if err := WriteGradescope(&text, all[i:i+1]); err != nil {
			t.Fatal(err)
		}
		expectSample(t, text.String(), sample)
	}
}
