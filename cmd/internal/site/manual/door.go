package manual

import (
	"github.com/yuin/goldmark/ast"

	"raftarium/cmd/internal/site/marked"
)

// exercisesReadme is the first page of the exercises.
const exercisesReadme = exercisesFolder + "README.md"

// exercisesForSite tells a reader of the site how to get the course. The file is written for one who has it.
func (b *builder) exercisesForSite(readme []byte) ([]byte, error) {
	const handout = "**If your teacher has given you a handout of this course, use that one**, and follow its `README.md`. " +
		"It has the tests by which you are graded.\n\n"
	text, err := marked.Replace(string(readme), "course", handout+parseSource(b.Source).course())
	return []byte(text), err
}

// course returns the steps that give a reader the exercises, as Markdown.
func (r repository) course() string {
	const inFolder = " Run all commands in its folder, with [Go](https://go.dev/dl) 1.26 or 1.27.\n"
	if r.home == "" {
		return "Otherwise, get raftarium's source from the owner of this site, because the course is a part of it." + inFolder
	}
	if r.releases == "" {
		return "Otherwise, get [raftarium's source](" + r.home + "), because the course is a part of it." + inFolder
	}
	return "Otherwise, get the course with git. You also need [Go](https://go.dev/dl) 1.26 or 1.27.\n\n" +
		"```\n" +
		"git clone " + r.home + " raftarium\n" +
		"cd raftarium\n" +
		"```\n"
}

// addDoors puts a note on how to begin below the heading of each step of an exercise. The book links to single steps,
// so a reader can arrive there without the course. essay.css shows only the note of the step that the address names.
func (b *builder) addDoors(document ast.Node, _ []byte) error {
	var title string // the anchor of the page's heading
	inSteps := false
	for _, node := range descendants(document) {
		heading, ok := node.(*ast.Heading)
		if !ok {
			continue
		}
		id, _ := heading.AttributeString("id")
		anchor, _ := id.([]byte)
		switch {
		case heading.Level == 1:
			title = string(anchor)
		case heading.Level == 2:
			inSteps = string(anchor) == stepsAnchor
		case inSteps:
			door, err := b.render("door.html", title)
			if err != nil {
				return err
			}
			document.InsertAfter(document, heading, rawHTML(door))
		}
	}
	return nil
}
