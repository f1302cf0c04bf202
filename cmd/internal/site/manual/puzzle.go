package manual

import (
	"errors"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
	"raftarium/web/link"
)

// puzzle is the input of the template of a puzzle that the reader plays in a chapter.
type puzzle struct {
	Name    string // under which the visualizer stores that it is solved
	Title   string
	Picture *figure // of its task

	Address  string // in the visualizer
	Embedded string // the same without the top bar
}

// renderPuzzle returns the puzzle of a link. It opens at the link's stop, which is its task or a note before that.
func (c *chapter) renderPuzzle(l stopLink) (template.HTML, error) {
	listed, err := c.Article(l.scenario, nil)
	if err != nil {
		return "", err
	}
	task := 1 + slices.IndexFunc(listed.Stops, func(s article.Stop) bool { return s.Task != nil })
	if task == 0 {
		return "", errors.New("the scenario has no task, so it is no puzzle")
	}
	if l.step() < 1 || l.step() > task {
		return "", fmt.Errorf("found the step %d, want the task at step %d or a note before it", l.step(), task)
	}

	atTask := link.Start{Open: l.scenario.Name, Step: task, Embed: true}
	request := article.Direct(article.Request{}, &article.Direction{Screen: atTask.Encode()})
	drawn, err := c.Article(l.scenario, []article.Request{request})
	if err != nil {
		return "", err
	}
	p := puzzle{Name: l.scenario.Name, Title: l.scenario.Heading(), Picture: picturesOf(drawn.Figures[0])}
	p.Picture.Description = "A puzzle. " + listed.Stops[task-1].Text

	start := c.puzzleStart(l.scenario)
	start.Step = l.step()
	p.Address = visualizer(start)
	start.Embed = true
	start.Paused = true
	p.Embedded = visualizer(start)
	return c.render("puzzle", p)
}

// puzzleStart names a puzzle if it can, because only then does the library count it as solved. That also works beside
// a teacher's course, unless one of its files has the same name.
func (b *builder) puzzleStart(s scenarios.Scenario) link.Start {
	if slices.ContainsFunc(b.Course, func(own scenarios.Scenario) bool { return strings.EqualFold(own.Name, s.Name) }) {
		return b.builtIn(s)
	}
	return link.Start{Open: s.Name}
}
