import { describe, expect, it } from 'vitest'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import { topicTitlesOf } from '#domains/notes/view'
import { renderMarkdown } from '#lib/markdown/render'
import { type Files, readFiles } from '#tests/support/text/imports'

const tuesdays = ['2023-01-03', '2023-02-07', '2023-03-07', '2023-04-04', '2023-05-02', '2023-06-06']
const shifted = (day: string, days: number) => new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10)
const folderOf = (file: (day: string, at: number) => Files): Files =>
  Object.assign({ 'README.md': '# Tea Club\n\nWe drink tea.' }, ...tuesdays.map(file))
const eventsOf = async (...given: Parameters<typeof readFiles>) => (await readFiles(...given)).all('event')
const daysOf = async (...given: Parameters<typeof readFiles>) => (await eventsOf(...given)).map(({ date }) => date)
const topicsOf = (notes = '') => {
  const text = renderMarkdown(notes)
  return text.ok && topicTitlesOf(text.value.tree)
}
const inWords = (day: string, locale: string) =>
  new Date(day).toLocaleDateString(locale, { day: 'numeric', month: 'long', timeZone: 'UTC' })
const postsIn = (locale: string) =>
  folderOf((day, at) => ({
    [`_posts/${shifted(day, -5 - at)}-post.md`]: `---\ntitle: Leaves ${at}\npast: true\nkiedy: ${inWords(day, locale)}, 18:30\nsala: Mill House\nmotto: Steep ${at}\n---\n\nTwo talks.`,
  }))
const posts = postsIn('pl')

describe('the day of a set', () => {
  it.each(['en-GB', 'de', 'pl', 'uk', 'fi'])(
    'is the meeting’s and not the post’s, written in %s without a year',
    async (locale) => {
      expect(await eventsOf(postsIn(locale))).toMatchObject(tuesdays.map((date) => ({ date, startTime: '18:30' })))
    },
  )

  it.each([
    [['12/3'], ['2022-12-03']],
    [
      ['12/3', '12/3'],
      ['2022-12-03', '2022-12-03'],
    ],
    [
      ['2023-02-20', '7/3', '9/4'],
      ['2023-02-20', '2023-03-07', '2023-04-09'],
    ],
  ])('follows the meeting before it, if it has no year and can be read in two ways: %s', async (last, days) => {
    const written = ['2022-08-20', '2022-09-17', '2022-10-15', ...last]
    const files = Object.fromEntries(
      written.map((day, at) => [`notes/${at}.md`, `# Tea ${at}\n\nKiedy: ${day} 13:00\n\nTwo talks.`]),
    )
    const found = await daysOf({ ...files, 'other.md': '# Other\n\nSince 25/03/2019, we drink tea.' })
    expect(found.slice(3, -1)).toEqual(days)
  })

  it('leaves a post without that day a page', async () => {
    const { found } = await readFiles({
      ...posts,
      '_posts/2023-08-01-logo.md': '---\ntitle: A new logo\n---\n\nIt is green.',
    })
    expect(found).toMatchObject({ events: 6, entries: 1 })
  })

  it('is not that of the next meeting', async () => {
    const files = folderOf((day, at) => ({
      [`m/${day}.md`]: `# Tee\n\nFolgetermin: ${tuesdays[at + 1] ?? '2023-07-04'} 19:00\n\nText.`,
    }))
    expect(await eventsOf(files)).toMatchObject(tuesdays.map((date) => ({ date })))
  })

  it('ignores a copied heading, lists the file, and takes a choice for it', async () => {
    const files = folderOf((day, at) => ({ [`m/${day}.md`]: `# Tea ${at} ${at === 1 ? tuesdays[0] : day}\n\nText.` }))
    const path = `m/${tuesdays[1]}.md`
    expect(await daysOf(files)).toEqual(tuesdays)
    expect((await readFiles(files)).sets[0]?.disagreements).toMatchObject([{ file: path, source: 'name' }])
    expect((await daysOf(files, { from: [{ path, fact: 'day', source: 'title' }] }))[1]).toBe(tuesdays[0])
  })
})

describe('choices for a set', () => {
  it('are listed with their coverage and examples', async () => {
    const [set] = (await readFiles(posts)).sets
    expect(set).toMatchObject({ path: '_posts/*.md', count: 6, kind: 'notes', weekday: 2, isKindUncertain: false })
    expect(set?.facts[0]?.options).toContainEqual({ source: 'field:kiedy', count: 6, examples: tuesdays.slice(0, 3) })
  })

  it.each(['_posts', '_posts/*.md', ''])('apply under the path %j', async (path) => {
    const from = [
      { path, fact: 'place', source: 'field:sala' },
      { path, fact: 'title', source: 'field:motto' },
      { path, fact: 'time', source: 'none' },
    ] as const
    const [event] = await eventsOf(posts, { from: [...from] })
    expect([event?.place, event?.title, event?.startTime, event?.notes]).toEqual([
      'Mill House',
      'Steep 0',
      undefined,
      'Two talks.',
    ])
  })

  it('change its kind or leave it out, but not the folders below', async () => {
    const files = { ...posts, '_posts/old/2020-01-07.md': '# Tea\n\nText.' }
    expect((await readFiles(files, { as: [{ path: '_posts/*.md', kind: 'page' }] })).found).toMatchObject({
      events: 1,
      entries: 6,
    })
    expect(await readFiles(files, { skip: ['_posts/*.md'] })).toMatchObject({
      found: { events: 1 },
      sets: [{ kind: null }],
    })
  })

  it('are refused if no file has that source', async () => {
    await expect(readFiles(posts, { from: [{ path: '_posts', fact: 'day', source: 'field:sala' }] })).rejects.toThrow(
      'has its day in “field:sala”',
    )
  })

  it('are asked for if a blog only appears on one weekday', async () => {
    const blog = folderOf((day, at) => ({
      [`blog/${at}.md`]: `---\ntitle: Leaves ${at}\ndate: ${day} 09:00\n---\n\nText.`,
    }))
    expect(await readFiles(blog)).toMatchObject({
      found: { events: 0 },
      questions: [],
      sets: [{ kind: 'page', isKindUncertain: true }],
    })
  })
})

