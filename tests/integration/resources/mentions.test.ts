import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { describe, expect, it, onTestFinished } from 'vitest'
import { getWikiLinkPath, resolveLinks, suggestLinkTargets } from '#domains/resources/mentions/queries'
import {
  findResourceByUrl,
  listLinksNotInLibrary,
  mergeMentions,
  readNormalizedUrlKeys,
} from '#domains/resources/mentions/store'
import { restoreBackup } from '#lib/db/backup/restore'
import { db, transaction } from '#lib/db/client'
import { toPlainText } from '#lib/markdown/plain-text'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aPage, aPaper, notesOn, rewrite } from '#tests/integration/support/mentions'
import { emptyDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { anEvent } from '#tests/support/community/factories'

const url = 'https://example.org/tail'

async function counts({ id }: { id: string }) {
  const { mentionCount, meetingCount, lastMentionDay } = await db().resource.findUniqueOrThrow({ where: { id } })
  return [mentionCount, meetingCount, lastMentionDay]
}
const never = [0, 0, null]

describe('the key of a URL', () => {
  it('is the same for each spelling', async () => {
    const keys = {
      'HTTP://WWW.Example.org:80/a/?utm_source=x&fbclid=y#readme': 'example.org/a',
      'https://ana@example.org/A?z=1&gclid=3&b=2#:~:text=so': 'example.org/A?b=2&z=1',
      'https://example.org?ref=main#part': 'example.org?ref=main#part',
      'https://example.org/Paxos%5F%28cs%29': 'example.org/Paxos_(cs)',
      'https://example.org/café/caf%c3%a9/a%2fb/100%': 'example.org/caf%C3%A9/caf%C3%A9/a%2Fb/100%',
      'https://youtu.be/Ab-1?si=x&t=9': 'youtube.com/watch?v=Ab-1',
      'https://m.youtube.com/watch?feature=share&v=Ab-1': 'youtube.com/watch?v=Ab-1',
      'https://www.youtube.com/live/Ab-1?si=x': 'youtube.com/watch?v=Ab-1',
      'https://youtube.com/shorts/Ab-1/': 'youtube.com/watch?v=Ab-1',
      'https://www.youtube-nocookie.com/embed/Ab-1?start=9': 'youtube.com/watch?v=Ab-1',
      'https://arxiv.org/pdf/1902.01930v2.pdf': 'arxiv.org/abs/1902.01930',
      'mailto:ana@example.org': null,
      'https://': null,
    }
    expect(await readNormalizedUrlKeys(db(), Object.keys(keys))).toEqual(Object.values(keys))
  })

  it.each(
    Object.entries({
      'doi.org/10.5555/tea+1/b': [
        'dx.doi.org/10.5555/TEA+1/B',
        'www.doi.org/10.5555%2Ftea%2B1%2fb?locatt=mode:legacy',
        'doi.org/doi:10.5555/tea+1/b',
        'doi.org/urn:doi:10.5555:tea+1%2Fb',
        'hdl.handle.net/10.5555/tea+1/b',
        'dl.acm.org/doi/10.5555/tea+1/b',
        'dl.acm.org/doi/pdf/10.5555/tea+1/b?download=true',
      ],
      'arxiv.org/abs/2401.00001': [
        'arxiv.org/html/2401.00001v2/',
        'arxiv.org/abs/arXiv:2401.00001?context=cs',
        'export.arxiv.org/pdf/2401.00001',
        'ar5iv.labs.arxiv.org/html/2401.00001',
        'doi.org/10.48550/arXiv.2401.00001',
      ],
      'arxiv.org/abs/math/0309136': ['arxiv.org/pdf/math.GT/0309136v1.pdf', 'doi.org/10.48550/ARXIV.MATH%2F0309136'],
      'en.wikipedia.org/wiki/C++_syntax#Types': [
        'en.m.wikipedia.org/wiki/C%2B%2B_syntax?wprov=sfla1#Types',
        'en.wikipedia.org/wiki/c++%20syntax#Types',
        'en.wikipedia.org/w/index.php?title=C%2B%2B+syntax#Types',
      ],
      'github.com/ana/tea': [
        'github.com/Ana/Tea?tab=readme-ov-file#readme',
        'github.com/ana/tea.git',
        'github.com/ana/tea/tree/master',
        'github.com/ana/tea/blob/main/README.md',
      ],
      'github.com/ana/tea/tree/main/Docs': ['github.com/Ana/tea/blob/main/Docs/readme.rst'],
    }),
  )('is %s for each of its forms', async (key, forms) => {
    const urls = [key, ...forms].map((form) => `https://${form}`)
    expect(await readNormalizedUrlKeys(db(), urls)).toEqual(urls.map(() => key))
  })

  it('keeps other pages of those services apart', async () => {
    const keys = [
      'doi.org/the-identifier/Resources?a=b',
      'hdl.handle.net/1721.1/ABC',
      'arxiv.org/list/cs.DC/recent?skip=25',
      'arxiv.org/html/2401.00001v2/x1.png',
      'de.wikipedia.org/wiki/RAFT',
      'en.wikipedia.org/w/index.php?oldid=1&title=Raft',
      'github.com/ana?tab=stars',
      'github.com/ana/tea?tab=MIT-1-ov-file',
      'github.com/ana/tea/tree/v2',
      'github.com/ana/tea/blob/main/README.de.md',
      'github.com/ana/tea/blob/main/readme.go',
      'example.org/A?tab=readme-ov-file',
    ]
    const urls = keys.map((key) => `https://${key}`)
    expect(await readNormalizedUrlKeys(db(), urls)).toEqual(keys)
  })

  it('has room for the longest', async () => {
    const long = `${url}/${Array.from({ length: 1_900 }, (_, at) => String.fromCodePoint(0x4e00 + at)).join('')}`
    const paper = await aPaper('Long', long)
    await notesOn('2026-04-09', `## ${long}\n\n<${long}>`)
    expect(await counts(paper)).toEqual([1, 1, '2026-04-09'])
    expect(await findResourceByUrl(db(), `${long}x`)).toBeNull()
  })
})

describe('a mention', () => {
  it('connects a link with its topic, event and date', async () => {
    const paper = await aPaper('The Tail at Scale', url)
    const said = `- Slow\n  - Read [the paper](${url}/?utm_source=chat#hedging).`
    const event = await notesOn(
      '2026-04-09',
      `Hello\n\n## Raft\n\n## Tail latency\n\n${said}\n\n### Links\n\n- ${url}#hedging`,
    )
    expect(await db().mention.findMany({ include: { topic: true } })).toMatchObject([
      {
        eventId: event.id,
        topic: { slug: 'tail-latency' },
        day: '2026-04-09',
        label: 'the paper',
        said: 'Read the paper.',
        resourceId: paper.id,
      },
    ])
  })

  it('counts each text once, by link, name, path or source', async () => {
    const paper = await aPaper('The Tail at Scale', url)
    await notesOn('2026-04-09', `## A\n\n${url}\n\n## B\n\n[[the tail at scale]]`)
    await notesOn('2026-03-12', '[It](/resources/item/the-tail-at-scale#top)')
    await aPage('Latency', 'Words.', url)
    expect(await counts(paper)).toEqual([3, 2, '2026-04-09'])
  })

  it('counts a link to a slug with a period, as earlier releases made them', async () => {
    const { id } = await aPaper('Vue')
    const guide = await db().resource.update({ where: { id }, data: { slug: 'vue.js-guide' } })
    await notesOn('2026-04-09', '[It](/resources/item/vue.js-guide), [a picture](/notes/2026-04-09/picture.png)')
    expect(await counts(guide)).toEqual([1, 1, '2026-04-09'])
    expect(await db().linkBinding.count()).toBe(1)
  })

  it('is picked up by a resource or page that comes later', async () => {
    await notesOn('2026-04-09', `${url} and [[Clocks]]`)
    expect(await listLinksNotInLibrary(db(), 5)).toMatchObject([{ url, event: { slug: '2026-04-09' } }])
    expect(await counts(await aPaper('Tail', 'http://www.example.org/tail/'))).toEqual([1, 1, '2026-04-09'])
    expect(await listLinksNotInLibrary(db(), 5)).toEqual([])
    await aPage('Clocks', 'See [[Clocks]].')
    expect(await db().entry.findMany()).toMatchObject([{ mentionCount: 1, revision: 0 }])
  })

  it('is picked up by a resource that is saved at the same moment', async () => {
    const event = await notesOn('2026-04-09', '')
    for (const round of [1, 2, 3, 4, 5]) {
      const [paper] = await Promise.all([aPaper(`P${round}`, url + round), rewrite(event, url + round)])
      expect(await counts(paper)).toEqual([1, 1, '2026-04-09'])
    }
  })

  it('exists only while its notes are public, and moves with its event', async () => {
    const paper = await aPaper('Tail', url)
    const event = await notesOn('2026-04-09', `## Tail latency\n\n${url}`)
    const where = { id: event.id }
    const state = async () => [...(await counts(paper)), (await db().notesTopic.findFirst())?.day ?? null]
    await db().notes.updateMany({ data: { status: 'draft' } })
    expect(await state()).toEqual([...never, null])
    await db().notes.updateMany({ data: { status: 'published' } })
    await db().event.update({ where, data: { date: '2026-04-16' } })
    expect(await state()).toEqual([1, 1, '2026-04-16', '2026-04-16'])
    await db().event.update({ where, data: { status: 'draft' } })
    expect(await state()).toEqual([...never, null])
    await db().event.update({ where, data: { status: 'published' } })
    await rewrite(event, '## Tail latency')
    expect(await state()).toEqual([...never, '2026-04-16'])
    await rewrite(event, url)
    await db().event.delete({ where })
    expect(await state()).toEqual([...never, null])
  })

  it('ends when its page is unpublished', async () => {
    const paper = await aPaper('Tail', url)
    await aPage('Latency', url)
    expect(await counts(paper)).toEqual([1, 0, '2026-01-01'])
    await db().entry.updateMany({ data: { status: 'draft' } })
    expect(await counts(paper)).toEqual(never)
    expect(await getWikiLinkPath('Latency')).toBeNull()
  })

  it('stays with a resource that is renamed, moved or merged', async () => {
    const [paper, copy] = [await aPaper('Tail', url), await aPaper('Copy', 'https://example.org/copy')]
    await notesOn('2026-03-12', url)
    await notesOn('2026-04-09', '[[Copy]]')
    await db().resource.update({ where: { id: paper.id }, data: { title: 'New', url: 'https://example.org/new' } })
    await transaction(async (tx) => {
      await mergeMentions(tx, copy.id, paper.id)
      await tx.resource.delete({ where: { id: copy.id } })
    })
    expect(await counts(paper)).toEqual([2, 2, '2026-04-09'])
    expect(await findResourceByUrl(db(), 'https://example.org/copy')).toMatchObject({ id: paper.id })
    expect(await getWikiLinkPath('/resources/item/copy')).toBe('/resources/item/tail')
  })

  it('passes to the next resource with its URL when one is deleted', async () => {
    const [first, second] = [await aPaper('First', url), await aPaper('Second', url)]
    // Both may be from the same millisecond.
    await db().libraryKey.updateMany({ where: { resourceId: first.id }, data: { createdAt: new Date(0) } })
    await notesOn('2026-04-09', url)
    expect(await counts(second)).toEqual(never)
    await db().resource.delete({ where: { id: first.id } })
    expect(await counts(second)).toEqual([1, 1, '2026-04-09'])
  })

  it('is offered for the library once, unless it was declined', async () => {
    await notesOn('2026-03-12', `${url} ${url}/declined`)
    await notesOn('2026-04-09', `## Latency\n\n[The paper](${url}/)`)
    await db().declinedAddress.create({ data: { url: `${url}/declined?utm_source=x` } })
    expect(await listLinksNotInLibrary(db(), 5)).toMatchObject([
      { label: 'The paper', topic: 'Latency', day: '2026-04-09' },
    ])
  })

  it('is found in the backup of an earlier release', async () => {
    const backup = gunzipSync(readFileSync('tests/fixtures/releases/0.1.0.backup.gz'))
      .toString()
      .replaceAll('Everything drifts.', `See ${url} and [[Time and order]].`)
      .replace('Time and order\t\\N', `Time and order\t${url}/`)
    const folder = mkdtempSync(join(tmpdir(), 'quorum-mentions-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, 'backup.gz'), gzipSync(backup))
    const database = await emptyDatabase()
    await restoreBackup(database, join(folder, 'backup.gz'))
    await switchDatabase(database)
    await runDueJobs()
    const found = { day: '2026-07-09', topic: { slug: 'clocks' }, resource: { slug: 'time-and-order' } }
    expect(
      await db().mention.findMany({ include: { topic: true, resource: true }, orderBy: { position: 'asc' } }),
    ).toMatchObject([found, found, { ...found, key: expect.stringMatching(/^named:/) }])
  })
})

describe('a [[link]]', () => {
  it('leads to a page, else a resource, else notes or an event, else the first discussion', async () => {
    await Promise.all([aPage('Raft'), aPaper('Raft'), aPaper('C# & you'), aPaper('Paxos')])
    await notesOn('2026-04-09', '## Paxos\n\n## What’s new?')
    await notesOn('2026-03-12', '## What’s new?')
    await anEvent({ slug: 'party', title: 'Summer party' })
    await anEvent({ slug: 'secret', title: 'Secret', status: 'draft' })
    const leads = {
      RAFT: '/resources/raft',
      paxos: '/resources/item/paxos',
      'c# & YOU': '/resources/item/c-you',
      "what's new": '/notes/2026-03-12/whats-new',
      'Chat of 2026-04-09': '/notes/2026-04-09',
      '2026-03-12': '/notes/2026-03-12',
      'Summer party': '/events/party',
      '/notes/party': null,
      Secret: null,
      constructor: null,
      '\0': null,
      '': null,
    }
    for (const [name, path] of Object.entries(leads)) expect(await getWikiLinkPath(name), name).toBe(path)
  })

  it('is plain text while it is broken', async () => {
    await aPage('Raft')
    const tree = await resolveLinks(renderMarkdownOrThrow('[[Raft|This]], not [[that]].').tree)
    expect(toPlainText(tree, 'https://example.org')).toBe('This (https://example.org/resources/raft), not that.')
  })

  it('is completed with a name that leads to what was chosen', async () => {
    await Promise.all([aPage('Raft'), aPaper('Raft'), aPaper('On [Raft] logs'), aPaper('Paxos')])
    await notesOn('2026-04-09', '## Raft in production')
    await notesOn('2026-05-14', '## Raft, unpublished')
    await db().notes.updateMany({ where: { event: { date: '2026-05-14' } }, data: { status: 'draft' } })
    expect((await suggestLinkTargets('raf')).map(({ insert }) => insert)).toEqual([
      'Raft',
      '/resources/item/raft|Raft',
      'Raft in production',
      '/resources/item/on-raft-logs|On Raft logs',
    ])
    expect(await suggestLinkTargets('%')).toEqual([])
  })
})
