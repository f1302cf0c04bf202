package gradebook

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/sliceutil"
)

// canvasIDs matches the user ID and upload ID that follow the name in leeann_LATE_101_2002_work.zip.
var canvasIDs = regexp.MustCompile(`^_(\d+)_(\d+)_`)

var lateMark = regexp.MustCompile(`(?s)^(.+)_(?:LATE|late)$`)

// reading is one way to parse a Canvas file name. team_2_101_2001_node.go has two: user 2's upload 101, and user 101's
// upload 2001.
type reading struct {
	Owner
	position int // index among the name's readings
}

// uploadKey is equal for readings that claim the same upload.
type uploadKey struct {
	position     int
	user, upload string
}

func (r reading) key() uploadKey { return uploadKey{r.position, r.ID, r.upload} }

func readingsOf(name string) (readings []reading) {
	for i := 1; i < len(name); i++ {
		m := canvasIDs.FindStringSubmatch(name[i:])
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

// canvasFolder holds the context for choosing among a name's readings.
type canvasFolder struct {
	book     *Book                  // nil without a Canvas gradebook
	uploads  map[uploadKey][]string // the file names that claim each upload
	prefixes map[string]bool        // owner prefixes seen in unambiguous names
}

// CanvasOwners maps the file names in one folder to their owners, omitting names that aren't in Canvas's format. b
// resolves ambiguous names, and may be nil.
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

// rival returns another file that claims the same IDs as r, or "". Upload IDs are unique, so a rival rules the reading
// out.
func (f *canvasFolder) rival(name string, r reading) string {
	for _, other := range f.uploads[r.key()] {
		if other != name && !mayBeSameUpload(name, other) {
			return other
		}
	}
	return ""
}

// mayBeSameUpload reports whether two names could be the same upload, such as work.rar and the folder that the teacher
// unpacked it into.
func mayBeSameUpload(a, b string) bool {
	stemA, _, _ := strings.Cut(a, ".")
	stemB, _, _ := strings.Cut(b, ".")
	return stemA == stemB && path.Ext(a) != path.Ext(b)
}

// choose determines a name's owner from its readings, which must not be empty.
func (f *canvasFolder) choose(name string, readings []reading) Owner {
	possible := sliceutil.Filter(readings, func(r reading) bool { return f.rival(name, r) == "" })
	if len(possible) == 0 {
		return Owner{Doubt: fmt.Sprintf("its file name doesn't identify a student, because %q has the same numbers", f.rival(name, readings[0]))}
	}
	if len(readings) == 1 {
		return f.ownerOf(readings[0])
	}
	if known := sliceutil.Filter(possible, f.hasKnownOwner); len(known) == 1 {
		return f.ownerOf(known[0])
	}

	// The gradebook has no group names, so only the IDs can decide. Canvas strips numbers between underscores from
	// names, so a group name can contribute at most one number, at its end.
	first := readings[0]
	mayBeGroupUpload := func(r reading) bool { return r.position == 0 || (r.position == 1 && r.Name == first.Prefix) }
	listed := sliceutil.Filter(sliceutil.Filter(possible, mayBeGroupUpload), f.hasListedUser)
	if len(listed) == 1 {
		return f.ownerOf(listed[0])
	}

	o := ambiguousOwner(name, readings, possible)
	o.fitsSeveralUsers = len(listed) > 0
	return o
}

// ownerOf returns r's owner, marked as a group if the gradebook lists its ID under another name.
func (f *canvasFolder) ownerOf(r reading) Owner {
	o := r.Owner
	if f.hasListedUser(r) {
		hasName := func(s *Student) bool { return s.isNamed(o.Name) }
		o.IsGroup = !slices.ContainsFunc(f.book.studentsWithID(o.ID), hasName)
	}
	return o
}

// ambiguousOwner returns an Owner whose Doubt lists the name's readings. possible holds the readings without a rival.
func ambiguousOwner(name string, readings, possible []reading) Owner {
	var users []string
	for _, r := range readings {
		users = append(users, r.ID)
	}
	o := Owner{Platform: Canvas, Prefix: name, File: possible[len(possible)-1].File}
	o.Doubt = "its file name could belong to Canvas user " + strings.Join(users, " or ")
	o.IsLate = slices.ContainsFunc(possible, func(r reading) bool { return r.IsLate })
	if len(possible) == 1 { // keep the files of a group such as Team_2 together
		o.Prefix = possible[0].Prefix
	}
	return o
}

// hasKnownOwner reports whether the gradebook or another file confirms both r's name and its ID.
func (f *canvasFolder) hasKnownOwner(r reading) bool {
	isInBook := f.book != nil && f.book.matchStudent(r.Owner).Doubt == ""
	return isInBook || f.prefixes[r.Prefix]
}

func (f *canvasFolder) hasListedUser(r reading) bool {
	return f.book != nil && len(f.book.studentsWithID(r.ID)) > 0
}
