import { describe, expect, it } from 'vitest'
import { readFiles } from '#tests/support/text/imports'

const readmeOf = (heading: string, text: string) =>
  `# Tea Club\n\nWe taste one tea a month.\n\n## ${heading}\n\n${text}\n`
const tableOf = (header: string, ...rows: string[]) =>
  [header, header.replace(/[^|]+/g, ' - '), ...rows].map((row) => `| ${row} |`).join('\n')

async function read(heading: string, text: string, file = 'README.md') {
  const { all, said } = await readFiles({ [file]: readmeOf(heading, text) }, { mode: 'online', replaceLinks: true })
  const about = all('text').find(({ field }) => field === 'about')?.text
  return { all, said, about, events: all('event'), titles: all('event').map(({ title }) => title) }
}

const url = 'https://example.org/a'
const list = `- [Kettles](${url}), 2024-01-09\n- [Cups](${url}2), 2024-02-13`
const table = tableOf('Date | Subject', `2024-01-09 | [Kettles](${url})`, `2024-02-13 | [Cups](${url}2)`)

describe('dated rows', () => {
  it.each([
    'Schedule',
    '2024',
    'Papers',
    'Talks',
    'Readings',
    'Past events and links',
    'Meeting links',
    'Session resources',
    'What we tasted',
  ])('are meetings under “%s”', async (heading) => {
    for (const rows of [list, table])
      expect(await read(heading, rows)).toMatchObject({
        titles: ['Kettles', 'Cups'],
        about: 'We taste one tea a month.',
      })
  })

  it.each([
    '- Kettles\n  - Date: 2024-01-09\n  - Ana\n- Cups\n  - Date: 2024-02-13',
    '- 2024-01-09: Kettles\n  - 2024-01-10: Second day\n- 2024-02-13: Cups',
    '- 2024\n  - January 9: Kettles\n  - February 13: Cups',
    '- [2024-01-09 Kettles](a.md)\n- [2024-02-13 Cups](b.md)',
    '2024-01-09: Kettles\n\n- Ana\n\n2024-02-13: Cups',
    '**Kettles**\nJanuary 9, 2024\nThey sing.\n\n**Cups**\nFebruary 13, 2024',
    '*9 January 2024*, Kettles\n\n**13 February 2024** Cups',
    '### 2024\n\n- 24-01-09: Kettles\n- 24-02-13: Cups',
    `### 2023\n\n[2023-01-09 Kettles](${url})\n\n### 2024\n\n[2024-02-13 Cups](${url}2)`,
    '### Kettles\n\n**Date** January 9, 2024\n\n### Cups\n\n**Host** Ana\n**Date** February 13, 2024',
  ])('are meetings in %j', async (rows) => {
    expect(await read('So far', rows)).toMatchObject({
      titles: ['Kettles', 'Cups'],
      about: 'We taste one tea a month.',
    })
  })

  it.each([
    ['Articles', `- 2024-01-09: [Kettles](${url})\n- 2024-02-13: [Cups](${url}2)`],
    ['Resources', table],
    ['Books', table],
  ])('are meetings under “%s” if they begin with their date', async (heading, rows) => {
    expect((await read(heading, rows)).titles).toEqual(['Kettles', 'Cups'])
  })

  it('are meetings in a README with another name', async () => {
    expect((await read('So far', table, 'tea.txt')).titles).toEqual(['Kettles', 'Cups'])
  })

  it.each([
    ['Changelog', '- 2024-01-09: New logo\n- 2024-02-13: Shorter rules'],
    ['Release history', table],
    ['Neuigkeiten', table],
    ['Money', table],
    ['End-of-life releases', table],
    ['2024', '- 21-01-09: Kettles\n- 21-02-13: Cups'],
    ['Facts', 'January 9, 2024 was cold.\n\nFebruary 13, 2024 was colder.'],
    ['Useful links', list],
    ['Code of conduct', list],
    ['Papers', table.replace('Date', 'Published')],
    ['Papers', list.replaceAll(', ', ', accessed ')],
    ['Papers', `- ${url}/2024/01/09\n- ${url}/2024/02/13`],
    ['Homework', list.replaceAll(', ', ', due by ')],
    ['Facts', '- We began on 2024-01-09'],
    ['Facts', `${list}\n- Green\n- Black`],
  ])('are no meetings under “%s”: %j', async (heading, rows) => {
    expect((await read(heading, rows)).events).toEqual([])
  })

  it.each(['Books', 'Videos', 'Podcasts'])('stay resources under “%s” if they end with their date', async (heading) => {
    const { events, all } = await read(heading, list)
    expect([events.length, all('resource').length]).toEqual([0, 2])
  })

  it.each([
    ['- 2024-01-02: Berlin\n\n### Paris tasting 2024-01-02\n\nHot.', ['Berlin', 'Paris tasting']],
    ['- 2024-01-02: Berlin, led by Ana\n\n### Berlin 2024-01-02\n\nHot.', ['Berlin']],
    ['- 2024-01-02: Berlin\n\n### 2024-01-02\n\nHot.', ['Berlin']],
    [`${tableOf('# | Date', '6 | 2024-01-02')}\n\n### Berlin 2024-01-02\n\nHot.`, ['Berlin']],
    ['- 2024-01-02: Kettles\n  - Cups, 2024-01-03', ['Kettles', 'Cups']],
    ['- 2024-01-02: Kettles\n  - Slides added 2024-01-03', ['Kettles']],
    [`${list}\n- Tea 22 released 2024-03-19`, ['Kettles', 'Cups', 'Tea 22 released']],
  ])('under Events in %j are %j', async (rows, titles) => {
    expect((await read('Events', rows)).titles).toEqual(titles)
  })

  it('stay resources in an awesome list', async () => {
    const { found } = await readFiles({ 'README.md': `# Awesome tea\n\nThe best.\n\n## Talks\n\n${list}` })
    expect(found).toMatchObject({ events: 0, resources: 2 })
  })

  it('leave the rows without a date to About, or to the library', async () => {
    const rows = `${list}\n- [Pots](${url}3)`
    expect((await read('Plan', rows)).about).toBe(`We taste one tea a month.\n\n## Plan\n\n- [Pots](${url}3)`)
    expect((await read('Papers', rows)).all('resource')).toMatchObject([{ title: 'Pots' }])
  })

  it('are one meeting if they share day and time', async () => {
    expect((await read('Talks', `${list}\n- Pots, 2024-02-13`)).titles).toEqual(['Kettles', 'Cups · Pots'])
  })

  it('join the notes of their day', async () => {
    const { all } = await readFiles({
      'README.md': readmeOf('Plan', list),
      '2024-01-09.md': '# On boiling\n\n- Slowly',
    })
    expect(all('event').filter(({ date }) => date === '2024-01-09')).toMatchObject([
      { notes: '- Slowly', links: [{ url }] },
    ])
  })

  it('are read from a long HTML table with empty lines', async () => {
    const rows = [
      ['Title', 'Date', 'Abstract'],
      ...[1, 2, 3].map((n) => [`[Tea ${n}](${url})`, `2024-01-0${n}`, 'Hot. '.repeat(500)]),
    ]
    const tags = rows.flatMap((row) => ['<tr>', ...row.flatMap((cell) => ['<td>', cell, '</td>']), '</tr>'])
    const { titles, events } = await read('Plan', ['<table>', ...tags, '</table>'].join('\n\n'))

    expect(titles).toEqual(['Tea 1', 'Tea 2', 'Tea 3'])
    expect(events[2]?.links).toEqual([{ label: 'Tea 3', url }])
  })

  it('are read from a table that is too long to parse at once', async () => {
    const years = Array.from({ length: 100 }, (_, at) => 1920 + at)
    const rows = years.map((year) => `${year}-01-09 | ${'Hot. '.repeat(100)} | Tea ${year}`)
    const { events, about } = await read('Plan', tableOf('Date | Abstract | Title', ...rows))

    expect(events).toMatchObject(years.map((year, at) => ({ title: `Tea ${year}`, line: 9 + at })))
    expect(about).toBe('We taste one tea a month.')
  })

  it('are refused if there are more than an import may have events', { timeout: 30_000 }, async () => {
    await expect(read('Events', '- A 2024-01-09\n'.repeat(10_001))).rejects.toThrow('more than 10,000 events')
  })

  it('are counted before a huge README is parsed', async () => {
    // Only the count before parsing takes these lines of code for rows.
    await expect(read('Events', `~~~\n${'- 2024-01-09\n'.repeat(10_001)}~~~`)).rejects.toThrow('10,000 events')
  })

  it('get one remark for all links to missing files', async () => {
    const { said } = await read('Plan', '- 2024-01-09: [Kettles](a.pdf)\n- 2024-02-13: [Cups](b.pdf)')
    expect(said).toEqual([expect.stringContaining('kept only')])
  })
})

