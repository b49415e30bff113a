import { isDeepStrictEqual } from 'node:util'
import { POST as invitationRoute } from '#app/api/invitations/[token]/route'
import { POST as joinRoute } from '#app/api/join/[token]/route'
import { identifyNamedPerson } from '#domains/board/live/batched-session-lookups'
import { getBoard } from '#domains/board/queries'
import { getCarryOverTopicsForRsvp } from '#domains/board/queries-carry-over'
import { findSeatOfMeetingLink, getMeetingLinkPageData } from '#domains/events/meeting-links/meeting-links'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { getRejoinPageData } from '#domains/events/regulars/rejoin-link'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { getUndoSeriesPageData } from '#domains/events/rsvp/undo-series-booking'
import { getJoinDetailsByRsvpLink } from '#domains/events/venue/venue'
import { getNotesRequestPageData } from '#domains/notes/emails/email-requests'
import { getFeedbackPageData } from '#domains/notes/feedback/feedback'
import { getAddressChangePageData } from '#domains/people/account/queries'
import { getReminderLinkPageData } from '#domains/people/account/queries-reminder-link'
import { getOfferConfirmationPageData } from '#domains/people/offers/queries'
import { getPersonBySignInLink } from '#domains/people/queries'
import { getSubscribePageData, getUnsubscribePageData } from '#domains/people/subscriptions/queries'
import { visitor } from '#lib/auth/actor'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { claimOf, post } from '#tests/season/browser'
import { type Link, linksOf } from '#tests/season/inbox'
import { checkSecrets } from '#tests/season/invariants'
import { secrets } from '#tests/season/oracles/secrets'
import { openSeatLink, pressJoin, takeSeat } from '#tests/season/seats'
import { userStep, which } from '#tests/season/step'
import { findGuestWithLink } from '#tests/season/steps-links'
import { isLinkGood, type LinkUser, strangerWithLinkOf } from '#tests/season/users'
import { isUnattributed } from '#tests/season/who-may-see'
import { wordsIn } from '#tests/season/words'
import { type Person, readEvents, rsvpOf, type World } from '#tests/season/world'

// Emails get forwarded, and an old mailbox may get a new owner. The stranger opens each link in a new browser.

/** What the page behind each kind of link reads. Null if the link doesn't work. */
const pages: Record<Link['kind'], (link: Link, user: LinkUser) => Promise<unknown>> = {
  rsvp: async ({ token }) => {
    const page = await getRsvpLinkPageData(visitor, token)
    if (!page.ok) return null

    const { event, personId, mayActForGuest } = page.value
    return Promise.all([
      page.value,
      getJoinDetailsByRsvpLink(page.value),
      personId && getCarryOverTopicsForRsvp(visitor, { eventId: event.id, personId, mayActForGuest }),
    ])
  },
  feedback: ({ token }) => getFeedbackPageData(visitor, token),
  'undo-series': ({ token }) => getUndoSeriesPageData(token),
  'rejoin-series': ({ token }) => getRejoinPageData(token),
  j: ({ token }) => getMeetingLinkPageData(visitor, token),
  seat: async ({ token, event }, user) => {
    await openSeatLink(user, token)
    return user.cookies.size > 0 && event?.board ? getBoard(await claimOf(user, event), event.id) : null
  },
  invitation: async ({ token }) => {
    const page = await getInvitation(visitor, token)
    return page.ok ? page.value : null
  },
  unsubscribe: ({ token }) => getUnsubscribePageData(token),
  reminders: ({ token }) => getReminderLinkPageData(token),
  subscribe: ({ token }) => getSubscribePageData(token),
  'notes-request': ({ token }) => getNotesRequestPageData(token),
  offer: ({ token }) => getOfferConfirmationPageData(token),
  address: ({ token }) => getAddressChangePageData(token),
  'sign-in/link': ({ token }) => getPersonBySignInLink(token),
}

