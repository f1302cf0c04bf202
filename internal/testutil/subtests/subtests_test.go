package subtests

import (
	"flag"
	"testing"
)

func TestOnlyAPatternWithASlashFiltersSubtests(t *testing.T) {
	set := func(name, value string) {
		if err := flag.Set(name, value); err != nil {
			t.Fatalf("setting -%s to %q: %v", name, value, err)
		}
	}
	defer set("test.run", flag.Lookup("test.run").Value.String())
	defer set("test.skip", flag.Lookup("test.skip").Value.String())

	for _, c := range []struct {
		run, skip string
		want      bool
	}{
		{"", "", false},
		{"Vote|Commit", "Lease", false},
		{"Vote/seed_3", "", true},
		{"", "Vote/seed_3", true},
	} {
		set("test.run", c.run)
		set("test.skip", c.skip)
		if got := Filtered(); got != c.want {
			t.Errorf("with -run %q and -skip %q, Filtered() = %v, want %v", c.run, c.skip, got, c.want)
		}
	}
}
