import { randomUUID } from 'node:crypto'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { NotesList } from '#components/notes/notes-list.tsx'
import { getLatestMeetings, getPastMeetingsPage } from '#domains/notes/queries-list'
import { db } from '#lib/db/client'
import { asText, exported } from '#tests/integration/support/community'
import { notesOn } from '#tests/integration/support/mentions'
import { statementsOf } from '#tests/integration/support/statements'
import { anEvent, day, fromNow } from '#tests/support/community/factories'

const raft = '## Raft\n\n- Terms\n\n### Takeaways\n\n- Keep a log.\n- Second\n\n## Paxos\n\n## Key takeaways\n\n- All'

function withoutNotesOn(date: string, change: object = {}) {
  const [startsAt, endsAt] = [new Date(`${date}T18:00Z`), new Date(`${date}T19:00Z`)]
  return anEvent({ slug: date, title: `Tea of ${date}`, date, startsAt, endsAt, ...change })
}

async function shownPage(page: number): Promise<string> {
  const { meetings } = await getPastMeetingsPage(page)
  return renderToStaticMarkup(createElement(NotesList, { meetings, isFirstPage: page === 1 }))
}

const wordsOf = (html: string) => html.split(/<[^>]*>/).flatMap((text) => text.trim() || [])

it('shows the latest three notes with their first takeaways, and a row for each other past event', async () => {
  await withoutNotesOn('2024-06-01')
  await notesOn('2024-05-01', raft)
  await notesOn('2024-04-01', 'Only words.')
  await notesOn('2024-03-01', '## Clocks\n\nTakeaway: They drift.')
  await notesOn('2024-02-01', raft)
  await withoutNotesOn('2023-12-01', { status: 'cancelled' })
  await notesOn('2023-11-01', 'Older words.')
  await withoutNotesOn('2023-10-01', { status: 'draft' })
  await anEvent()
  await db().notes.updateMany({ data: { came: 14 } })

  const html = await shownPage(1)
  expect(wordsOf(html)).toEqual([
    ...['Tea of 2024-06-01', 'June 1, 2024'],
    ...['Chat of 2024-05-01', 'May 1, 2024', '· 14 came', 'Raft', 'Keep a log.', 'Paxos'],
    ...['Chat of 2024-04-01', 'April 1, 2024', '· 14 came', 'Only words.'],
    ...['Chat of 2024-03-01', 'March 1, 2024', '· 14 came', 'Clocks', 'They drift.'],
    ...['Earlier in 2024', 'Chat of 2024-02-01', 'Feb 1', 'Raft', 'Paxos'],
    ...['2023', 'Tea of 2023-12-01', 'Dec 1', 'Canceled', 'Chat of 2023-11-01', 'Nov 1', 'Older words.'],
  ])
  for (const href of ['/events/2024-06-01', '/notes/2024-05-01', '/notes/2024-05-01#s-raft', '/notes/2024-02-01'])
    expect(html).toContain(`href="${href}"`)
})

it('quotes the first published note of a topic without a takeaway, and marks only takeaways', async () => {
  await notesOn('2024-05-01', `## Clocks\n\n- They drift.\n\n${raft}`)

  const html = await shownPage(1)
  expect(wordsOf(html).slice(2)).toEqual(['Clocks', 'They drift.', 'Raft', 'Keep a log.', 'Paxos'])
  expect(html.match(/<li[^>]*notes-list-takeaway.*?<\/li>/g)?.map(wordsOf)).toEqual([['Raft', 'Keep a log.']])
  expect(asText(await exported())['public/events.md']).toContain('Clocks — They drift.')

  await db().notes.updateMany({ data: { status: 'draft' } })
  expect(wordsOf(await shownPage(1))).toEqual(['Chat of 2024-05-01', 'May 1, 2024'])
})

it.each([
  '## Raft\n\n- Takeaway: Rude words\n- Rude words\n- Logs',
  '## Raft\n\n- Decision: Rude words\n- Decision: Logs',
  'Rude words\n\nLogs',
])('quotes nothing that a moderator has hidden since from %j', async (markdown) => {
  const { id: boardId } = await notesOn('2024-05-01', markdown)
  const [authorId, at] = [randomUUID(), new Date()]
  await db().board.create({ data: { id: boardId, votesEach: 3, votesHidden: true, earlyVoting: false } })
  await db().participant.create({ data: { boardId, id: authorId, name: 'Ana', joinedAt: at } })
  const said = { title: 'Rude words', details: '', hidden: true }
  await db().topic.create({ data: { boardId, id: randomUUID(), authorId, position: 1, proposedAt: at, ...said } })

  expect(wordsOf(await shownPage(1)).at(-1)).toBe('Logs')
  expect(JSON.stringify(await getLatestMeetings())).not.toContain('Rude')
})

it('links to a closed board with topics until the notes are published, from a card and from a row', async () => {
  const { id: boardId } = await notesOn('2024-01-01', raft)
  const [authorId, at] = [randomUUID(), new Date()]
  await db().board.create({ data: { id: boardId, votesEach: 3, votesHidden: true, earlyVoting: false } })
  await db().participant.create({ data: { boardId, id: authorId, name: 'Ana', joinedAt: at } })
  await db().topic.create({
    data: { boardId, id: randomUUID(), authorId, position: 1, proposedAt: at, title: 'Raft', details: '' },
  })
  const hasLink = async () => (await shownPage(1)).includes('href="/events/2024-01-01/board?all=1#all-topics"')

  await db().notes.updateMany({ data: { status: 'draft' } })
  expect(await hasLink()).toBe(false)

  await db().board.updateMany({ data: { stage: 'closed', phase: 'closed', closedAt: at } })
  expect(wordsOf(await shownPage(1)).slice(2)).toEqual(['·', 'See the topics'])

  for (const month of [2, 3, 4, 5]) await withoutNotesOn(`2024-0${month}-01`)
  expect(await hasLink()).toBe(true)

  await db().topic.updateMany({ data: { hidden: true } })
  expect(await hasLink()).toBe(false)

  await db().topic.updateMany({ data: { hidden: false } })
  await db().notes.updateMany({ data: { status: 'published' } })
  expect(await hasLink()).toBe(false)
})