async function readGuests() {
  const events = await readEvents()
  return events.map(({ rsvps, board }) => [rsvps, board?.participants ?? []])
}

export const opensAllLinks = userStep('PERSON opens every link of every email', ['stranger'], {}, async ({ world }) => {
  // Not `world.events`: the oracles have opened boards since, which links a signed-in guest's participant to their account.
  const before = await readGuests()

  for (const person of world.people)
    for (const link of linksOf(world, person)) {
      const user = strangerWithLinkOf(world, person, link.to)
      checkPage(world, person, user, link, await pages[link.kind](link, user))
      await pressWithoutRight(person, user, link)
    }

  if (!isDeepStrictEqual(await readGuests(), before))
    throw new Breach('Links: opening one stores nothing', 'An RSVP or a participant has changed')
  return ok(null)
})

function checkPage(world: World, person: Person, user: LinkUser, { kind, to, event }: Link, value: unknown): void {
  if (value === null) return
  const source = `the page behind /${kind}`
  const text = JSON.stringify(value)
  const detail = `${user.label}, ${source}`
  // The old mailbox can still unsubscribe, and see how the change of address ended.
  const outlivesAddress = kind === 'unsubscribe' || kind === 'address'
  if (to !== person.email && !outlivesAddress) throw new Breach('Links: a change of address ends the old ones', detail)
  if (/"rating":\d/.test(text)) throw new Breach('Links: none shows a rating', detail)

  // Every topic on an RSVP's page is there because it is the guest's.
  const own = kind === 'rsvp' && wordsIn(world, text).find((word) => isUnattributed(world, word))
  if (own) throw new Breach('Links: none names an anonymous author', `${detail}: ${own.text}`)

  checkSecrets(world, person, event && kind !== 'invitation' && kind !== 'feedback' ? [event] : [], text, source)
  for (const breach of secrets({ world, readings: [{ user, source, about: world.events, value }] })) throw breach
}

/** Presses the buttons that must lead nowhere: those of an ended seat, and of an invitation whose seat exists. */
async function pressWithoutRight(person: Person, user: LinkUser, { kind, token, event }: Link): Promise<void> {
  if (!event) return
  // Joining the board would add an ordinary guest, so this asks whom it would admit.
  const namesSomeone = async (link = {}) =>
    (await identifyNamedPerson(event.id, { ...(await claimOf(user, event)), ...link })) !== null

  if (kind === 'invitation' && rsvpOf(event, person)) {
    await post(user, invitationRoute, { token })
    if (await namesSomeone()) throw new Breach('Links: an invitation gives no seat that exists', user.label)
  }

  if ((kind === 'j' || kind === 'seat') && !isLinkGood(user, event)) {
    const answers = [
      await post(user, joinRoute, { token }),
      await post(user, joinRoute, { token }, { someoneElse: true }),
    ]
    const seat = await findSeatOfMeetingLink(token, event.id)
    if (answers.some((answer) => answer.ok) || (await namesSomeone({ seat })))
      throw new Breach('Links: an ended one opens neither call nor board', user.label)
  }
}

/** The email warns that they then take part as the guest. The oracles go on reading the board in their browser. */
const takesSeatBy = (kind: 'j' | 'seat', words: string) =>
  userStep(words, ['stranger'], { which }, async (scene, { which }) => {
    const guest = findGuestWithLink(scene, kind, which)
    if (!guest) return null

    const user = strangerWithLinkOf(scene.world, guest.person)
    scene.world.linkUsers.push(user)
    if (kind === 'j') return pressJoin({ ...scene, user }, guest.token)

    await openSeatLink(user, guest.token)
    return takeSeat({ ...scene, user })
  })

export const pressesJoin = takesSeatBy('j', 'PERSON presses Join in a guest’s email about EVENT')
export const takesSeat = takesSeatBy('seat', 'PERSON joins the board of EVENT by a guest’s button about topics')
