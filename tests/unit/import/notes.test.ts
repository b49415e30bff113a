import { describe, expect, it } from 'vitest'
import { readFiles, readme } from '#tests/support/text/imports'

const notes = '## Water\n\n- soft is best'

describe('a community’s README', () => {
  it('becomes texts, resources and events', async () => {
    const { all, said } = await readFiles({ 'README.md': readme })
    expect(Object.fromEntries(all('text').map(({ field, text }) => [field, text]))).toEqual({
      name: 'Tea Club',
      about: 'We’re a café crowd.',
      format: 'We vote.',
      topics: 'Oolong\nKettles',
      problems: '- **Cold tea**',
      credits: 'Olga',
    })
    expect(all('resource')).toMatchObject([
      { type: 'book', title: 'The Kettle', author: 'Ana Lima', url: undefined },
      { type: 'book', title: 'Leaves', author: 'Bo Neil', description: 'A history.' },
      { type: 'problem', title: 'Cold tea' },
    ])
    expect(all('event')).toMatchObject([
      {
        title: 'Tea Club #02: Virtual',
        date: '2023-05-10',
        mode: 'online',
        links: [{ label: 'Sign up' }],
        notes: undefined,
      },
      { date: '2023-04-06', mode: 'in-person', summary: 'We met at last.', notes },
    ])
    expect(said).toEqual([])
  })

  it.each(
    Object.entries({
      'a byte order mark and CRLF': `\uFEFF${readme.replaceAll('\n', '\r\n')}`,
      'spaces as in a web page': readme.replaceAll(' ', '\u00A0').replace(/(?<=.)$/gm, ' '),
      'UTF-16': Buffer.from(`\uFEFF${readme}`, 'utf16le'),
      'UTF-8 once read as Windows-1252': new TextDecoder('windows-1252').decode(Buffer.from(readme)),
    }),
  )('reads the same with %s', async (_name, content) => {
    const [clean, saved] = [await readFiles({ 'README.md': readme }), await readFiles({ 'README.md': content })]
    expect([saved.items, saved.all('text')]).toEqual([clean.items, clean.all('text')])
  })

  it.each([
    ['list', '- March 2, 2024: [Kettles](https://example.org/1)'],
    ['table', '| Date | Subject |\n| --- | --- |\n| 2024-03-02 | [Kettles](https://example.org/1) |'],
    ['section with a labeled date', '### Kettles\n\n**Date:** 2 March 2024\n\n[Kettles](https://example.org/1)'],
  ])('has events in a %s', async (_name, events) => {
    const { all } = await readFiles({ 'README.md': `# Tea\n\nHello.\n\n## Past meetups\n\n${events}` })
    expect(all('event')).toMatchObject([
      { title: 'Kettles', date: '2024-03-02', links: [{ url: 'https://example.org/1' }] },
    ])
  })

  it('gives way to a page about the community, and loses its index of files', async () => {
    const { all, items, said } = await readFiles({
      'README.md': 'Our files.\n\n- [One](2024.03.02.md)\n- [Two](2024.04.02.md)',
      'about.md': '# About\n\nWe like tea, and we wrap the lines of this text at some width or\nother.',
      'CONTRIBUTING.md': 'Fork it.',
    })
    expect(all('text')).toMatchObject([
      { text: 'We like tea, and we wrap the lines of this text at some width or other.' },
    ])
    expect(items).toMatchObject([
      { file: 'about.md' },
      { file: 'README.md', outcome: 'excluded', detail: 'Our files.' },
    ])
    expect(said).toEqual([expect.stringMatching(/^CONTRIBUTING/), expect.stringMatching(/^README.md:3 .*2 in all/)])
  })
})

