//go:build js || noweb

package opening

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
)

// courseOpening returns an error, because only a build with the web server can read a course.
func courseOpening(_ context.Context, _ cli.Program, o Options, _ cli.Streams) (cli.Opening, error) {
	return cli.Opening{}, fmt.Errorf("%q is a directory, but this build can't open a course: name a file in it", o.Scenario)
}

// IsCourse takes every folder for a course, because this build can't read one.
func IsCourse(name string) bool { return IsFolder(name) }
