package cards

import (
	"raftarium/kv"
	"raftarium/viz/internal/widget"
)

// Intents produced by cards.
type (
	// Perform closes the card and applies a button's intent.
	Perform struct{ Intent widget.Intent }
	// Send starts the operation that [Panel.Submit] returns and closes the card, unless a field is invalid.
	Send struct{ Kind kv.Kind }
	// OpenOtherActions replaces the card with a menu of the remaining actions.
	OpenOtherActions struct{}
	// OpenDetails replaces the card with the Details drawer, which for a log entry shows its explanation.
	OpenDetails struct{}
	// Close closes the card.
	Close struct{}
)
