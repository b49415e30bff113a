import { describe, expect, it } from 'vitest'
import { type Files, readFiles } from '#tests/support/text/imports'

const mondays = ['2021-01-11', '2021-02-08', '2021-03-08', '2021-04-12', '2021-05-10', '2021-06-14', '2021-07-12']
const earlier = (day: string, days: number) => new Date(Date.parse(day) - days * 86_400_000).toISOString().slice(0, 10)
const post = (title: string, fields: string, text = 'We taste.') => `---\ntitle: ${title}\n${fields}\n---\n\n${text}`
const choice = (path: string, source: string) => ({ from: [{ path, fact: 'day' as const, source }] })

async function daysOf(...given: Parameters<typeof readFiles>) {
  return (await readFiles(...given)).all('event').map(({ date }) => date)
}

/** Each listed file with its days. A star marks the one that is used. */
async function listedIn(...given: Parameters<typeof readFiles>) {
  const { disagreements } = await readFiles(...given)

  return disagreements.map(({ file, source: used, options }) =>
    [file, ...options.map(({ source, day }) => `${day}${source === used ? '*' : ''}`).sort()].join(' '),
  )
}

describe('a single file', () => {
  it.each([
    'eventDate: 2021-03-08T19:00:00+01:00',
    'eventDate: 2021-03-08',
    'event-date: 8 March 2021',
    'meetup_date: 2021-03-08',
    'startDateTime: 2021-03-08 19:10',
  ])('has the day of %s, and offers that of posting', async (field) => {
    const files = { 'a.md': post('Oolong meetup', `date: 2021-02-17T09:12:44+01:00\n${field}`) }

    expect(await listedIn(files)).toEqual(['a.md 2021-02-17 2021-03-08*'])
    expect(await daysOf(files)).toEqual(['2021-03-08'])
    expect(await daysOf(files, choice('a.md', 'field:date'))).toEqual(['2021-02-17'])
  })

  it.each([
    ['a field in another language', post('Oolong meetup', 'date: 2021-02-17\nkiedy: 2021-03-08'), 'field:kiedy'],
    ['a labeled line', post('Oolong meetup', 'date: 2021-02-17', 'When: 8 March'), 'label:when'],
    ['a sentence', post('Oolong meetup', 'date: 2021-02-17', 'We taste on 8 March.'), 'text'],
    ['a title without a year', post('Oolong meetup on 8/03', 'date: 2021-02-17'), 'title'],
  ])('offers the day in %s, and asks nothing that stops the import', async (_, text, source) => {
    const files = { 'a.md': text }

    expect(await listedIn(files)).toEqual(['a.md 2021-02-17* 2021-03-08'])
    expect(await listedIn(files, choice('a.md', source))).toEqual(['a.md 2021-02-17 2021-03-08*'])
    expect(await daysOf(files, choice('a.md', source))).toEqual(['2021-03-08'])
    expect((await readFiles(files)).questions).toEqual([])
  })

  it.each([
    ['the same day in two spellings', '# Tea 08/03/2021\n\nWe taste.'],
    ['the next meeting', '# Tea\n\nNext meeting: 2021-04-12'],
    ['its last change and a picture', post('Tea meetup', 'lastmod: 2021-05-01\nbanner: cups-2020-01-01.png')],
  ])('is not listed for %s', async (_, text) => {
    expect(await readFiles({ '2021-03-08.md': text })).toMatchObject({ found: { events: 1 }, disagreements: [] })
  })

  it('is not listed if it is left out, or becomes a page', async () => {
    const files = { '2021-03-08.md': '# Tea 2021-03-09\n\nWe taste.' }

    expect(await listedIn(files)).toEqual(['2021-03-08.md 2021-03-08 2021-03-09*'])
    expect(await listedIn(files, { skip: ['2021-03-08.md'] })).toEqual([])
    expect(await listedIn(files, { as: [{ path: '', kind: 'page' }] })).toEqual([])
  })
})

