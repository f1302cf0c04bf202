package rulelist

// State says which topic is open. In the zero value, all are closed.
type State struct {
	topic string // the open topic, or ""
	// reveal asks the next layout to scroll the open topic into view, and especially the named rule, if any.
	reveal bool
	rule   string
}

// Toggle opens a topic in place of any other, or closes it if it's open.
func (s *State) Toggle(topic string) {
	if s.topic == topic {
		*s = State{}
		return
	}
	*s = State{topic: topic, reveal: true}
}

// Show opens a rule's topic and scrolls to the rule.
func (s *State) Show(rule string) { *s = State{topic: topicOf(rule), reveal: true, rule: rule} }

// scroll returns the list's scroll position, which differs from current only once after Toggle or Show. visible is the
// list's height. If the topic is too tall, its heading wins over its last rule, and the requested rule wins over both.
func (s *State) scroll(current, visible float32, rows []row, heights []float32) float32 {
	if !s.reveal {
		return current
	}
	s.reveal = false

	var y, topicTop, topicBottom, ruleBottom float32
	for i, row := range rows {
		bottom := y + heights[i]
		if row.rule != nil { // only the open topic's rules have rows
			topicBottom = bottom
			if row.rule.Name == s.rule {
				ruleBottom = bottom
			}
		} else if row.group.Name == s.topic {
			topicTop = y
		}
		y = bottom
	}

	const fade = 20 // the list's edges fade out
	offset := max(current, topicBottom+fade-visible)
	offset = min(offset, topicTop-fade)
	return max(offset, ruleBottom+fade-visible, 0)
}
