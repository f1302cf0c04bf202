package article

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestAnInvalidViewCommentGivesAnError(t *testing.T) {
	const wrongKey = `must begin with "view:"`
	for comment, want := range map[string]string{
		"# view: rows, disc":         `rows can't show "disc"; choose from logs, `,
		"# view: rows, log":          `rows can't show "log"`,
		"# view: disk":               `the view "disk" needs the word "rows"`,
		"# view: row":                `the view "row" needs the word "rows"`,
		"# view: servise":            `there is no view "servise"`,
		"# views: rows, logs":        `the comment "# views: rows, logs" ` + wrongKey,
		"# veiw: rows, dsik":         wrongKey,
		"# view rows":                wrongKey,
		"#View = service\r\n":        wrongKey,
		"servers 3 # vew: logs disk": wrongKey,
	} {
		words, err := RowWords(scenarios.New("own", comment))
		expect.DeepEqual(t, fmt.Sprintf("RowWords for the invalid comment %q", comment), words, nil)
		expect.Contains(t, fmt.Sprintf("the error for %q", comment), fmt.Sprint(err), want)
		if prefix := `"own" gets the usual figures: `; !strings.HasPrefix(fmt.Sprint(err), prefix) {
			t.Errorf("%q: got the error %v, want it to start with %q", comment, err, prefix)
		}
	}
}

func TestProseAndValidViewCommentsGiveNoError(t *testing.T) {
	files := scenarios.All()
	for _, comment := range []string{
		"# view: cluster", "# view: Rows", "# view", "# View logs of S1 before the crash", "# Views: what does a follower see?",
		"# new rows", "# review: logs", "# view: rows\n# views: logs",
	} {
		files = append(files, scenarios.New(comment, comment))
	}
	for _, file := range files {
		if _, err := RowWords(file); err != nil {
			t.Errorf("the scenario named %q: got the error %v, want none", file.Name, err)
		}
	}
}