describe('the meeting of a row', () => {
  it.each([
    [`2024-01-09: Kettles ([slides](${url}), [video](${url}2))`, 'Kettles'],
    [`2024-01-09: [Why kettles sing](${url}) - Ana`, 'Why kettles sing'],
    [`[Kettles](${url}), presented by Ana Lima on January 9, 2024`, 'Kettles'],
    [`2024-01-09: [Ana Lima](${url}) on cups`, 'Ana Lima on cups'],
    [`Why kettles sing. ${'We listen to them. '.repeat(15)}(2024-01-09)`, 'Why kettles sing'],
    [`2024-01-09 [Slides](${url})`, 'Tea Club on January 9, 2024'],
    [`2024-01-09 ([agenda](${url}), [minutes](${url}2))`, 'Tea Club on January 9, 2024'],
    ['2024-01-09: Password managers', 'Password managers'],
    ['(January 9, 2024 10am CET) Kettles', 'Kettles'],
    [`2024-01-09: Kettles ([slides](${url}), video soon)`, 'Kettles'],
    [`2024-01-09: [Why kettles sing](${url}) Part 2`, 'Why kettles sing Part 2'],
    [`[Tea in C++20](${url}) 9 Jan 2024`, 'Tea in C++20'],
    ['Kettles, part 2 9 Jan 2024', 'Kettles, part 2'],
    ['2024-01-09 to 2024-01-10: Kettles', 'Kettles'],
    ['2024-01-09/10: Kettles', 'Kettles'],
    ['January 9-10, 2024: Kettles', 'Kettles'],
    ['2024-01-09: Ana Lima - "Green Tea"', 'Green Tea'],
    ['2024-01-09: „Grüner Tee“ (Ana Lima)', 'Grüner Tee'],
    ['2024-01-09: What "first flush" means', 'What "first flush" means'],
    ['2024-01-09: Anastasia de Lima - *On cups*', 'On cups'],
    [`2024-01-09: [Anastasia de Lima](${url}) - [Old cups](${url}2)`, 'Old cups'],
    [`2024-01-09: [Old kettles](${url}) & [new cups](${url}2)`, 'Old kettles & new cups'],
    ['Kettles (Ana; 2024-01-09)', 'Kettles (Ana)'],
    ['2024-01-09: Sun tea', 'Sun tea'],
    ['Tue, 2024-01-09: Tea on a Friday', 'Tea on a Friday'],
    ['2024-01-09 (Tuesday): Kettles', 'Kettles'],
    [`2024-01-09: Tea fair ([get a ticket](${url}))`, 'Tea fair (get a ticket)'],
  ])('has a title for %j', async (row, title) => {
    expect((await read('Events', `- ${row}`)).events).toMatchObject([{ title, date: '2024-01-09' }])
  })

  it.each([
    ['CANCELED.', 'cancelled'],
    ['No JC, due to snow', 'cancelled'],
    ['No meeting', 'cancelled'],
    ['~~Kettles~~', 'cancelled'],
    ['Kettles cancelled (storm)', 'cancelled'],
    ['Canceled: Kettles', 'cancelled'],
    ['~~Kettles~~ Cups', undefined],
    ['Why orders get canceled', undefined],
    ['Canceled orders', undefined],
  ])('titled “%s” has the status %s', async (title, status) => {
    expect((await read('Events', `- 2024-01-09: ${title}`)).events).toMatchObject([{ status }])
  })

  it.each(['~~2024-01-09~~ | Kettles | ', '2024-01-09 | ~~Kettles~~ | ', '2024-01-09 | Kettles | Canceled'])(
    'is canceled in %j',
    async (row) => {
      const { events } = await read('Events', tableOf('Date | Topic | Status', row))
      expect(events).toMatchObject([{ title: 'Kettles', status: 'cancelled' }])
    },
  )

  it('has the new day of a row that was moved', async () => {
    const { events } = await read('Events', '- ~~2024-01-02~~ 2024-01-09: Kettles')
    expect(events).toMatchObject([{ title: 'Kettles', date: '2024-01-09', status: undefined }])
  })

  it('has its number in its title', async () => {
    const { events } = await read(
      'Books',
      tableOf('# | Date | Topic', '005 | 2024-01-09 | Kettles', '6 | 2024-02-13 | -'),
    )

    expect(events).toMatchObject([
      { title: '#5: Kettles', summary: '' },
      { title: 'Tea Club #6', summary: '' },
    ])
  })

  it('keeps every cell', async () => {
    const long = `${'It boils. '.repeat(30)}See 2001-02-03.`
    const rows = tableOf(
      'Speaker | Title | Abstract | Date | Time | Where',
      `Ana | 10 kettles | ${long} | 2024-01-09 | 6 PM | Mill`,
    )

    expect((await read('Events', rows)).events).toMatchObject([
      {
        title: '10 kettles',
        date: '2024-01-09',
        startTime: '18:00',
        place: 'Mill',
        summary: `Speaker: Ana\n\nAbstract: ${long}\n\nTime: 6 PM`,
      },
    ])
  })

  it('keeps the bullets below it', async () => {
    const { events } = await read('Plan', `- 2024-01-09: Kettles\n  - Ana\n  - [Slides](${url})\n- 2024-02-13: Cups`)
    expect(events[0]).toMatchObject({ title: 'Kettles', summary: `- Ana\n- [Slides](${url})` })
  })

  it('shows its call only to guests', async () => {
    const rows = tableOf('Date | Call | Passcode | Topic', '2026-01-09 | https://zoom.us/j/5550100 | 918273 | Kettles')
    const [event] = (await read('Events', rows)).events

    expect(event).toMatchObject({ title: 'Kettles', joinUrl: 'https://zoom.us/j/5550100', links: [] })
    expect(event?.summary).not.toMatch(/5550100|918273/)
  })

  const zoom = 'https://zoom.us/j/5550100'
  const room = 'https://example.org/oolong'

  it.each([
    `- 2024-01-09: Kettles ${zoom} passcode 918273`,
    `- 2024-01-09: Kettles, pw oolong, ${zoom}`,
    `- 2024-01-09: Kettles [join](${zoom}) 918273`,
    `- 2024-01-09: Kettles, passcode 918273\n  - ${zoom}`,
    '- 2024-01-09: Kettles - Passcode: **oolong-and-more-tea**',
    `- 2024-01-09: Kettles, join the call [here](${room})`,
    tableOf('Date | Topic | Meeting link', `2024-01-09 | Kettles | [here](${room})`),
    tableOf('Date | Zoom | Kenncode | What', `2024-01-09 | ${zoom} | oolong | Kettles`),
    tableOf('Date | Zoom | Code | What', `2024-01-09 | ${zoom} | oolong | Kettles`),
    tableOf('Date | Topic | Passcode', '2024-01-09 | Kettles | oolong', 'Soon | Cups | oolong'),
  ])('keeps the way into the call from the public in %j', async (rows) => {
    const { events, about } = await read('Events', rows)
    const [event] = events
    const secret = /5550100|918273|oolong/

    expect(event?.title).toMatch(/^Kettles/)
    expect(JSON.stringify([event?.title, event?.summary, event?.links, about])).not.toMatch(secret)
    expect(`${event?.joinUrl} ${event?.joinDetails}`).toMatch(secret)
  })

  it('takes no title from a cell that lists its attachments', async () => {
    const rows = tableOf('Date | Notes', `2024-01-09 | [slides](${url}), no photos`)
    expect((await read('Events', rows)).titles).toEqual(['Tea Club on January 9, 2024'])
  })

  it('has the key under which earlier releases imported it', async () => {
    const { events } = await read('Events', tableOf('Date | Topic | Who', '2024-01-09 | Kettles | Ana'))
    expect(events).toMatchObject([{ title: 'Kettles', key: 'event:2024-01-09:kettles - ana:' }])
  })
})

