import { type APIRequestContext, expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { dayMs, hourMs, minuteMs } from '#lib/time/lengths'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, insertions, rowsOf } from '#tests/support/database/rows'
import { pastSeriesRow } from '#tests/support/database/series-row'
import { freshAddress, signInByMail } from './site.ts'

// Events with notes on the running test site. `organizer` is an API client that is signed in as one.

type Meeting = { id: string; slug: string }
type SavedNotes = { status: string; revision: number; markdown: string; photos: unknown[]; slidesUrl: string | null }

export type SiteNotes = ReturnType<typeof notesOf>

/** The pages of an event's notes, and what a second editor does to them by the API. */
function notesOf(organizer: APIRequestContext, { id, slug }: Meeting) {
  const api = `/api/organize/events/${id}/notes`
  const read = async (): Promise<SavedNotes> => (await (await organizer.get(api)).json()).notes
  const act = async (data: object) => expect(await organizer.post(api, { data })).toBeOK()

  async function write(action: 'save' | 'publish', markdown?: string, fields: object = {}): Promise<void> {
    const saved = await read()
    await act({ action, revision: saved.revision, markdown: markdown ?? saved.markdown, ...fields })
  }

  return {
    id,
    slug,
    address: paths.notes(slug),
    review: paths.organizeNotes(id),
    editor: paths.organizeNotesEditor(id),
    read,
    begin: () => act({ action: 'begin' }),
    save: (markdown?: string, fields?: object) => write('save', markdown, fields),
    publish: (markdown?: string) => write('publish', markdown),
    unpublish: () => act({ action: 'unpublish' }),
  }
}

/** The draft of an upcoming event, for its editor. Its text is rendered only by the first save. */
export async function aDraftToEdit(organizer: APIRequestContext, markdown: string): Promise<SiteNotes> {
  const event = await aMeeting('Written down')
  const tree = JSON.stringify({ type: 'root', children: [] })
  await rowsOf(await siteDatabase(), ...insertion('Notes', { eventId: event.id, markdown, tree }))

  return notesOf(organizer, event)
}

/**
 * The draft of yesterday's event, with a guest, and a subscriber who never heard of it. A series of its own keeps other
 * tests' choices of readers away.
 */
export async function aDraftToReview(organizer: APIRequestContext, markdown: string, inSeries?: string) {
  const [database, series] = [await siteDatabase(), pastSeriesRow()]
  if (!inSeries) await rowsOf(database, ...insertion('Series', series))

  const seriesId = inSeries ?? series.id
  const startsAt = new Date(Date.now() - dayMs)
  const event = await aMeeting('To review', { seriesId, startsAt, endsAt: new Date(+startsAt + hourMs) })

  const [guestId, subscriptionId, now] = [newId(), newId(), new Date()]
  const subscription = { email: freshAddress('una'), source: 'import', askedAt: now, confirmedAt: now }
  const people = insertions([
    ['Person', { id: guestId, email: freshAddress('cleo'), name: 'Cleo Fern' }],
    ['Rsvp', { id: newId(), eventId: event.id, personId: guestId, status: 'going', queuedAt: now }],
    ['Subscription', { id: subscriptionId, ...subscription }],
  ])
  await rowsOf(database, ...people)

  const notes = notesOf(organizer, event)
  await notes.begin()
  if (markdown) await notes.save(markdown)
  return { ...notes, seriesId, guestId, subscriptionId }
}

/** The published notes of an event in 2022. */
export async function publishedNotes(organizer: APIRequestContext, title: string, markdown: string) {
  const times = { date: '2022-04-14', startsAt: new Date('2022-04-15T01:00Z'), endsAt: new Date('2022-04-15T02:00Z') }
  const notes = notesOf(organizer, await aMeeting(title, times))

  await notes.begin()
  await notes.publish(markdown)
  return notes
}

/** Signs an API client in as a new member who takes the notes of this event. */
export async function signInAsNoteTaker(request: APIRequestContext, eventId: string, name: string): Promise<void> {
  const email = `${newId()}@example.org`
  await signInByMail(request, email, name)

  const addRole = `INSERT INTO "EventRole" ("eventId", "personId", "role", "accepted")
    SELECT $1, "id", 'note-taker', true FROM "Person" WHERE "email" = $2`
  await rowsOf(await siteDatabase(), addRole, [eventId, email])
}

/** Returns a function that sends a command to this board, and returns the command's id. */
export function moderatorOf(organizer: APIRequestContext, boardId: string): (command: object) => Promise<string> {
  return async (command) => {
    const data = { id: newId(), ...command }
    await expect(await organizer.post(`/api/boards/${boardId}/commands`, { data })).toBeOK()
    return data.id
  }
}

export function aMeetingUnderway(title: string, change: object = {}): Promise<Meeting> {
  const startsAt = new Date(Date.now() - 10 * minuteMs)
  return aMeeting(title, { startsAt, endsAt: new Date(+startsAt + hourMs), ...change })
}

/** An event underway whose first topic has ended with an action, and a takeaway that names the guest Ben. */
export async function aBoardThatNamesBen(organizer: APIRequestContext, ben: APIRequestContext) {
  const event = await aMeetingUnderway('A reviewed record')
  const moderate = moderatorOf(organizer, event.id)
  const benId = newId()
  await ben.post(`/api/boards/${event.id}/participants`, { data: { id: benId, name: 'Ben' } })
  await moderate({ type: 'let-in', participantIds: [benId] })

  const topicId = await moderate({ type: 'propose', title: 'Clocks' })
  await moderate({ type: 'set-phase', phase: 'discussing' })
  await moderate({ type: 'finish-topic', timeboxId: await moderate({ type: 'start-topic', topicId }) })

  const action = `Measure the drift ${event.id.slice(0, 8)}`
  const lineId = await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Ben broke the clock' })
  await moderate({ type: 'add-line', topicId, kind: 'action', text: action })

  const notes = notesOf(organizer, event)
  async function close(): Promise<void> {
    await moderate({ type: 'set-phase', phase: 'closed' })
    await notes.begin()
  }
  return { notes, board: paths.board(event.slug), moderate, close, topicId, lineId, action }
}

/** An event underway whose notes are private, under the Chatham House Rule. `discuss` starts its topic with a note. */
export async function aPrivateBoard(organizer: APIRequestContext) {
  const { id, slug } = await aMeetingUnderway('A private hour', { mode: 'in-person', place: 'Back room' })
  const moderate = moderatorOf(organizer, id)
  await moderate({ type: 'change-settings', settings: { notesHidden: true, chathamHouse: true, votesNamed: true } })
  const topicId = await moderate({ type: 'propose', title: 'Layoffs' })

  async function discuss(): Promise<void> {
    await moderate({ type: 'set-phase', phase: 'discussing' })
    await moderate({ type: 'start-topic', topicId })
    await moderate({ type: 'add-line', topicId, kind: 'note', text: 'Half of my team has to go' })
  }
  return { id, board: paths.board(slug), moderate, discuss }
}
