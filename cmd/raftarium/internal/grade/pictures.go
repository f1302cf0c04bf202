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

// illustrator draws the violations of one exercise of a submission. Only the student's code can
// replay its run, so it repeats the failed tests in a second program that has the graphics. The time
// and the memory for the pictures then have no effect on the grade.
type illustrator struct {
	builder  builder
	folder   string // with the student's files
	exercise *lab.Exercise
	work     string // the working directory of the program
	limits   lab.Limits
	program  string // "" until the first violation
}

// addPictures adds pictures to the results with a violation. seeds are those of their tests.
func (d *illustrator) addPictures(ctx context.Context, seeds []uint64, results []lab.Result) error {
	if !slices.ContainsFunc(results, func(r lab.Result) bool { return r.Violation > 0 }) {
		return nil
	}
	if err := d.build(ctx); err != nil {
		return fmt.Errorf("there are no pictures: %w", err)
	}

	o := lab.Options{Seeds: seeds}
	for _, r := range results {
		if r.Scenario != "" { // all of them share the effort for smaller scenarios
			o.Only = append(o.Only, r.Name)
		}
	}
	again, err := lab.Supervise(ctx, d.exercise, lab.Process{Program: d.program, Args: []string{"check"}, Dir: d.work, Limits: d.limits}, o)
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

// build builds the program, unless it exists.
func (d *illustrator) build(ctx context.Context) error {
	if d.program != "" {
		return nil
	}
	d.builder.tags = ",pictures"
	program, err := d.builder.buildHeadless(ctx, d.folder, d.exercise.Name)
	d.program = program
	return err
}

// close removes the program, because those of a large class would fill the disk.
func (d *illustrator) close() {
	if d.program != "" {
		os.Remove(d.program)
	}
}

// imageURL returns the source of an img element for an SVG image. The image comes from a student's
// program; in this element, it can run no script and load nothing.
func imageURL(svg string) template.URL {
	return template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(svg)))
}
