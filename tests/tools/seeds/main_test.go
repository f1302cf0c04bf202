//go:build slow

package main

import (
	"strings"
	"testing"

	"raftarium/tests/builtin"
)

func TestWriteTableReplacesALaterFailingSeedWithTheFirst(t *testing.T) {
	const rule = "persistent-log"
	s := search{limit: 12, only: rule, code: builtin.Code()}
	var lines []string
	for seed := uint64(1); seed <= s.limit && len(lines) < 2; seed++ {
		if r := s.try(rule, seed); r.Failed() {
			lines = append(lines, formatLine(rule, &r))
		}
	}
	if len(lines) < 2 {
		t.Fatalf("%d of %d seeds fail without %s, want at least two, an earlier and a later one", len(lines), s.limit, rule)
	}
	const other = "retry-elsewhere 3 progress\n"
	var table strings.Builder
	if err := s.writeTable(&table, map[string]string{rule: lines[1], "retry-elsewhere": other}); err != nil {
		t.Fatalf("writing the table of seeds: %v", err)
	}
	if want := lines[0] + other; !strings.HasSuffix(table.String(), want) {
		t.Errorf("the table is\n%swant at its end\n%s", &table, want)
	}
}
