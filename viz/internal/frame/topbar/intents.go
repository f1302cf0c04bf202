package topbar

// Intents produced by the top bar.
type (
	// OpenMenu opens the main menu.
	OpenMenu struct{}
	// ShowView shows the view with this index in [In.Views].
	ShowView int
	// ShowVerdict shows the checkers' full verdict.
	ShowVerdict struct{}
	// FreePlay leaves the lesson and starts a new free play run.
	FreePlay struct{}
)
