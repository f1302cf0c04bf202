package gradebook

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// isNamed reports whether a name from a download is that of the student, and nothing else.
func (s *Student) isNamed(name string) bool {
	key := studentKey(name)
	return key != "" && (slices.Contains(keysInEachOrder(s.Name), key) || key == studentKey(s.anonymousName))
}

// keysInEachOrder returns the keys of a name whose first or last name may come first. A site chooses that order
// separately for its tables and its files. The name does not show where its parts meet, so each word may begin
// it: "Kim van Dam" also has the keys of "van Dam, Kim" and "Dam, Kim van".
func keysInEachOrder(name string) (keys []string) {
	words := strings.FieldsFunc(name, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
	for i := range words {
		keys = append(keys, studentKey(strings.Join(slices.Concat(words[i:], words[:i]), " ")))
	}
	return keys
}

// userNames matches a user name of Moodle, or a student's number such as S123, in the name of a file, where
// an underscore has become a blank. User names have no capitals, so the Mary of "Mary Ann Lee" is none.
var userNames = regexp.MustCompile(`^(([-a-z\d.@+]+|[A-Z]*\d[A-Z\d]*) )+$`)

// isNamedAfterPrefix reports whether a name from Moodle's download is that of the student after a prefix.
// Some sites put the user name first, as in "s123 Ann Lee". Older versions give each member of a group a
// copy of its submission, and put the group first, as in "Blue-Ann Lee".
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

// isIn reports whether the student's row has the group with a name from the download.
func (s *Student) isIn(group string) bool {
	key := groupKey(group)
	return key != "" && groupKey(s.group) == key
}

// mayBeIn is like isIn, and also accepts a cell that a spreadsheet may have changed.
func (s *Student) mayBeIn(group string) bool {
	return s.isIn(group) || (s.group != "" && spreadsheetCouldMake(s.group, group))
}

// studentKey returns the letters and digits of a name, in lower case and without accents. Both platforms
// drop punctuation from the names of files, and Canvas also drops blanks.
func studentKey(name string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.In(r, unicode.L, unicode.N) {
			return -1
		}
		return unicode.ToLower(unicode.ToUpper(r)) // Greek has two small sigmas
	}, norm.NFKD.String(name))
}

// moodleFileName makes the changes with which Moodle turns a group's name into that of a file. Moodle
// escapes the name as HTML first, so that "amp;" remains of an ampersand.
var moodleFileName = strings.NewReplacer(
	"_", " ", "amp;", "",
	"&", "", "<", "", ">", "", `"`, "", "`", "", "|", "", "'", "", ":", "", `\`, "", "/", "",
)

// groupKey keeps more of a name than [studentKey], so that "Team 1.1" and "Team 11" differ.
func groupKey(name string) string {
	return strings.Join(strings.Fields(moodleFileName.Replace(norm.NFC.String(name))), " ")
}
