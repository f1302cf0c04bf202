package conventions

import (
	"go/build/constraint"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// .ci/run has only the tag "slow", and .ci/platforms only the tag "platforms". A test that needs both
// would never run.
func TestPlatformTestsNeedNoOtherBuildTag(t *testing.T) {
	_, all := files(t)
	for _, f := range all {
		if len(f.ast.Comments) == 0 {
			continue
		}
		line := f.ast.Comments[0].List[0].Text
		if !constraint.IsGoBuild(line) || !strings.Contains(line, "platforms") {
			continue
		}
		needs, err := constraint.Parse(line)
		if err != nil {
			t.Fatalf("%s has an invalid build constraint: %v", f.path, err)
		}
		isSet := func(tag string) bool { return tag == "platforms" || tag == "linux" || tag == "unix" }
		if !needs.Eval(isSet) {
			t.Errorf(`%s has %q, but .ci/platforms sets only the tag "platforms", so its tests would never run`, f.path, line)
		}
	}
}

func TestDesignListsEveryBuildTag(t *testing.T) {
	design, err := os.ReadFile("../../../docs/design.md")
	if err != nil {
		t.Fatalf("reading the table of build tags: %v", err)
	}
	_, table, _ := strings.Cut(string(design), "| tag | effect |")
	table, _, _ = strings.Cut(table, "## ")
	setByGo := strings.Fields("darwin dragonfly freebsd js linux netbsd openbsd race unix windows")
	tagName := regexp.MustCompile(`[\w.]+`)

	_, all := files(t)
	for _, f := range all {
		if len(f.ast.Comments) == 0 {
			continue
		}
		tags, isConstraint := strings.CutPrefix(f.ast.Comments[0].List[0].Text, "//go:build ")
		if !isConstraint {
			continue
		}
		for _, tag := range tagName.FindAllString(tags, -1) {
			isOurs := !slices.Contains(setByGo, tag) && !strings.HasPrefix(tag, "go1.")
			if isOurs && !strings.Contains(table, "`"+tag+"`") {
				t.Errorf("%s uses the build tag %q, which the table in docs/design.md lacks", f.path, tag)
			}
		}
	}
}
