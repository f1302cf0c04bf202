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

// illustrator draws the violations in one submitted exercise. Only the student's code can replay its runs, so it reruns
// the failed tests in a second build that includes graphics. That way, the time and memory spent on drawing don't
// affect the grade.
type illustrator struct {
	builder  builder
	folder   string // contains the student's files
	exercise *lab.Exercise
	work     string // the program's working directory
	limits   lab.Limits
	program  string // "" until the first violation
}

// addPictures adds figures to the results that have a violation. seeds must be the seeds that produced them.
func (d *illustrator) addPictures(ctx context.Context, seeds []uint64, results []lab.Result) error {
	if !slices.ContainsFunc(results, func(r lab.Result) bool { return r.Violation > 0 }) {
		return nil
	}
	if err := d.build(ctx); err != nil {
		return fmt.Errorf("there are no pictures: %w", err)
	}

	o := lab.Options{Seeds: seeds}
	for _, r := range results {
		if r.Scenario != "" { // include all of these, since they share the budget for minimizing scenarios
			o.Only = append(o.Only, r.Name)
		}
	}
	again, err := lab.Supervise(ctx, d.exercise, workerProcess(d.program, d.work, d.limits), o)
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

// build compiles the program on first use.
func (d *illustrator) build(ctx context.Context) error {
	if d.program != "" {
		return nil
	}
	d.builder.tags = ",pictures"
	program, err := d.builder.buildHeadless(ctx, d.folder, d.exercise.Name)
	d.program = program
	return err
}

// close deletes the program, because a large class's programs would fill the disk.
func (d *illustrator) close() {
	if d.program != "" {
		os.Remove(d.program)
	}
}

// imageURL returns an SVG image as a data URL for an img element. The image comes from a student's program, but inside
// an img it can't run scripts or load resources.
func imageURL(svg string) template.URL {
	return template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(svg)))
}
