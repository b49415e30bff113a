import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { openPath } from '#lib/import/files/open'
import { readSource, samplesDir } from '#tests/support/imports'
import { needs } from '#tests/support/needs'

const read = async (path: string) => readSource(await openPath(join(samplesDir, path)), {}, new Date('2026-12-01'))
const nothing = { people: 0, events: 0, notes: 0, resources: 0, entries: 0, topics: 0 }

describe('real files in SAMPLES_DIR', needs('SAMPLES_DIR, a folder of real files to import', samplesDir), () => {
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
    const { said, counts } = await read('links/awesome-community.md')
    expect([said.filter((text) => text.includes('no web address')).length, counts.new + counts.repeated]).toEqual([
      31, 353,
    ])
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
