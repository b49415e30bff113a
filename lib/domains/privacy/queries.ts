import { closingRoundTitle } from '#domains/board/model/state'
import { mayReadBoardNotes } from '#domains/board/queries-readers'
import { guestState } from '#domains/events/rules-guest-state'
import { translateMailError, withTranslatedError } from '#domains/mail/stored-errors'
import { findUnsubscribedAt } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { db, readDatabaseTime, transaction } from '#lib/db/client'
import { ok, type Result, signInFirst } from '#lib/result'
import { t } from '#lib/translation/t'
import { isRecentSignIn, visibleTopicTitleFor } from './rules.ts'
import * as store from './store-data-download.ts'
import { listEmailAddressesOfPerson, readSessionStart } from './store-delete-person.ts'

/** All stored data about a person, with readable names; dates in ISO 8601. */
export type OwnData = Record<string, unknown> & { about: string; profile: object }

type Payload = { reason?: string; note?: string; message?: string; source?: string; parts?: { payload: Payload }[] }

/**
 * Extracts what organizers wrote from an email's payload. An email about a series repeats its note for each date, so
 * only the first note is used.
 */
function organizerNotesInMailPayload({ reason, note, message, source, parts = [] }: Payload) {
  return { reason, message, source, note: note ?? parts.find(({ payload }) => payload.note)?.payload.note }
}

/** All stored data about the signed-in person, including their topic votes and thumb votes, which only they may see. */
export async function getOwnData(actor: Actor): Promise<Result<OwnData>> {
  if (actor.kind !== 'member') return signInFirst()
  const { name: community } = await getSite()
  return transaction(async (tx) => {
    const person = await store.readPerson(tx, actor.id)
    if (!person) return signInFirst()
    const {
      sessions,
      addressChanges,
      moderates,
      eventRoles,
      regularAt,
      owns,
      organizerInvites,
      accessTokens,
      textVersions,
      rsvps,
      offerMessages,
      suggestions,
      ...profile
    } = person
    const addresses = await listEmailAddressesOfPerson(tx, actor.id, person.email)
    const byAddress = await store.readRowsByEmail(tx, person.email, addresses)
    const {
      requests,
      signIns,
      invitations,
      mails,
      reports,
      offers,
      subscriptionRequests,
      subscription,
      undeliverable,
    } = byAddress
    const eventInvitations = await store.readEventInvitations(tx, person.email)
    const invitedTo = eventInvitations.filter(({ announced }) => announced).map(({ eventId }) => eventId)
    const boards = await store.readBoardParticipations(tx, actor.id)
    const readableIds: string[] = []
    for (const { boardId } of boards) if (await mayReadBoardNotes(tx, boardId, actor.id)) readableIds.push(boardId)
    const records = await store.readPersonBoardContributions(tx, actor.id, readableIds)
    const titleOf = visibleTopicTitleFor(actor.id)
    const carried = boards.flatMap(({ topics }) => topics.flatMap(({ carriedBoardId }) => carriedBoardId ?? []))
    const meetings = await store.readEventsById(tx, carried)
    const at = (await readDatabaseTime(tx)).toISOString()
    return ok({
      about: t('Everything {community} keeps about you, as of {time}.', { community, time: at }),
      profile,
      sessions,
      addressChanges,
      eventsYouAnswered: rsvps.map((rsvp) => ({ ...rsvp, state: guestState(rsvp, person) })),
      eventsYouModerate: moderates.map(({ event, named }) => ({ ...event, named })),
      yourRolesAtEvents: eventRoles,
      seriesYouAreCountedInFor: regularAt.map(({ createdAt, series }) => ({ ...series, createdAt })),
      seriesYouStopped: await store.readStoppedSeries(tx, person.email),
      eventsAndSeriesYouOrganize: owns.map(({ event, series }) => event ?? series),
      calendarInvitesAsOrganizer: organizerInvites,
      accessTokensYouCreated: accessTokens,
      suggestionsForTheLibrary: suggestions,
      notesAndPagesYouWrote: textVersions,
      invitationsToEvents: eventInvitations,
      invitationsToModerate: invitations,
      formsSentUnderYourAddress: requests,
      signInMailsAskedFor: signIns,
      mailsToYou: mails.map(({ payload, ...mail }) => ({
        ...withTranslatedError(mail),
        ...organizerNotesInMailPayload(payload as Payload),
      })),
      messagesToConnectedPrograms: await store.readWebhookMessages(tx, actor.id),
      addressesThatDidNotWork: undeliverable.map((row) => ({ ...row, reason: translateMailError(row.reason) })),
      boards: boards.map(({ boardId, board, votes, thumbs, lines, topics, hidden, ...mine }) => ({
        event: board.event,
        ...mine,
        nameHidden: hidden,
        ...records.get(boardId),
        topics: topics.map(({ carriedBoardId, ...topic }) => {
          const from = meetings.get(carriedBoardId ?? '')
          return { ...topic, ...(from && { carriedOverFrom: from }) }
        }),
        lines: lines.map(({ topic, ...line }) => ({ ...line, topic: topic ? titleOf(topic) : closingRoundTitle() })),
        votesForTopics: votes.map(({ topic }) => titleOf(topic)),
        thumbs: thumbs.map(({ value, round }) => ({ value, topic: titleOf(round.topic), at: round.openedAt })),
      })),
      offersUnderYourAddress: offers,
      requestsForNotes: await store.readNotesRequests(tx, addresses),
      emailsAboutFutureEvents: {
        requests: subscriptionRequests,
        subscription: subscription && { ...subscription, invitedTo },
        unsubscribedAt: await findUnsubscribedAt(tx, person.email),
      },
      whatYouWroteAboutOffers: offerMessages,
      reportsUnderYourAddress: reports,
      whatYouDidAtTheDesk: await store.readAuditEntriesBy(tx, actor.id),
      whatWasDoneAboutYouAtTheDesk: await store.readAuditEntriesAbout(tx, actor.id),
    })
  })
}

/**
 * What the "delete account" page needs to know: whether the actor signed in recently, and whether they are the site's
 * contact. The deletion itself checks the sign-in again.
 */
export async function getAccountDeletionEligibility(actor: Actor): Promise<{ recent: boolean; isContact: boolean }> {
  if (actor.kind !== 'member') return { recent: false, isContact: false }
  const began = await readSessionStart(db(), actor.sessionId)
  const isContact = (await getSite()).contactEmail === actor.email
  return { recent: began !== null && isRecentSignIn(began, new Date()), isContact }
}