it('takes a section for a meeting if one bullet is its date', async () => {
  const { events, about } = await read(
    'Past meetups',
    '### Kettles\n\n- Mill\n- March 12, 2024 7:00 PM\n\nWhy they sing.',
  )

  expect(events).toMatchObject([
    { title: 'Kettles', startTime: '19:00', summary: expect.stringContaining('they sing') },
  ])
  expect(about).toBe('We taste one tea a month.')
})

it.each([
  ['### Kettles (held on 2024-01-09)\n\nHot.', 'kettles (held on )'],
  ['### 2024-01-09\n\n- Host: Ana\n- Topic: Kettles.', 'tea club on january 9, 2024'],
])('titles the section %j, and keeps the key of earlier releases', async (text, key) => {
  expect((await read('Events', text)).events).toMatchObject([{ title: 'Kettles', key: `event:2024-01-09:${key}:` }])
})

it.each([
  ['**Old kettles**', 'Old kettles'],
  ['**Attendees**', 'Tea Club on January 9, 2024'],
  ['**Meeting notes**', 'Tea Club on January 9, 2024'],
  ['**We tasted:**', 'Tea Club on January 9, 2024'],
  ['**Ana Lima** poured.', 'Tea Club on January 9, 2024'],
])('titles a day that begins with %j', async (line, title) => {
  expect((await read('Events', `### 2024-01-09\n\n${line}\n\nHot.`)).titles).toEqual([title])
})

