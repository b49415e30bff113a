import { describe, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { getFrequentTopics } from '#domains/notes/topics/queries-similar-topics'
import { decideSuggestionFolder, getSuggestions } from '#domains/resources/suggestions/suggestions'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { type Files, uploadOf } from '#tests/support/text/imports'

const run = async (files: Files, options: ImportOptions = { timeZone: 'UTC' }) =>
  valued(await importFile(null, uploadOf(files), options))
const post = (month: number) => ({
  [`2023-0${month}-01-a.md`]: `---\ntitle: Leaves ${month}\nkiedy: 2023-0${month}-14 18:30\n---\nText.`,
})
const posts = { ...post(1), ...post(2), ...post(3) }

describe('importing again', () => {
  it('adds nothing with other choices, or after a file came alone', async () => {
    expect((await run(post(1))).added.entry).toBe(1)
    expect((await run(posts)).counts).toMatchObject({ new: 2, known: 1 })
    expect(
      (await run(posts, { timeZone: 'UTC', from: [{ path: '', fact: 'day', source: 'name' }] })).counts,
    ).toMatchObject({ new: 0, known: 3 })
  })

  it('brings a file with its other day, after its first day made it look like an event that the site has', async () => {
    const april = { '2014-04-01.md': '# Meetup\n\nFollow-up to our talk of 4 March 2014.\n\n## Cups\n\n- thin ones' }
    await run({ '2014-03-04.md': '# Meetup\n\n## Pots\n\n- clay ones' }, { timeZone: 'UTC', mode: 'online' })
    expect((await run(april, { timeZone: 'UTC', mode: 'online' })).counts).toMatchObject({ new: 0, known: 1 })

    await run(april, {
      timeZone: 'UTC',
      mode: 'online',
      from: [{ path: '2014-04-01.md', fact: 'day', source: 'name' }],
    })

    const events = await db().event.findMany({ orderBy: { date: 'asc' } })
    expect(events.map(({ date }) => date)).toEqual(['2014-03-04', '2014-04-01'])
  })
})

it('asks for the time zone of times in front matter, and imports nothing without it', async () => {
  expect(await importFile(null, uploadOf(posts), {})).toMatchObject({
    failure: { code: 'answer-needed', fields: { timeZone: [expect.stringContaining('Which time zone')] } },
  })
  expect(await db().event.count()).toBe(0)
})

it('calls no heading popular that only imported notes have', async () => {
  await run({
    '2023-01-03.md': '# Tea\n\n## Other business\n\nNone.',
    '2023-02-07.md': '# Tea\n\n## Other business\n\nNone.',
  })
  expect([await db().notesTopic.count(), await getFrequentTopics(newId())]).toEqual([2, []])
})

it('approves bookmarks by folder or all at once, except private ones and calls', async () => {
  const folder = (name: string, ...urls: string[]) =>
    `<DT><H3>${name}</H3><DL>${urls.map((url) => `<DT><A HREF="https://${url}">${name} link</A>`).join('')}</DL>`
  const folders = [
    folder('Tea', 'example.org/a', 'zoom.us/j/5550100123'),
    folder('Bank', 'example.org/b'),
    folder('Cups', 'example.org/c'),
    folder('Private', 'example.org/d'),
  ]
  await run({ 'b.html': `<!DOCTYPE NETSCAPE-Bookmark-file-1><DL>${folders.join('')}</DL>` })
  const olga = await aMember('Olga', 'organizer')
  const urls = async () => (await db().resource.findMany({ orderBy: { url: 'asc' } })).map(({ url }) => url)
  expect(valued(await getSuggestions(olga)).folders).toEqual(
    ['Bank', 'Cups', 'Tea'].map((name) => ({ name, count: 1 })),
  )
  expect(codeOf(await decideSuggestionFolder(olga, { count: 2, decision: 'approve' }))).toBe('more-suggestions')
  valued(await decideSuggestionFolder(olga, { folder: 'Tea', count: 1, decision: 'approve' }))
  valued(await decideSuggestionFolder(olga, { folder: 'Bank', count: 1, decision: 'dismiss' }))
  expect(await urls()).toEqual(['https://example.org/a'])
  valued(await decideSuggestionFolder(olga, { count: 1, decision: 'approve' }))
  expect([await urls(), await db().suggestion.count()]).toEqual([['https://example.org/a', 'https://example.org/c'], 2])
})
