package article

// Section is a manual heading and its text, as used by the search command.
type Section struct {
	Page    string // page title
	Heading string // "" for the start of the page
	File    string // Markdown source file
	Address string // page and anchor, relative to the site's "manual" directory
	Text    []string
}
