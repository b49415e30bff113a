import * as fc from 'fast-check'
import { publishNotes, saveNotes, shareNotes, stopSharingNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { emailNewLink, emailNotes } from '#domains/notes/editing/commands-emails'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { visitor } from '#lib/auth/actor'
import { ok } from '#lib/result'
import { listen } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { meetingOf } from '#tests/season/meetings'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest, type Scene, step } from '#tests/season/step'
import { come, rsvpToNext, stepAbout } from '#tests/season/steps-empty-seat'
import { addLine } from '#tests/season/steps-notes'
import { announce } from '#tests/season/steps-organizer'
import { moveServer } from '#tests/season/steps-restore'
import * as time from '#tests/season/steps-time'
import { organizerName } from '#tests/season/users'
import { names, type World } from '#tests/season/world'
import { hour, valued } from '#tests/support/community/factories'

const [guest, asker, onlooker] = names

/** The organizer adds a takeaway, which emails quote, and saves. On the review, she then presses the button for an audience. */
async function review({ world, event }: Scene, audience: 'shared' | 'published', emailsSubscribers = false) {
  const user = world.users.find(({ name }) => name === organizerName)
  if (!user) throw new Error('There is no organizer.')
  valued(await addLine({ world, user, event }, saveNotes, 'Takeaway: '))

  const { notes } = valued(await getNotesForEditor(world.organizer, event.id))
  const shown = { markdown: notes?.markdown ?? '', revision: notes?.revision ?? 0, emailsSubscribers }
  const button = audience === 'shared' ? shareNotes : publishNotes
  if ((await button(world.organizer, event.id, { ...shown, revision: shown.revision - 1 })).ok)
    throw new Breach('A review of an older revision publishes nothing', audience)
  valued(await button(world.organizer, event.id, shown))

  const meeting = meetingOf(world, event)
  for (const word of meeting.saved) meeting[audience].add(word)
  return ok(null)
}

const share = step('The organizer shares the notes of EVENT by link', {}, (scene) => review(scene, 'shared'))

const shareWithSubscribers = step('The organizer shares the notes of EVENT, also with subscribers', {}, (scene) =>
  review(scene, 'shared', true),
)

const emailSubscribers = step(
  'The organizer emails the subscribers who don’t have the notes of EVENT',
  {},
  ({ world, event }) => emailNotes(world.organizer, event.id, { emailsSubscribers: true }),
)

const sendNewLink = step('The organizer emails the new link to the notes of EVENT', {}, ({ world, event }) =>
  emailNewLink(world.organizer, event.id),
)

/** What the page showed on which Stop sharing was last pressed. That tab stays open. */
const openTabs = new WeakMap<World, string>()

const stopSharing = step('The organizer stops sharing the notes of EVENT', {}, async ({ world, event }) => {
  const { notes } = valued(await getNotesForEditor(world.organizer, event.id))
  openTabs.set(world, notes?.readersKey ?? '')
  return stopSharingNotes(world.organizer, event.id, notes?.readersKey ?? '')
})

const pressInOldTab = step(
  'The organizer takes back the notes of EVENT in an old tab',
  {},
  async ({ world, event }) => {
    for (const button of [stopSharingNotes, unpublishNotes])
      if ((await button(world.organizer, event.id, openTabs.get(world) ?? '')).ok)
        throw new Breach('A stale page takes no notes from readers whom it never showed', button.name)
    return ok(null)
  },
)

const publish = step('The organizer publishes the notes of EVENT from the review', {}, (scene) =>
  review(scene, 'published'),
)

const expectLink = (works: boolean, mailKind = 'event-thanks') =>
  stepAbout(guest, 'PERSON opens the emailed link to the notes of EVENT', async ({ person, event }) => {
    const key = /\?key=([\w.-]+)/.exec(person.inbox.find(({ kind }) => kind === mailKind)?.text ?? '')?.[1]
    if (!key || ((await getNotes(visitor, event.slug, key)) !== null) !== works)
      throw new Breach('A shared link works until sharing stops, and again once the notes are published', `${key}`)
    return ok(null)
  })

/** Longer waits could reach the series' next date. */
const wait = step('An hour passes', {}, async ({ world }) => ok(await time.waitUntil(world, world.time + hour)))

const lookOn = stepAbout(onlooker, 'PERSON follows the board of EVENT from home', ({ world, event }) => {
  const user = world.users.find(({ name }) => name === onlooker)
  if (!user) throw new Error('There is no onlooker.')
  return listen({ world, event, user })
})

/**
 * One guest has a seat, one looks on from the waitlist, one asks for the notes, and the others don't answer. The notes are shared
 * twice, then published.
 */
export const sharedNotesPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 1 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    announce,
    rsvpToNext(guest),
    rsvpToNext(onlooker),
    time.joinOpens,
    time.meetingStarts,
    atLatest(
      inOrder(
        come(guest),
        lookOn,
        time.meetingEnds,
        stepAbout(asker, 'PERSON asks for the notes of EVENT', ({ person, event }) =>
          requestNotesAsMember(person, event.slug),
        ),
        ...[share, wait, moveServer, expectLink(true), emailSubscribers, stopSharing, expectLink(false)],
        ...[
          shareWithSubscribers,
          wait,
          expectLink(false),
          sendNewLink,
          sendNewLink,
          expectLink(true, 'notes-link'),
          pressInOldTab,
          publish,
          pressInOldTab,
          wait,
          emailSubscribers,
          wait,
          expectLink(true),
        ],
      ),
    ),
  ),
})
