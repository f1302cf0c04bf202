package shell

import "raftarium/viz/internal/translation"

// This file connects the drawing to a browser's translator; see package translation.

// followTranslator starts or stops translating when the host does, and reports whether a new layout is needed.
func (s *Shell) followTranslator() bool {
	host, ok := s.model.host.(Translator)
	if !ok || host.TranslationVersion() == s.translationVersion {
		return false
	}
	s.translationVersion = host.TranslationVersion()
	if s.translationVersion == 0 {
		s.ctx.Translations = nil
	} else if s.ctx.Translations == nil {
		s.ctx.Translations = new(translation.Table)
	}
	return true
}

// updateTranslations asks the host for the sentences that this layout pass has drawn, and reports whether they have to
// be drawn again.
func (s *Shell) updateTranslations() bool {
	table := s.ctx.Translations
	return table != nil && table.Update(s.model.host.(Translator).Translate)
}
