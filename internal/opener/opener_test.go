package opener

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/docs/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/web/link"
)

func TestALinkSurvivesItsWayThroughOtherPrograms(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for i, file := range scenarios.Library() {
		want := link.Start{Scenario: file.Text, At: time.Duration(i+1) * time.Millisecond, Select: "server/2"}
		url := "https://example.org/raft/?from=mail#" + want.Encode()
		wrapAt := len("https://") + random.IntN(len(url)-len("https://"))
		for form, text := range map[string]string{
			"as copied":            url,
			"in angle brackets":    " <" + url + ">\r\n",
			"in quotes":            `"` + url + `"`,
			"wrapped":              url[:wrapAt] + "\r\n  " + url[wrapAt:],
			"without its scheme":   strings.TrimPrefix(url, "https://"),
			"as a fragment":        "#" + want.Encode(),
			"as a fragment's keys": want.Encode(),
			"as a shortcut":        "\ufeff[InternetShortcut]\r\nURL=" + url + "\r\nIconIndex=0\r\n",
		} {
			address, ok := Address(text)
			got, err := Parse(address)
			if !ok || err != nil || got != want {
				t.Errorf("the link to %s, %s: recognised %t with error %v, want the link's run and position", file.Name, form, ok, err)
			}
		}
	}
}

func TestOtherTextIsNotALink(t *testing.T) {
	texts := []string{
		"", "#", "# a comment", "servers 3 #three", "S1: 1 2 #leader", "/etc/passwd", "my.txt", `C:\runs\my.txt`, "x=1",
		"C1: |-Wx1-|", "https://example.org/\nservers 3\n", "#first\n#second",
	}
	for _, file := range scenarios.All() {
		texts = append(texts, file.Text)
	}
	for _, text := range texts {
		_, ok := Address(text)
		expect.Equal(t, fmt.Sprintf("%.40q is a link", text), ok, false)
	}
}

func TestAFileWithOneCommentIsNotALink(t *testing.T) {
	_, ok := AddressInFile("#empty\n")
	expect.Equal(t, "a file with only #empty is a link", ok, false)
}

func TestALinkWithoutContentsHasNoRun(t *testing.T) {
	for _, address := range []string{"http://127.0.0.1:8777/", "http://127.0.0.1:8777/#", "https://example.org/#top", "file:///home/me/my.txt"} {
		if _, err := Parse(address); !errors.Is(err, ErrNoRun) {
			t.Errorf("Parse(%q) returns the error %v, want %q", address, err, ErrNoRun)
		}
	}
}
