package grade

import (
	"context"
	"encoding/base64"
	"fmt"
	"html/template"
	"os"
	"slices"

	"raftarium/tests/exercises/lab"
)

// illustrate adds pictures to the results with a violation. Only the student's code can replay its
// run, so it repeats the failed tests in a second program that has the graphics. The time and the
// memory for the pictures then have no effect on the grade.
func (b builder) illustrate(ctx context.Context, folder string, e *lab.Exercise, p lab.Process, o lab.Options, results []lab.Result) error {
	if !slices.ContainsFunc(results, func(r lab.Result) bool { return r.Violation > 0 }) {
		return nil
	}
	for _, r := range results {
		if r.Scenario != "" { // all of them share the effort for smaller scenarios
			o.Only = append(o.Only, r.Name)
		}
	}
	b.tags = ",pictures"
	program, why, err := b.build(ctx, folder, e.Name, true)
	if why != "" {
		return fmt.Errorf("there are no pictures: %s", why)
	}
	var again []lab.Result
	if err == nil {
		defer os.Remove(program)
		p.Program = program
		again, err = lab.Supervise(ctx, e, p, o)
	}
	if err != nil {
		return fmt.Errorf("there are no pictures: %w", err)
	}
	for _, a := range again {
		if i := slices.IndexFunc(results, func(r lab.Result) bool { return r.Name == a.Name && r.Scenario == a.Scenario }); i >= 0 {
			results[i].Pictures = a.Pictures
		}
	}
	return nil
}

// imageURL returns the source of an img element for an SVG image. The image comes from a student's
// program; in this element, it can run no script and load nothing.
func imageURL(svg string) template.URL {
	return template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(svg)))
}
