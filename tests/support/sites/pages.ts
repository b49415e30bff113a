import { paths } from '#lib/paths'
import type { Meeting } from '#tests/support/community/meeting'

/** Values of the running site that pages need in their URLs: an upcoming event, tokens from mails, a sign-in in progress. */
export type Known = {
  event: Meeting
  seriesId: string
  notes: string
  rsvpToken: string
  offerToken: string
  subscribeToken: string
  unsubscribeToken: string
  offerId: string
  personId: string
  mailId: string
  signInToken: string
  signInRequest: string
  joinCode: string
}

/** The session that views a page: none, or one with this role. */
export type Looker = 'visitor' | 'member' | 'organizer'

type Seen = { by: Looker[]; at: (known: Known, looker?: Looker) => string[]; live?: true }

/** For pages with other content for organizers. The rest of the visitor's pages differ for them only in the header. */
const forAll: Looker[] = ['visitor', 'organizer']

/** Every page by its file under app/, with its viewers and URLs. `live` pages keep a stream open. */
export const sitePages: Readonly<Record<string, Seen>> = {
  '(site)/page.tsx': { by: forAll, at: () => [paths.home()] },
  '(site)/welcome/page.tsx': { by: ['visitor'], at: () => [paths.welcome()] },
  '(site)/about/page.tsx': { by: ['visitor'], at: () => [paths.about()] },
  '(site)/events/page.tsx': { by: ['visitor'], at: () => [paths.events()] },
  '(site)/events/[slug]/page.tsx': {
    by: forAll,
    at: ({ event, notes }) => [paths.event(event.slug), paths.event(notes)],
  },
  '(site)/notes/page.tsx': { by: ['visitor'], at: () => [paths.allNotes()] },
  '(site)/notes/[slug]/page.tsx': { by: ['visitor'], at: ({ notes }) => [paths.notes(notes)] },
  '(site)/resources/page.tsx': { by: ['visitor'], at: () => [paths.resources()] },
  '(site)/tags/page.tsx': { by: ['visitor'], at: () => [paths.tags()] },
  '(site)/tags/[tag]/page.tsx': { by: ['visitor'], at: () => [paths.tag('microservices')] },
  '(site)/suggest/page.tsx': { by: ['member'], at: () => [paths.suggest()] },
  '(site)/search/page.tsx': {
    by: ['visitor'],
    at: () => [paths.search(), paths.search('distributed systems'), paths.search('before:now')],
  },
  '(site)/get-involved/page.tsx': { by: ['visitor'], at: () => [paths.getInvolved()] },
  '(site)/get-involved/[kind]/page.tsx': {
    by: forAll,
    // Every form begins with the same fields, which are filled in for people with an account.
    at: (_, looker) => [
      paths.getInvolvedAs('host'),
      ...(looker === 'organizer'
        ? []
        : [
            paths.getInvolvedAs('volunteer'),
            paths.getInvolvedAs('speaker'),
            paths.getInvolvedAs('speaker', { side: 'learn' }),
          ]),
    ],
  },
  '(site)/resources/[slug]/page.tsx': { by: ['visitor'], at: () => [paths.entry('study-notes-distributed-systems')] },
  '(site)/notes/[slug]/[topic]/page.tsx': {
    by: ['visitor'],
    at: () => [paths.topic('2023-04-06-coffee-chat-01', 'production-readiness')],
  },
  '(site)/resources/item/[slug]/page.tsx': {
    by: ['visitor'],
    at: () => [paths.resource('discovering-distributed-systems')],
  },
  '(site)/go/page.tsx': { by: ['visitor'], at: () => [paths.named('Distributed systems')] },
  '(site)/next/page.tsx': { by: ['visitor'], at: () => ['/next'] },
  '(site)/conduct/page.tsx': { by: ['visitor'], at: () => [paths.conduct()] },
  '(site)/help/page.tsx': { by: ['visitor'], at: () => [paths.help(), `${paths.help()}?q=waitlist`] },
  '(site)/help/[...page]/page.tsx': { by: ['visitor'], at: () => [paths.help('board')] },
  '(site)/privacy/page.tsx': { by: ['visitor'], at: () => [paths.privacy()] },
  '(site)/b/page.tsx': { by: ['visitor'], at: () => [paths.findBoard()] },
  '(site)/b/[code]/page.tsx': { by: ['visitor'], at: ({ joinCode }) => [paths.joinBoard(joinCode)], live: true },
  '(account)/sign-in/page.tsx': { by: ['visitor'], at: () => [paths.signIn()] },
  '(account)/sign-in/code/page.tsx': { by: ['visitor'], at: ({ signInRequest }) => [paths.signInCode(signInRequest)] },
  '(account)/sign-in/link/[token]/page.tsx': {
    by: ['visitor'],
    at: ({ signInToken }) => [paths.signInLink(signInToken)],
  },
  '(account)/rsvp/[token]/page.tsx': { by: ['visitor'], at: ({ rsvpToken }) => [paths.rsvp(rsvpToken)] },
  '(account)/address/[token]/page.tsx': { by: ['visitor'], at: () => [paths.addressChange('cut-short')] },
  '(account)/offer/[token]/page.tsx': { by: ['visitor'], at: ({ offerToken }) => [paths.offer(offerToken)] },
  '(site)/subscribe/page.tsx': { by: ['visitor'], at: () => [paths.subscribe(), paths.subscribe('sent')] },
  '(account)/subscribe/[token]/page.tsx': {
    by: ['visitor'],
    at: ({ subscribeToken }) => [paths.subscribeLink(subscribeToken)],
  },
  '(account)/unsubscribe/[token]/page.tsx': {
    by: ['visitor'],
    at: ({ unsubscribeToken }) => [paths.unsubscribe(unsubscribeToken)],
  },
  '(account)/settings/delete/page.tsx': { by: ['member'], at: () => [paths.forgetMe(), paths.forgotten()] },
  '(account)/settings/page.tsx': { by: ['member'], at: () => [paths.settings()] },
  '(board)/practice/page.tsx': { by: ['visitor'], at: () => [paths.practiceBoard()], live: true },
  '(board)/events/[slug]/board/page.tsx': {
    by: forAll,
    at: ({ event }) => [paths.board(event.slug)],
    live: true,
  },
  '(board)/events/[slug]/board/screen/page.tsx': {
    by: ['visitor'],
    at: ({ event }) => [paths.wallScreen(event.slug)],
    live: true,
  },
  '(board)/events/[slug]/board/tables/page.tsx': { by: ['visitor'], at: ({ event }) => [paths.tableCards(event.slug)] },
  'local/mail/page.tsx': { by: ['visitor'], at: () => [paths.localMail()] },
  'local/sign-in/[role]/page.tsx': { by: ['visitor'], at: () => [paths.localSignIn('member')] },
  'organize/page.tsx': { by: ['organizer'], at: () => [paths.organize()] },
  'organize/events/page.tsx': { by: ['organizer'], at: () => [paths.organizeEvents()] },
  'organize/settings/page.tsx': { by: ['organizer'], at: () => [paths.organizeSettings()] },
  'organize/people/page.tsx': { by: ['organizer'], at: () => [paths.organizePeople(), paths.organizeSubscribers()] },
  'organize/import/page.tsx': { by: ['organizer'], at: () => [paths.organizeImport()] },
  'organize/people/new/page.tsx': { by: ['organizer'], at: () => [paths.organizeAddPerson()] },
  'organize/reports/page.tsx': { by: ['organizer'], at: () => [paths.organizeReports()] },
  'organize/library/page.tsx': { by: ['organizer'], at: () => [paths.organizeLibrary()] },
  'organize/library/suggestions/page.tsx': { by: ['organizer'], at: () => [paths.organizeSuggestions()] },
  'organize/library/dead-links/page.tsx': { by: ['organizer'], at: () => [paths.organizeDeadLinks()] },
  'organize/library/tags/[tag]/page.tsx': { by: ['organizer'], at: () => [paths.organizeTag('raft')] },
  'organize/library/entries/[id]/page.tsx': {
    by: ['organizer'],
    at: () => [paths.organizeEntry('new')],
  },
  'organize/library/resources/[id]/page.tsx': { by: ['organizer'], at: () => [paths.organizeResource('new')] },
  'organize/people/[id]/page.tsx': { by: ['organizer'], at: ({ personId }) => [paths.organizePerson(personId)] },
  'organize/people/[id]/erase/page.tsx': { by: ['organizer'], at: ({ personId }) => [paths.organizeErase(personId)] },
  'organize/mail/[id]/page.tsx': { by: ['organizer'], at: ({ mailId }) => [paths.organizeMailStatus(mailId)] },
  'organize/mail/page.tsx': { by: ['organizer'], at: () => [paths.organizeMail()] },
  'organize/offers/page.tsx': { by: ['organizer'], at: () => [paths.organizeOffers()] },
  'organize/offers/[id]/page.tsx': { by: ['organizer'], at: ({ offerId }) => [paths.organizeOffer(offerId)] },
  'organize/messages/page.tsx': { by: ['organizer'], at: () => [paths.organizeMessages(null)] },
  'organize/messages/[id]/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeMessage(null, event.id)] },
  'organize/audit/page.tsx': { by: ['organizer'], at: () => [paths.organizeAudit()] },
  'organize/integrations/page.tsx': { by: ['organizer'], at: () => [paths.organizeIntegrations()] },
  'organize/events/new/page.tsx': { by: ['organizer'], at: () => [paths.organizeNewEvent()] },
  'organize/series/new/page.tsx': { by: ['organizer'], at: () => [paths.organizeNewSeries()] },
  'organize/series/[id]/page.tsx': { by: ['organizer'], at: ({ seriesId }) => [paths.organizeSeries(seriesId)] },
  'organize/events/[id]/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeEvent(event.id)] },
  'organize/events/[id]/guests/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeGuests(event.id)] },
  'organize/events/[id]/door/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeDoor(event.id)] },
  'organize/events/[id]/moderators/page.tsx': {
    by: ['organizer'],
    at: ({ event }) => [paths.organizeModerators(event.id)],
  },
  'organize/events/[id]/messages/page.tsx': {
    by: ['organizer'],
    at: ({ event }) => [paths.organizeMessages(event.id)],
  },
  'organize/events/[id]/messages/[messageId]/page.tsx': {
    by: ['organizer'],
    at: ({ event }) => [paths.organizeMessage(event.id, event.id)],
  },
  'organize/events/[id]/edit/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeEdit(event.id)] },
  'organize/events/[id]/cancel/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeCancel(event.id)] },
  'organize/events/[id]/announce/page.tsx': {
    by: ['organizer'],
    at: ({ event }) => [paths.organizeAnnounce(event.id)],
  },
  'organize/events/[id]/send-topics/page.tsx': {
    by: ['organizer'],
    at: ({ event }) => [paths.organizeSendTopics(event.id)],
  },
  'organize/events/[id]/notes/thank-you/page.tsx': {
    by: ['organizer'],
    at: ({ event }) => [paths.organizeThankYou(event.id)],
  },
  'organize/events/[id]/notes/page.tsx': { by: ['organizer'], at: ({ event }) => [paths.organizeNotes(event.id)] },
}

