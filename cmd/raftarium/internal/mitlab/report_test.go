package mitlab

import (
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/internal/testutil/expect"
)

func TestOnlyACourseTestThatFailsWithoutAFindingLeadsToOurTests(t *testing.T) {
	for bug, status := range map[string]int{"": cli.StatusCourseTest, "minority": cli.StatusUnsafe} {
		r := small(t, bug, 1, "TestMessages5B")
		r.CoursePackage = "counter"

		text := plainText(t, expectReport(t, r, status))

		advised := strings.HasSuffix(text, "run raftarium's tests on it next:\n  raftarium lab\n")
		expect.Equal(t, "the advice ends the report\n"+text, advised, status == cli.StatusCourseTest)
	}
}

func TestTheCommandAfterACourseTestSelectsOurTestsForThatLayer(t *testing.T) {
	root := labWithAllServices()
	layers := map[string][]string{
		"raft": Names(), "counter": Names(), "shardkv": Names(), "kvraft": NamesOf(ServiceSuite()),
		"kvsrv1": NamesOf(singleSuite()), lockPackage: NamesOf(lockSuite()),
	}
	for working := range layers {
		t.Run(working, func(t *testing.T) {
			t.Chdir(filepath.Join(root, working))
			for pkg, want := range layers {
				o := &Options{Tree: must(build.Find(".")), CoursePackage: pkg, Race: true, Program: "raftarium", Time: defaultTime, Memory: defaultMemory}

				line := commandPrinter{Options: o}.ourCommand(o.findTarget().testedByUs(o.Tree))

				dir := strings.Trim(strings.TrimPrefix(line, "raftarium lab"), ` '"`)
				expect.Equal(t, line+": the folder is absolute", filepath.IsAbs(dir), false)
				next := &flags{Options: Options{Tree: must(build.Find(filepath.Clean(dir)))}}
				next.selectCourseTests()
				expect.Equal(t, line+": the pattern for course tests", next.run, "")
				expect.DeepEqual(t, "after a test of "+pkg+", the tests of "+line, next.defaultTests(), want)
			}
		})
	}
}

func TestUnderTryEverySuggestedCommandIsATry(t *testing.T) {
	t.Chdir(labWithAllServices())
	const try = "raftarium try ann.zip lab"
	o := &Options{Tree: must(build.Find("kvraft")), Dir: "kvraft", Program: "raftarium", TryCommand: try, Time: defaultTime, Memory: defaultMemory}
	c := commandPrinter{Options: o}

	expect.Equal(t, "the command with flags", c.command([]string{"--seeds", "5"}, o.Time, nil), try+" --seeds 5")
	expect.Equal(t, "the command for the same package", c.ourCommand("kvraft"), try)
	expect.Equal(t, "the command for another package", c.ourCommand("raft"), "raftarium try raft lab")
}
