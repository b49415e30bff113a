import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { type ReminderFacts, reminderLineOf } from '#components/events/messages/reminder-line.tsx'
import { ReminderSwitches } from '#components/events/messages/reminder-switches.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import type { ReminderView } from '#domains/events/reminders/queries'
import { type OptionalMail, optionalMails } from '#domains/events/rules-reminders'

const hour = 3600_000
const action: FormAction = async (state) => state

const now = new Date()
const inHours = (hours: number) => new Date(+now + hours * hour)

/** The words of an event's line for an automatic email, and `[on]` or `[off]` for its switch. */
function lineOf(view: Partial<ReminderView>, event = {}, facts: Partial<ReminderFacts> = {}): string {
  const { text, control } = reminderLineOf(
    { reminder: 'day', on: true, offForSite: false, at: inHours(5), over: false, sent: 0, ...view },
    {
      event: { id: 'e', mode: 'in-person', status: 'published', overAt: inHours(30), ...event },
      ...{ asksStillComing: false, regularsSkipDay: false, hasGuestsToThank: false, action, now, ...facts },
    },
  )
  return renderToStaticMarkup(createElement('div', null, text, control))
    .replace(/<button[^>]*aria-checked="(\w+)"[^>]*>/, (_, isOn) => (isOn === 'true' ? ' [on]' : ' [off]'))
    .replace(/<script.*?<\/script>|<[^>]*>/gs, '')
}

it('gives an email that is past, or off for the whole site, no switch, and says so', () => {
  expect(lineOf({})).toBe('Reminds guests and the organizer. [on]')
  expect(lineOf({ at: inHours(-5) })).toBe('Already due. Guests who got their seat since don’t need it.')
  expect(lineOf({ at: inHours(-5), sent: 7 })).toBe('Sent to 7 guests.')
  expect(lineOf({ at: inHours(-23), over: true, on: false })).toBe('Not sent')
  expect(lineOf({}, { status: 'cancelled' })).toBe('Not sent')
  expect(lineOf({ offForSite: true })).toBe('Off for events like this')

  const thanks = { reminder: 'thanks', at: null } as const
  expect(lineOf(thanks, { overAt: inHours(-29 * 24) })).toContain('[on]')
  expect(lineOf(thanks, { overAt: inHours(-31 * 24) })).toBe('Not sent')
})

it('keeps the switch of a reminder that would still go out if it were turned on', () => {
  expect(lineOf({ at: inHours(-5), on: false })).toContain('[off]')
})

it('keeps the thank-you’s switch while more guests could get it', () => {
  const sent = { reminder: 'thanks', at: null, sent: 3 } as const

  expect(lineOf(sent)).toBe('Sent to 3 guests.')
  expect(lineOf(sent, {}, { hasGuestsToThank: true })).toBe('Sent to 3 guests. [on]')
  expect(lineOf({ ...sent, on: false })).toBe('Sent to 3 guests. [off]')
})

it('says what a reminder carries for this event, and who is left out', () => {
  expect(lineOf({ reminder: 'hour' })).toBe('The ticket for the door. [on]')
  expect(lineOf({ reminder: 'hour' }, { mode: 'online' })).toBe('The button to join. [on]')
  expect(lineOf({}, {}, { asksStillComing: true })).toContain('“Still coming?”')
  expect(lineOf({}, {}, { regularsSkipDay: true })).toContain('Regulars don’t get this one.')
})

function rowsOf(needsSeatLimit: boolean, off: OptionalMail[]): string[] {
  const reminders = optionalMails.map((reminder) => {
    return { reminder, on: !off.includes(reminder), offForSite: false, at: null, over: false, sent: 0 }
  })
  const html = renderToStaticMarkup(createElement(ReminderSwitches, { reminders, needsSeatLimit, action }))
  return html.split('<li').slice(1)
}

it('says in the site’s four rows which events need a seat limit', () => {
  const mentionsLimit = (needsSeatLimit: boolean) =>
    rowsOf(needsSeatLimit, []).map((row) => row.includes('If seats are limited'))

  expect(mentionsLimit(true)).toEqual([true, true, false, false])
  expect(mentionsLimit(false)).toEqual([false, false, false, false])
})

it('lets the site change that at the first reminder that it affects', () => {
  const rowWithChoice = (rows: string[]) => rows.findIndex((row) => row.includes('all-without-seat-limit'))

  expect(rowWithChoice(rowsOf(true, []))).toBe(0)
  expect(rowWithChoice(rowsOf(false, ['week']))).toBe(1)
  expect(rowWithChoice(rowsOf(true, ['week', 'day']))).toBe(-1)
})
