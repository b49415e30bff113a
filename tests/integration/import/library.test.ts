import { describe, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { dismissSuggestedUrl } from '#domains/resources/commands-resources'
import { getResourcePage } from '#domains/resources/mentions/queries'
import { approveSuggestion, getSuggestions } from '#domains/resources/suggestions/suggestions'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aMember, valued } from '#tests/support/community/factories'
import { type Files, uploadOf } from '#tests/support/text/imports'

const run = async (files: Files) => valued(await importFile(null, uploadOf(files), { publicLinks: true }))
const json = (...links: object[]) => ({ 'links.json': JSON.stringify(links) })
const open = { title: 'Kettles', url: 'https://example.org/kettles', tags: ['tea'] }
const hidden = { ...open, title: 'My kettles', tags: ['mine'], shared: 'no' }

describe('a link that isn’t for the public', () => {
  it('waits under Suggestions until an organizer approves it', async () => {
    const olga = await aMember('Olga', 'organizer')
    await run(json(hidden, { ...hidden, url: 'http://www.example.org/kettles/' }))
    const { ofImports, ofMembers } = valued(await getSuggestions(olga))
    expect([ofImports, ofMembers]).toMatchObject([[{ title: 'My kettles', by: null }], []])
    expect([await db().resource.count(), await db().tag.count()]).toEqual([0, 0])
    valued(await approveSuggestion(olga, ofImports[0]?.id ?? ''))
    expect(await db().resource.findMany()).toMatchObject([{ title: 'My kettles', tags: ['mine'] }])
  })

  it('stays away once it was dismissed', async () => {
    await run(json(hidden))
    valued(await dismissSuggestedUrl(await aMember('Olga', 'organizer'), hidden.url))
    expect((await run(json(hidden))).counts.known).toBe(1)
    await run(json({ ...hidden, url: `${hidden.url}/` }))
    expect(await db().suggestion.count()).toBe(0)
  })

  it.each([
    ['the same import', [json(hidden, open)]],
    ['a later import', [json(hidden), json(open)]],
  ])('gives way to the public link of %s', async (_, imports) => {
    for (const files of imports) await run(files)
    expect([await db().resource.findMany(), await db().suggestion.count()]).toMatchObject([[open], 0])
  })

  it('is left out and named if its address is too long to suggest', async () => {
    const { items } = await run(json({ ...hidden, url: `https://example.org/${'a'.repeat(500)}` }))
    expect(items).toMatchObject([{ outcome: 'excluded', note: expect.stringContaining('500 characters') }])
  })
})

describe('the links of an imported page', () => {
  const note = `Notes on [[Tea]].\n\n[Kettles](${open.url})`
  const mentions = () => db().resource.findFirst({ select: { mentionCount: true, lastMentionDay: true } })

  it('are no mentions until the page has a date of its own', async () => {
    await run({ 'Water.md': note })
    expect(await mentions()).toEqual({ mentionCount: 0, lastMentionDay: null })
    expect((await getResourcePage(visitor, 'kettles'))?.mentions.items).toMatchObject([{ title: 'Water' }])
    await db().entry.updateMany({ data: { day: '2021-03-02' } })
    expect(await mentions()).toEqual({ mentionCount: 1, lastMentionDay: '2021-03-02' })
  })

  it('are mentions on the date in its file', async () => {
    await run({ 'Water.md': `---\ncreated: 2021-03-02\n---\n${note}` })
    expect(await mentions()).toEqual({ mentionCount: 1, lastMentionDay: '2021-03-02' })
  })
})

it('leads from an interview to its text, and calls nothing related for a tag that a whole list has', async () => {
  await run({
    'Tea.txt':
      'Tea\nA drink.\nSource: https://example.org/tea\nPresentations about Tea\nSteep\nInterviews\nSteep\nHow long?\nA while.',
    ...json(...Array.from({ length: 45 }, (_, at) => ({ ...open, url: `${open.url}/${at}` }))),
  })
  const { slug } = await db().resource.findFirstOrThrow({ where: { kind: 'interview' } })
  expect(await getResourcePage(visitor, slug)).toMatchObject({ mentions: { items: [{ title: 'Tea' }] }, related: [] })
  expect(await db().entry.findMany()).toMatchObject([
    { sources: [{ label: 'example.org' }, { label: 'the interview “Steep”' }] },
  ])
})
