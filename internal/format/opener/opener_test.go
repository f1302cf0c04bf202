package opener

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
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
			"wrapped in a reply":   "> > " + url[:wrapAt] + "\r\n> > " + url[wrapAt:],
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
		"servers 3 #at=1s", "# see https://example.org/#at=1s&open=lesson-1\nservers 3\n", "https://example.org/#lesson-1\nthanks, Ann",
	}
	for _, file := range scenarios.All() {
		texts = append(texts, file.Text)
	}
	for _, text := range texts {
		_, ok := Address(text)
		expect.Equal(t, fmt.Sprintf("%.40q is a link", text), ok, false)
	}
}

func TestAScenariosCommentIsNotALink(t *testing.T) {
	bodies := []string{"servers 3\n", "# more\nat 1s crash s1", "log s1 1 2"}
	comments := []string{"#at=1s", "#at=1s&view=keys", "#s=seconds, ms=milliseconds", "#open=lesson-1", "#history=none", "#x=1&event=7", "#digest=0", "# #at=1s"}
	for _, comment := range comments {
		texts := []string{"servers 3 " + comment + "\nat 1s crsh s1"}
		for _, body := range bodies {
			texts = append(texts, comment+"\n"+body, comment+"\r\n"+body, "seed 1 "+comment+"\n"+body, body+"\n"+comment)
		}
		for _, text := range texts {
			_, ok := Address(text)
			expect.Equal(t, fmt.Sprintf("%q is a link", text), ok, false)
		}
	}
}

func TestAFragmentThatAlsoParsesAsAScenarioIsALink(t *testing.T) {
	packed := link.Start{Scenario: "servers 3\n"}.Encode()
	for _, text := range []string{"#at=1s", "#view=keys\n", "#lesson-1", "#s=servers 3", "#s=seed 1\nservers 3", "#" + packed + "\nservers 4", "#open=lesson-1&\n#x"} {
		_, ok := Address(text)
		expect.Equal(t, fmt.Sprintf("%q is a link", text), ok, true)
	}
}

// In quadratic time, this would take hours.
func TestMillionsOfUnclosedBracketsAreRemoved(t *testing.T) {
	const url = "https://example.org/#lesson-3"
	address, _ := Address(strings.Repeat("([<“", 1<<19) + url)
	expect.Equal(t, "the link", address, url)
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

func TestEveryWayToWriteALinkIsRecognised(t *testing.T) {
	lesson := link.Start{Open: "lesson-3"}
	for text, want := range map[string]link.Start{
		"example.org/#lesson-3":                     lesson,
		"<https://example.org/#lesson-3>":           lesson,
		"(https://example.org/#lesson-3).":          lesson,
		"**https://example.org/#lesson-3**":         lesson,
		"“https://example.org/#lesson-3”":           lesson,
		"> https://example.org/#lesson-3":           lesson,
		"/a b/index.html#open=lesson-3":             lesson,
		`C:\My Site\index.html#s=servers%203`:       {Scenario: "servers 3"},
		"https://example.org/#s=S1:1,2\nS2:1":       {Scenario: "S1:1,2\nS2:1"},
		"https://example.org/#s=servers\n%203":      {Scenario: "servers 3"},
		"#s=servers 3\nat 1s crash s1":              {Scenario: "servers 3\nat 1s crash s1"},
		`https://example.org/#s=at 1s put c1 x "a"`: {Scenario: `at 1s put c1 x "a"`},
		"(https://example.org/#s=put c1 x (hi!))":   {Scenario: "put c1 x (hi!)"},
		"#history=C1:|--Wx1-->":                     {History: "C1:|--Wx1-->"},
	} {
		address, ok := Address(text)
		got, err := Parse(address)
		if !ok || err != nil || got != want {
			t.Errorf("%q: recognised %t as %+v with the error %v, want %+v", text, ok, got, err, want)
		}
	}
}

func TestALinkMayBeWrappedAnywhere(t *testing.T) {
	const page = "https://example.org/#"
	want := link.Start{Scenario: scenarios.Library()[0].Text, At: time.Second}
	url := page + want.Encode()
	for at := len(page); at < len(page)+100; at++ {
		address, _ := Address(url[:at] + "\n" + url[at:])
		expect.Equal(t, fmt.Sprintf("the link that was wrapped after %d characters", at), address, url)
	}
}

func TestANameIsTriedUntrimmedFirst(t *testing.T) {
	library := []string{"lesson-3", "why", "why?", "week (1)", "my_run"}
	for open, want := range map[string]string{
		"lesson-3).": "lesson-3", "lesson-3”": "lesson-3", "why?": "why?", "why?.": "why?", "why!": "why",
		"week (1)).": "week (1)", `my\_run`: "my_run", "lesson-33.": "lesson-33.", "...": "...",
	} {
		got := Name(open, func(name string) bool { return slices.Contains(library, name) })
		expect.Equal(t, "the name for "+open, got, want)
	}
}
