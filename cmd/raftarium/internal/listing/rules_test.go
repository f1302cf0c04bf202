package listing

import (
	"encoding/json"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
)

func TestRulesAreListedWithNothingMissing(t *testing.T) {
	_, stdout, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "rules", "--json")
	var list []map[string]any
	if err := json.Unmarshal([]byte(stdout), &list); err != nil {
		t.Fatalf("decoding the output of rules --json, %q: %v", stdout, err)
	}
	if len(list) < 20 {
		t.Errorf("rules --json lists %d rules, want at least 20", len(list))
	}
	for _, r := range list {
		for _, field := range []string{"name", "kind", "layer", "defends", "section", "summary"} {
			if text, ok := r[field].(string); !ok || text == "" {
				t.Errorf("rule %v: the field %q is %#v, want a non-empty string", r["name"], field, r[field])
			}
		}
		if n, ok := r["seeds"].(float64); !ok || n < 1 && r["kind"] != "cost" {
			t.Errorf("rule %v: the field seeds is %v, want the number that a hunt needs; regenerate them with go run ./tests/tools/seeds > cmd/raftarium/internal/listing/seeds.txt",
				r["name"], r["seeds"])
		}
	}
}
