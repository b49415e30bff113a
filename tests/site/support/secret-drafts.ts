import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import { timesInUtc } from '#tests/support/community/meeting'
import { insert, meeting, type Site, settled, type World } from '#tests/support/roles/world'

/** Every text of a secret draft starts with this word, so that a search finds it without repeating a secret. */
export const searchWord = 'wombat'

/** A draft event, and the unique word in each of its texts, by the name of the text. */
export type SecretDraft = { id: string; slug: string; title: string; words: Map<string, string> }

type Drafting = { site: Site; world: World; name: string; words: Map<string, string> }

const hours = (count: number) => new Date(Date.now() + count * 3_600_000)

/** A draft that would be the next event, with a topic and a note on its board. */
export async function anUpcomingDraft(site: Site, world: World): Promise<SecretDraft> {
  const drafting: Drafting = { site, world, name: 'ahead', words: new Map() }
  const draft = await insertDraft(drafting, hours(0.1))
  await fillBoard(drafting, draft.id)

  return draft
}

/** A draft that would be the last meeting: it has a closed board with a topic left over, and published notes. */
export async function aPastDraft(site: Site, world: World): Promise<SecretDraft> {
  const drafting: Drafting = { site, world, name: 'past', words: new Map() }
  const draft = await insertDraft(drafting, hours(-0.5))
  await fillBoard(drafting, draft.id)

  await postAsOrganizer(drafting, `/api/boards/${draft.id}/commands`, {
    id: randomUUID(),
    type: 'set-phase',
    phase: 'closed',
  })
  await writeNotes(drafting, draft.id, 'publish')

  return draft
}

/** The last meeting, which is public. Only its notes have secret words, and they are shared by link. */
export async function aMeetingWithSharedNotes(site: Site, world: World): Promise<SecretDraft> {
  const drafting: Drafting = { site, world, name: 'shared', words: new Map() }
  const { id, slug, title } = await meeting(site, timesInUtc(hours(-1.1), 3_600_000))
  await postAsOrganizer(drafting, `/api/organize/events/${id}/notes`, { action: 'begin' })
  await writeNotes(drafting, id, 'save')
  await site.client.query('UPDATE "Notes" SET "sharedAt" = now() WHERE "eventId" = $1', [id])

  return { id, slug, title, words: drafting.words }
}

function wordFor({ name, words }: Drafting, field: string): string {
  const word = `quokka${name}${field.toLowerCase()}x`
  words.set(field, word)
  return word
}

const textFor = (drafting: Drafting, field: string) => `${searchWord} ${wordFor(drafting, field)}`
const urlFor = (drafting: Drafting, field: string) => `https://example.org/${wordFor(drafting, field)}`

/** Text columns with a fixed format. Any other one gets a word, also one that is added later. */
const formatted = ['mode', 'date', 'startTime', 'endTime', 'timeZone', 'seriesDate']

async function insertDraft(drafting: Drafting, startsAt: Date): Promise<SecretDraft> {
  const { site, world, words } = drafting
  const { rows } = await site.client.query<{ name: string }>(
    `SELECT column_name AS name FROM information_schema.columns
      WHERE table_schema = 'public' AND table_name = 'Event' AND data_type = 'text' AND column_name <> ALL($1)`,
    [formatted],
  )
  const texts = Object.fromEntries(rows.map(({ name }) => [name, textFor(drafting, name)]))

  const link = { type: 'element', tagName: 'a', properties: { href: `/resources/${world.entry.slug}` }, children: [] }
  const paragraph = {
    type: 'element',
    tagName: 'p',
    properties: {},
    children: [{ type: 'text', value: texts.summary }, link],
  }
  const event = await meeting(site, {
    ...texts,
    status: 'draft',
    mode: 'hybrid',
    slug: wordFor(drafting, 'slug'),
    joinUrl: urlFor(drafting, 'joinUrl'),
    summaryTree: { type: 'root', children: [paragraph] },
    with: JSON.stringify([{ name: textFor(drafting, 'speaker'), line: textFor(drafting, 'speakerLine') }]),
    links: JSON.stringify([{ label: textFor(drafting, 'linkLabel'), url: urlFor(drafting, 'linkUrl') }]),
    wantedSpeakers: 1,
    ...timesInUtc(startsAt, 3_600_000),
  })
  await insert(site, 'EventModerator', { eventId: event.id, personId: world.moderatorId })

  return { id: event.id, slug: event.slug, title: event.title, words }
}

async function fillBoard(drafting: Drafting, eventId: string): Promise<void> {
  const send = (part: string, sent: object) =>
    postAsOrganizer(drafting, `/api/boards/${eventId}/${part}`, { id: randomUUID(), ...sent })
  await send('participants', { name: 'Olga' })

  const topicId = randomUUID()
  const topic = { title: textFor(drafting, 'topic'), details: textFor(drafting, 'details') }
  await send('commands', { id: topicId, type: 'propose', ...topic })

  for (const kind of ['note', 'takeaway', 'action'])
    await send('commands', { type: 'add-line', topicId, kind, text: textFor(drafting, kind) })
}

async function writeNotes(drafting: Drafting, eventId: string, action: 'save' | 'publish'): Promise<void> {
  const { site, world } = drafting
  // A job drafts the notes from the closed board.
  await settled(site)
  const { rows } = await site.client.query('SELECT revision FROM "Notes" WHERE "eventId" = $1', [eventId])

  const markdown = [
    `## ${textFor(drafting, 'heading')}`,
    `${textFor(drafting, 'notes')}, see [this](/resources/${world.entry.slug}) and [[roles-${world.resource}]].`,
    `**Takeaway:** ${textFor(drafting, 'notesTakeaway')}`,
    `- [ ] ${textFor(drafting, 'actionItem')}`,
  ].join('\n\n')
  const links = { recordingUrl: urlFor(drafting, 'recordingUrl'), slidesUrl: urlFor(drafting, 'slidesUrl') }
  const notes = { action, revision: rows[0].revision, markdown, ...links }
  await postAsOrganizer(drafting, `/api/organize/events/${eventId}/notes`, notes)
}

async function postAsOrganizer({ site, world }: Drafting, path: string, body: object): Promise<void> {
  const headers = { cookie: world.cookies.organizer, 'content-type': 'application/json' }
  const answer = await fetch(site.base + path, { method: 'POST', headers, body: JSON.stringify(body) })

  expect(answer.status, await answer.text()).toBe(200)
}
