import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { openPath } from '#domains/import/files/open-upload-or-path'
import { sampleFolder } from '#tests/samples/samples'
import { readSource } from '#tests/support/text/imports'

const [first, second] = [sampleFolder(), sampleFolder('../samples-more')]
const read = async (path: string, { folder } = first) =>
  readSource(await openPath(join(folder, path)), {}, new Date('2026-12-01'))
const nothing = { people: 0, events: 0, notes: 0, resources: 0, entries: 0, topics: 0 }

describe('the first set of real files', first.options, () => {
  it.each([
    ['site/thessrb', { events: 8, notes: 8 }],
    ['site/indiewebclub-topics.md', { events: 16, notes: 16 }],
    ['links/awesome-community.md', { resources: 289 }],
    ['links/communities.json', { resources: 19 }],
    ['articles/jug-ostfalen', { events: 4, entries: 2 }],
    ['vault/spielrunde', { entries: 38 }],
    ['guests/luma-guests.csv', { people: 27 }],
    ['guests/eventbrite-attendees.csv', { people: 12 }],
    ['ics/google-game-group.ics', { events: 284 }],
    ['ics/google-biweekly-subset.ics', { events: 17 }],
    ['ics/luma-community-feed.ics', { events: 19 }],
    ['ics/outlook-exchange-room.ics', { events: 1 }],
    ['trello/small-board.json', { topics: 4 }],
    ['notes/coffeeops-nyc', { events: 5, notes: 5 }],
  ])('%s has %o', async (path, found) => {
    expect((await read(path)).found).toEqual({ ...nothing, ...found })
  })

  it.each(['meetup-members', 'google-form-names', 'workshop-bridgetroll'])(
    '%s has no one to write to',
    async (name) => {
      await expect(read(`guests/${name}.csv`)).rejects.toThrow('no email addresses')
    },
  )

  it('a site has its dates and times in tables', async () => {
    const events = (await read('site/thessrb'))
      .all('event')
      .map(({ date, startTime, endTime }) => `${date} ${startTime}-${endTime}`)
    const usual = ['2013-10-29', '2013-12-18', '2014-05-27', '2014-09-30', '2015-01-23', '2015-05-11', '2016-01-26']
    expect(events).toEqual([...usual.map((date) => `${date} 19:00-21:00`), '2015-10-09 19:30-21:30'].sort())
  })

  it('notes in plain text keep their dates and their lists of topics', async () => {
    const { all, questions } = await read('notes/coffeeops-nyc')
    const listed = all('event').map(({ date, notes = '' }) => [
      date,
      /All Topics\*\*\n\n((?:- .*\n)+)/.exec(notes)?.[1]?.match(/^- /gm)?.length,
    ])
    expect(Object.fromEntries(listed)).toEqual({
      '2020-01-16': 16,
      '2020-02-13': 10,
      '2020-08-06': 9,
      '2020-10-22': 10,
      '2020-11-12': 14,
    })
    expect(questions).toEqual([])
  })

  it('dated sections keep each bullet', async () => {
    const notes = (await read('site/indiewebclub-topics.md')).all('event').map((event) => event.notes)
    expect(notes.join('\n').match(/^ *[-*] /gm)).toHaveLength(86)
  })

  it('a list reports each entry without an address', async () => {
    const { problems, counts } = await read('links/awesome-community.md')
    const places = problems
      .filter(({ message }) => message.includes('no web address'))
      .flatMap((first) => [first, ...(first.others ?? [])])
    expect([places.length, counts.new + counts.repeated]).toEqual([31, 353])
  })

  it('a vault keeps its links and dates', async () => {
    const pages = (await read('vault/spielrunde')).all('entry')
    const links = pages.flatMap(({ markdown }) => markdown.match(/(?<=\[\[)[^\]]+/g) ?? [])
    expect(links.filter((name) => pages.some(({ title }) => title === name))).toHaveLength(10)
    expect(pages.filter(({ day }) => day)).toHaveLength(7)
  })

  it('a calendar is shown in its own zone', async () => {
    const dates = (await read('ics/google-game-group.ics')).all('event').map(({ date }) => date)
    expect(dates.sort()[0]).toBe('2007-02-16')
  })
})

const more = (path: string) => read(path, second)

describe('the second set of real files', second.options, () => {
  it.each([
    ['site/toronto-delphi', { events: 8, notes: 8 }],
    ['links/awesome-boardgames-fr.md', { resources: 93 }],
    ['links/blogroll.opml', { resources: 111 }],
    ['articles/vcz-notes', { entries: 5 }],
    ['articles/jug-ostfalen-2010', { events: 1, entries: 1 }],
    ['vault/ionic-talk', { entries: 59 }],
    ['ics/apple-same-uid.ics', { events: 2 }],
    ['ics/outlook-live-invitation.ics', { events: 1 }],
    ['trello/workshop-ideas-board.json', { topics: 206 }],
    ['notes/greylurk', { events: 3, notes: 3, entries: 3 }],
    ['new/virtual-meetups-README.md', { events: 18, notes: 18 }],
    ['new/meetup-calendar.ics', { events: 1 }],
    ['new/pinboard-spaced-tags.json', { resources: 11 }],
  ])('%s has %o', async (path, found) => {
    expect((await more(path)).found).toEqual({ ...nothing, ...found })
  })

  it('an empty calendar has nothing in it', async () => {
    await expect(more('ics/empty-calendar.ics')).rejects.toThrow('nothing to import')
  })

  it('folders have the months of their meetings', async () => {
    const months = (await more('site/toronto-delphi')).all('event').map(({ date }) => date.slice(0, 7))
    expect(months.join(' ')).toBe('2017-06 2018-05 2018-06 2019-05 2019-06 2019-09 2019-10 2019-11')
  })

  it('a README has a day and a time for each meetup', async () => {
    const events = (await more('new/virtual-meetups-README.md')).all('event')
    expect(events.filter(({ startTime, endTime }) => !startTime || !endTime)).toEqual([])
    expect([events[0], events.at(-1)]).toMatchObject([
      { date: '2021-05-25', startTime: '16:00', mode: 'online' },
      { date: '2014-12-18', startTime: '12:00' },
    ])
  })
})
