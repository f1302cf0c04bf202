package shell

import "raftarium/viz/draw"

// card is a message beside or below the stage that stays until the user closes it.
type card uint8

// The cards.
const (
	noCard card = iota
	alarmCard
	lessonCard
	clueCard
	tipCard
	captionCard
	tourCard
)

// cardNow returns the open card with the highest priority.
func (s *Shell) cardNow() card {
	switch {
	case s.alarm && !s.explainsAlarm():
		return alarmCard
	case s.lesson != nil:
		return lessonCard
	case s.clue:
		return clueCard
	case s.tipNow().title != "":
		return tipCard
	case s.guided() || s.talk.on() && !narrow(s.size): // on a phone, the card takes the place of the timeline
		return captionCard
	case s.welcome:
		return tourCard
	}
	return noCard
}

// cards is the table of cards. height returns the height of a card in a column of the given width.
var cards = [...]struct {
	height func(s *Shell, width float32) float32
	draw   func(s *Shell, r draw.Rect)
}{
	noCard:      {func(*Shell, float32) float32 { return 0 }, nil},
	alarmCard:   {(*Shell).alarmHeight, (*Shell).drawAlarm},
	lessonCard:  {(*Shell).lessonHeight, (*Shell).drawLesson},
	clueCard:    {(*Shell).clueHeight, (*Shell).drawClue},
	tipCard:     {(*Shell).tipHeight, (*Shell).drawTip},
	captionCard: {(*Shell).captionHeight, func(s *Shell, r draw.Rect) { s.place(&s.caption, nil, r) }},
	tourCard:    {(*Shell).welcomeHeight, (*Shell).drawWelcome},
}

func (c card) draw(s *Shell, _ frame, r draw.Rect) { cards[c].draw(s, r) }
