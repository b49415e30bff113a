import { afterEach, expect, test } from 'vitest'
import { questionsFromRows, questionsToFormRows } from '#domains/events/edit/rules-rsvp-questions'
import { defaultLanguage, setSiteLanguage } from '#lib/language'

afterEach(() => setSiteLanguage(defaultLanguage))

test('a new yes/no question gets the site’s words', () => {
  setSiteLanguage('de-DE')
  expect(questionsFromRows({ questionText1: 'Pizza?', questionType1: 'yes-no' })).toEqual({
    ok: true,
    value: 'Pizza? Ja | Nein',
  })
})

test.each(['Pizza? Yes | No', 'Pizza? Ja | Nein', 'Pizza? Oui | Non'])(
  '“%s” stays the same yes/no question on a French site',
  (saved) => {
    setSiteLanguage('fr-FR')
    const rows = questionsToFormRows(saved)
    expect(rows.questionType1).toBe('yes-no')
    expect(questionsFromRows(rows)).toEqual({ ok: true, value: saved })
  },
)
