import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { RsvpCard, type RsvpCardProps } from '#components/events/rsvp/rsvp-card.tsx'
import { PastEventsSection } from '#components/notes/notes-list.tsx'
import { readBoard } from '#domains/board/store/read'
import { readEventById } from '#domains/events/lists/store'
import { getLatestMeetings } from '#domains/notes/queries-list'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { db } from '#lib/db/client'
import { aMember, anEvent, day, fromNow, hour } from '#tests/support/community/factories'

async function aPastEvent(daysAgo: number, notes: object | null): Promise<string> {
  const { id } = await anEvent({ startsAt: fromNow(-daysAgo * day - hour), endsAt: fromNow(-daysAgo * day) })
  await db().board.create({ data: { id, votesEach: 3, votesHidden: true, earlyVoting: false } })
  if (notes) await db().notes.create({ data: { eventId: id, markdown: 'Words', tree: {}, ...notes } })
  return id
}

it.each([
  ['a draft', 29, {}, true],
  ['a draft after 30 days', 31, {}, false],
  ['no draft', 1, null, false],
  ['an empty draft', 1, { markdown: '\n' }, false],
  ['shared notes', 1, { sharedAt: new Date() }, false],
])('promises notes only for a recent draft that isn’t shared: %s', async (_, daysAgo, notes, isPromised) => {
  const id = await aPastEvent(daysAgo, notes)
  const props = { event: await readEventById(id), board: null, past: true, member: null } as RsvpCardProps

  const card = renderToStaticMarkup(<RsvpCard {...props} />)
  const list = renderToStaticMarkup(<PastEventsSection meetings={await getLatestMeetings()} />)

  expect(/notes/i.test(card)).toBe(isPromised)
  expect(list.match(/<\/time>(.*?)<\/p>/)?.[1]).toBe(isPromised ? ' · Notes aren’t up yet.' : '')
  expect((await readBoard(db(), id))?.meeting.notesAreComing).toBe(isPromised)
})

it('ends the to-do to publish once the notes are shared', async () => {
  const olga = await aMember('Olga', 'organizer')
  await aPastEvent(1, {})
  expect(await getToDos(olga)).toMatchObject([{ kind: 'notes', seriesDay: null }])

  await db().notes.updateMany({ data: { sharedAt: new Date() } })

  expect(await getToDos(olga)).toEqual([])
})
