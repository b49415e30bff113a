import type { APIRequestContext } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { inMinutes, type Meeting } from '#tests/support/community/meeting'
import { aMeeting, insertRows, query } from '#tests/support/database/dump'
import { pastSeriesRow } from '#tests/support/database/series-row'
import { post, sendCommand } from '#tests/support/sites/requests'
import { freshAddress, signInByMail } from './site.ts'

// Events with notes on the running test site. `organizer` is an API client that is signed in as one.

type SavedNotes = { status: string; revision: number; markdown: string; photos: unknown[]; slidesUrl: string | null }

export type SiteNotes = ReturnType<typeof notesOf>

/** The pages of an event's notes, and what a second editor does to them by the API. */
function notesOf(organizer: APIRequestContext, { id, slug }: Meeting) {
  const api = `/api/organize/events/${id}/notes`
  const read = async (): Promise<SavedNotes> => (await (await organizer.get(api)).json()).notes
  const act = (data: object) => post(organizer, api, data)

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
  await insertRows(['Notes', { eventId: event.id, markdown, tree }])

  return notesOf(organizer, event)
}

/**
 * The draft of yesterday's event, with a guest, and a subscriber who never heard of it. A series of its own keeps other
 * tests' choices of readers away.
 */
export async function aDraftToReview(organizer: APIRequestContext, markdown: string, inSeries?: string) {
  const series = pastSeriesRow()
  if (!inSeries) await insertRows(['Series', series])

  const seriesId = inSeries ?? series.id
  const event = await aMeeting('To review', { seriesId, ...inMinutes(-24 * 60) })

  const [guestId, subscriptionId, now] = [newId(), newId(), new Date()]
  const subscription = { email: freshAddress('una'), source: 'import', askedAt: now, confirmedAt: now }
  await insertRows(
    ['Person', { id: guestId, email: freshAddress('cleo'), name: 'Cleo Fern' }],
    ['Rsvp', { id: newId(), eventId: event.id, personId: guestId, status: 'going', queuedAt: now }],
    ['Subscription', { id: subscriptionId, ...subscription }],
  )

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
  await query(addRole, eventId, email)
}

/** An event underway whose first topic has ended with an action, and a takeaway that names the guest Ben. */
export async function aBoardThatNamesBen(organizer: APIRequestContext, ben: APIRequestContext) {
  const event = await aMeeting('A reviewed record', inMinutes(-10))
  const moderate = (command: object) => sendCommand(organizer, event.id, command)
  const benId = newId()
  await post(ben, `/api/boards/${event.id}/participants`, { id: benId, name: 'Ben' })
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
  const { id, slug } = await aMeeting('A private hour', { ...inMinutes(-10), mode: 'in-person', place: 'Back room' })
  const moderate = (command: object) => sendCommand(organizer, id, command)
  await moderate({ type: 'change-settings', settings: { notesHidden: true, chathamHouse: true, votesNamed: true } })
  const topicId = await moderate({ type: 'propose', title: 'Layoffs' })

  async function discuss(): Promise<void> {
    await moderate({ type: 'set-phase', phase: 'discussing' })
    await moderate({ type: 'start-topic', topicId })
    await moderate({ type: 'add-line', topicId, kind: 'note', text: 'Half of my team has to go' })
  }
  return { id, board: paths.board(slug), moderate, discuss }
}