it('makes one event of a meeting’s folder, without its working files', async () => {
  const { all, found } = await readFiles(
    folderOf((day, at) => ({
      [`m/${at}/index.md`]: `---\ntitle: "#${at}"\n---\n\nCome.\n\n| 日時 | ${day} 13:00 〜 17:00 |\n| 会場 | 図書館 |\n\n`,
      [`m/${at}/report.md`]: `---\ntitle: "#${at} report"\n---\n\nWe came.`,
      [`m/${at}/texts/prompt-1.md`]: 'Write a post.',
    })),
  )
  expect(found).toMatchObject({ events: 6, entries: 0 })
  expect(all('event')[1]).toMatchObject({
    title: 'Meetup #1',
    endTime: '17:00',
    notes: 'We came.',
    summary: expect.stringContaining('- 会場: 図書館'),
  })
})

it('counts the kinds of a set that has several', async () => {
  const { sets } = await readFiles({
    'a.md': '# Cups\n\nThin.',
    'b.md': '# Pots\n\nClay.',
    'c.md': '# Tea 2021-03-08\n\nHot.',
  })

  expect(sets[0]?.kinds).toEqual([
    { kind: 'page', count: 2 },
    { kind: 'notes', count: 1 },
  ])
})

it('leaves out the indexes of years, and not their meetings', async () => {
  const { found } = await readFiles(
    folderOf((day, at) => ({
      [`m/${2010 + at}/${day}.md`]: '# Tea\n\nText.',
      [`m/${2010 + at}/index.md`]: `# Year\n\n- [${day}](${day}.md)`,
    })),
  )
  expect(found).toMatchObject({ events: 6, entries: 0 })
})

describe('the template of minutes', () => {
  const room = 'https://talk.example.org/tea'
  const minutes = folderOf((day, at) => ({
    [`m/${day}.md`]: `# Tee\n\n${room}\n\n## Anwesend\n\n- [x] Ana\n- [ ] Bo\n\n## Vorträge\n\n### Blatt ${at}\n\nText.\n\n## Actions\n\n- [ ] Book a room\n\n## Sonstiges\n\n- Nichts`,
  }))

  it('gives no topics and no actions', async () => {
    const [{ notes = '' } = {}] = await eventsOf(minutes)
    expect([topicsOf(notes), findActionItems(notes).map(({ text }) => text)]).toEqual([['Blatt 0'], ['Book a room']])
    expect(notes).toContain('**Anwesend**\n\n- Ana\n- Bo (absent)')
  })

  // A link near the top of three notes may be the call. One with its own label inside a sentence counts only if half the
  // meetings have it, or the sentence is about joining.
  it('has its standing room held back, with one remark, until it is called public', async () => {
    const { all, rooms, problems } = await readFiles(minutes)
    expect([rooms, problems]).toMatchObject([[{ url: room, count: 6 }], [{ count: 6 }]])
    expect(all('event')[0]).toMatchObject({ joinUrl: room, notes: expect.not.stringContaining(room) })
    expect((await eventsOf(minutes, { publicUrls: [room] }))[0]).toMatchObject({
      joinUrl: undefined,
      links: [{ url: room }],
    })
  })
})

it.each([
  ['a.md', '# Summer meetup 2024 (June 20)\n\nText.', { date: '2024-06-20' }],
  [
    'a.md',
    '.. title: Meetup 2023-02-14\n.. slug: a\n.. date: 2023-02-02 17:18:30\n\nText.',
    { date: '2023-02-14', notes: 'Text.' },
  ],
  ['a.md', '# Dienstag, 5. März 2019 ab 18:30 Uhr\n\nText.', { title: 'Meetup on March 5, 2019' }],
  ['2017-04-mill.md', '# Mill\n\nThanks.\n\nOn 26 April 2017 we met.', { date: '2017-04-26', status: undefined }],
  [
    '2023-03-01-a.md',
    '---\ntitle: "Tea &amp; cups"\nwhen: 7th March, 6.30pm\nlocation: Mill\n---\nText.',
    { title: 'Tea & cups', date: '2023-03-07', summary: 'Text.' },
  ],
])('reads the single file %s with %j', async (name, text, event) => {
  expect(await eventsOf({ [name]: text })).toMatchObject([event])
})

it('takes an empty box under “Attendees” for no action, also in typed notes', () => {
  expect(findActionItems('## Attendees\n\n- [ ] Bo\n\n## Rooms\n\n- [ ] Book one')).toMatchObject([
    { text: 'Book one' },
  ])
})
