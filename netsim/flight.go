package netsim

// Loss is the reason why a message did not arrive.
type Loss uint8

// The reasons why a message can be lost.
const (
	NotLost      Loss = iota
	LostRandomly      // dropped at random, according to Network.Loss
	LostCut           // the link was cut
	LostDropped       // dropped by Drop or DropOnTheWay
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
	// Lost says why the message will be lost at time LostAt, or is NotLost. The simulated nodes can't see this.
	Lost    Loss
	LostAt  Time
	Copy    bool
	Cause   EventID // the event during which it was sent
	Payload any
}
