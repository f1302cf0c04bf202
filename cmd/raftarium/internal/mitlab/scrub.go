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

// scrubber removes private details from recordings, which students share. For a tree at /home/ann/lab,
// "/home/ann/lab/raft/raft.go" becomes "raft/raft.go", "/home/ann/notes.txt" becomes "<path>", and "ann" becomes
// "<user>". It also strips ANSI colour codes.
type scrubber struct {
	colors   *regexp.Regexp
	root     *regexp.Regexp // the tree's root, with a trailing separator
	path     *regexp.Regexp // any other absolute path; group 1 is the preceding character
	accounts []*regexp.Regexp
}

// scrubberFor returns a scrubber for t and the current user.
func scrubberFor(t *build.Tree) scrubber {
	home, _ := os.UserHomeDir() // no home folder means nothing to remove
	return newScrubber(t.Root, home, filepath.Base(home), os.Getenv("USER"), os.Getenv("USERNAME"))
}

// newScrubber returns a scrubber that is case-insensitive, like Windows and macOS.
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

// separator matches a path separator. It may repeat, because %q doubles backslashes.
const separator = `[\\/]+`

// literal returns a pattern that matches text literally.
func literal(text string) string { return regexp.QuoteMeta(strings.ToValidUTF8(text, "\uFFFD")) }

// folderPatterns returns a pattern for each component of path. The first is empty if path starts with a separator.
func folderPatterns(path string) []string {
	withSlashes := strings.ReplaceAll(path, `\`, "/")
	return regexp.MustCompile(`/+`).Split(literal(withSlashes), -1)
}

// exactPath returns a pattern that matches path with either kind of separator.
func exactPath(path string) string {
	return `(?i:` + strings.Join(folderPatterns(path), separator) + `)`
}

// absolutePath returns a pattern that finds absolute paths in text. A space, quote or bracket ends a path, unless it's
// within a component of root or home, as in C:\Users\Ann Lee\notes.txt.
func absolutePath(root, home string) string {
	knownFolders := folderPatterns(strings.Trim(root+"/"+home, `\/`))
	knownFolder := separator + `(?i:` + strings.Join(knownFolders, "|") + `)`

	const before = `(^|[\s"'\x60=:;,<>|@(\[{])` // so that "and/or" isn't a path
	beginnings := []string{
		`(?:[A-Za-z]:)?` + knownFolder,
		`[A-Za-z]:[\\/]`, // a drive
		`\\\\`,           // a Windows share
		`/+[\pL_.]`,
	}
	start := before + `(?:` + strings.Join(beginnings, "|") + `)`
	if len(home) > 1 { // match the home folder whatever precedes it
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
	// Use NUL as a placeholder, because an account may be called "user". script.Visible leaves no other NULs.
	text = s.withoutPaths(text)
	for _, account := range s.accounts {
		for account.MatchString(text) { // two matches can share a separator
			text = account.ReplaceAllString(text, "$1\x00$2")
		}
	}
	return strings.ReplaceAll(text, "\x00", "<user>")
}

// finding returns a scrubbed copy of f. The evidence keeps the account name, which may also be a package name.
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

// valueBudget limits the total bytes of untruncated values in a recording. Appends make a value ever longer, and each
// Get returns all of it.
const valueBudget = 8 << 20

// operationScrubber prepares client events for a recording. It must see them in order.
type operationScrubber struct {
	clean          scrubber
	cache          map[string]string // scrub's results, since most attempts repeat the same text
	bytesLeft      int               // what remains of valueBudget
	hasChangedData bool              // a key or value was altered
}

func newOperationScrubber(clean scrubber) *operationScrubber {
	return &operationScrubber{clean: clean, cache: map[string]string{}, bytesLeft: valueBudget}
}

// event returns a scrubbed copy of e, which must have an operation.
func (s *operationScrubber) event(e tape.Event) tape.Event {
	op := *e.Op
	op.Key = s.scrub(op.Key)
	op.Value = s.scrub(s.truncate(op.Value))
	if op != *e.Op {
		s.hasChangedData = true
	}
	e.Op = &op

	if e.Kind != tape.Propose { // the visualizer uses a Propose's text to find its entry
		e.Text = s.scrub(strings.ReplaceAll(e.Text, job.FieldSeparator, ", "))
	}
	return e
}

// truncate returns value intact while the budget lasts. After that it keeps only the tail, which holds the latest
// Appends.
func (s *operationScrubber) truncate(value string) string {
	const endLength = 64
	s.bytesLeft -= len(value)
	if s.bytesLeft >= 0 || len(value) <= endLength {
		return value
	}
	return "…" + value[len(value)-endLength:]
}

func (s *operationScrubber) scrub(text string) string {
	result, known := s.cache[text]
	if !known {
		result = s.clean.text(text)
		s.cache[text] = result
	}
	return result
}
