package cards

import (
	"raftarium/kv"
	"raftarium/viz/internal/widget"
)

// The intents of a card.
type (
	// Perform applies the intent of a button, and closes the card.
	Perform struct{ Intent widget.Intent }
	// Send starts the operation that [Panel.Submit] returns, and closes the card.
	Send struct{ Kind kv.Kind }
	// OpenOtherActions replaces the card with the menu of the remaining actions.
	OpenOtherActions struct{}
	// OpenDetails replaces the card with Details, which for an entry show its explanation.
	OpenDetails struct{}
	// Close closes the card.
	Close struct{}
)
