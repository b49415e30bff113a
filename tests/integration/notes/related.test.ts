import { expect, it } from 'vitest'
import { getTopic } from '#domains/notes/topics/queries'
import { getRelatedDiscussions } from '#domains/notes/topics/queries-related'
import { createSite } from '#domains/site/store'
import { db } from '#lib/db/client'
import { aPaper, hideOnBoard, notesOn } from '#tests/integration/support/mentions'

const sourdough = '## Dense loaves\n\n- The sourdough starter was sluggish, so fermentation stalled.'
const feeding =
  '## Feeding schedules\n\n- Fermentation speeds up if the sourdough starter is warm.\n\nTakeaway: Feed it twice.'

async function relatedTo(eventSlug: string, slug: string) {
  const topic = await getTopic({ eventSlug, slug })
  if (!topic) throw new Error(`There is no topic ${slug}`)
  return getRelatedDiscussions(topic)
}
const titlesRelatedTo = async (eventSlug: string, slug: string) =>
  (await relatedTo(eventSlug, slug)).map(({ title }) => title)

it('relates topics of other meetings that share rare words, with their takeaway', async () => {
  await notesOn('2026-01-01', `${sourdough}\n\n## Oven gloves\n\n- Everyone needs a better answer to this problem.`)
  await notesOn('2026-02-01', `${feeding}\n\n## Market stalls\n\n- Everyone needs a better answer to this problem.`)

  expect(await relatedTo('2026-01-01', 'dense-loaves')).toMatchObject([
    { title: 'Feeding schedules', day: '2026-02-01', takeaway: 'Feed it twice.' },
  ])
  expect(await titlesRelatedTo('2026-02-01', 'feeding-schedules')).toEqual(['Dense loaves'])
  expect(await titlesRelatedTo('2026-01-01', 'oven-gloves')).toEqual([])
})

it('relates nothing within one meeting, or by one word, or by an address', async () => {
  const address = 'https://example.org/bakery/recipes/flatbread'
  await notesOn('2026-01-01', `${sourdough} ${address}1\n\n${feeding}`)
  await notesOn('2026-02-01', `## Beer\n\n- Fermentation takes a fortnight. ${address}2`)

  expect(await titlesRelatedTo('2026-01-01', 'dense-loaves')).toEqual([])
})

it('counts a shared resource like a word', async () => {
  await notesOn('2026-01-01', '## Hydration\n\n- Autolyse first: https://example.org/crumb')
  await notesOn('2026-02-01', '## Sticky dough\n\n- Lower the hydration: https://example.org/crumb')
  expect(await titlesRelatedTo('2026-01-01', 'hydration')).toEqual([])

  await aPaper('Open Crumb', 'https://example.org/crumb')
  expect(await titlesRelatedTo('2026-01-01', 'hydration')).toEqual(['Sticky dough'])
})

it('lists three, those with the same title first, and the nearest on each side', async () => {
  await notesOn('2026-01-01', '## Dense loaves\n\n- One.')
  await notesOn('2026-06-01', sourdough)
  await notesOn('2026-07-01', feeding)
  expect(await titlesRelatedTo('2026-06-01', 'dense-loaves')).toEqual(['Dense loaves', 'Feeding schedules'])

  for (const day of ['2026-08-01', '2026-08-02', '2026-08-03']) await notesOn(day, '## Dense loaves\n\n- More.')
  const days = (await relatedTo('2026-06-01', 'dense-loaves')).map(({ day }) => day)
  expect(days).toEqual(['2026-08-01', '2026-01-01', '2026-08-02'])
})

it.each([
  ['a note', { note: 'Fermentation speeds up if the sourdough starter is warm.' }],
  ['a title', { topic: 'Feeding schedules' }],
])('relates nothing through %s that is hidden', async (_name, hidden) => {
  await notesOn('2026-01-01', sourdough)
  await hideOnBoard(await notesOn('2026-02-01', feeding), hidden)

  expect(await titlesRelatedTo('2026-01-01', 'dense-loaves')).toEqual([])
  expect(await titlesRelatedTo('2026-02-01', 'feeding-schedules')).toEqual([])
})

it('quotes no hidden takeaway, and forgets notes that are no longer published', async () => {
  await notesOn('2026-01-01', sourdough)
  const later = await notesOn('2026-02-01', feeding)
  await hideOnBoard(later, { note: 'Feed it twice.' })
  expect(await relatedTo('2026-01-01', 'dense-loaves')).toMatchObject([{ takeaway: null }])

  await db().notes.update({ where: { eventId: later.id }, data: { status: 'draft' } })
  expect(await titlesRelatedTo('2026-01-01', 'dense-loaves')).toEqual([])
  expect(await db().topicWord.count({ where: { eventId: later.id } })).toBe(0)
})

it('ignores the everyday words of the site’s language, once that is set', async () => {
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  await notesOn('2026-01-01', '## Hornos\n\n- Siempre necesitamos demasiado tiempo porque trabajamos.')
  await notesOn('2026-02-01', '## Mercados\n\n- Siempre necesitamos demasiado tiempo porque llueve.')
  expect(await titlesRelatedTo('2026-01-01', 'hornos')).toEqual(['Mercados'])

  await db().site.updateMany({ data: { language: 'es-ES' } })
  expect(await titlesRelatedTo('2026-01-01', 'hornos')).toEqual([])
})
