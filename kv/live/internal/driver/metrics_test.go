//go:build !js

package driver

import (
	"net/http/httptest"
	"os"
	"regexp"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live/internal/wire"
)

func TestTheManualListsEveryMetric(t *testing.T) {
	names := func(pattern, text string) (list []string) {
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
			list = append(list, match[1])
		}
		return list
	}
	manual, err := os.ReadFile("../../../../docs/reference/http.md")
	noError(t, "reading the manual", err)

	response := httptest.NewRecorder()
	new(metrics).write(response, &wire.Status{}, 0)

	served := names(`(?m)^# TYPE (\w+)`, response.Body.String())
	listed := names("(?m)^\\| `(raftarium_\\w+)` \\|", string(manual))
	expect.DeepEqual(t, "the metrics in docs/reference/http.md", listed, served)
}
