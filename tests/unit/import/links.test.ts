import { describe, expect, it } from 'vitest'
import { leadingSentences } from '#lib/text/leading-sentences'
import { readFiles } from '#tests/support/text/imports'

const [a, b] = ['https://example.org/a', 'https://example.org/b']

describe('bookmarks', () => {
  it('have their folders as tags, and private ones stay out of the library', async () => {
    const { all, said } = await readFiles(
      {
        'bookmarks.html': `<!DOCTYPE NETSCAPE-Bookmark-file-1>
<TITLE>Bookmarks</TITLE><H1>Bookmarks</H1>
<DL><p>
  <DT><H3 PERSONAL_TOOLBAR_FOLDER="true">Lesezeichenleiste</H3>
  <DL><p>
    <DT><H3>Queues</H3>
    <DD>A folder.
    <DL><p>
      <DT><A HREF="${a}" TAGS="jitter">Retries &amp; you</A>
      <DD>Why <b>they</b> hurt.
    </DL><p>
    <DT><A HREF="${b}" PRIVATE="1">My bank</A>
    <DT><A HREF="javascript:go()">Run</A>
  </DL><p>
</DL><p>`,
      },
      { publicLinks: true },
    )
    expect(all('resource')).toMatchObject([
      { title: 'Retries & you', description: 'Why they hurt.', tags: ['Queues', 'jitter'], line: 9, status: undefined },
      { title: 'My bank', description: '', tags: [], status: expect.any(String) },
    ])
    expect(said).toContainEqual(expect.stringContaining('isn’t a web address'))
  })

  it('can be Pocket’s HTML', async () => {
    const { all } = await readFiles(
      {
        'ril_export.html': `<!DOCTYPE html><html><head><title>Pocket Export</title></head><body><h1>Unread</h1>
<ul><li><a href="${a}" time_added="1" tags="tea,cups">Kettles</a></li><li><a href="${b}" tags="">${b}</a></li></ul></body></html>`,
      },
      { publicLinks: true },
    )
    expect(all('resource')).toMatchObject([
      { title: 'Kettles', tags: ['tea', 'cups'], status: undefined },
      { title: 'example.org/b', status: 'suggested' },
    ])
  })

  it('have spaces between their tags at Pinboard', async () => {
    const json = [{ href: a, description: 'Kettles', extended: '', tags: 'tea cups', shared: 'yes' }]
    expect((await readFiles({ 'a.json': JSON.stringify(json) }, { publicLinks: true })).all('resource')).toMatchObject([
      { title: 'Kettles', tags: ['tea', 'cups'], status: undefined },
    ])
  })
})

describe('a table', () => {
  const pocket = `title,url,time_added,tags,status\n"Kettles, hot",${a},1700000000,tea|cups|pots|a|b|c,unread\nCups,${b},1,,archive`

  it.each([
    ['Pocket’s export', { 'part_000000.csv': pocket }],
    ['Pocket’s archive', { 'part_000000.csv': pocket, 'annotations/part_000000.json': '[]' }],
    ['a title above, and semicolons', { 'a.csv': `Our links\n\nTitle;Link\nKettles, hot;${a}\nCups;${b}` }],
    ['other headers', { 'a.tsv': `Nr\tWas\tAdresse\n1\tKettles, hot\t${a}\n2\tCups\t${b}` }],
    ['no header', { 'a.csv': `${a},"Kettles, hot"\n${b},Cups` }],
  ])('is a list of links with %s', async (_, files) => {
    expect((await readFiles(files)).all('resource')).toMatchObject([
      { title: 'Kettles, hot', url: a },
      { title: 'Cups', url: b },
    ])
  })

  it('of links reports a row without one, and a column that has no place', async () => {
    const { all, said } = await readFiles({ 'a.csv': `Title,URL,Type,Year,Stars\nKettles,${a},Book,2017,5\nCups,,,,` })
    expect(all('resource')).toMatchObject([{ type: 'book', year: 2017 }])
    expect(said).toEqual([expect.stringMatching(/^a.csv:3 “Cups”/), expect.stringContaining('stars')])
  })

  it('of links takes no status for a title', async () => {
    const { all } = await readFiles({ 'a.csv': `url,status\n${a},unread` })
    expect(all('resource')).toMatchObject([{ title: 'example.org/a', status: 'suggested' }])
  })

  it('of people stays one although they have web addresses, unless the organizer says otherwise', async () => {
    const files = { 'a.csv': `Name,Contact,Website\nAna,ana@example.org,${a}` }
    expect((await readFiles(files)).found).toMatchObject({ people: 1, resources: 0 })
    expect((await readFiles(files, { as: [{ path: '', kind: 'links' }] })).found).toMatchObject({
      people: 0,
      resources: 1,
    })
  })

  it.each([`Name,URL of Member Profile\nAna,${a}`, 'Name,Seite\nAna,https://example.org/members/12/'])(
    'of members never becomes resources: %j',
    async (text) => {
      await expect(readFiles({ 'a.csv': text })).rejects.toThrow('no email addresses')
      const { found, said } = await readFiles({ 'a.csv': text, 'Tea.md': 'Tea.' })
      expect([found.resources, said]).toEqual([
        0,
        [expect.stringContaining('has no email addresses, so we left it out')],
      ])
    },
  )
})

it.each([
  ['a PDF', { 'notes.pdf': '%PDF-1.7\nWe talked.' }],
  ['a Word file', { '[Content_Types].xml': '<Types/>', 'word/document.xml': '<w:document/>' }],
  ['a LibreOffice file', { mimetype: 'application/vnd.oasis.opendocument.text', 'content.xml': '<a/>' }],
  ['an old Word file', { 'notes.doc': Buffer.from('d0cf11e0a1b10000', 'hex') }],
])('tells how to save the text in %s', async (_, files) => {
  await expect(readFiles(files)).rejects.toThrow('a text as Markdown or plain text')
})

