package link

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"

	"raftarium/internal/testutil/expect"
)

const site = "https://example.org/raft/#"

func randomScenario(random *rand.Rand, steps int) string {
	scenario := fmt.Sprintf("servers 5\nseed %d\n", random.Uint32())
	for range steps {
		scenario += fmt.Sprintf("at %v event %d crash s%d\n", time.Duration(random.Int64N(60e9)), random.IntN(20_000), 1+random.IntN(5))
	}
	return scenario
}

// generatedLinks returns 300 links of every shape that raftarium shares, so that each kind of value ends some of them.
func generatedLinks() (links []Start) {
	random := rand.New(rand.NewPCG(3, 4))
	for i := range 25 {
		scenario := func() string { return randomScenario(random, random.IntN(12)) }
		at := time.Duration(1 + random.Int64N(9e9))
		events := 1 + random.Uint64N(5000)
		digest := fmt.Sprintf("%08x", random.Uint32())
		violation := fmt.Sprintf("violation:%d@%d", 1+i%3, events)
		links = append(links,
			Start{Scenario: scenario(), Digest: digest, At: at, Events: events},
			Start{Scenario: scenario(), Digest: digest, At: at, Events: events, About: violation, View: "futures:1:session-table"},
			Start{Scenario: randomScenario(random, 100), Digest: digest, At: at, Events: events}, // the dense form
			Start{Scenario: scenario()},
			Start{Scenario: scenario(), Name: strings.Repeat("W", i) + "ho wins?"},
			Start{Scenario: scenario(), At: at},
			Start{Scenario: scenario(), Reload: Reload{Changes: 1, Base: scenario()}},
			Start{History: fmt.Sprintf("c1 0 %d put x %d\nc2 1 2 get x -> 1\n", events, random.Uint64())},
			Start{Open: "lesson-3", Step: 1 + i, Present: i%3 == 1, Paused: i%3 == 2},
			Start{Open: "figure-8", Digest: digest, At: at, Events: events, About: violation},
			Start{Open: "figure-8", Digest: digest, At: at, Events: events},
			Start{Open: "lesson-3", Step: 2, View: "histories:1s:2s:" + []string{"x", "a_b", "k_", "k.", "hi!"}[i%5]},
		)
	}
	return links
}

// sentences lists ways to write a link in a message.
var sentences = []string{
	"%s", "See %s.", "See %s, please", "(see %s)", "(see %s).", "Does %s open?", "%s!", "%s: a bug", "%s; then",
	"**%s**", "*see %s*", `"see %s"`, "'see %s'", "“see %s”", "%s…", "%s...",
}

// linkedByGoldmark returns the address that goldmark links in a Markdown text, or "".
func linkedByGoldmark(markdown string) (address string) {
	source := []byte(markdown)
	document := goldmark.New(goldmark.WithExtensions(extension.Linkify)).Parser().Parse(text.NewReader(source))
	_ = ast.Walk(document, func(n ast.Node, _ bool) (ast.WalkStatus, error) { // the function returns no error
		if link, ok := n.(*ast.AutoLink); ok {
			address = string(link.URL(source))
		}
		return ast.WalkContinue, nil
	})
	return address
}

var (
	upToSpace    = regexp.MustCompile(`https://[^\s<]*`)
	entityAtEnd  = regexp.MustCompile(`&[0-9A-Za-z]+;$`)
	browserTyped = strings.NewReplacer(`"`, "%22", ">", "%3E", "`", "%60", "”", "%E2%80%9D", "…", "%E2%80%A6")
)

// linkedByGitHub is like linkedByGoldmark, but follows the rules for extended autolinks in the specification of GitHub
// Flavored Markdown.
func linkedByGitHub(markdown string) string {
	address := upToSpace.FindString(markdown)
	for {
		trimmed := entityAtEnd.ReplaceAllString(strings.TrimRight(address, "?!.,:*_~"), "")
		if strings.Count(trimmed, ")") > strings.Count(trimmed, "(") {
			trimmed = strings.TrimSuffix(trimmed, ")")
		}
		if trimmed == address {
			return address
		}
		address = trimmed
	}
}

func wantLink(t *testing.T, address string, want Start) {
	t.Helper()
	got, err := Parse(strings.TrimPrefix(address, site))
	if err != nil || got != want {
		t.Fatalf("%q gives\n%+v and the error %v, want\n%+v", address, got, err, want)
	}
}

func TestLinksSurviveMarkdown(t *testing.T) {
	links := generatedLinks()
	for name, render := range map[string]func(string) string{"goldmark": linkedByGoldmark, "GitHub": linkedByGitHub} {
		t.Run(name, func(t *testing.T) {
			shortened := 0
			for _, want := range links {
				address := site + want.Encode()
				if render(address) != address {
					shortened++
				}
				for _, sentence := range sentences {
					wantLink(t, browserTyped.Replace(render(fmt.Sprintf(sentence, address))), want)
				}
			}
			t.Logf("%d links open in each of %d sentences; %d of them lost their last underscores", len(links), len(sentences), shortened)
		})
	}
}