describe('two files with one written day', () => {
  it.each([
    ['# Tea round\n\nMonday, 8 March 2021', undefined],
    ['# Tea round 2021-03-08', undefined],
    ['# Tea round\n\nWhen: 8 March 2021, 19:00', '19:00'],
    ['---\ntitle: Tea meetup\ndate: 2021-03-08\n---', undefined],
  ])('stay two meetings if %j was copied', async (top, startTime) => {
    const files = { '2021-03-08.md': `${top}\n\n## Cups\n\n- Thin.`, '2021-03-15.md': `${top}\n\n## Pots\n\n- Clay.` }

    const events = (await readFiles(files)).all('event')

    expect(events.map((event) => event.startTime)).toEqual([startTime, startTime])
    expect(events).toMatchObject([
      { date: '2021-03-08', notes: expect.not.stringContaining('Clay') },
      { date: '2021-03-15', notes: expect.stringContaining('Clay') },
    ])
    expect(await listedIn(files)).toEqual(['2021-03-15.md 2021-03-08 2021-03-15*'])
  })

  it('share no time if one only mentions the other', async () => {
    const { all } = await readFiles({
      '2021-03-08.md': '# Tea\n\nCups.',
      '2021-03-15.md': '# Tea\n\n- We left on 8 March at 21:00.',
    })

    expect(all('event').map(({ date, startTime }) => [date, startTime])).toEqual([
      ['2021-03-08', undefined],
      ['2021-03-15', undefined],
    ])
  })

  it('become one meeting if the organizer says so', async () => {
    const files = { '2021-03-08.md': '# Tea 2021-03-08\n\nCups.', '2021-03-15.md': '# Tea 2021-03-08\n\nPots.' }

    expect(await daysOf(files, choice('2021-03-15.md', 'text'))).toEqual(['2021-03-08'])
  })

  it('are one meeting if one is its invitation', async () => {
    const text = '# Tea round\n\nWhen: 8 March 2021\n\nCups.'

    expect(await daysOf({ '2021-03-01-agenda.md': text, '2021-03-08-minutes.md': text })).toEqual(['2021-03-08'])
  })
})

describe('a set of posts', () => {
  const postsOf = (nameOf: (day: string, at: number) => string, third: string): Files =>
    Object.fromEntries([
      ['README.md', '# Tea Club\n\nWe drink tea.'],
      ...mondays.map((day, at) => [
        `_posts/${nameOf(day, at)}-tea.md`,
        post(`Leaves ${at}`, 'layout: post', `We taste on ${at === 2 ? third : day} at 19:00.`),
      ]),
    ])
  const announced = (day: string, at: number) => earlier(day, 8 + at)

  it('lists none for being written before its meeting', async () => {
    expect(await readFiles(postsOf(announced, '2021-03-08'))).toMatchObject({ found: { events: 7 }, disagreements: [] })
  })

  it.each([
    ['2020-03-08', '2020-03-08* 2021-02-26'],
    ['2022-03-08', '2021-02-26 2022-03-08*'],
  ])('lists one whose text is a year off: %s', async (typo, days) => {
    const files = postsOf(announced, typo)
    const file = '_posts/2021-02-26-tea.md'

    expect(await listedIn(files)).toEqual([`${file} ${days}`])
    expect((await readFiles(files)).sets[0]?.disagreements).toMatchObject([{ file }])
    expect(await daysOf(files, choice(file, 'name'))).toContain('2021-02-26')
  })

  it('lists those that were put off, if most are named after their meeting', async () => {
    const files = postsOf((day, at) => (at < 4 ? day : announced(day, at)), '2021-03-08')

    expect(await listedIn(files)).toEqual([
      '_posts/2021-04-28-tea.md 2021-04-28 2021-05-10*',
      '_posts/2021-06-01-tea.md 2021-06-01 2021-06-14*',
      '_posts/2021-06-28-tea.md 2021-06-28 2021-07-12*',
    ])
  })

  it('takes the day from a field that the others lack, and lists that post only once a day is chosen', async () => {
    const file = '_posts/2021-07-30-tea.md'
    const files = { ...postsOf(announced, '2021-03-08'), [file]: post('Summer meetup', 'eventDate: 2021-08-09') }

    expect((await readFiles(files)).all('event').map(({ date }) => date)).toContain('2021-08-09')
    expect(await listedIn(files)).toEqual([])
    expect(await listedIn(files, choice(file, 'name'))).toEqual([`${file} 2021-07-30* 2021-08-09`])
    expect(await listedIn(files, choice(file, 'field:eventdate'))).toEqual([`${file} 2021-07-30 2021-08-09*`])
  })
})
