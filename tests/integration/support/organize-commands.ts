import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { changeLeftOverTopic } from '#domains/board/commands-left-over'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { answerStillMeeting } from '#domains/events/breaks/commands-quiet'
import {
  cancelEvent,
  createEvent,
  deleteDraft,
  editEvent,
  publishEvent,
  restoreEvent,
  unpublishEvent,
} from '#domains/events/edit/commands'
import { editEventByRequest } from '#domains/events/edit/commands-api'
import { announceEvent, announceEventOrRefuseRepeat } from '#domains/events/invitations/commands'
import {
  cancelScheduledMessage,
  deleteMessageDraft,
  saveOrSendMessage,
  saveOrSendMessageByButton,
  stopWaitingMessage,
  takeMessageOffRsvpPage,
} from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { setReminderEnabled } from '#domains/events/reminders/commands'
import { addWithRowOfTalk } from '#domains/events/roles/commands-with'
import { assignModerator, unassignModerator, withdrawModeratorInvitation } from '#domains/events/roles/moderators'
import { markVolunteerOfferPlanned, setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { endRegularAsOrganizer } from '#domains/events/rsvp/commands-end-regular'
import { type EventInput, eventBody } from '#domains/events/schema'
import {
  createSeries,
  editSeries,
  publishSeriesDrafts,
  renumberSeries,
  restoreSeriesDate,
  skipSeriesDate,
} from '#domains/events/series/commands'
import { editSeriesByRequest } from '#domains/events/series/commands-api'
import { deleteSeries, endSeries } from '#domains/events/series/commands-end'
import { addPerson } from '#domains/import/people/commands-add-person'
import {
  resendFailedMails,
  resendMail,
  retryMailsAsOrganizer,
  sendTestMail,
  unblockEmailAddress,
} from '#domains/mail/commands'
import { setEmailsPerDay } from '#domains/mail/daily-limit'
import {
  publishNotes,
  saveNotes,
  saveNotesDraft,
  shareNotes,
  startNotes,
  unpublishNotes,
} from '#domains/notes/editing/commands'
import { runNotesAction } from '#domains/notes/editing/commands-api'
import { closeBoardForNotes } from '#domains/notes/editing/commands-close-board'
import { emailNewLink, emailNotes, sendNotesEmailsNow } from '#domains/notes/editing/commands-emails'
import { removeUnpublishableFromNotes } from '#domains/notes/editing/commands-remove-unpublishable'
import { editableTopicsOf, saveTopic } from '#domains/notes/editing/topic-edits'
import { blockAddress, blockPerson, unblockByAddress, unblockPerson } from '#domains/organize/commands-block-person'
import { addOrganizer, setRole } from '#domains/people/commands'
import { saveReportNoteAndStatus } from '#domains/people/conduct-reports'
import { correctPersonName } from '#domains/people/manage/commands-correct-name'
import { setPersonTags } from '#domains/people/manage/commands-person-tags'
import {
  addOfferNote,
  deleteOfferNote,
  emailTalkMatchToBothSides,
  publishTalkTopic,
  replyToOfferByEmail,
} from '#domains/people/offers/commands-manage-offers'
import { removeSubscriber, withdrawSubscriptionRequest } from '#domains/people/subscriptions/commands'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { addResource, editResource, removeResource } from '#domains/resources/commands-resources'
import { createEntry, saveEntry } from '#domains/resources/library/commands-library-pages'
import { entryBody, resourceBody } from '#domains/resources/library/schema'
import { saveSiteSettings } from '#domains/site/commands'
import { siteSettings } from '#domains/site/schema'
import { createSite } from '#domains/site/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import type { Result } from '#lib/result'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { stopSharing } from '#tests/integration/support/notes'
import { aMember, anEvent, aPerson, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { guestCommands } from './organize-commands-guests.ts'
import { integrationCommands } from './organize-commands-integrations.ts'
import { libraryCommands } from './organize-commands-library.ts'
import { pictureCommands } from './organize-commands-pictures.ts'

/**
 * An organizer's command that can run once: its audit log entry, and the result of a second run: the code of a refusal, `ok`
 * if it is idempotent, or `ok, again` if each run counts.
 */
export type Case = {
  run: (actor: Actor) => Promise<Result<unknown>>
  act: string
  subjectId: string | null | ReturnType<typeof anyId>
  again: string
}

const anyId = () => ({ asymmetricMatch: (given: unknown) => typeof given === 'string' && given.length === 36 })

const input: EventInput = eventBody.parse({
  title: 'Coffee Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'America/Los_Angeles',
  mode: 'online',
})

const aBook = resourceBody.parse({ title: 'Clocks', kind: 'book', line: 'On time.' })
const anEntry = entryBody.parse({
  kind: 'article',
  title: 'Clocks',
  description: 'On time.',
  day: '2026-11-21',
  markdown: 'Tick.',
})

const settings = siteSettings.parse({ revision: 0, name: 'Coffee', timeZone: 'UTC' })

async function pastNotes(status: 'draft' | 'published' = 'draft') {
  const { id } = await anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })
  const tree = { type: 'root', children: [] }
  await db().notes.create({ data: { eventId: id, markdown: 'Said.', tree, status, publishedAt: null } })
  return { id, text: { markdown: 'Said and done.', revision: 0 } }
}