it.each([
  tableOf('Group | Day | Passcode', 'Cups | Mondays | oolong'),
  tableOf('Date | Topic | Passcode', '2024-01-09 | Kettles | ', 'Soon | Cups | oolong'),
  tableOf('Meeting ID | 555 010 0123', 'Passcode | oolong', 'Topic | Cups'),
])('leaves the passcode out of About, with a remark, in %j', async (rows) => {
  const { about, said } = await read('Events', rows)

  expect(about).toContain('Cups')
  expect(about).not.toContain('oolong')
  expect(said).toContainEqual(expect.stringMatching(/left out.*oolong/))
})

it('takes each popular topic once, and not the words that end their list', async () => {
  const { all } = await read('Popular topics', '- First-flush\n- first flush\n- More cups\n- etc.\n- ...and more!')
  expect(all('text').find(({ field }) => field === 'topics')?.text).toBe('First-flush\nMore cups')
})

describe('a form', () => {
  const form = '[this form](https://forms.gle/a)'

  it.each([
    `Fill in ${form}, and we’ll invite you to our next tasting.`,
    `Join our mailing list: ${form}`,
    `Fill in ${form} to get invitations to our presentations.`,
    'Mailing list:\n\nhttps://forms.gle/a',
    `Want an invitation? Fill in ${form}.`,
    `To join our mailing list,\nfill in ${form}.`,
    `Join our mailing list to hear of new speakers and presentations: ${form}`,
    `Trag dich in unsere Mailingliste ein: ${form}`,
    `Hier geht es zum Mailverteiler: ${form}`,
    `Wer eingeladen werden möchte, nutzt ${form}.`,
    `Einladungen bekommst du über ${form}.`,
  ])('leads to the sign-up page in %j', async (text) =>
    expect((await read('Join', text)).about).toContain('(/subscribe)'),
  )

  it.each([
    ['Join', `We have a mailing list. Order tea in ${form}.`],
    ['Join', `We invite you to rate us in ${form}.`],
    ['Join', `Get an invitation to our Slack in ${form}.`],
    ['Join', `Invited speakers use ${form}.`],
    ['Join', `We invite you to speak: ${form}`],
    ['Join', `Send feedback on our newsletter in ${form}.`],
    ['Join', `We invite submissions in ${form}.`],
    ['Join', `Suggest someone we should invite in ${form}.`],
    ['Join', `To leave the mailing list, use ${form}.`],
    ['Join', `Want to give a talk? Fill in ${form}, and we’ll send an invitation.`],
    ['Join', `Wir laden dich ein, einen Vortrag zu halten: ${form}`],
    ['Join', `Einladung: Reiche deinen Vortrag über ${form} ein.`],
    ['Join', `Vom Newsletter abmelden: ${form}`],
    ['Join', `Umfrage zum Newsletter: ${form}`],
    ['Join', `Alle sind eingeladen, Tee zu bestellen: ${form}`],
    ['Join', `- Our mailing list is quiet\n- Order tea in ${form}`],
    ['Join', `Already on our mailing list? Order tea in ${form}.`],
    ['Call for speakers', `Offer a talk in ${form}.`],
  ])('stays, with a remark, under “%s” in %j', async (heading, text) => {
    const { all, said } = await read(heading, text)

    expect(all('text').at(-1)?.text).toContain(text)
    expect(said).toEqual([expect.stringContaining('https://forms.gle/a')])
  })
})

