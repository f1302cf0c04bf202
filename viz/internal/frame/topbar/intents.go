package topbar

// The intents of the top bar.
type (
	// OpenMenu opens the program's menu.
	OpenMenu struct{}
	// ShowView shows the view with this index in [In.Views].
	ShowView int
	// ShowVerdict shows the whole verdict of the checkers.
	ShowVerdict struct{}
	// FreePlay ends a lesson with a new run of free play.
	FreePlay struct{}
)