describe('the date of notes', () => {
  it.each([
    ['a.md', '---\ndate: 2024-03-02\n---\n'],
    ['a.md', '+++\ndate = "2024-03-02T00:00:00Z"\n+++\n'],
    ['a.md', '# Coffee, Saturday, March 2nd, 2024\n'],
    ['a.md', '# Kaffee am 2. März 2024\n'],
    ['a.md', '# Coffee\n\nDate: 02-Mar-2024\n'],
    ['a.txt', 'Coffee 2024年3月2日\n'],
    ['20240302-coffee.md', ''],
    ['Coffee March 2 2024.txt', ''],
    ['2024-03-02/notes.md', ''],
    ['2024/03/02/notes.md', ''],
    ['2024/March 2.md', ''],
  ])('is found in %s with %j', async (file, top) => {
    const { all, questions } = await readFiles({ [file]: `${top}\n${notes}`, 'board.png': '' })
    expect(all('event')).toMatchObject([{ date: '2024-03-02', notes: expect.stringContaining(notes) }])
    expect(questions).toEqual([])
  })

  const open = { 'a.md': `Coffee 02-03-2024\n\n${notes}` }

  it('is asked for once if day and month can be swapped', async () => {
    const { questions } = await readFiles({ ...open, 'b.md': `Coffee 04-05-2024\n\n${notes}` })
    expect(questions).toMatchObject([{ name: 'dates', file: 'a.md', line: 1 }])
  })

  it.each([
    ['an answer', open, { dates: 'day-first' }, '2024-03-02'],
    ['another file', { ...open, 'b.md': 'Coffee 01-31-2024\n\nHi.' }, {}, '2024-02-03'],
    ['the name of its file', { '2024.03.02.md': open['a.md'] }, {}, '2024-03-02'],
  ] as const)('is settled by %s', async (_name, files, options, date) => {
    const { all, questions } = await readFiles(files, options)
    expect([all('event')[0]?.date, questions]).toEqual([date, []])
  })

  it('stays open if other files disagree', async () => {
    const { questions } = await readFiles({
      ...open,
      'b.md': 'Coffee 01-31-2024\n\nHi.',
      'c.md': 'Coffee 31-01-2024\n\nHi.',
    })
    expect(questions).toHaveLength(1)
  })

  it('goes by the text if the name differs, and says so', async () => {
    const { all, said } = await readFiles({ '2010.10.22.md': `Coffee 10/22/2020\n\n${notes}` })
    expect([all('event')[0]?.date, said[0]]).toEqual([
      '2020-10-22',
      expect.stringContaining('the name says 2010.10.22'),
    ])
  })

  it('keeps notes with an impossible date as a page, and says why', async () => {
    const { found, said } = await readFiles({ 'a.md': `Coffee 2024-02-30\n\n${notes}` })
    expect([found.events, found.entries, said[0]]).toEqual([
      0,
      1,
      expect.stringMatching(/^a.md:1 “2024-02-30” isn’t a date/),
    ])
  })
})

describe('the time of notes', () => {
  const at = (when: string) => ({ 'a.md': `# Coffee\n\nWhen: ${when}\nWhere: The Pot\n\n${notes}` })

  it('needs a zone, which another file can name', async () => {
    expect((await readFiles(at('2 March 2024, 6-8pm'))).questions).toMatchObject([{ name: 'timeZone', line: 3 }])
    const { all, questions } = await readFiles({
      ...at('2 March 2024, 6-8pm'),
      'README.md': 'Times are in Asia/Tokyo.',
    })
    expect(questions).toEqual([])
    expect(all('event')).toMatchObject([
      { startTime: '18:00', endTime: '20:00', timeZone: 'Asia/Tokyo', place: 'The Pot' },
    ])
  })

  it('is converted if it has an offset, and gets an end with a remark', async () => {
    const { all, said } = await readFiles(at('2024-03-02T23:30:00-08:00'), { timeZone: 'Europe/Berlin' })
    expect(all('event')).toMatchObject([{ date: '2024-03-03', startTime: '08:30', endTime: '09:30' }])
    expect(said).toEqual([expect.stringContaining('It has no end')])
  })
})

it('makes topics of the lines above lists in plain text', async () => {
  const { all } = await readFiles({
    'a.txt': 'Coffee 2024-03-02\nAll Topics\n• Water\n• Cups\n\nWater\n• soft is best',
  })
  expect(all('event')).toMatchObject([{ title: 'Coffee', notes: `**All Topics**\n\n- Water\n- Cups\n\n${notes}` }])
})

it.each(['## ', ''])('splits a file with several dates after %j', async (marks) => {
  const { all } = await readFiles({ 'log.md': `${marks}March 2, 2024\n\n- one\n\n${marks}April 6, 2024\n\n- two` })
  expect(all('event')).toMatchObject([
    { title: 'Meetup on March 2, 2024', notes: '- one' },
    { title: 'Meetup on April 6, 2024', notes: '- two' },
  ])
})

it('takes a post of the category “event” for its announcement', async () => {
  const post =
    '---\ntitle: Kettles\ndate: 2024-03-02\ncategories: event\nlocation: The Pot\nspeaker: Ana\n---\nCome along.'
  expect((await readFiles({ 'post.md': post })).all('event')).toMatchObject([
    { title: 'Kettles', place: 'The Pot', summary: 'Come along.\n\n- **speaker:** Ana', notes: undefined },
  ])
})

it('changes a guess, and leaves out what is named', async () => {
  const files = { 'notes/2024-03-02.md': notes, 'notes/2024-04-06.md': notes, 'README.md': readme }
  const { found } = await readFiles(files, { as: [{ path: 'notes/2024-03-02.md', kind: 'page' }] })
  expect(found).toMatchObject({ events: 3, entries: 1 })
  const { added } = await readFiles(files, { skip: ['notes/', 'resources', 'README.md:31'] })
  expect(added).toMatchObject({ event: 1, resource: 0, text: 6 })
})

it('leaves out notes that are too long, instead of cutting them', async () => {
  const { counts, said } = await readFiles({ '2024-03-02.md': 'A sentence.\n\n'.repeat(4000) }, { mode: 'online' })
  expect([counts.unusable, said]).toEqual([1, [expect.stringContaining('more than 40,000 characters')]])
})