describe('a description', () => {
  it.each([
    ['One. Two! And a start', 'One. Two!'],
    ['Each service has its own database so that', ''],
    ['so it goes.', ''],
    ['gRPC is fast.', 'gRPC is fast.'],
    ['Ask Dr. Lee about it, e.g. Today at noon or later on', ''],
    ['It works (Mostly. Not always) and so on and on and on.', ''],
    ['“Never. Ever,” she said, and went on for a long while.', ''],
    ['お茶です。そして', 'お茶です。'],
  ])('takes from %j the whole sentences %j', (text, start) => expect(leadingSentences(text, 40)).toBe(start))

  it('is never cut within a sentence, and the rest is reported', async () => {
    const long = `It goes ${'on and '.repeat(50)}on.`
    const { all, problems } = await readFiles({ 'a.md': `- [Cups](${a}) - Short. ${long}\n- [Pots](${b}) - ${long}` })
    expect(all('resource').map(({ description }) => description)).toEqual(['Short.', ''])
    expect(problems).toMatchObject([
      { message: expect.stringContaining(long), line: 1, count: 2, others: [{ line: 2 }] },
    ])
  })

  it('is not a second link, or a label', async () => {
    const { all, said } = await readFiles({ 'a.md': `- [Cups](${a}) ([HN](${a}/hn))\n- [Pots](${b}) [fr]` })
    expect(all('resource')).toMatchObject([{ description: '' }, { description: '', tags: ['fr'] }])
    expect(said).toEqual([expect.stringContaining(`${a}/hn`)])
  })

  it('of a page is not its byline', async () => {
    const { all } = await readFiles({
      'a.md': '# Tea\n\nBy Ana Lima, a developer at Example and Sons\n\nIt is a drink.',
    })
    expect(all('entry')).toMatchObject([{ description: 'It is a drink.' }])
  })
})

it('takes no resource from the menu above a list', async () => {
  const { all } = await readFiles({
    'a.md': `# Awesome Tea\n\n[Search](${a}/s)\n\n## Pots\n\n- [Cups](${a})\n- [Lids](${b})`,
  })
  expect(all('resource')).toMatchObject([{ title: 'Cups' }, { title: 'Lids' }])
})

it('leaves a link whose words are no title in its note, with nothing to review', async () => {
  const { all } = await readFiles({
    'Tea.txt': `Antithesis: [Each pot needs a lid](${a}/1) so that\n\nIt boils ([example diagram](${a}/2)).\n\n[Source](${a}/3)\n\nread this later - ${a}/4`,
  })
  expect(all('resource').map(({ title, description, status }) => [title, description, status])).toEqual([
    ['Each pot needs a lid', '', undefined],
  ])
  for (const path of [2, 3, 4]) expect(all('entry')[0]?.markdown).toContain(`${a}/${path}`)
})

describe('links to a community’s old tools', () => {
  const files = {
    'README.md': `# Tea\n\n## About\n\nGet invitations with [this form](https://forms.gle/a).\n\n## Format\n\nWe vote on our [Trello Board](https://trello.com/b/a).
\n## Organizer\n\nAna, also of https://www.meetup.com/others/\n\n## Cups 2026-03-02 6-7 PM\n\n[Luma](https://lu.ma/a)`,
  }

  it('are pointed out, each with ours', async () => {
    const { all, said } = await readFiles(files, { mode: 'online' })
    expect(said.toSorted()).toEqual([
      expect.stringMatching(/Luma page https:\/\/lu.ma\/a\. It gets its own page/),
      expect.stringMatching(/^README.md:5 .*Google Form.*\/subscribe/),
      expect.stringMatching(/^README.md:9 .*Trello board.*\/events/),
    ])
    expect(all('text')[1]?.text).toContain('forms.gle')
  })

  it('are flagged in the report until they are replaced, whatever other remarks say', async () => {
    expect((await readFiles(files)).canReplaceLinks).toBe(true)
    expect((await readFiles(files, { replaceLinks: true })).canReplaceLinks).toBe(false)
    const other = await readFiles({
      'a.md': '# It still sends people to the pub 2024-03-02\n\nhttps://zoom.us/j/5550100',
    })
    expect(other).toMatchObject({
      canReplaceLinks: false,
      said: [expect.stringContaining('still sends people to the')],
    })
  })

  it.each([false, true])('have marked remarks, with `replaceLinks` %s', async (replaceLinks) => {
    const { hasOldLinks, problems } = await readFiles(files, { replaceLinks })

    expect([hasOldLinks, problems.filter(({ isOldLink }) => isOldLink).length]).toEqual([true, 3])
    expect((await readFiles({ 'a.md': '# Tea\n\nHot.' }, { replaceLinks })).hasOldLinks).toBe(false)
  })

  it('are named by their words, since an address doesn’t say what a form is for', async () => {
    expect((await readFiles(files, { replaceLinks: true })).said).toContainEqual(
      expect.stringContaining('“this form” now links to /subscribe instead of https://forms.gle/a.'),
    )
  })

  it('are replaced if the organizer says so', async () => {
    const { all } = await readFiles(files, { replaceLinks: true })
    expect(all('text').map(({ text }) => text)).toEqual([
      'Tea',
      'Get invitations with [this form](/subscribe).',
      'We vote on our [board](/events).',
      expect.stringContaining('meetup.com/others'),
    ])
    expect(all('event')).toMatchObject([{ links: [] }])
  })
})
