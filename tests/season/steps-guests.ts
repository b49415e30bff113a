import * as fc from 'fast-check'
import { guestTopics } from '#domains/board/guest-topics'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { acceptFutureEventsOption, getFutureEventsOptions } from '#domains/events/regulars/future-events'
import { volunteerForRole } from '#domains/events/roles/commands'
import { cancelRsvpAsMember, requestRsvp, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { runRsvpLinkAction } from '#domains/events/rsvp/commands-link-actions'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { regularSeats } from '#domains/events/rsvp/unsubscribe-regular'
import { rsvpActionBody, type SeatMode } from '#domains/events/schema'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { createSession } from '#domains/people/person/store'
import { setOwnSubscription, unsubscribe } from '#domains/people/subscriptions/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { invitationTokens, type Mail } from '#tests/season/inbox'
import { type Scene, settle, step, userStep, weighted } from '#tests/season/step'
import { labelOf, names, type Person, rsvpOf } from '#tests/season/world'

const mode = fc.constantFrom('in-person', 'online')
const plusOnes = fc.constantFrom(0, 0, 0, 1)

/** The token in the latest of these emails that links to this part of the site. */
export function lastToken(mails: Mail[], part: string): string | undefined {
  const tokens = mails.flatMap(({ text }) => new RegExp(`/${part}/([\\w.%-]+)`).exec(text)?.[1] ?? [])
  return tokens.map(decodeURIComponent).at(-1)
}

/** The link in the person's latest email about the event. */
function rsvpTokenOf({ person, event }: Scene): string | undefined {
  const mails = person.inbox.filter(({ eventIds }) => eventIds.includes(event.id))
  return lastToken(mails, 'rsvp')
}

async function followLink(scene: Scene, action: object) {
  const token = rsvpTokenOf(scene)
  return token ? actByToken(token, action) : null
}

const actByToken = (token: string, action: object) =>
  runRsvpLinkAction(visitor, token, rsvpActionBody.parse(action), { userAgent: 'a test', topics: guestTopics })

/** Answers each question with its last word. A stale form is the one that the event's first guest got. */
export function fillInForm({ world, event }: Pick<Scene, 'world' | 'event'>, isStale = false): Record<string, string> {
  const first = world.firstQuestions.get(event.id) ?? event.questions
  world.firstQuestions.set(event.id, first)
  const questions = (isStale ? first : event.questions).split('\n').filter(Boolean)
  return Object.fromEntries(
    questions.flatMap((text, at) => [
      [`question${at + 1}`, text],
      [`answer${at + 1}`, text.slice(text.lastIndexOf(' ') + 1, -1)],
    ]),
  )
}

const wish = { mode, plusOnes, staleForm: fc.boolean() }

function sendRsvp(
  scene: Scene,
  { mode, plusOnes, staleForm }: { mode: SeatMode; plusOnes: number; staleForm: boolean },
) {
  const { person, event } = scene
  return rsvpAsMember(person, event.id, {
    mode,
    plusOnes: Math.min(plusOnes, event.plusOnes),
    ...fillInForm(scene, staleForm),
  })
}

export const rsvp = step('PERSON RSVPs to EVENT', wish, sendRsvp)

/** Four different people RSVP. */
export const rush = fc.tuple(
  ...names.slice(0, 4).map((name) =>
    step(`${name} RSVPs to EVENT`, wish, async (scene, chosen) => {
      const person = scene.world.people.find((one) => one.name === name)
      return person ? sendRsvp({ ...scene, person }, chosen) : null
    }),
  ),
)

const rsvpByEmail = step(
  'PERSON asks for a seat at EVENT by email',
  { mode, confirms: fc.boolean() },
  async (scene, { mode, confirms }) => {
    const { world, person, event } = scene
    const asked = await requestRsvp(event.slug, { name: person.name, email: person.email, mode })
    if (!asked.ok || !confirms) return asked
    const read = person.inbox.length
    await settle(world)
    const token = lastToken(
      person.inbox.slice(read).filter(({ kind }) => kind === 'rsvp-request'),
      'rsvp',
    )
    return token ? actByToken(token, { action: 'confirm', ...fillInForm(scene) }) : asked
  },
)

export const saveSeat = step(
  'PERSON presses the button in their invitation to EVENT',
  { mode },
  async (scene, { mode }) => {
    const [token] = invitationTokens(scene.person, scene.event)
    return token ? acceptInvitation(token, { mode, ...fillInForm(scene) }) : null
  },
)

const acceptOffer = step('The first guest with an offer for EVENT accepts it', {}, async (scene) => {
  const person = scene.world.people.find((one) => rsvpOf(scene.event, one)?.offeredUntil)
  return person ? followLink({ ...scene, person }, { action: 'accept' }) : null
})

const undo = step('The first guest who canceled for EVENT undoes it', {}, async ({ world, event }) => {
  const person = world.people.find((one) => rsvpOf(event, one)?.status === 'cancelled')
  return person ? undoCancelAsMember(person, event.id) : null
})

export const changeAddress = step('PERSON changes their email address', {}, async ({ world, person }) => {
  if (!world.workerRuns || person.blocked) return null
  const email = person.email.replace('@', '.new@')
  const read = person.inbox.length
  await requestAddressChange(person, { email })
  await settle(world)
  for (const side of ['address-from', 'address-to']) {
    const token =
      lastToken(
        person.inbox.slice(read).filter(({ kind }) => kind === side),
        'address',
      ) ?? ''
    const answered = await confirmOrRefuseEmailChange({ token, action: 'confirm' })
    if (!answered.ok) return answered
  }
  person.email = email
  return ok(null)
})

const objectToChange = step(
  'Someone says that PERSON’s mailbox is gone, and they object',
  {},
  async ({ world, person }) => {
    if (!world.workerRuns || person.blocked) return null
    const sessionId = await createSession(db(), person.id, 'a borrowed laptop', new Date())
    const asked = await requestAddressChange(
      { ...person, sessionId },
      { email: person.email.replace('@', '.new@'), oldIsGone: true },
    )
    if (!asked.ok) return asked
    await settle(world)
    const token =
      lastToken(
        person.inbox.filter(({ kind }) => kind === 'address-from'),
        'address',
      ) ?? ''
    return confirmOrRefuseEmailChange({ token, action: 'refuse' })
  },
)

export async function setSubscription(person: Person, to: 'on' | 'off') {
  const token = to === 'off' && lastToken(person.inbox, 'unsubscribe')
  const done = await (token ? unsubscribe(token, regularSeats) : setOwnSubscription(person, to))
  if (done.ok) person.unsubscribed = to === 'off'
  return done
}

const joinList = step('PERSON subscribes', {}, ({ person }) => setSubscription(person, 'on'))
export const leaveList = step('PERSON unsubscribes', {}, ({ person }) => setSubscription(person, 'off'))

const cancel = step('PERSON cancels for EVENT', {}, async ({ person, event }) =>
  rsvpOf(event, person) ? cancelRsvpAsMember(person, event.id) : null,
)

export const giveUpSeat = step('The first guest with a seat at EVENT cancels', {}, async ({ world, event }) => {
  const person = world.people.find((one) => rsvpOf(event, one)?.status === 'going')
  return person ? cancelRsvpAsMember(person, event.id) : null
})

const answer = step('PERSON answers in a stale form of EVENT', {}, (scene) =>
  followLink(scene, { action: 'answer', ...fillInForm(scene, true) }),
)

const changeParty = step('PERSON changes their party at EVENT', { plusOnes: fc.nat(1) }, (scene, chosen) =>
  followLink(scene, { action: 'party', ...chosen }),
)

/** Presses the button if the person's RSVP page has it. It must then work, and cost a waiting guest nothing. */
async function pressJoinOnline(scene: Scene) {
  const token = rsvpTokenOf(scene)
  const before = rsvpOf(scene.event, scene.person)
  const page = token ? await getRsvpLinkPageData(visitor, token) : null
  if (!before || !page?.ok || !page.value.mayJoinOnline) return null

  const keepPlace = before.status === 'waitlisted'
  const done = await followLink(scene, { action: 'switch', mode: 'online', keepPlace })
  if (!done?.ok && done?.failure.kind === 'limited') return done

  const { id, queuedAt, offeredUntil } = before
  const waits = keepPlace ? { wantedMode: 'in-person', queuedAt, offeredUntil } : { wantedMode: null }
  if ((await db().rsvp.count({ where: { id, status: 'going', mode: 'online', ...waits } })) === 0)
    throw new Breach('Joining online gives a seat, and keeps a place', `${scene.person.name}, ${labelOf(scene.event)}`)

  return done
}

export const joinOnlineInstead = userStep(
  'The first guest who waits for the room of EVENT joins online instead',
  ['organizer'],
  {},
  async ({ world, event }) => {
    for (const person of world.people.filter((one) => rsvpOf(event, one)?.status === 'waitlisted')) {
      const done = await pressJoinOnline({ world, event, person })
      if (done) return done
    }
    return null
  },
)

const switchSeat = step('PERSON switches between in person and online at EVENT', {}, async (scene) => {
  const joinedOnline = await pressJoinOnline(scene)
  if (joinedOnline) return joinedOnline

  const { world, event, person } = scene
  const rsvp = rsvpOf(event, person)
  const mode = rsvp?.mode === 'online' ? 'in-person' : 'online'
  const done = event.separateSeats ? await followLink(scene, { action: 'switch', wait: true, mode }) : null
  if (done?.ok && rsvp?.status === 'waitlisted')
    world.switchedTo.set(rsvp.id, { place: mode === 'online' ? null : event.place, at: world.time })
  return done
})

export const setRegular = step(
  'PERSON sets “count me in”',
  { to: fc.constantFrom('on', 'on', 'on', 'off') },
  ({ world, person }, { to }) => setOwnRegularStatus(person, world.seriesId, to),
)

const comeAgain = step('PERSON takes the offer after their seat at EVENT was saved', {}, async ({ person, event }) => {
  const [option] = await getFutureEventsOptions(event.id, person.email)
  return option ? acceptFutureEventsOption(option) : null
})

const offerToHost = step('PERSON offers to host EVENT', {}, ({ person, event }) =>
  volunteerForRole(person, event.id, 'host'),
)

export const anyStep = weighted(
  [4, rsvp],
  [2, rsvpByEmail],
  [2, saveSeat],
  [4, cancel],
  [4, undo],
  [4, acceptOffer],
  [2, answer],
  [2, changeParty],
  [5, switchSeat],
  [1, setRegular],
  [2, comeAgain],
  [1, offerToHost],
  [3, changeAddress],
  [1, objectToChange],
  [1, joinList],
  [1, leaveList],
)