/** Pages without a check, with the reason. */
export const unseen: Readonly<Record<string, string>> = {
  '(site)/[...path]/page.tsx': 'unknown-addresses.test.ts opens it for an unknown URL',
  '(account)/invitation/[token]/page.tsx': 'invitation.spec.ts checks it with the link of a subscriber',
  '(account)/j/[token]/page.tsx': 'join-online.spec.ts checks it with the link of a guest',
  '(account)/notes-request/[token]/page.tsx': 'phones.spec.ts checks it with the link of a walk-in',
  '(account)/feedback/[token]/page.tsx': 'its link comes with the notes of a past event',
  '(account)/reminders/[token]/page.tsx': 'links-on-phones.spec.ts checks it with the link of a reminder',
  '(account)/still-meeting/[token]/page.tsx': 'its link comes when a series falls quiet',
  '(account)/undo-series/[token]/page.tsx': 'its link comes with the booking of a series',
  '(account)/rejoin-series/[token]/page.tsx': 'its link comes when a regular has left',
  'local/empty/page.tsx': 'the yardstick of the bench: only the frame of the site',
}

/** A page to visit, and whether it keeps a stream open. */
export type Visit = { address: string; live: boolean }

/** The URLs for one kind of viewer; pages with a stream come last. */
export function addressesFor(looker: Looker, known: Known): Visit[] {
  return Object.values(sitePages)
    .filter(({ by }) => by.includes(looker))
    .flatMap(({ at, live = false }) => at(known, looker).map((address) => ({ address, live })))
    .toSorted((a, b) => Number(a.live) - Number(b.live))
}
