package link

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

const scenario0 = "servers 5\nfor 30s\nat 1.5s partition s1 s2 | s3 s4 s5\nat 2s note 50% — ü\n"

func TestEncodeAndParseRoundTrip(t *testing.T) {
	for _, s := range []Start{{}, {At: 1500 * time.Millisecond}, {Scenario: scenario0}, {Scenario: scenario0, At: time.Minute}} {
		got, err := Parse("#" + s.Encode())
		if err != nil || got != s {
			t.Errorf("Parse(%q) = %+v, %v; want %+v", s.Encode(), got, err, s)
		}
	}
}

func TestParseAcceptsAPercentEncodedScenario(t *testing.T) {
	got, err := Parse("s=servers%203%0Aat%201s%20crash%20leader&at=1.5s&theme=dark")
	want := Start{Scenario: "servers 3\nat 1s crash leader", At: 1500 * time.Millisecond}
	expect.Equal(t, "Parse's error", err, nil)
	expect.Equal(t, "the parsed link", got, want)
}

func TestDamagedAddressesAreReported(t *testing.T) {
	whole := Start{Scenario: scenario0}.Encode()
	for _, fragment := range []string{whole[:len(whole)-8], "s=%zz", "at=soon", "at=-1s", "at=" + strings.Repeat("x", 1e6)} {
		if got, err := Parse(fragment); err == nil {
			t.Errorf("Parse(%.100q) = %+v, want an error", fragment, got)
		} else if n := len(err.Error()); n > 200 {
			t.Errorf("Parse(%.100q) gives an error of %d bytes, want at most 200: %.300v", fragment, n, err)
		}
	}
}

func TestParseLimitsTheTimeTo24Hours(t *testing.T) {
	if got, err := Parse("at=24h"); err != nil || got.At != MaxAt {
		t.Errorf("at=24h: got %v (error %v), want %v", got.At, err, MaxAt)
	}
	got, err := Parse("at=1000h")
	expect.Contains(t, "the error of Parse(at=1000h)", fmt.Sprint(err), "24h")
	expect.Equal(t, "the time from the refused at=1000h", got.At, 0)
}

func TestParseKeepsValidFieldsBesideAnInvalidOne(t *testing.T) {
	for fragment, want := range map[string]Start{
		"s=servers%203&at=abc": {Scenario: "servers 3"}, "s=%zz&at=1s": {At: time.Second}, "s=%zz&at=abc": {},
	} {
		got, err := Parse(fragment)
		if err == nil {
			t.Errorf("Parse(%q) succeeded, want an error for the invalid field", fragment)
		}
		expect.Equal(t, "the valid fields of "+fragment, got, want)
	}
}

func TestParseLimitsTheUnpackedSize(t *testing.T) {
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.BestCompression)
	if err != nil {
		t.Fatalf("creating the compressor: %v", err)
	}
	zeros := make([]byte, 1<<20)
	for range 17 {
		if _, err := w.Write(zeros); err != nil {
			t.Fatalf("compressing the zeros: %v", err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatalf("closing the compressor: %v", err)
	}
	_, err = Parse("s=" + base64.RawURLEncoding.EncodeToString(b.Bytes()))
	expect.Contains(t, "the error for 17 MiB of zeros", fmt.Sprint(err), "longer")
}

func FuzzParse(f *testing.F) {
	f.Add("s=servers%205&at=1s")
	f.Add(Start{Scenario: scenario0, At: time.Second}.Encode())
	f.Fuzz(func(t *testing.T, fragment string) {
		s, err := Parse(fragment)
		if err != nil {
			return
		}
		if again, err := Parse(s.Encode()); err != nil || again != s {
			t.Errorf("%+v became %+v, %v, want it unchanged by Encode and Parse", s, again, err)
		}
	})
}

// A link to a moment survives in both packings, needs no escapes in a shell, and shows any cut.
func TestMomentLinkRoundTripsAndDetectsTruncation(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for _, steps := range []int{0, 3, 100} {
		s := Start{
			Scenario: scenario0, At: 833333, Events: 12, Play: true, Digest: "0a1b2c3d", Until: time.Minute,
			View: "keys", Select: "cell/3/17", About: "entry:4:2", Name: `50% "off" & $more!`,
		}
		for range steps {
			s.Scenario += fmt.Sprintf("at %v event %d crash s1\n", time.Duration(rng.Int64N(60e9)), rng.IntN(20_000))
		}
		text := s.Encode()
		if got, err := Parse(text); err != nil || got != s {
			t.Fatalf("Parse(%q) = %+v, %v; want %+v", text, got, err, s)
		}
		expect.Equal(t, fmt.Sprintf("a link with %v steps uses the dense format (s=.)", steps), strings.Contains(text, "s=."), steps == 100)
		if rest := strings.Trim(text, alphabet+"=&.:/"); rest != "" {
			t.Errorf("the link contains %q, want only characters that are safe in a shell", rest)
		}
		linked := strings.TrimRight(text, "_") // Markdown drops the last underscores, so Parse restores them
		for n := len("digest=0"); n < len(linked); n++ {
			if _, err := Parse(text[:n]); err == nil || !strings.Contains(err.Error(), "cut off") {
				t.Fatalf("a link cut to %d of %d bytes gives the error %v, want \"cut off\" in it; the link: %q", n, len(text), err, text[:n])
			}
		}
	}
}

// Dense links depend on each byte of the dictionary.
func TestDenseFormatIsUnchanged(t *testing.T) {
	got, err := Parse("s=.1I0AA.w5Z6YGGBHApQ5UZcAA")
	expect.Equal(t, "error from parsing a stored dense link", err, nil)
	expect.Equal(t, "the stored dense link's scenario", got.Scenario, "servers 5\nclients 5\nat 1.755s event 312 crash s2\n")
	expect.Equal(t, "the CRC-32 of the dictionary, which published links depend on", crc32.ChecksumIEEE([]byte(dictionary)), 0x682a9b18)
}

func TestParseIgnoresFragmentsAddedByBrowsersAndOtherSites(t *testing.T) {
	for _, fragment := range []string{"#", "#top", "#Top", "#_=_", "#:~:text=leader", "#xtor=RSS-1"} {
		if got, err := Parse(fragment); got != (Start{}) || err != nil {
			t.Errorf("%s gives %+v and the error %v, want neither a run nor an error", fragment, got, err)
		}
	}
	if got, _ := Parse("#open=top"); got.Open != "top" {
		t.Errorf("#open=top opens %q, want top", got.Open)
	}
}
