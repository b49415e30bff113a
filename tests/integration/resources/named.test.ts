import { expect, it } from 'vitest'
import { createManyNotes } from '#domains/notes/store'
import { getTopic } from '#domains/notes/topics/queries'
import { getBacklinks, getWikiLinkPath } from '#domains/resources/mentions/queries'
import { listBrokenLinks } from '#domains/resources/mentions/store-backlinks'
import { createSite } from '#domains/site/store'
import { db, transaction } from '#lib/db/client'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aPaper, hideOnBoard, notesOn, rewrite } from '#tests/integration/support/mentions'
import { anEvent } from '#tests/support/community/factories'

const title = 'Designing Data-Intensive Applications'

async function aBook(name: string, otherNames: string[] = []) {
  const book = await aPaper(name)
  await db().resource.update({ where: { id: book.id }, data: { otherNames } })
  return book
}

const placesOf = async ({ id }: { id: string }) => (await getBacklinks({ kind: 'resource', id })).items
const sentencesOf = async (resource: { id: string }) => (await placesOf(resource)).map(({ said }) => said)

it.each([
  [title, [], `We liked it. Ana reads ${title} again! So do we.`, `Ana reads ${title} again!`],
  [title, ['DDIA'], 'DDIA’s chapter 5 says so.', 'DDIA’s chapter 5 says so.'],
  [title, ['the boar book'], 'The Boar Book says so.', 'The Boar Book says so.'],
  ["You Don't Know (C++)?", [], 'Try You Don’t Know (C++) first.', 'Try You Don’t Know (C++) first.'],
  ['Kit', [], 'Kit is nice. We use Kit at work.', 'We use Kit at work.'],
  ['The One-Straw Revolution: A Guide', [], 'We read the One-Straw Revolution.', 'We read the One-Straw Revolution.'],
  ['Pattern: Saga', [], 'We saw a Pattern there.', null],
  ['The two generals', [], 'We met two generals.', null],
  ['Écrire', [], 'Lisez Écrire ce soir.', 'Lisez Écrire ce soir.'],
  ['Kit', [], 'A starter kit, a Kitchen, Kit.js and https://example.org/a/Kit help.', null],
  ['Kit', [], 'It was late. “Kit bags” were gone.', null],
  ['Distributed Systems', [], 'We like distributed systems.', null],
  ['Go Kit', [], 'We had to Go. Kit stayed.', null],
  ['1984', [], 'That was in 1984.', null],
])('finds %s, also called %j, in “%s” as %j', async (name, otherNames, note, sentence) => {
  const before = await aBook(name, otherNames)
  await notesOn('2026-03-01', `## Tea\n\n- ${note}`)
  expect(await sentencesOf(before)).toEqual(sentence ? [sentence] : [])

  await db().resource.delete({ where: { id: before.id } })
  expect(await sentencesOf(await aBook(name, otherNames))).toEqual(sentence ? [sentence] : [])
})

it('counts no name inside a longer one, while that is in the library', async () => {
  const [short, long] = [await aBook('Distributed Systems'), await aBook('Patterns of Distributed Systems')]
  await notesOn('2026-03-01', '## Tea\n\n- Read Patterns of Distributed Systems.')
  expect([(await placesOf(short)).length, (await placesOf(long)).length]).toEqual([0, 1])

  await db().resource.delete({ where: { id: long.id } })
  expect(await placesOf(short)).toHaveLength(1)
  expect(await listBrokenLinks(db(), 10)).toEqual([])
})

it('gives a shortened title to no one if it fits several resources', async () => {
  const threads = [await aBook('Ask HN: Tea?'), await aBook('Ask HN: Cups?')]
  await notesOn('2026-03-01', '## Tea\n\n- It was on Ask HN once.')

  expect(await Promise.all(threads.map(placesOf))).toEqual([[], []])
})

it('counts neither the community’s name, nor a capital on a German site', async () => {
  await createSite(db(), { name: 'Distributed Systems Coffee', stage: 'ready' })
  const [book, tool] = [await aBook('Distributed Systems'), await aBook('Kit')]
  await notesOn('2026-03-01', '## Tea\n\n- Beim Distributed Systems Coffee gab es ein Kit.')
  expect([(await placesOf(book)).length, (await placesOf(tool)).length]).toEqual([0, 1])

  await db().site.updateMany({ data: { language: 'de-DE' } })
  expect(await placesOf(tool)).toEqual([])
})

it('follows a resource’s names and the notes, and lists a topic once', async () => {
  const book = await aBook(title)
  const event = await notesOn('2026-03-01', '## Tea\n\n- See DDIA, or [[DDIA]].\n\n## Cups\n\n- Nothing.')
  expect(await placesOf(book)).toEqual([])

  await db().resource.update({ where: { id: book.id }, data: { otherNames: ['DDIA'] } })
  expect(await placesOf(book)).toMatchObject([{ title: 'Tea', label: 'DDIA' }])
  expect(await getWikiLinkPath('ddia')).toBe(`/resources/item/${book.slug}`)

  await rewrite(event, '## Tea\n\n- Nothing.\n\n## Cups\n\n- See DDIA.')
  expect(await placesOf(book)).toMatchObject([{ title: 'Cups' }])
  expect((await getTopic({ eventSlug: event.slug, slug: 'cups' }))?.library).toMatchObject([{ title }])

  await db().notes.updateMany({ data: { status: 'draft' } })
  expect(await placesOf(book)).toEqual([])
})

it.each([
  'Bo never finished DDIA.',
  'Bo never finished [[DDIA]].',
  'Bo never opened https://example.org/book?utm_source=x at all.',
  `Bo never opened https://example.org/book at all, ${'and so on '.repeat(40)}for years.`,
])('forgets a hidden note, case %#', async (note) => {
  const book = await aBook(title, ['DDIA'])
  await db().resource.update({ where: { id: book.id }, data: { url: 'https://example.org/book' } })
  const event = await notesOn('2026-03-01', `## Tea\n\n- ${note}`)
  await hideOnBoard(event, { note })
  expect(await placesOf(book)).toEqual([])

  await db().line.updateMany({ data: { hidden: false } })
  expect(await placesOf(book)).toHaveLength(1)
})

it('finds names and words in notes that are published as they are created, as in an import', async () => {
  const [book, event] = [await aBook(title, ['DDIA']), await anEvent()]
  const text = renderMarkdownOrThrow('## Replication\n\n- See DDIA.')
  await transaction((tx) => createManyNotes(tx, [{ eventId: event.id, text, publishedAt: new Date() }]))

  expect(await sentencesOf(book)).toEqual(['See DDIA.'])
  expect(await db().topicWord.count({ where: { stem: 'replic' } })).toBe(1)
})

it('shows no hidden title above a link', async () => {
  const book = await aBook(title, ['DDIA'])
  const event = await notesOn('2026-03-01', '## Why Bo was let go\n\n- See [[DDIA]].')
  await hideOnBoard(event, { topic: 'Why Bo was let go' })

  expect(await placesOf(book)).toMatchObject([{ kind: 'notes', title: 'Chat of 2026-03-01', topic: null }])
})