it('gives the latest four events a card with a cover if none has notes', async () => {
  for (const month of [1, 2, 3, 4, 5]) await withoutNotesOn(`2024-0${month}-01`)

  const html = await shownPage(1)
  expect(html.match(/<img/g)).toHaveLength(4)
  expect(wordsOf(html).slice(-4)).toEqual(['February 1, 2024', 'Earlier in 2024', 'Tea of 2024-01-01', 'Jan 1'])
})

it('quotes the latest notes below three cards, and gives the other events without notes a row', async () => {
  await notesOn('2023-12-01', 'Older words.')
  await notesOn('2024-01-01', raft)
  for (const month of [2, 3, 4, 5, 6, 7]) await withoutNotesOn(`2024-0${month}-01`)
  await withoutNotesOn('2023-11-01')

  expect(wordsOf(await shownPage(1))).toEqual([
    ...['Tea of 2024-07-01', 'July 1, 2024', 'Tea of 2024-06-01', 'June 1, 2024'],
    ...['Tea of 2024-05-01', 'May 1, 2024'],
    ...['Chat of 2024-01-01', 'January 1, 2024', 'Raft', 'Keep a log.', 'Paxos'],
    ...['Chat of 2023-12-01', 'December 1, 2023', 'Older words.'],
    ...['2024', 'Tea of 2024-04-01', 'Apr 1', 'Tea of 2024-03-01', 'Mar 1', 'Tea of 2024-02-01', 'Feb 1'],
    ...['Earlier in 2023', 'Tea of 2023-11-01', 'Nov 1'],
  ])

  await db().notes.deleteMany({ where: { event: { slug: '2023-12-01' } } })
  expect(await shownPage(1)).not.toContain('Earlier in')
})

it('quotes the latest notes on the first page after pages of events without, and lists every event once', async () => {
  for (const year of [1950, 1951, 1952, 1953]) await notesOn(`${year}-01-01`, raft)
  for (let year = 1960; year < 2022; year++) await withoutNotesOn(`${year}-01-01`)

  const pages = await Promise.all([1, 2, 3].map((page) => getPastMeetingsPage(page)))
  const listed = pages.flatMap(({ meetings }) => meetings)
  expect(pages.map(({ meetings }) => meetings.length)).toEqual([30, 30, 6])
  expect(pages.map(({ hasOlder }) => hasOlder)).toEqual([true, true, false])
  expect(new Set(listed.map(({ id }) => id)).size).toBe(66)
  expect(listed.filter(({ details }) => details).map(({ year }) => year)).toEqual(['1953', '1952', '1951'])
  expect((await shownPage(1)).match(/Keep a log/g)).toHaveLength(3)
  expect((await getLatestMeetings()).map(({ year }) => year)).toEqual(['2021', '2020', '2019', '1953'])
})

it('has pages of thirty, with two queries for each', async () => {
  for (let year = 2024; year > 1990; year--) await notesOn(`${year}-01-01`, year % 2 ? raft : 'Only words.')

  const [first, second] = [await getPastMeetingsPage(1), await getPastMeetingsPage(2)]
  expect([first.meetings.length, first.hasOlder, second.meetings.length, second.hasOlder]).toEqual([30, true, 4, false])
  expect(wordsOf(await shownPage(2)).slice(0, 4)).toEqual(['1994', 'Chat of 1994-01-01', 'Jan 1', 'Only words.'])
  expect(await statementsOf(() => getPastMeetingsPage(1))).toBe(2)
})

it('gives other pages the latest notes and the events held since, or else the last few events', async () => {
  const latest = async () => (await getLatestMeetings()).map(({ slug }) => slug)
  await notesOn('2024-01-01', raft)
  await notesOn('2024-02-01', raft)
  await withoutNotesOn('2024-03-01', { status: 'cancelled' })
  await withoutNotesOn('2024-04-01')
  expect(await latest()).toEqual(['2024-04-01', '2024-02-01'])

  for (const month of ['05', '06', '07']) await withoutNotesOn(`2024-${month}-01`)
  expect(await latest()).toEqual(['2024-07-01', '2024-06-01', '2024-05-01', '2024-02-01'])

  await db().notes.updateMany({ data: { status: 'draft' } })
  expect(await latest()).toEqual(['2024-07-01', '2024-06-01', '2024-05-01', '2024-04-01'])
})

it('has the same topics and takeaways in the static site', async () => {
  for (const month of ['04', '03', '02', '01']) await notesOn(`2024-${month}-01`, raft)

  const files = asText(await exported())
  expect(files['public/events.md']).toMatch(/2024-04-01.*\n {2}- Raft — Keep a log\.\n {2}- Paxos\n/)
  expect(files['public/events.md']).toMatch(/2024-01-01.*: Raft · Paxos\n/)
  expect(files['public/events.html']?.match(/Keep a log/g)).toHaveLength(3)
})

it('shows no upcoming event among the past ones of home and Events, even if it has notes', async () => {
  await notesOn('2024-04-01', raft)
  const postponed = await notesOn('2024-05-01', raft)
  await db().event.update({ where: { id: postponed.id }, data: { startsAt: fromNow(day), endsAt: fromNow(2 * day) } })

  expect(await getLatestMeetings()).toMatchObject([{ slug: '2024-04-01' }])
})