async function anOffer(change: object = {}) {
  const id = newId()
  const said = { kind: 'volunteer', name: 'Vic', email: 'vic@example.org', answers: { help: 'Greeting.' } }
  await db().offer.create({ data: { id, ...said, confirmedAt: new Date(), ...change } })
  return id
}

const aSeries = async () => valued(await createSeries(await aMember('Ole', 'organizer'), seriesInput()))

async function aSubscriber() {
  const id = newId()
  const agreed = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.create({ data: { id, email: 'sue@example.org', ...agreed } })
  return id
}

/** Every command behind an organizer's server action, prepared to succeed once. */
export const organizeCommands: Record<string, () => Promise<Case>> = {
  ...libraryCommands,
  ...pictureCommands,
  ...guestCommands,
  ...integrationCommands,
  createEvent: async () => {
    return { run: (actor) => createEvent(actor, input), act: 'event-created', subjectId: anyId(), again: 'ok, again' }
  },
  editEvent: async () => {
    const { id, revision } = await anEvent()
    const run = (actor: Actor) => editEvent(actor, id, revision, input)
    return { run, act: 'event-edited', subjectId: id, again: 'edited-meanwhile' }
  },
  editEventByRequest: async () => {
    const { id, revision } = await anEvent()
    const run = (actor: Actor) => editEventByRequest(actor, id, { revision, title: 'Tea' }, 'refused')
    return { run, act: 'event-edited', subjectId: id, again: 'edited-meanwhile' }
  },
  publishEvent: async () => {
    const { id } = await anEvent({ status: 'draft' })
    return { run: (actor) => publishEvent(actor, id), act: 'event-published', subjectId: id, again: 'ok' }
  },
  announceEvent: async () => {
    await aSubscriber()
    const { id } = await anEvent()
    return { run: (actor) => announceEvent(actor, id), act: 'event-announced', subjectId: id, again: 'ok' }
  },
  announceEventOrRefuseRepeat: async () => {
    await aSubscriber()
    const { id } = await anEvent()
    const run = (actor: Actor) => announceEventOrRefuseRepeat(actor, id, { action: 'send' })
    return { run, act: 'event-announced', subjectId: id, again: 'already-sent' }
  },
  saveOrSendMessage: async () => {
    await aSubscriber()
    const { id: eventId } = await anEvent()
    const same = { eventId, revision: 0, subject: 'Hello', markdown: 'See you.', subscribers: true }
    const message = messageBody.parse({ ...same, id: newId(), intent: 'send' })
    return { run: (actor) => saveOrSendMessage(actor, message), act: 'message-sent', subjectId: eventId, again: 'ok' }
  },
  saveOrSendMessageByButton: async () => {
    await aSubscriber()
    const [{ id: eventId }, id] = [await anEvent(), newId()]
    const message = messageBody.parse({ id, eventId, subject: 'Hello', markdown: 'See you.', subscribers: true })
    valued(await saveOrSendMessage(await aMember('Omar', 'organizer'), message))
    const { revision } = await db().guestMessage.findUniqueOrThrow({ where: { id } })
    const run = (actor: Actor) => saveOrSendMessageByButton(actor, { ...message, revision, intent: 'send' })
    return { run, act: 'message-sent', subjectId: eventId, again: 'ok' }
  },
  cancelScheduledMessage: async () => {
    const { id: eventId } = await anEvent()
    const id = newId()
    const text = { subject: 'Hello', markdown: 'See you.', tree: {}, audience: [] }
    await db().guestMessage.create({ data: { id, eventId, ...text, sendAt: fromNow(hour) } })
    return {
      run: (actor) => cancelScheduledMessage(actor, id, eventId),
      act: 'message-stopped',
      subjectId: eventId,
      again: 'ok',
    }
  },
  deleteMessageDraft: async () => {
    const [{ id: eventId }, id] = [await anEvent(), newId()]
    await db().guestMessage.create({ data: { id, eventId, subject: 'Hello', markdown: 'See you.', tree: {} } })
    const run = (actor: Actor) => deleteMessageDraft(actor, id, eventId)
    return { run, act: 'message-deleted', subjectId: eventId, again: 'ok' }
  },
  stopWaitingMessage: async () => {
    const [{ id: eventId }, id] = [await anEvent(), newId()]
    const text = { subject: 'Hello', markdown: 'See you.', tree: {}, audience: ['subscribers'] }
    await db().guestMessage.create({ data: { id, eventId, ...text, finishedAt: new Date(), mailed: 1 } })
    const mail = { kind: 'guest-message', recipient: 'ana@example.org', payload: { messageId: id } }
    await db().outgoingMail.create({ data: { id: newId(), ...mail, isToList: true, isHeld: true } })
    const run = (actor: Actor) => stopWaitingMessage(actor, id, eventId)
    return { run, act: 'message-stopped', subjectId: eventId, again: 'ok' }
  },
  takeMessageOffRsvpPage: async () => {
    const [{ id: eventId }, id] = [await anEvent(), newId()]
    const text = { subject: 'Hello', markdown: 'See you.', tree: {}, audience: ['going'] }
    await db().guestMessage.create({ data: { id, eventId, ...text, finishedAt: new Date(), onRsvpPage: true } })
    const run = (actor: Actor) => takeMessageOffRsvpPage(actor, id, eventId)
    return { run, act: 'message-taken-off', subjectId: eventId, again: 'ok' }
  },
  unblockEmailAddress: async () => {
    const email = 'gone@example.org'
    await db().suppressedAddress.create({ data: { email, reason: 'It came back.' } })
    return { run: (actor) => unblockEmailAddress(actor, email), act: 'address-allowed', subjectId: null, again: 'ok' }
  },
  setReminderEnabled: async () => {
    const { id } = await anEvent()
    const run = (actor: Actor) => setReminderEnabled(actor, { id, reminder: 'day', to: 'off' })
    return { run, act: 'reminder-switched', subjectId: id, again: 'ok, again' }
  },
  addPerson: async () => {
    const run = (actor: Actor) => addPerson(actor, { email: 'noor@example.org', consent: 'agreed', source: 'A chat' })
    return { run, act: 'people-imported', subjectId: null, again: 'subscribed' }
  },
  removeSubscriber: async () => {
    const id = await aSubscriber()
    return { run: (actor) => removeSubscriber(actor, id), act: 'subscriber-removed', subjectId: null, again: 'ok' }
  },
  withdrawSubscriptionRequest: async () => {
    const email = 'noor@example.org'
    await db().subscriptionRequest.create({
      data: { id: newId(), email, source: 'import-confirmed', importedFrom: 'A chat' },
    })
    const run = (actor: Actor) => withdrawSubscriptionRequest(actor, email)
    return { run, act: 'subscriber-removed', subjectId: null, again: 'ok' }
  },
  cancelEvent: async () => {
    const { id } = await anEvent()
    const run = (actor: Actor) => cancelEvent(actor, id, 'The room is gone.')
    return { run, act: 'event-cancelled', subjectId: id, again: 'ok' }
  },
  restoreEvent: async () => {
    const { id } = await anEvent({ status: 'cancelled', cancelReason: 'The room is gone.' })
    return { run: (actor) => restoreEvent(actor, id), act: 'event-restored', subjectId: id, again: 'ok' }
  },
  unpublishEvent: async () => {
    const { id } = await anEvent()
    return { run: (actor) => unpublishEvent(actor, id), act: 'event-withdrawn', subjectId: id, again: 'ok' }
  },
  deleteDraft: async () => {
    const { id } = await anEvent({ status: 'draft' })
    return { run: (actor) => deleteDraft(actor, id), act: 'event-deleted', subjectId: id, again: 'no-such-event' }
  },
  endSeries: async () => {
    const { id } = await aSeries()
    const run = (actor: Actor) => endSeries(actor, id, { after: '2099-06-30', reason: 'A break.' })
    return { run, act: 'series-ended', subjectId: id, again: 'ok' }
  },
  endRegularAsOrganizer: async () => {
    const regular = { seriesId: (await aSeries()).id, personId: (await aMember('Reg')).id }
    await db().seriesRegular.create({ data: regular })
    const run = (actor: Actor) => endRegularAsOrganizer(actor, regular)
    return { run, act: 'regular-ended', subjectId: regular.personId, again: 'ok' }
  },
  takeSeriesBreak: async () => {
    const { id } = await aSeries()
    return { run: (actor) => takeSeriesBreak(actor, id, {}), act: 'series-break-taken', subjectId: id, again: 'ok' }
  },
  resumeSeries: async () => {
    const { id } = await aSeries()
    await db().series.update({ where: { id }, data: { breakSince: new Date() } })
    return { run: (actor) => resumeSeries(actor, id), act: 'series-resumed', subjectId: id, again: 'ok' }
  },
  answerStillMeeting: async () => {
    const { id } = await aSeries()
    await db().series.update({ where: { id }, data: { quietSince: new Date() } })
    return {
      run: (actor) => answerStillMeeting(actor, id, 'carry-on'),
      act: 'series-carried-on',
      subjectId: id,
      again: 'ok',
    }
  },
  deleteSeries: async () => {
    const { id } = await aSeries()
    return { run: (actor) => deleteSeries(actor, id), act: 'series-deleted', subjectId: id, again: 'no-such-series' }
  },
  createSeries: async () => {
    const run = (actor: Actor) => createSeries(actor, seriesInput())
    return { run, act: 'series-created', subjectId: anyId(), again: 'ok, again' }
  },
  editSeries: async () => {
    const { id } = await aSeries()
    const run = (actor: Actor) => editSeries(actor, id, 0, seriesInput())
    return { run, act: 'series-edited', subjectId: id, again: 'edited-meanwhile' }
  },
  editSeriesByRequest: async () => {
    const { id } = await aSeries()
    const run = (actor: Actor) => editSeriesByRequest(actor, id, { revision: 0, inviteDays: 3 })
    return { run, act: 'series-edited', subjectId: id, again: 'edited-meanwhile' }
  },
  publishSeriesDrafts: async () => {
    const { id: seriesId } = await aSeries()
    const { id } = await anEvent({ status: 'draft', seriesId, seriesDate: '2098-01-01' })
    return { run: (actor) => publishSeriesDrafts(actor, seriesId), act: 'event-published', subjectId: id, again: 'ok' }
  },
  skipSeriesDate: async () => {
    const { id } = await aSeries()
    const run = (actor: Actor) => skipSeriesDate(actor, id, '2099-02-12')
    return { run, act: 'series-date-skipped', subjectId: id, again: 'ok' }
  },
  restoreSeriesDate: async () => {
    const { id } = await aSeries()
    await db().series.update({ where: { id }, data: { skipped: ['2099-08-13'] } })
    const run = (actor: Actor) => restoreSeriesDate(actor, id, '2099-08-13')
    return { run, act: 'series-date-restored', subjectId: id, again: 'ok' }
  },
  renumberSeries: async () => {
    const { id: seriesId } = await aSeries()
    const { id, title } = await db().event.findFirstOrThrow({ where: { seriesId }, orderBy: { date: 'desc' } })
    await db().event.update({ where: { id }, data: { title: title.replace('#09', '#08') } })
    return { run: (actor) => renumberSeries(actor, seriesId), act: 'event-edited', subjectId: id, again: 'ok' }
  },
  chooseModerator: async () => {
    const [{ id }, mo] = [await anEvent(), await aMember('Mo')]
    const run = (actor: Actor) => assignModerator(actor, id, mo.email)
    return { run, act: 'moderator-chosen', subjectId: id, again: 'ok' }
  },
  releaseModerator: async () => {
    const [{ id: eventId }, { id: personId }] = [await anEvent(), await aPerson('Mo')]
    await db().eventModerator.create({ data: { eventId, personId } })
    const run = (actor: Actor) => unassignModerator(actor, eventId, personId)
    return { run, act: 'moderator-released', subjectId: eventId, again: 'ok' }
  },
  withdrawModeratorInvitation: async () => {
    const [{ id }, email] = [await anEvent(), 'new@example.org']
    await db().moderatorInvitation.create({ data: { eventId: id, email } })
    const run = (actor: Actor) => withdrawModeratorInvitation(actor, id, email)
    return { run, act: 'moderator-released', subjectId: id, again: 'ok' }
  },
  setRole: async () => {
    const { id } = await aPerson('Mo')
    const run = (actor: Actor) => setRole(actor, { personId: id, role: 'organizer' })
    return { run, act: 'role-changed', subjectId: id, again: 'ok' }
  },
  addOrganizer: async () => {
    const { id, email } = await aMember('Mo')
    return { run: (actor) => addOrganizer(actor, { email }), act: 'role-changed', subjectId: id, again: 'ok' }
  },
  correctPersonName: async () => {
    const { id } = await aPerson('Mo', { hasSignedIn: false })
    const run = (actor: Actor) => correctPersonName(actor, { id, name: 'Moe' })
    return { run, act: 'name-corrected', subjectId: id, again: 'ok' }
  },
  setPersonTags: async () => {
    const { id } = await aPerson('Mo')
    const run = (actor: Actor) => setPersonTags(actor, { personId: id, tags: ['speaker'] })
    return { run, act: 'person-tagged', subjectId: id, again: 'ok' }
  },
  replyToOfferByEmail: async () => {
    const id = await anOffer()
    const run = (actor: Actor) => replyToOfferByEmail(actor, { id, text: 'Gladly.' })
    return { run, act: 'offer-answered', subjectId: id, again: 'ok' }
  },
  setVolunteerOfferState: async () => {
    const id = await anOffer()
    const run = (actor: Actor) => setVolunteerOfferState(actor, { id, state: 'done' })
    return { run, act: 'offer-moved', subjectId: id, again: 'ok' }
  },
  markVolunteerOfferPlanned: async () => {
    const id = await anOffer()
    const { id: eventId } = await anEvent()
    const run = (actor: Actor) => markVolunteerOfferPlanned(actor, { id, eventId })
    return { run, act: 'offer-moved', subjectId: id, again: 'ok' }
  },
  emailTalkMatchToBothSides: async () => {
    const talk = (side: string) => anOffer({ kind: 'speaker', answers: { side, topic: 'Clocks', about: 'Ticking.' } })
    const pair = { learnId: await talk('learn'), explainId: await talk('explain') }
    const run = (actor: Actor) => emailTalkMatchToBothSides(actor, pair)
    return { run, act: 'offer-matched', subjectId: pair.learnId, again: 'ok' }
  },
  publishTalkTopic: async () => {
    const id = await anOffer({ kind: 'speaker', answers: { side: 'learn', topic: 'Clocks' } })
    const run = (actor: Actor) => publishTalkTopic(actor, { id, topic: 'Clocks' })
    return { run, act: 'topic-published', subjectId: id, again: 'ok' }
  },
  addWithRowOfTalk: async () => {
    const id = await anOffer({ kind: 'speaker', answers: { side: 'explain', topic: 'Clocks' } })
    const { id: eventId } = await anEvent()
    valued(await markVolunteerOfferPlanned(await aMember('Omar', 'organizer'), { id, eventId }))
    return { run: (actor) => addWithRowOfTalk(actor, { id }), act: 'event-edited', subjectId: eventId, again: 'ok' }
  },
  addOfferNote: async () => {
    const id = await anOffer()
    const run = (actor: Actor) => addOfferNote(actor, { id, text: 'She has a key.' })
    return { run, act: 'offer-noted', subjectId: id, again: 'ok' }
  },
  deleteOfferNote: async () => {
    const [id, noteId] = [await anOffer(), newId()]
    await db().offerMessage.create({ data: { id: noteId, offerId: id, kind: 'note', text: 'She has a key.' } })
    const run = (actor: Actor) => deleteOfferNote(actor, { id, noteId })
    return { run, act: 'offer-note-deleted', subjectId: id, again: 'ok' }
  },
  setNameHiddenOnAllBoards: async () => {
    const { id } = await aPerson('Mo')
    const run = (actor: Actor) => setNameHiddenOnAllBoards(actor, { personId: id, hidden: true })
    return { run, act: 'name-hidden', subjectId: id, again: 'ok' }
  },
  saveReportNoteAndStatus: async () => {
    const { id, revision } = await db().report.create({ data: { id: newId(), what: 'Somebody shouted.' } })
    const run = (actor: Actor) =>
      saveReportNoteAndStatus(actor, { id, revision, note: 'Spoke with both.', state: 'closed' })
    return { run, act: 'report-saved', subjectId: id, again: 'edited-meanwhile' }
  },
  resendMail: async () => {
    const id = newId()
    const mail = { kind: 'rsvp-request', recipient: 'ana@example.org', payload: { requestId: newId() } }
    await db().outgoingMail.create({ data: { id, ...mail, failedAt: new Date(), lastError: 'Refused.' } })
    return { run: (actor) => resendMail(actor, id), act: 'mail-sent-again', subjectId: id, again: 'ok' }
  },
  resendFailedMails: async () => {
    const mail = { kind: 'rsvp-request', recipient: 'ana@example.org', payload: { requestId: newId() } }
    await db().outgoingMail.create({ data: { id: newId(), ...mail, failedAt: new Date(), lastError: 'Refused.' } })
    return { run: resendFailedMails, act: 'mails-sent-again', subjectId: null, again: 'ok' }
  },
  retryMailsAsOrganizer: async () => {
    await db().$executeRaw`SELECT graphile_worker.add_job('send-mail', run_at := now() + interval '1 hour')`
    await db().$executeRaw`UPDATE graphile_worker._private_jobs SET attempts = 1`
    return { run: retryMailsAsOrganizer, act: 'mails-tried', subjectId: null, again: 'ok' }
  },
  setEmailsPerDay: async () => {
    await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
    return { run: (actor) => setEmailsPerDay(actor, 100), act: 'mail-limit-saved', subjectId: null, again: 'ok' }
  },
  sendTestMail: async () => {
    return { run: sendTestMail, act: 'test-mail-sent', subjectId: anyId(), again: 'ok, again' }
  },
  blockPerson: async () => {
    const { id } = await aPerson('Mo')
    return { run: (actor) => blockPerson(actor, id), act: 'person-removed', subjectId: id, again: 'ok' }
  },
  blockAddress: async () => {
    const run = (actor: Actor) => blockAddress(actor, 'never-seen@example.org')
    return { run, act: 'person-removed', subjectId: anyId(), again: 'ok' }
  },
  unblockPerson: async () => {
    const { id } = await aPerson('Mo', { removedAt: new Date() })
    return { run: (actor) => unblockPerson(actor, id), act: 'person-reinstated', subjectId: id, again: 'ok' }
  },
  unblockByAddress: async () => {
    const { id, email } = await aPerson('Mo', { removedAt: new Date() })
    const run = (actor: Actor) => unblockByAddress(actor, email)
    return { run, act: 'person-reinstated', subjectId: id, again: 'not-blocked' }
  },
  deletePersonAsOrganizer: async () => {
    const { id: personId, email } = await aPerson('Mo')
    const run = (actor: Actor) => deletePersonAsOrganizer(actor, { personId, email, words: false })
    return { run, act: 'person-forgotten', subjectId: personId, again: 'no-such-person' }
  },
  addResource: async () => {
    const run = (actor: Actor) => addResource(actor, aBook)
    return { run, act: 'resource-added', subjectId: anyId(), again: 'ok, again' }
  },
  editResource: async () => {
    const { id } = valued(await addResource(await aMember('Ole', 'organizer'), aBook))
    const run = (actor: Actor) => editResource(actor, id, aBook)
    return { run, act: 'resource-edited', subjectId: id, again: 'ok, again' }
  },
  removeResource: async () => {
    const { id } = valued(await addResource(await aMember('Ole', 'organizer'), aBook))
    return { run: (actor) => removeResource(actor, id), act: 'resource-removed', subjectId: id, again: 'ok' }
  },
  createEntry: async () => {
    const run = (actor: Actor) => createEntry(actor, anEntry, 'save')
    return { run, act: 'entry-created', subjectId: anyId(), again: 'ok, again' }
  },
  saveEntry: async () => {
    const { id } = valued(await createEntry(await aMember('Ole', 'organizer'), anEntry, 'save'))
    const { revision } = await db().entry.findUniqueOrThrow({ where: { id } })
    const run = (actor: Actor) => saveEntry(actor, { id, revision }, anEntry, 'save')
    return { run, act: 'entry-saved', subjectId: id, again: 'edited-meanwhile' }
  },
  saveSiteSettings: async () => {
    const run = (actor: Actor) => saveSiteSettings(actor, settings)
    return { run, act: 'settings-saved', subjectId: null, again: 'edited-meanwhile' }
  },
  changeLeftOverTopic: async () => {
    const { eventId: fromBoardId } = await aClosedMeeting()
    await db().event.update({
      where: { id: fromBoardId },
      data: { startsAt: fromNow(-2 * day), endsAt: fromNow(-day) },
    })
    const topic = await db().topic.findFirstOrThrow({ where: { boardId: fromBoardId, status: 'open' } })
    const { id } = await anEvent({ startsAt: fromNow(day), endsAt: fromNow(2 * day) })
    const run = (actor: Actor) => changeLeftOverTopic(actor, id, { action: 'drop', fromBoardId, fromTopicId: topic.id })
    return { run, act: 'topic-dropped', subjectId: fromBoardId, again: 'ok' }
  },
  closeBoardForNotes: async () => {
    const { id } = await anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })
    await createBoardIfMissing(db(), id, true)
    await db().board.update({ where: { id }, data: { stage: 'running', phase: 'discussing' } })
    return { run: (actor) => closeBoardForNotes(actor, id), act: 'board-closed', subjectId: id, again: 'ok' }
  },
  startNotes: async () => {
    const { id } = await anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })
    return { run: (actor) => startNotes(actor, id), act: 'notes-begun', subjectId: id, again: 'ok' }
  },
  saveNotes: async () => {
    const { id, text } = await pastNotes()
    const run = (actor: Actor) => saveNotes(actor, id, text)
    return { run, act: 'notes-saved', subjectId: id, again: 'edited-meanwhile' }
  },
  saveNotesDraft: async () => {
    const { id, text } = await pastNotes()
    const run = (actor: Actor) => saveNotesDraft(actor, id, text)
    return { run, act: 'notes-saved', subjectId: id, again: 'edited-meanwhile' }
  },
  saveTopic: async () => {
    const { id } = await pastNotes()
    const text = renderMarkdownOrThrow('## Clocks')
    await db().notes.update({ where: { eventId: id }, data: { ...text, tree: asPrismaJson(text.tree) } })
    const edit = {
      topicId: editableTopicsOf(text)[0]?.id ?? '',
      seen: 'draft',
      kind: 'takeaway',
      takeaway: 'Two.',
    } as const
    return { run: (actor) => saveTopic(actor, id, edit), act: 'notes-saved', subjectId: id, again: 'ok' }
  },
  removeUnpublishableFromNotes: async () => {
    const { id } = await pastNotes()
    const joinUrl = 'https://call.example.org/j/8123456789'
    await db().event.update({ where: { id }, data: { joinUrl } })
    await db().notes.update({ where: { eventId: id }, data: { markdown: `We met at ${joinUrl}` } })
    return { run: (actor) => removeUnpublishableFromNotes(actor, id), act: 'notes-saved', subjectId: id, again: 'ok' }
  },
  publishNotes: async () => {
    const { id, text } = await pastNotes()
    const run = (actor: Actor) => publishNotes(actor, id, text)
    return { run, act: 'notes-published', subjectId: id, again: 'edited-meanwhile' }
  },
  runNotesAction: async () => {
    const { id, text } = await pastNotes()
    const run = (actor: Actor) => runNotesAction(actor, id, { action: 'publish', ...text })
    return { run, act: 'notes-published', subjectId: id, again: 'edited-meanwhile' }
  },
  shareNotes: async () => {
    const { id, text } = await pastNotes()
    return {
      run: (actor) => shareNotes(actor, id, text),
      act: 'notes-shared',
      subjectId: id,
      again: 'edited-meanwhile',
    }
  },
  stopSharingNotes: async () => {
    const { id } = await pastNotes()
    await db().notes.updateMany({ data: { fromBoard: false, sharedAt: new Date() } })
    return { run: (actor) => stopSharing(actor, id), act: 'notes-unshared', subjectId: id, again: 'ok' }
  },
  emailNotes: async () => {
    const { id } = await pastNotes('published')
    const consent = { source: 'import', askedAt: new Date(), confirmedAt: new Date() }
    await db().subscription.create({ data: { id: newId(), email: 'una@example.org', ...consent } })
    const run = (actor: Actor) => emailNotes(actor, id, { emailsSubscribers: true })
    return { run, act: 'notes-sent-to-subscribers', subjectId: id, again: 'ok' }
  },
  emailNewLink: async () => {
    const { id } = await pastNotes()
    const [email, sentAt] = ['una@example.org', new Date(Date.now() - 60_000)]
    await db().notes.updateMany({ data: { fromBoard: false, sharedAt: new Date(Date.now() - 1_000) } })
    await db().subscription.create({
      data: { id: newId(), email, source: 'import', askedAt: sentAt, confirmedAt: sentAt },
    })
    await db().notesRequest.create({ data: { id: newId(), eventId: id, email, byOrganizer: true, sentAt } })
    return { run: (actor) => emailNewLink(actor, id), act: 'notes-link-sent', subjectId: id, again: 'ok' }
  },
  sendNotesEmailsNow: async () => {
    const { id } = await pastNotes('published')
    await db().notes.updateMany({ data: { emailsWaitUntil: fromNow(day) } })
    return { run: (actor) => sendNotesEmailsNow(actor, id), act: 'notes-sent-now', subjectId: id, again: 'ok' }
  },
  unpublishNotes: async () => {
    const { id } = await pastNotes('published')
    const run = (actor: Actor) => unpublishNotes(actor, id, null)
    return { run, act: 'notes-withdrawn', subjectId: id, again: 'not-published' }
  },
}
