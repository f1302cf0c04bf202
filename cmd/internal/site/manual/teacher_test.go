package manual

import (
	"fmt"
	"html"
	"io/fs"
	"math/rand/v2"
	"path"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"raftarium"
	"raftarium/internal/testutil/expect"
)

const (
	editedFolder = "tests/exercises/01-election/"
	editedReadme = editedFolder + "README.md"
)

// editedSource is our source with some files added or replaced.
type editedSource map[string]string

func (s editedSource) Open(name string) (fs.File, error) {
	if text, edited := s[name]; edited {
		return fstest.MapFS{name: {Data: []byte(text)}}.Open(name)
	}
	return raftarium.Source.Open(name)
}

// convertEdited returns the edited exercise's page, the files that it needs, and the warnings.
func convertEdited(t *testing.T, source editedSource) (p *page, files map[string][]byte, notes string) {
	t.Helper()
	var written strings.Builder
	b := builder{Options: Options{Notes: &written}, source: source, files: map[string][]byte{}}
	p, err := b.convert(editedReadme, nil)
	if err != nil {
		t.Fatalf("converting %q: %v", source[editedReadme], err)
	}
	return p, b.files, written.String()
}

// imageAddress captures the file name in an img element.
var imageAddress = regexp.MustCompile(`<img[^>]* src="([^"?]*)`)

// The rule: however an image is named and written, the page shows the file that GitHub would show.
func TestATeachersImagesShowTheirOwnFiles(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	pick := func(list ...string) string { return list[random.IntN(len(list))] }
	for range 200 {
		source := editedSource{editedReadme: "# Title\n"}
		var want []string
		for range 1 + random.IntN(4) {
			name := pick("", "a/", "b/") + pick("pic", "Pic", "my pic", "my-pic", "a&b", "_x", "图") +
				pick(".png", ".PNG", ".jpg", ".jpeg", ".gif", ".webp", ".svg")
			address := pick("", "./", "../01-election/", "/"+editedFolder) + strings.ReplaceAll(name, " ", "%20") + pick("", "?raw=true")
			address = strings.ReplaceAll(address, "&", pick("&amp;", "%26"))
			form := pick("![alt](%s)", "Text ![alt](<%s> 'title') text", "[![alt](%s)](https://example.org)",
				`<img width=300 src="%s">`, `Text <IMG alt="a > b" SRC='%s'/> text`, `<p align="center"><img src="%s"></p>`)
			source[editedFolder+name] = "contents of " + name
			source[editedReadme] += "\n" + fmt.Sprintf(form, address) + "\n"
			want = append(want, "contents of "+name)
		}

		p, files, notes := convertEdited(t, source)

		var got []string
		for _, match := range imageAddress.FindAllStringSubmatch(strings.ReplaceAll(string(p.Body), `"a > b"`, ""), -1) {
			got = append(got, string(files[html.UnescapeString(match[1])]))
		}
		what := fmt.Sprintf(" of %q", source[editedReadme])
		if !expect.DeepEqual(t, "the images"+what, got, want) || !expect.Equal(t, "the warnings"+what, notes, "") {
			return
		}
	}
}

func TestAnImageThatCannotBeShownGetsAWarning(t *testing.T) {
	for image, want := range map[string]string{
		"![alt](missing.png)":                     `"missing.png", because the file is missing`,
		"![alt](missing.svg)":                     `"missing.svg", because the file is missing`,
		"![alt](../../../../outside.png)":         "because the file is missing",
		"![alt](https://example.org/a.png)":       `"https://example.org/a.png", because it's on another site`,
		"![alt](//example.org/a.png)":             "because it's on another site",
		"![alt](main.go)":                         `"main.go", because its type isn't one of .png`,
		`<img src="https://example.org/a.png">`:   "because it's on another site",
		`Text <img src=missing.png alt="x"> text`: `"missing.png", because the file is missing`,
	} {
		p, _, notes := convertEdited(t, editedSource{editedReadme: "# Title\n\n" + image + "\n"})

		expect.Contains(t, "the warning for "+image, notes, editedReadme, want)
		if body := string(p.Body); strings.Contains(body, "<img") {
			t.Errorf("%s becomes %s, want no image", image, body)
		}
	}
}

