import { expect, it } from 'vitest'
import { readFiles } from '#tests/support/text/imports'

const days = ['2024-01-13', '2024-02-10', '2024-03-09', '2024-04-13', '2024-05-11', '2024-06-08']
const gaps = [3, 9, 1, 17, 5, 144]
const topics = ['Clocks', 'Queues', 'Logs', 'Locks', 'Caches', 'Leases']

const shifted = (at: number, direction: number) =>
  new Date(Date.parse(days[at] ?? '') + direction * (gaps[at] ?? 0) * 86_400_000).toISOString().slice(0, 10)

/** Six posts about meetings. `postOf` gives each its name and its fields. */
async function readPosts(postOf: (at: number) => [name: string, fields: string]) {
  const files = topics.map((topic, at) => {
    const [name, fields] = postOf(at)
    return [
      `events/${name}.md`,
      `---\ntitle: Owl meetup on ${topic}\n${fields}\n---\n\n## ${topic}\n\nWe compared three.\n`,
    ]
  })
  const { all, disagreements } = await readFiles(Object.fromEntries(files))
  const events = all('event').toSorted((one, other) => one.date.localeCompare(other.date))

  return { events, days: events.map(({ date }) => date), listed: disagreements.length }
}

it.each(['event_date', 'meetingDate', 'event-day', 'when'])(
  'takes the day from %s, whenever it was posted, and asks nothing',
  async (field) => {
    for (const direction of [1, -1]) {
      const read = await readPosts((at) => [
        `${topics[at]}`,
        `date: ${shifted(at, direction)}T22:15:00Z\n${field}: ${days[at]}T10:00:00Z`,
      ])

      expect(read).toMatchObject({ days, listed: 0 })
      expect(new Set(read.events.map(({ startTime }) => startTime))).toEqual(new Set(['10:00']))
    }
  },
)

it('takes it over the day in the file’s name, and gives no meeting the time of posting', async () => {
  const read = await readPosts((at) => [
    `${shifted(at, 1)}-recap`,
    `date: ${shifted(at, 1)}T22:15:00Z\nevent_date: ${days[at]}`,
  ])

  expect(read).toMatchObject({ days, listed: 0 })
  expect(read.events.filter(({ startTime }) => startTime)).toEqual([])
})

it('takes it where announcements and recaps alternate, and where two posts share a meeting', async () => {
  const read = await readPosts((at) => [
    `${topics[at]}`,
    `date: ${shifted(at, at % 2 ? 1 : -1)}T22:15:00Z\nevent_date: ${days[at === 3 ? 1 : at]}`,
  ])

  expect(read.days.filter((day) => !days.includes(day))).toEqual([])
  expect(read.events.filter(({ startTime }) => startTime)).toEqual([])
  expect(read.listed).toBe(0)
})

it('takes it from the one post that has it', async () => {
  const read = await readPosts((at) => [
    `${topics[at]}`,
    at === 1 ? `date: ${shifted(at, 1)}\nevent_date: ${days[at]}` : `date: ${days[at]}`,
  ])

  expect(read).toMatchObject({ days, listed: 0 })
})

it.each([
  [
    'an unknown field',
    (at: number): [string, string] => [`${topics[at]}`, `date: ${shifted(at, 1)}\nheld: ${days[at]}`],
  ],
  ['the name', (at: number): [string, string] => [`${days[at]}-recap`, `date: ${shifted(at, 1)}`]],
])('lists every post whose other day is in %s', async (_, postOf) => {
  expect((await readPosts(postOf)).listed).toBe(6)
})
