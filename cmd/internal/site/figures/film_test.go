package figures

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func recordFilm(t *testing.T, f recorder, narrow bool) (data filmData, script []byte) {
	t.Helper()
	script, err := f.record(narrow)
	if err != nil {
		t.Fatalf("recording the film (narrow: %t): %v", narrow, err)
	}
	argument := bytes.TrimSuffix(bytes.TrimPrefix(script, []byte("raftariumFilm(")), []byte(");\n"))
	if err := json.Unmarshal(argument, &data); err != nil {
		t.Fatalf("decoding the film's script: %v", err)
	}
	return data, script
}

// markup returns the elements of a frame in a theme, as film.js makes them.
func markup(data filmData, frame frameData, colours []string) string {
	var elements []string
	for run := range slices.Chunk(frame.Runs, 2) {
		elements = append(elements, data.Elements[run[0]:run[0]+run[1]]...)
	}
	return regexp.MustCompile(`="#[0-9a-f]{6}"`).ReplaceAllStringFunc(strings.Join(elements, ""), func(attribute string) string {
		number, _ := strconv.ParseInt(attribute[3:9], 16, 32)
		return `="` + colours[number] + `"`
	})
}

func TestAFilmEndsWithThePictureOfItsFigure(t *testing.T) {
	lesson, _ := scenarios.Find("lesson-3")
	f := filmOf(t, lesson, article.Request{Step: 6, After: 5, Form: article.Poster})
	poster := f.poster()
	for narrow, image := range map[bool]article.Image{false: poster.Wide, true: poster.Narrow} {
		data, _ := recordFilm(t, f, narrow)
		last := data.Frames[len(data.Frames)-1]
		for svg, colours := range map[string][]string{image.Light: data.Light, image.Dark: data.Dark} {
			if got := markup(data, last, colours); !strings.HasSuffix(svg, ">"+got+"</svg>") {
				t.Errorf("the last frame (narrow: %t) is\n%s\nwant the same elements as the still picture\n%s", narrow, got, svg)
			}
		}
		const want = "S1 hears of term 2, so it steps down."
		expect.Equal(t, "the film's last caption", data.Captions[last.Caption], want)
		expect.Equal(t, "the figure's caption", poster.Line, want)
	}
}

func TestAFilmBeginsAtThePreviousFigureOrAtItsFork(t *testing.T) {
	lesson, _ := scenarios.Find("lesson-6")
	for name, c := range map[string]struct {
		request article.Request
		want    time.Duration
	}{
		"the first figure":           {article.Request{Step: 1}, 0},
		"after another figure":       {article.Request{Step: 2, After: 1}, 150 * time.Millisecond},
		"in another future":          {article.Request{Step: 8, After: 5}, 440 * time.Millisecond},
		"before the previous figure": {article.Request{Step: 1, After: 2}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			c.request.Form = article.Poster
			got := filmOf(t, lesson, c.request).shots[0].at
			if early := netsim.Time(c.want).Sub(got); early < 0 || early > 5*time.Millisecond { // a fork is at the last shared event
				t.Errorf("the film begins at %v, want %v or up to 5ms earlier", got, c.want)
			}
		})
	}
}

func TestAFigureBeforeWhichNothingHappensHasNoFilm(t *testing.T) {
	lesson, _ := scenarios.Find("lesson-4")
	for step, want := range map[int]bool{1: false, 2: true} {
		if got := filmOf(t, lesson, article.Request{Step: step, Form: article.Poster}).poster().HasFilm; got != want {
			t.Errorf("lesson-4, stop %d has a film: got %t, want %t (the first events come after stop 1)", step, got, want)
		}
	}
}

func TestTheFilmOfALongOrLargeRunKeepsItsLimits(t *testing.T) {
	for name, settings := range map[string]string{
		"idle for 10s":         "servers 3\nworkload none\nat 10s note idle",
		"1us latency":          "servers 3\nworkload none\nlatency 1us\nat 1s note fast links",
		"9 servers under load": "servers 9\nclients 10\nlatency 5ms..20ms\nat 1s note under load",
	} {
		t.Run(name, func(t *testing.T) {
			lesson := scenarios.New("large", fmt.Sprintf("for 20s\n%s\n", settings))
			f := filmOf(t, lesson, article.Request{Step: 1, Form: article.Poster})
			data, script := recordFilm(t, f, false)
			var length time.Duration
			for _, frame := range data.Frames {
				length += time.Duration(frame.Milliseconds) * time.Millisecond
			}
			if n := len(data.Frames); n < 2 || n > maxFrames {
				t.Errorf("the film has %v frames, want 2 to %v", n, maxFrames)
			}
			if length > maxLength {
				t.Errorf("the film lasts %v, want at most %v", length, maxLength)
			}
			if !compressesTo(script, maxFilmSize) {
				t.Errorf("the film has %v bytes, want at most %v after compression", len(script), maxFilmSize)
			}
		})
	}
}

func TestEachCaptionStaysUntilItIsRead(t *testing.T) {
	lesson, _ := scenarios.Find("lesson-6")
	f := filmOf(t, lesson, article.Request{Step: 5, After: 3, Form: article.Poster})
	shown := map[string]time.Duration{}
	for _, s := range f.shots {
		shown[s.caption] += s.length
	}
	for caption, want := range map[string]time.Duration{
		"S1 crashes.": 500 * time.Millisecond,
		"S5 wins term 5 once it has 3 of 5 votes.": 1200 * time.Millisecond,
	} {
		if got := shown[caption]; got < want {
			t.Errorf("the caption %q shows for %v, want at least %v; all captions: %v", caption, got, want, shown)
		}
	}
}

func TestACaseNumbersItsStepsAndShowsTheEvidenceButNoCaptionBeforeItsQuestions(t *testing.T) {
	file := cases.Find("case-9")
	sc, err := script.Parse(strings.NewReader(file.Text), file.File())
	if err != nil {
		t.Fatalf("parsing %s: %v", file.Name, err)
	}
	poster := func(step int) article.Request {
		return article.Request{Form: article.Poster, After: step - 1, Step: step}
	}
	const twoVotes, forbiddenStep, repairedRun = 3, 6, 13
	drawn, err := Article(t.Context(), builtin.Code(), sc, []article.Request{poster(twoVotes), poster(forbiddenStep), poster(repairedRun)})
	if err != nil {
		t.Fatalf("drawing %s: %v", file.Name, err)
	}

	expect.Equal(t, "the first stop's heading", drawn.Stops[0].CaseHeading, cases.ReportHeading)
	expect.Equal(t, "the heading of the stop with two votes", drawn.Stops[twoVotes-1].CaseHeading, "Step 1 of 5")
	for _, label := range []string{">term 2: yes<", ">term 3: yes<"} {
		expect.Equal(t, "the wide figure of step 1 has "+label, strings.Contains(drawn.Figures[0].Wide.Light, label), true)
		expect.Equal(t, "the narrow figure of step 1 has "+label, strings.Contains(drawn.Figures[0].Narrow.Light, label), true)
	}
	expect.Equal(t, "the forbidden step's caption", drawn.Figures[1].Line, "")
	expect.Equal(t, "the repaired run has a caption", drawn.Figures[2].Line != "", true)
}