func TestAPageMayBeginWithAnything(t *testing.T) {
	for text, want := range map[string]string{
		"\ufeff# Title\n": "Title",
		"<!-- <img src=\"old.png\"> -->\n# Title\n": "Title",
		"Due on Friday.\n\n# Title\n":               "Title",
		"| a |\n|---|\n| b |\n\n# Title\n":          "Title",
		"---\nauthor: me\n---\n# Title\n":           "Title",
		"## Title\n":                                "Title",
		"<h1>Title</h1>\n\n## Steps\n":              "01-election",
		"Only text.\n":                              "01-election",
		"":                                          "01-election",
	} {
		p, _, notes := convertEdited(t, editedSource{editedReadme: text})

		expect.Equal(t, fmt.Sprintf("the title of %q", text), p.Title, want)
		expect.Equal(t, fmt.Sprintf("the warnings for %q", text), notes, "")
	}
}

func TestHeadingsGetGitHubsTextAndAnchor(t *testing.T) {
	for heading, want := range map[string][2]string{
		`Q&amp;A`:                 {"Q&A", "qa"},
		`Caf&eacute; &#35;1`:      {"Café #1", "café-1"},
		`1\. next\_index \&amp;`:  {"1. next_index &amp;", "1-next_index-amp"},
		"`a\\_b &amp;`":           {`a\_b &amp;`, "a_b-amp"},
		"~~Old~~ new":             {"Old new", "old-new"},
		"See https://example.org": {"See https://example.org", "see-httpsexampleorg"},
		"चुनाव":                   {"चुनाव", "चुनाव"},
	} {
		p, _, _ := convertEdited(t, editedSource{editedReadme: "# Title\n\n## " + heading + "\n"})

		got := p.Sections[1]
		expect.Equal(t, fmt.Sprintf("the text and anchor of %q", heading), [2]string{got.Title, got.Anchor}, want)
	}
}

func TestGitHubsExtensionsAreRendered(t *testing.T) {
	const text = "# Title\n\nDue ~~Monday~~ Friday. Ask at https://example.org/forum.\n\n- [x] done\n"
	p, _, _ := convertEdited(t, editedSource{editedReadme: text})

	expect.Contains(t, "the page", string(p.Body), "<del>Monday</del>", `<a href="https://example.org/forum">`, `type="checkbox"`)
	expect.Contains(t, "the text for the search", strings.Join(p.Sections[0].Lines, "\n"), "Ask at https://example.org/forum.")
}

func TestEditedExercisesStopNeitherTheManualNorTheSearch(t *testing.T) {
	source := editedSource{
		exercisesReadme: "# Our course\n",
		editedReadme:    "\ufeff<!-- ours -->\n# Title\n\n![](missing.jpg)\n\n## Steps\n\n> ### 1. Quoted\n> text\n",
	}
	var notes strings.Builder

	if _, err := Files(source, Options{Notes: &notes}); err != nil {
		t.Errorf("building the manual: %v", err)
	}
	if _, err := Sections(source); err != nil {
		t.Errorf("listing the sections for the search: %v", err)
	}

	expect.Contains(t, "the warnings", notes.String(), exercisesReadme, editedReadme)
}

func TestOurManualHasNoWarningsAndNoAnimation(t *testing.T) {
	var notes strings.Builder
	files, err := Files(editedSource{"docs/pictures/first-minute.gif": "GIF89a"}, Options{Notes: &notes}) // as in a checkout
	if err != nil {
		t.Fatalf("building the manual: %v", err)
	}

	expect.Equal(t, "the warnings", notes.String(), "")
	for name := range files {
		if path.Ext(name) == ".gif" {
			t.Errorf("the manual contains %s, want no animation, because of its size", name)
		}
	}
}
