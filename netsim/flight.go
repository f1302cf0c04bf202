package netsim

// Loss is the reason why a message did not arrive.
type Loss uint8

// The reasons for the loss of a message.
const (
	NotLost      Loss = iota
	LostRandomly      // by Network.Loss
	LostCut           // the link was cut
	LostDropped       // by a call of Drop or DropOnTheWay
	LostDown          // the receiver was down
)

// String returns "loss", "cut", "dropped" or "down", and "" for NotLost.
func (l Loss) String() string {
	return [...]string{"", "loss", "cut", "dropped", "down"}[l]
}

// Flight is a message in flight.
type Flight struct {
	Number    EventID
	From, To  NodeID
	Sent, Due Time
	// Lost is the reason for the future loss of the message at LostAt, or NotLost. The
	// simulated nodes cannot know it.
	Lost    Loss
	LostAt  Time
	Copy    bool
	Cause   EventID // the event during which it was sent
	Payload any
}