it('keeps a past event’s link to its old page', async () => {
  const { events, said } = await read('Cups 2024-03-02', '[Luma](https://lu.ma/a)\n\n## About\n\nHot.')
  expect([events[0]?.links, said]).toEqual([[{ label: 'Luma', url: 'https://lu.ma/a' }], []])
})

describe('beside a list of meetings', () => {
  const others = '- 2019-05-02: Ana founded the club\n- 2023-09-01: We passed 500 members'
  const readBeside = (heading: string, first = 'Past meetups') => read(first, `${list}\n\n## ${heading}\n\n${others}`)

  it.each(['History', 'Sponsors', 'Organizers', 'Milestones\n\n### Early days'])(
    'dated rows under “%s” stay text',
    async (heading) => {
      const { titles, all, said } = await readBeside(heading)

      expect(titles).toEqual(['Kettles', 'Cups'])
      expect(JSON.stringify(all('text'))).toContain('Ana founded the club')
      expect(said).toEqual([expect.stringContaining('These dates stay text')])
    },
  )

  it.each(['Other sessions', '2019', 'Upcoming', 'Previous years', 'Archive', 'Special events\n\n### Outdoors'])(
    'those under “%s” are meetings too',
    async (heading) => {
      expect((await readBeside(heading)).titles).toHaveLength(4)
    },
  )

  it('they also stay text if the meetings are sections', async () => {
    const sections = '### 2024-01-09 Kettles\n\nHot.\n\n### 2024-02-13 Cups\n\nThin.'

    expect((await read('Meetings', `${sections}\n\n## History\n\n${others}`)).titles).toEqual(['Kettles', 'Cups'])
  })

  it('all are meetings if no heading says where those are', async () => {
    expect((await readBeside('What we brewed', 'What we tasted')).titles).toHaveLength(4)
  })

  it('the community’s name is no heading about meetings', async () => {
    const text = `# Tea Meetup\n\nWe taste.\n\n## History\n\n${others}\n\n## Sessions\n\n${list}\n`

    expect((await readFiles({ 'README.md': text })).all('event')).toHaveLength(2)
  })
})