func TestLinksSurviveEscapesAndPunctuation(t *testing.T) {
	escapes := map[string]*strings.Replacer{
		"none":            strings.NewReplacer(),
		"HTML":            strings.NewReplacer("&", "&amp;"),
		"HTML twice":      strings.NewReplacer("&", "&amp;amp;"),
		"underscores":     strings.NewReplacer("_", `\_`),
		"Markdown's":      strings.NewReplacer("_", `\_`, "&", `\&`),
		"in an attribute": strings.NewReplacer("_", "%5F", "&", "&amp;"),
	}
	links := generatedLinks()[:60]
	for name, escape := range escapes {
		t.Run(name, func(t *testing.T) {
			for _, want := range links {
				if want.Open != "" && name == "Markdown's" {
					continue // the name keeps the backslash of "\&" until a library resolves it
				}
				address := escape.Replace(want.Encode())
				for _, after := range []string{"", ".", ")", "]", ">", "**", `"`, "'", "”", "%22", ")."} {
					wantLink(t, address+after, want)
				}
			}
		})
	}
}

func TestWordsAfterAPackedValueAreIgnored(t *testing.T) {
	want := Start{Scenario: scenario0}
	for _, after := range []string{" thanks, Ann", "%20thanks", "</a>", "'s leader", "_", "__", "==", "。"} {
		wantLink(t, want.Encode()+after, want)
	}
}

// These values come from a release. Another version of Go may pack them with other endings.
func TestPostedLinksOpen(t *testing.T) {
	for fragment, scenario := range map[string]string{
		"s=Kk4tKkstKlYw5krLL1Iw1DMt5gIAAAD__wEAAP":      "servers 3\nfor 1.5s\n",
		"s=Kk4tKkstKlYw5krLL1Iw1DMt5gIAAAD__wEAAP_":     "servers 3\nfor 1.5s\n",
		`s=Kk4tKkstKlYw5krLL1Iw1DMt5gIAAAD\_\_wEAAP\_\`: "servers 3\nfor 1.5s\n",
		"s=Kk4tKkstKlYw5krLL1IwLOYCAAAA__8BAAD__w.":     "servers 3\nfor 1s\n",
	} {
		wantLink(t, fragment, Start{Scenario: scenario})
	}
}

func TestHandwrittenTextIsUnchanged(t *testing.T) {
	texts := []string{
		"at 1s put c1 x hi!", "at 1s put c1 x (hi!)", `at 1s put c1 x "a"`, `at 1s put c1 x a\_b\`, "at 1s put c1 x a__",
		"S1:1,2", "S1:", "S1:1,2.", "1,2,4", "C1:|-Wx1-|", "C1 |--------Put-x-Hello-World-1------->", "c1,0,4,put,x,1",
		"1700000000000000000000,1", "TheFirstFollowerOfCluster1:1,2", "without commit-only-entries-of-the-current-term",
		"# from " + site + Start{Scenario: scenario0}.Encode(),
	}
	random := rand.New(rand.NewPCG(5, 6))
	for range 1000 { // a label may begin like packed data
		label := []byte{capitals[random.IntN(len(capitals))]}
		for range random.IntN(12) {
			label = append(label, smallLetters[random.IntN(len(smallLetters))])
		}
		texts = append(texts, fmt.Sprintf("%s%d:1,2", label, random.IntN(9)))
	}
	for _, text := range texts {
		wantLink(t, "s="+text, Start{Scenario: text})
		wantLink(t, "at=1s&history="+text, Start{History: text, At: time.Second})
		wantLink(t, "s="+url.PathEscape(text)+"&amp;at=1s.", Start{Scenario: text, At: time.Second})
	}
}

func TestOnlyTheLastValueLosesItsPunctuation(t *testing.T) {
	wantLink(t, "select=a.&about=b.", Start{Select: "a.", About: "b"})
	wantLink(t, "open=what%3F", Start{Open: "what?"})
	wantLink(t, "lesson-3).", Start{Open: "lesson-3)."})
	wantLink(t, "open=lesson-3&present.", Start{Open: "lesson-3", Present: true})
	_, err := Parse("step=3.&open=lesson-3")
	expect.Contains(t, "the error for a full stop inside a link", fmt.Sprint(err), `"3."`)
}

func TestADamagedPackedValueIsNeverReadAsHandwritten(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 8))
	for _, steps := range []int{2, 5, 12, 100} {
		scenario := randomScenario(random, steps)
		packed := pack(scenario)
		for cut := 1; cut < len(packed)-2; cut += 1 + len(packed)/50 {
			head, tail := packed[:cut], packed[cut:]
			for _, value := range []string{
				head, head + ".", head + ").", head + "…", head + "%22", head + "…" + tail,
				head + " " + tail, head + "%20" + tail, head + "%0D%0A" + tail, head + "\n> " + tail,
			} {
				got, err := Parse("s=" + value)
				if err == nil && got.Scenario == scenario {
					continue
				}
				if !strings.Contains(fmt.Sprint(err), "damaged") {
					t.Fatalf("s=%q gives the scenario %.40q and the error %v, want \"damaged\" in the error", value, got.Scenario, err)
				}
			}
		}
	}
}

func TestAnErrorQuotesANumberThatIsOnlyPunctuation(t *testing.T) {
	for _, key := range []string{"at", "until", "event", "step"} {
		for _, value := range []string{"-", "?", "..."} {
			_, err := Parse(key + "=" + value)
			if err == nil || !strings.Contains(err.Error(), `"`+value+`"`) {
				t.Errorf("Parse(%q) returns the error %v, want one that quotes %q", key+"="+value, err, value)
			}
		}
	}
}
