package grade

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/plaintext"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/savedtext"
)

func TestSeedsAreReadFromAFile(t *testing.T) {
	for kind, c := range map[string]struct {
		text, want string
		seeds      []uint64
	}{
		"BOM, comments and the largest seed": {"\ufeff7\r\n# eight\n\n 9 # nine\n18446744073709551615", "", []uint64{7, 9, 1<<64 - 1}},
		"zero":                               {"1\n0\n", `:2: found "0", but each line must be a number from 1 to 18446744073709551615`, nil},
		"negative":                           {"-1", `:1: found "-1", but`, nil},
		"overflow":                           {"18446744073709551616", `:1: found "18446744073709551616", but`, nil},
		"two on a line":                      {"1 2", `:1: found "1 2", but`, nil},
		"overlong line":                      {strings.Repeat("1", 100_000), "has a line of more than 65536 bytes", nil},
		"only a comment":                     {"# none\n", "has no seeds", nil},
	} {
		t.Run(kind, func(t *testing.T) {
			name := filepath.Join(t.TempDir(), "seeds.txt")
			if err := os.WriteFile(name, []byte(c.text), 0o666); err != nil {
				t.Fatalf("writing the seeds: %v", err)
			}
			seeds, err := readSeeds(name)
			what := fmt.Sprintf("reading %.40q", c.text)
			expect.DeepEqual(t, what+": seeds", seeds, c.seeds)
			if c.want == "" {
				expect.Equal(t, what+": error", err, nil)
			} else {
				expect.Contains(t, what+": error", fmt.Sprint(err), c.want)
			}
		})
	}
}

func TestSeedsAreDecodedLikeOtherText(t *testing.T) {
	read := func(file string) ([]uint64, error) {
		name := filepath.Join(t.TempDir(), "seeds.txt")
		if err := os.WriteFile(name, []byte(file), 0o666); err != nil {
			t.Fatalf("writing the seeds: %v", err)
		}
		return readSeeds(name)
	}
	for form, file := range savedtext.Readable("7 # café\n8\n9\n") {
		seeds, err := read(file)
		expect.Equal(t, form+": error", err, nil)
		expect.DeepEqual(t, form+": seeds", seeds, []uint64{7, 8, 9})
	}
	for form, file := range savedtext.Ambiguous("7\né\n") {
		_, err := read(file)
		expect.Contains(t, form+": error", fmt.Sprint(err), plaintext.ErrEncoding.Error())
	}
}
