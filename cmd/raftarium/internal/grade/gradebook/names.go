package gradebook

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// isNamed reports whether a name from a download is the student's, with nothing added.
func (s *Student) isNamed(name string) bool {
	key := studentKey(name)
	return key != "" && (slices.Contains(keysInEachOrder(s.Name), key) || key == studentKey(s.anonymousName))
}

// keysInEachOrder returns a key for each rotation of name's words. A site can order first and last names differently in
// its tables and files, and we can't tell where the surname starts. "Kim van Dam" thus also matches "van Dam, Kim" and
// "Dam, Kim van".
func keysInEachOrder(name string) (keys []string) {
	words := strings.FieldsFunc(name, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	for i := range words {
		keys = append(keys, studentKey(strings.Join(slices.Concat(words[i:], words[:i]), " ")))
	}
	return keys
}

// userNames matches Moodle usernames and student numbers such as S123, as they appear in file names, with spaces for
// underscores. Usernames are lower case, so the Mary in "Mary Ann Lee" doesn't match.
var userNames = regexp.MustCompile(`^(([-a-z\d.@+]+|[A-Z]*\d[A-Z\d]*) )+$`)

// isNamedAfterPrefix reports whether name is the student's name with a Moodle prefix. Some sites prepend the username,
// as in "s123 Ann Lee". Older versions give each group member a copy of the submission and prepend the group, as in
// "Blue-Ann Lee".
func (s *Student) isNamedAfterPrefix(name string) bool {
	for i, r := range name {
		switch {
		case r == ' ' && userNames.MatchString(name[:i+1]) && s.isNamed(name[i+1:]):
			return true
		case r == '-' && s.mayBeIn(name[:i]) && s.isNamed(name[i+1:]):
			return true
		}
	}
	return false
}

// isIn reports whether the student belongs to group, as named in the download.
func (s *Student) isIn(group string) bool {
	key := groupKey(group)
	return key != "" && groupKey(s.group) == key
}

// mayBeIn is like isIn, but also accepts a cell that a spreadsheet may have changed.
func (s *Student) mayBeIn(group string) bool {
	return s.isIn(group) || (s.group != "" && mayBeAutoConverted(s.group, group))
}

// studentKey reduces a name to unaccented lower-case letters and digits. Both platforms strip punctuation from file
// names, and Canvas also strips spaces.
func studentKey(name string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.In(r, unicode.L, unicode.N) {
			return -1
		}
		return unicode.ToLower(unicode.ToUpper(r)) // Greek has two lower-case sigmas
	}, norm.NFKD.String(name))
}

// moodleFileName mimics how Moodle turns a group name into a file name. Moodle HTML-escapes the name first, so an
// ampersand leaves "amp;" behind.
var moodleFileName = strings.NewReplacer(
	"_", " ", "amp;", "",
	"&", "", "<", "", ">", "", `"`, "", "`", "", "|", "", "'", "", ":", "", `\`, "", "/", "",
)

// groupKey keeps more of a name than [studentKey], so that "Team 1.1" and "Team 11" differ.
func groupKey(name string) string {
	return strings.Join(strings.Fields(moodleFileName.Replace(norm.NFC.String(name))), " ")
}
