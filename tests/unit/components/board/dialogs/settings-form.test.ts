import { expect, it } from 'vitest'
import { SettingsForm } from '#components/board/dialogs/settings-form.tsx'
import {
  changedSettings,
  fieldErrorsOfRefusal,
  validateSettingsForm,
} from '#components/board/dialogs/settings-form-values.ts'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { boardCommand } from '#domains/board/model/schema'
import { boardRules } from '#domains/site/schema-board-defaults'
import { parse } from '#lib/http/handler/parse-with-schema'
import { newId } from '#lib/ids'
import { aBoard, settings } from '#tests/unit/board/boards'
import { shownTo } from '#tests/unit/components/board/support/render-for-viewer'

/** What a form with these initial settings would send after these changes. */
function typed(changes: Record<string, string | null> = {}): FormData {
  const data = new FormData()
  const as = { votesEach: '3', ladder: '5', extensions: '3', romanVoteSeconds: '20', admission: 'guests' }
  const boxes = { votesHidden: 'on', earlyVoting: 'on', selfVotes: 'on' }
  for (const [name, value] of Object.entries({ ...as, ...boxes, ...changes })) if (value !== null) data.set(name, value)
  return data
}

const changed = (changes?: Record<string, string | null>) => changedSettings(settings, typed(changes))

/** The server's answer to a change that its schema refuses. */
function answerTo(change: object) {
  const order = { id: newId(), type: 'change-settings', settings: change } as CommandDraft
  const parsed = parse(boardCommand, JSON.parse(JSON.stringify(order)))
  if (parsed.ok) throw new Error('was not refused')
  const { code, message, fields } = parsed.failure
  return fieldErrorsOfRefusal({ code, message, ...(fields && { fields }) }, change)
}

it('has a field for every setting of a board', () => {
  const html = shownTo('mo', aBoard(), SettingsForm, { close: () => undefined })
  for (const name of Object.keys(boardRules.shape)) expect(html).toContain(` name="${name}"`)
  expect(html).toMatch(/name="ladder" [^>]*value="5"/)
  expect(html).toMatch(/name="extensions" [^>]*value="3"/)
})

it('only sends what was changed', () => {
  expect(changed()).toEqual({})
  expect(changed({ votesEach: '5', stacking: 'on', votesHidden: null })).toEqual({
    votesEach: 5,
    stacking: true,
    votesHidden: false,
  })
  expect(changed({ extensions: '3, 1:30', admission: 'members' })).toEqual({
    ladder: [300, 180, 90],
    admission: 'members',
  })
})

it('shows an error at its field', () => {
  expect(validateSettingsForm(typed({ ladder: 'five' }))).toEqual({ ladder: ['Enter minutes, like 5, 3, 1:30.'] })
  expect(validateSettingsForm(typed({ ladder: '', extensions: 'x' }))).toHaveProperty('ladder')
  expect(validateSettingsForm(typed({ extensions: 'x' }))).toEqual({ extensions: ['Enter minutes, like 5, 3, 1:30.'] })
  expect(validateSettingsForm(typed({ extensions: '' }))).toBeNull()
  expect(validateSettingsForm(typed())).toBeNull()
  expect(answerTo(changed({ votesEach: 'many' }))).toEqual({ votesEach: ['Votes can be 1 to 10.'] })
  expect(answerTo(changed({ votesEach: '' }))).toEqual({ votesEach: ['Votes can be 1 to 10.'] })
  expect(answerTo(changed({ ladder: '0:01', extensions: '90' }))).toEqual({
    ladder: [expect.any(String)],
    extensions: [expect.any(String)],
  })
})

it('has a checkbox for thumb votes without a time limit', () => {
  expect(changed({ noThumbLimit: 'on' })).toEqual({ romanVoteSeconds: 0 })
  const open = shownTo('mo', aBoard({ romanVoteSeconds: 0 }), SettingsForm, { close: () => undefined })
  expect(open).toMatch(/name="noThumbLimit"[^>]* checked=""|checked=""[^>]* name="noThumbLimit"/)
  expect(open).toMatch(/name="romanVoteSeconds"[^>]* value="20"/)
})

it('links an error to the field that it is about', () => {
  const refusal = (code: string) => ({ code, message: 'No.' })
  expect(fieldErrorsOfRefusal(refusal('votes-spent'), { votesEach: 1 })).toEqual({ votesEach: ['No.'] })
  expect(fieldErrorsOfRefusal(refusal('votes-cast'), { votesEach: 9, votesNamed: true })).toEqual({
    votesNamed: ['No.'],
  })
  expect(fieldErrorsOfRefusal(refusal('board-closed'), { votesEach: 1 })).toEqual({ form: ['No.'] })
})
