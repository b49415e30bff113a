import { parse } from 'csv-parse/sync'
import { expect, it } from 'vitest'
import { createEvent, editEvent } from '#domains/events/edit/commands'
import { getEditableEvent, getGuestList } from '#domains/events/edit/queries'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody, type RsvpAction } from '#domains/events/schema'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { getGuestListCsv } from '#domains/export/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { switchDatabase } from '#tests/integration/support/other-database'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const act = (link: string, action: RsvpAction) => actByRsvpLink(visitor, link, action, 'a test')

it('asks guests the organizer’s questions, and shows the organizer their answers', async () => {
  const event = await anEvent({ questions: 'Lunch? Yes | No\nWho sent you?' })
  const { link } = await aRequest(event, 'ana@example.org')
  expect(codeOf(await act(link, { action: 'confirm', answer1: 'Maybe' }))).toBe('invalid')
  valued(await act(link, { action: 'confirm', answer1: 'Yes' }))
  const mine = async () => valued(await getRsvpLinkPageData(visitor, link)).event.mine?.answers
  expect(await mine()).toEqual([{ question: 'Lunch?', answer: 'Yes' }])

  await db().event.update({ where: { id: event.id }, data: { questions: 'Who sent you?' } })
  valued(await act(link, { action: 'answer', answer1: 'Bo' }))
  const answers = [
    { question: 'Lunch?', answer: 'Yes' },
    { question: 'Who sent you?', answer: 'Bo' },
  ]
  expect(await mine()).toEqual(answers)
  const olga = await aMember('Olga', 'organizer')
  expect(valued(await getGuestList(olga, event.id)).guests).toMatchObject([{ name: 'ana', answers }])
  valued(await cancelRsvpByLink(link))
  expect(codeOf(await act(link, { action: 'answer' }))).toBe('not-confirmed')
})

/** The rows of the export, with the name and the columns of the questions. */
async function exported(organizer: Member, eventId: string): Promise<string[][]> {
  const rows = parse(valued(await getGuestListCsv(organizer, eventId)).text, { bom: true })
  return rows.map((cells) => cells.toSpliced(1, 8))
}

it('keeps answers with their questions through edits of the series and the event, and out of a copy', async () => {
  const olga = await aMember('Olga', 'organizer')
  const series = valued(
    await createSeries(olga, { ...seriesInput(), questions: 'Lunch? Yes | No\nStep-free access? Yes | No' }),
  )
  const { id } = await db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' } })
  const openForm = { question1: 'Lunch?', answer1: 'No', question2: 'Step-free access?', answer2: 'Yes' }
  valued(await rsvpAsMember(await aMember('Ana'), id, openForm))
  valued(
    await editSeries(olga, series.id, 0, {
      ...seriesInput(),
      questions: 'Photos? Yes | No\nStaying for lunch? Yes | No',
    }),
  )
  const written = valued(await getEditableEvent(olga, id))
  const edit = eventBody.parse({ ...written, questions: 'Staying for lunch? Yes | No\nname\nPhotos? Yes | No' })
  valued(await editEvent(olga, id, written.revision, edit))
  valued(await rsvpAsMember(await aMember('Bo'), id, openForm))
  valued(await rsvpAsMember(await aMember('Cy'), id, { answer1: 'Yes', answer2: 'Cyrus' }))
  const heading = ['name', 'Staying for lunch?', 'name (question)', 'Photos?']
  expect(await exported(olga, id)).toEqual([
    [...heading, 'Step-free access?'],
    ['Ana', 'No (asked as “Lunch?”)', '', '', 'Yes'],
    ['Bo', 'No (asked as “Lunch?”)', '', '', 'Yes'],
    ['Cy', 'Yes', 'Cyrus', '', ''],
  ])
  expect(await exported(olga, valued(await createEvent(olga, edit, id)).id)).toEqual([heading])
})

it('adds the answers of a second RSVP to those of the first', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent({ questions: 'Lunch?\nWho sent you?' })]
  for (const answers of [{ answer1: 'Soup' }, { answer2: 'Bo' }]) valued(await rsvpAsMember(olga, event.id, answers))
  expect((await exported(olga, event.id))[1]).toEqual(['Olga', 'Soup', 'Bo'])
})

it('opens the answers and guests of release 0.2.0', async () => {
  await switchDatabase(await aRestoredBackup('0.2.0'))
  const organizer = await aMember('Newcomer', 'organizer')
  const { id } = await db().event.findFirstOrThrow({ where: { approves: true } })
  const { guests } = valued(await getGuestList(organizer, id))
  expect(Object.fromEntries(guests.map(({ name, state }) => [name, state]))).toMatchObject({
    Pia: 'to-approve',
    Dec: 'declined',
    Rem: 'removed',
    Bloc: 'blocked',
  })
  const [heading = [], ...rows] = await exported(organizer, id)
  const answers = guests.find(({ name }) => name === 'Ana')?.answers ?? []
  expect(answers).toHaveLength(3)
  for (const { question, answer } of answers)
    expect(rows.find(([name]) => name === 'Ana')?.[heading.indexOf(question)]).toBe(answer)
})
