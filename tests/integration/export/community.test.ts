import { createHash } from 'node:crypto'
import { posix } from 'node:path'
import { parse } from 'csv-parse/sync'
import ical from 'ical.js'
import { expect, it } from 'vitest'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { asText, exported } from '#tests/integration/support/community'
import { openCommunity } from '#tests/integration/support/filled-sites'
import { anEvent } from '#tests/support/community/factories'
import { meetingRow } from '#tests/support/community/meeting'

const having = (files: Record<string, string>, pattern: RegExp) =>
  Object.entries(files).flatMap(([path, text]) =>
    pattern.test(/\.(?:webp|png)$/.test(path) ? path : `${path} ${text}`) ? path : [],
  )

it('keeps all that visitors may not see out of public/', async () => {
  const { pictures, draft } = await openCommunity()
  const files = asText(await exported())
  const secrets = new RegExp(
    `private[ .-]|4,711|192\\.0\\.2|Half done</a>|${pictures.ofDraft}|${pictures.ofVenue}|${draft.id}`,
    'i',
  )
  const { 'README.txt': _readme, ...parts } = files
  expect(having(parts, secrets).filter((path) => !path.startsWith('private/'))).toEqual([])
  expect(having(parts, secrets).length).toBeGreaterThan(15)
})

it('names no one on a board, and leaves out what is hidden, secret or anonymous even to organizers', async () => {
  const { pictures } = await openCommunity()
  const files = asText(await exported())
  expect(having(files, new RegExp(`UNLISTED|${pictures.removed}`))).toEqual([])
  const topics = JSON.parse(files['private/topics.json'] ?? '')
  expect(topics).toHaveLength(2)
  expect(topics).toContainEqual(expect.objectContaining({ title: 'PRIVATE raw topic', status: 'discussed', votes: 1 }))
  expect(topics).toContainEqual(expect.objectContaining({ title: 'Calendars', votes: 0, interest: 1 }))
})

it('leaves out votes that are still hidden', async () => {
  const { next } = await openCommunity()
  await db().board.update({ where: { id: next.id }, data: { votesHidden: true, sealed: true } })
  const topics = JSON.parse(asText(await exported())['private/topics.json'] ?? '')
  expect(topics).toContainEqual(expect.objectContaining({ title: 'Calendars', votes: 0, interest: 0 }))
})

it('makes a site whose links and pictures all lead to its files', async () => {
  const { pictures } = await openCommunity()
  const files = asText(await exported())
  const targets = Object.entries(files).flatMap(([path, text]) => {
    const pattern = path.endsWith('.html') ? /(?:href|src)="(?!https?:|#)([^"#]+)/g : /\]\((?!https?:|\/)([^)]+)\)/g
    return /\.(?:html|md)$/.test(path)
      ? [...text.matchAll(pattern)].map(([, to = '']) => posix.join(path, '..', to))
      : []
  })
  expect(targets.filter((path) => !(path in files))).toEqual([])
  for (const id of [pictures.cover, pictures.inText, pictures.photo, pictures.sponsor])
    expect(targets).toContain(`public/pictures/${id}.webp`)
  const event = files['public/events/spring-tea.html']
  expect(event).toContain('<a href="../pages/on-time.html">On time</a>')
  expect(event).toMatch(/<a href="\.\.\/library\/papers\.html#[\da-f-]{36}">Time and clocks<\/a> and our plan\./)
  expect(event).toContain('<h3>Clocks</h3>')
  expect(event).toContain('<dd>12 people</dd>')
  expect(event).not.toMatch(/<script|<Tea/)
  expect(files['public/pages/on-time.html']).toContain('<a href="../events/spring-tea.html">spring</a>')
  expect(files['public/library/tags.html']).toContain('<p>They drift.</p>')
  expect(files['public/index.html']).toContain('<a href="events/spring-tea.html">tea</a>, not in Organize.')
  expect(files['public/events/spring-tea.md']).toContain(`![A sketch](../pictures/${pictures.inText}.webp)`)
  expect(files['private/drafts/event-next-tea.md']).toContain('## PRIVATE draft notes')
  expect(files).not.toHaveProperty(['public/events/con.html'])
})

it('has a valid calendar without events', async () => {
  const files = asText(await exported())

  expect(new ical.Component(ical.parse(files['public/calendar.ics'] ?? '')).getAllSubcomponents()).toHaveLength(1)
})

it('has every public event in a calendar and in the lists, however many there are', async () => {
  await db().event.createMany({ data: Array.from({ length: 251 }, (_, at) => meetingRow({ slug: `chat-${at}` })) })
  await anEvent({ status: 'draft' })
  const files = asText(await exported())
  const calendar = new ical.Component(ical.parse(files['public/calendar.ics'] ?? ''))
  expect(new Set(calendar.getAllSubcomponents('vevent').map((event) => event.getFirstPropertyValue('uid'))).size).toBe(
    251,
  )
  const listed = ['events', 'events-2'].map((name) => files[`public/${name}.html`]?.match(/href="events\//g)?.length)
  expect(listed).toEqual([250, 1])
  expect(files['public/events.html']).toContain('href="events-2.html"')
})

it('says in its spreadsheets who agreed, who left and who is blocked', async () => {
  await openCommunity()
  const files = await exported()
  const rowsOf = (name: string): Record<string, string>[] =>
    parse(files.get(`private/${name}.csv`) ?? '', { bom: true, columns: true })
  expect(rowsOf('people').map(({ name, state }) => [name, state])).toEqual([
    ["'=PRIVATE ana", 'active'],
    ["'=PRIVATE bo", 'unsubscribed'],
    ["'=PRIVATE cy", 'blocked'],
    ['PRIVATE Olga', 'active'],
  ])
  expect(rowsOf('subscribers')).toMatchObject([
    { state: 'subscribed', 'confirmed from': '192.0.2.7' },
    { state: 'unsubscribed' },
  ])
  expect(
    rowsOf('rsvps')
      .map(({ slug, state }) => `${slug} ${state}`)
      .sort(),
  ).toEqual([...['next-tea blocked', 'next-tea going', 'next-tea waitlist', 'spring-tea going', 'spring-tea going']])
  const emailHash = createHash('sha256').update('dee@private.example.org').digest('hex')
  expect(JSON.parse(String(files.get('private/opt-outs.json')))).toMatchObject([{ emailHash }])
})

it('exports one snapshot, and does not block writers', async () => {
  const { past } = await openCommunity()
  const before = asText(await exported())
  const during = await exported(async (path) => {
    if (path !== 'public/index.html') return
    await db().event.delete({ where: { id: past.id } })
    await db().person.create({ data: { id: newId(), name: 'Late', email: 'late@example.org' } })
  })
  expect(asText(during)).toEqual(before)
  expect(asText(await exported())).not.toHaveProperty(['public/events/spring-tea.html'])
})
