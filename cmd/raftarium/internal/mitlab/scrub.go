package mitlab

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
)

// scrubber removes private details from the texts of a recording, because students share these files. With
// the tree /home/ann/lab, "/home/ann/lab/raft/raft.go" becomes "raft/raft.go", "/home/ann/notes.txt" becomes
// "<path>", and "ann" becomes "<user>". It also removes the codes that colour a terminal.
type scrubber struct {
	colors   *regexp.Regexp
	root     *regexp.Regexp // the folder of the student's tree, with the separator after it
	path     *regexp.Regexp // any other absolute path; its first group is the character before that path
	accounts []*regexp.Regexp
}

// scrubberFor returns the scrubber for a tree, and for the account of the user.
func scrubberFor(t *build.Tree) scrubber {
	home, _ := os.UserHomeDir() // without one, there is none to remove
	return newScrubber(t.Root, home, filepath.Base(home), os.Getenv("USER"), os.Getenv("USERNAME"))
}

// newScrubber returns a scrubber that ignores the case of names, as Windows and macOS do.
func newScrubber(root, home string, accounts ...string) scrubber {
	s := scrubber{
		colors: regexp.MustCompile(`\x1b\[[0-9;]*[a-zA-Z]`),
		root:   regexp.MustCompile(exactPath(root) + separator),
		path:   regexp.MustCompile(absolutePath(root, home)),
	}
	s.path.Longest()

	for _, name := range union(nil, accounts) {
		if len(name) > 1 {
			wholeWord := `(?i)(^|[^\pL\d])` + literal(name) + `($|[^\pL\d])`
			s.accounts = append(s.accounts, regexp.MustCompile(wholeWord))
		}
	}
	return s
}

// separator is the pattern between two folders of a path. It may repeat, because %q doubles a backslash.
const separator = `[\\/]+`

// literal returns the pattern that matches only a text.
func literal(text string) string { return regexp.QuoteMeta(strings.ToValidUTF8(text, "\uFFFD")) }

// folderPatterns returns the pattern for each folder of a path. The first is empty if the path begins with a separator.
func folderPatterns(path string) []string {
	withSlashes := strings.ReplaceAll(path, `\`, "/")
	return regexp.MustCompile(`/+`).Split(literal(withSlashes), -1)
}

// exactPath returns the pattern for one path, with either kind of separator.
func exactPath(path string) string {
	return `(?i:` + strings.Join(folderPatterns(path), separator) + `)`
}

// absolutePath returns the pattern for an absolute path in a text. A space, a quote or a bracket ends a path,
// unless it is in the name of a folder of root or home, as in C:\Users\Ann Lee\notes.txt.
func absolutePath(root, home string) string {
	knownFolders := folderPatterns(strings.Trim(root+"/"+home, `\/`))
	knownFolder := separator + `(?i:` + strings.Join(knownFolders, "|") + `)`

	const before = `(^|[\s"'\x60=:;,<>|@(\[{])` // so that "and/or" is no path
	beginnings := []string{
		`(?:[A-Za-z]:)?` + knownFolder,
		`[A-Za-z]:[\\/]`, // a drive
		`\\\\`,           // a share of Windows
		`/+[\pL_.]`,
	}
	start := before + `(?:` + strings.Join(beginnings, "|") + `)`
	if len(home) > 1 { // the home folder counts wherever it stands
		start += "|" + exactPath(home)
	}

	rest := `(?:` + knownFolder + `|[^\s"')\]}])*`
	return `(?:` + start + `)` + rest
}

func (s scrubber) withoutPaths(text string) string {
	text = strings.ReplaceAll(s.colors.ReplaceAllString(text, ""), "\t", " ")
	if strings.ContainsAny(text, `\/`) {
		text = s.path.ReplaceAllString(s.root.ReplaceAllString(text, ""), "$1<path>")
	}
	return script.Visible(text)
}

func (s scrubber) text(text string) string {
	// A zero byte marks a name, because an account may be called "user". Visible leaves no others.
	text = s.withoutPaths(text)
	for _, account := range s.accounts {
		for account.MatchString(text) { // two matches can share a separator
			text = account.ReplaceAllString(text, "$1\x00$2")
		}
	}
	return strings.ReplaceAll(text, "\x00", "<user>")
}

// finding leaves the account name in the evidence alone: it may also be the name of a package.
func (s scrubber) finding(f *tape.Finding) *tape.Finding {
	c := *f
	c.Text, c.Lines = s.text(f.Text), nil
	for _, line := range f.Lines {
		if line != "" {
			c.Lines = append(c.Lines, s.withoutPaths(line))
		}
	}
	return &c
}

// valuesKept limits the bytes of whole values in a recording. A test of Append makes ever longer values, and each Get
// returns one of them.
const valuesKept = 8 << 20

// operationScrubber prepares the events of clients for a recording, in their order.
type operationScrubber struct {
	clean          scrubber
	results        map[string]string // the cache of scrub, because most tries repeat their texts
	room           int               // the bytes that are left of valuesKept
	hasChangedData bool              // a key or a value differs from that in the run
}

func newOperationScrubber(clean scrubber) *operationScrubber {
	return &operationScrubber{clean: clean, results: map[string]string{}, room: valuesKept}
}

// event returns the recording's copy of an event that has an operation.
func (s *operationScrubber) event(e tape.Event) tape.Event {
	op := *e.Op
	op.Key = s.scrub(op.Key)
	op.Value = s.scrub(s.shorten(op.Value))
	if op != *e.Op {
		s.hasChangedData = true
	}
	e.Op = &op

	if e.Kind != tape.Propose { // the visualizer finds the entry of a Propose by this text
		e.Text = s.scrub(strings.ReplaceAll(e.Text, job.FieldSeparator, ", "))
	}
	return e
}

// shorten returns a whole value as long as there is room. After that it returns only the end, which has the last
// appended parts.
func (s *operationScrubber) shorten(value string) string {
	const endLength = 64
	s.room -= len(value)
	if s.room >= 0 || len(value) <= endLength {
		return value
	}
	return "…" + value[len(value)-endLength:]
}

func (s *operationScrubber) scrub(text string) string {
	result, known := s.results[text]
	if !known {
		result = s.clean.text(text)
		s.results[text] = result
	}
	return result
}
