import { expect, it } from 'vitest'
import { getGuestList } from '#domains/events/edit/queries'
import { getAllGuests } from '#domains/events/guests/queries'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { createSeries } from '#domains/events/series/commands'
import { getGuestListCsv } from '#domains/export/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, linkOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const question = 'Any access needs?'

/** Ana has answered for the first of three dates, and is a regular. */
async function aRegularWhoAnswered() {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const { id: seriesId } = valued(await createSeries(olga, seriesInput({ ahead: '3', questions: question })))
  const dates = await db().event.findMany({ where: { seriesId }, orderBy: { startsAt: 'asc' } })
  const [first, second, third] = dates as [Event, Event, Event]
  valued(await rsvpAsMember(ana, first.id, { answer1: 'No steps' }))
  valued(await setOwnRegularStatus(ana, seriesId, 'on'))
  await runDueJobs()

  const link = async (event: Event) =>
    linkOf(event, (await db().rsvp.findFirstOrThrow({ where: { eventId: event.id } })).id, ana.email)
  const save = async (event: Event, answer1?: string) =>
    valued(await actByRsvpLink(visitor, await link(event), { action: 'answer', answer1 }, 'a test'))
  const earlierAt = async ({ id }: Event) =>
    (valued(await getAllGuests(olga, id)).guests[0]?.earlierAnswers ?? []).map(({ answer }) => answer)
  return { olga, ana, first, second, third, link, save, earlierAt }
}

it('shows the latest answers on the list, in the download and in the form, but stores and tells programs nothing', async () => {
  const { olga, first, second, link, earlierAt } = await aRegularWhoAnswered()

  expect([await earlierAt(first), await earlierAt(second)]).toEqual([[], ['No steps']])
  expect(valued(await getGuestListCsv(olga, second.id)).text.match(/No steps[^,\r]*/g)).toEqual([
    'No steps (earlier answer)',
  ])
  expect(valued(await getRsvpLinkPageData(visitor, await link(second))).earlierAnswers).toEqual([
    { question, answer: 'No steps' },
  ])
  expect(JSON.stringify(valued(await getGuestList(olga, second.id)))).not.toMatch(/No steps|earlier/)
  expect(await db().rsvp.findFirst({ where: { eventId: second.id } })).toMatchObject({ answers: [], answeredAt: null })
})

it('follows a new answer, and keeps a cleared one cleared', async () => {
  const { second, third, save, earlierAt } = await aRegularWhoAnswered()

  await save(second, 'A seat by the door')
  expect([await earlierAt(second), await earlierAt(third)]).toEqual([[], ['A seat by the door']])

  await save(second)
  expect([await earlierAt(second), await earlierAt(third)]).toEqual([[], []])
})

it('clears them in a form that showed them, but not when a program only saves something else', async () => {
  const { second, link, earlierAt } = await aRegularWhoAnswered()
  const save = async (fields: object) =>
    valued(await actByRsvpLink(visitor, await link(second), { action: 'save', ...fields }, 'a test'))

  await save({ plusOnes: 0 })
  expect(await earlierAt(second)).toEqual(['No steps'])

  await save({ question1: question })
  expect(await earlierAt(second)).toEqual([])
})

it('looks past a date that asked something else, and never at another series', async () => {
  const { ana, second, third, save, earlierAt } = await aRegularWhoAnswered()
  await db().event.update({ where: { id: second.id }, data: { questions: 'Pizza? Yes | No', questionList: [] } })
  await save(second, 'Yes')
  valued(await rsvpAsMember(ana, (await anEvent({ questions: question })).id, { answer1: 'Captions' }))

  expect(await earlierAt(third)).toEqual(['No steps', 'Yes'])
})

it('knows answers that an earlier release saved without their time', async () => {
  const { second, earlierAt } = await aRegularWhoAnswered()
  await db().rsvp.updateMany({ data: { answeredAt: null } })

  expect(await earlierAt(second)).toEqual(['No steps'])
})

it.each([
  ['was reworded', [{ text: question, choices: [], formerTexts: [], withdrawn: false }]],
  ['never had the old words', []],
])('keeps an answer under its own wording, and out of the form, if the question %s', async (_, questionList) => {
  const { olga, second, link } = await aRegularWhoAnswered()
  await db().event.update({ where: { id: second.id }, data: { questions: 'Any dietary needs?', questionList } })

  expect(valued(await getAllGuests(olga, second.id)).guests[0]?.earlierAnswers).toEqual([
    { question, answer: 'No steps' },
  ])
  expect(valued(await getGuestListCsv(olga, second.id)).text).toMatch(
    /,Any dietary needs\?,Any access needs\?\r\n.*,,No steps \(earlier answer\)/,
  )
  expect(valued(await getRsvpLinkPageData(visitor, await link(second))).earlierAnswers).toEqual([])
})

it.each([`${question} Ramp | Captions`, ''])('lists an answer that the form “%s” can’t hold', async (questions) => {
  const { second, link, earlierAt } = await aRegularWhoAnswered()
  await db().event.update({ where: { id: second.id }, data: { questions } })

  expect(await earlierAt(second)).toEqual(['No steps'])
  expect(valued(await getRsvpLinkPageData(visitor, await link(second))).earlierAnswers).toEqual([])
})

it('drops the old wording’s answer once the regular has answered the new one', async () => {
  const { second, third, save, earlierAt } = await aRegularWhoAnswered()
  await db().event.updateMany({ data: { questions: 'Any other access needs?' } })
  await save(second, 'Captions')

  expect(await earlierAt(third)).toEqual(['Captions'])
})
