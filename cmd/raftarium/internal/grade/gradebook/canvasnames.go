package gradebook

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// canvasNumbers matches the numbers of a user and of an upload, which follow the user's name in
// leeann_LATE_101_2002_work.zip.
var canvasNumbers = regexp.MustCompile(`^_(\d+)_(\d+)_`)

var lateMark = regexp.MustCompile(`(?s)^(.+)_(?:LATE|late)$`)

// reading is one way to divide the name of a file from Canvas. The name team_2_101_2001_node.go has two:
// the upload 101 of the user 2, and the upload 2001 of the user 101.
type reading struct {
	Owner
	position int // among the readings of the name, from 0
}

// uploadKey is the same for two readings that claim to be one upload.
type uploadKey struct {
	position     int
	user, upload string
}

func (r reading) key() uploadKey { return uploadKey{r.position, r.ID, r.upload} }

func readingsOf(name string) (readings []reading) {
	for i := 1; i < len(name); i++ {
		m := canvasNumbers.FindStringSubmatch(name[i:])
		if m == nil {
			continue
		}

		o := Owner{Platform: Canvas, Name: name[:i], ID: m[1], upload: m[2]}
		o.Prefix = name[:i] + "_" + o.ID
		o.File = name[i+len(m[0]):]
		if late := lateMark.FindStringSubmatch(o.Name); late != nil {
			o.Name = late[1]
			o.IsLate = true
		}
		readings = append(readings, reading{Owner: o, position: len(readings)})
	}
	return readings
}

// canvasFolder has the evidence for the choice among the readings of a name.
type canvasFolder struct {
	book     *Book                  // nil without a gradebook of Canvas
	uploads  map[uploadKey][]string // the names that have each reading
	prefixes map[string]bool        // of the owners whose names have only one reading
}

// CanvasOwners returns the owners of the files in one folder, by their names. It leaves out a name that
// is not like those of Canvas. b decides between several readings of a name, and may be nil.
func CanvasOwners(names []string, b *Book) map[string]Owner {
	folder := canvasFolder{uploads: map[uploadKey][]string{}, prefixes: map[string]bool{}}
	if b != nil && b.Platform == Canvas {
		folder.book = b
	}
	for _, name := range names {
		for _, r := range readingsOf(name) {
			folder.uploads[r.key()] = append(folder.uploads[r.key()], name)
		}
	}
	for _, name := range names {
		if readings := readingsOf(name); len(readings) == 1 && folder.rival(name, readings[0]) == "" {
			folder.prefixes[readings[0].Prefix] = true
		}
	}

	owners := map[string]Owner{}
	for _, name := range names {
		if readings := readingsOf(name); len(readings) > 0 {
			owners[name] = folder.choose(name, readings)
		}
	}
	return owners
}

// rival returns another file with the numbers of a reading, or "". Canvas gives each upload its own number,
// so a rival disproves the reading.
func (f *canvasFolder) rival(name string, r reading) string {
	for _, other := range f.uploads[r.key()] {
		if other != name && !isConverted(name, other) {
			return other
		}
	}
	return ""
}

// isConverted reports whether two names may be two forms of one upload, such as work.rar and the folder
// work into which the teacher has unpacked it.
func isConverted(a, b string) bool {
	stemA, _, _ := strings.Cut(a, ".")
	stemB, _, _ := strings.Cut(b, ".")
	return stemA == stemB && path.Ext(a) != path.Ext(b)
}

// choose returns the owner of a name that has some readings.
func (f *canvasFolder) choose(name string, readings []reading) Owner {
	possible := filter(readings, func(r reading) bool { return f.rival(name, r) == "" })
	if len(possible) == 0 {
		return Owner{Doubt: fmt.Sprintf("its name shows no student, because %q has the same numbers", f.rival(name, readings[0]))}
	}
	if len(readings) == 1 {
		return f.ownerOf(readings[0])
	}
	if known := filter(possible, f.hasKnownOwner); len(known) == 1 {
		return f.ownerOf(known[0])
	}

	// The gradebook lacks the names of groups, so only the numbers can decide. Canvas removes a number between
	// two underscores from a name, so a group's name can add only the one number at its end.
	first := readings[0]
	mayBeOfGroup := func(r reading) bool { return r.position == 0 || (r.position == 1 && r.Name == first.Prefix) }
	listed := filter(filter(possible, mayBeOfGroup), f.hasListedUser)
	if len(listed) == 1 {
		return f.ownerOf(listed[0])
	}

	if len(listed) == 0 && possible[0].position == 0 && !mayNumberAGroup(first.ID) {
		first.IsGuess = true
		return first.Owner
	}
	o := undecided(name, readings, possible)
	o.isListed = len(listed) > 0
	return o
}

// mayNumberAGroup reports whether a number is below 100, like the 2 of the group Team_2. A higher one is most
// likely that of a user.
func mayNumberAGroup(digits string) bool { return len(strings.TrimLeft(digits, "0")) <= 2 }

// ownerOf returns the owner for the chosen reading of a name.
func (f *canvasFolder) ownerOf(r reading) Owner {
	o := r.Owner
	if f.hasListedUser(r) {
		hasName := func(s *Student) bool { return s.isNamed(o.Name) }
		o.IsGroup = !slices.ContainsFunc(f.book.studentsWithID(o.ID), hasName)
	}
	return o
}

// undecided returns the doubtful owner of a name with several readings. possible has those without a rival.
func undecided(name string, readings, possible []reading) Owner {
	var users []string
	for _, r := range readings {
		users = append(users, r.ID)
	}
	o := Owner{Platform: Canvas, Prefix: name, File: possible[len(possible)-1].File}
	o.Doubt = "its name fits the users " + strings.Join(users, " and ") + " of Canvas"
	o.IsLate = slices.ContainsFunc(possible, func(r reading) bool { return r.IsLate })
	if len(possible) == 1 { // the files of a group such as Team_2 stay together
		o.Prefix = possible[0].Prefix
	}
	return o
}

// hasKnownOwner reports whether the gradebook or another file has both the name and the number of a reading.
func (f *canvasFolder) hasKnownOwner(r reading) bool {
	isInBook := f.book != nil && f.book.matchStudent(r.Owner).Doubt == ""
	return isInBook || f.prefixes[r.Prefix]
}

func (f *canvasFolder) hasListedUser(r reading) bool {
	return f.book != nil && len(f.book.studentsWithID(r.ID)) > 0
}

// filter returns a new slice with the elements that pass a test.
func filter[E any](all []E, passes func(E) bool) []E {
	return slices.DeleteFunc(slices.Clone(all), func(e E) bool { return !passes(e) })
}
