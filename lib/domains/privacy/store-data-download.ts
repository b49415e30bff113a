import { mailErrorColumns } from '#domains/mail/rules-delivery-failures'
import type { Tx } from '#lib/db/client'

const event = { select: { title: true, date: true, slug: true } } as const

export async function readPerson(tx: Tx, personId: string) {
  return tx.person.findUnique({
    where: { id: personId },
    include: {
      sessions: {
        select: { id: true, userAgent: true, createdAt: true, seenAt: true, expiresAt: true },
        orderBy: { createdAt: 'asc' },
      },
      addressChanges: { omit: { personId: true, sessionId: true }, orderBy: { createdAt: 'asc' } },
      moderates: { select: { named: true, event } },
      eventRoles: {
        select: { role: true, named: true, accepted: true, createdAt: true, event },
        orderBy: { createdAt: 'asc' },
      },
      accessTokens: { select: { name: true, createdAt: true, usedAt: true }, orderBy: { createdAt: 'asc' } },
      textVersions: { select: { markdown: true, savedAt: true }, orderBy: { savedAt: 'asc' } },
      owns: {
        select: { event: { select: { title: true } }, series: { select: { title: true } } },
        orderBy: { id: 'asc' },
      },
      organizerInvites: { select: { title: true, startsAt: true }, orderBy: { startsAt: 'asc' } },
      regularAt: { select: { createdAt: true, series: { select: { title: true } } } },
      suggestions: { omit: { id: true, personId: true }, orderBy: { createdAt: 'asc' } },
      offerMessages: { select: { kind: true, createdAt: true }, orderBy: { createdAt: 'asc' } },
      // Uses `omit` instead of `select`, so that a column added to RSVPs later is in the download too.
      rsvps: {
        omit: { personId: true, eventId: true, participantId: true },
        include: { event },
        orderBy: { createdAt: 'asc' },
      },
    },
  })
}

/** Reads the rows stored under any of a person's email addresses. The subscription is read only for `current`. */
export async function readRowsByEmail(tx: Tx, current: string, addresses: readonly string[]) {
  const email = { in: [...addresses] }
  const byTime = { orderBy: { createdAt: 'asc' } } as const
  const requests = await tx.rsvpRequest.findMany({
    where: { email },
    // Anyone can type an address, so the guest and the browser may be someone else's.
    omit: { id: true, eventId: true, guestId: true, browser: true, wrongCodes: true },
    include: { event },
    ...byTime,
  })
  const signIns = await tx.signInRequest.findMany({
    where: { email },
    select: { createdAt: true, endedAt: true, returnTo: true },
    ...byTime,
  })
  const invitations = await tx.moderatorInvitation.findMany({
    where: { email },
    select: { createdAt: true, event },
    ...byTime,
  })
  const mails = await tx.outgoingMail.findMany({
    where: { recipient: email },
    select: {
      kind: true,
      recipient: true,
      payload: true,
      droppedAt: true,
      createdAt: true,
      sentAt: true,
      failedAt: true,
      lastError: true,
      ...mailErrorColumns,
    },
    ...byTime,
  })
  const reports = await tx.report.findMany({
    where: { contact: email },
    select: { what: true, place: true, contact: true, note: true, createdAt: true, closedAt: true },
    ...byTime,
  })
  const offers = await tx.offer.findMany({
    where: { email },
    select: {
      kind: true,
      name: true,
      answers: true,
      state: true,
      planned: true,
      declined: true,
      publicTopic: true,
      createdAt: true,
      confirmedAt: true,
      answer: true,
      event,
      explainers: { select: { createdAt: true } },
      learners: { select: { createdAt: true } },
      messages: { select: { kind: true, text: true, createdAt: true }, ...byTime },
    },
    ...byTime,
  })
  const subscriptionRequests = await tx.subscriptionRequest.findMany({
    where: { email },
    select: { source: true, importedFrom: true, name: true, createdAt: true },
    ...byTime,
  })
  const undeliverable = await tx.suppressedAddress.findMany({ where: { email } })
  const subscription = await tx.subscription.findUnique({
    where: { email: current },
    omit: { id: true, formerIds: true },
  })
  return { requests, signIns, invitations, mails, reports, offers, subscriptionRequests, subscription, undeliverable }
}

export async function readEventInvitations(tx: Tx, email: string) {
  return tx.invitation.findMany({ where: { email }, include: { event }, orderBy: { event: { startsAt: 'asc' } } })
}

export async function readStoppedSeries(tx: Tx, email: string) {
  return tx.stoppedSeries.findMany({
    where: { email },
    select: { series: { select: { title: true } }, wasRegular: true, createdAt: true },
    orderBy: { createdAt: 'asc' },
  })
}

export async function readNotesRequests(tx: Tx, addresses: readonly string[]) {
  return tx.notesRequest.findMany({
    where: { email: { in: [...addresses] } },
    omit: { id: true, eventId: true },
    include: { event },
    orderBy: { createdAt: 'asc' },
  })
}

export async function readBoardParticipations(tx: Tx, personId: string) {
  const author = { select: { personId: true } } as const
  const board = { select: { stage: true, topicsHidden: true } } as const
  const topic = {
    select: { title: true, status: true, hidden: true, takenBack: true, carriedTopicId: true, author, board },
  } as const
  return tx.participant.findMany({
    where: { personId },
    select: {
      boardId: true,
      name: true,
      hidden: true,
      joinedAt: true,
      removedAt: true,
      seenAt: true,
      listed: true,
      attended: true,
      attendedEarly: true,
      letIn: true,
      turnedDown: true,
      belonged: true,
      hadCanceled: true,
      moderates: true,
      done: true,
      handAt: true,
      spoke: true,
      rating: true,
      table: true,
      board: { select: { event } },
      topics: {
        select: { title: true, details: true, status: true, proposedAt: true, dropped: true, carriedBoardId: true },
        orderBy: { position: 'asc' },
      },
      lines: { select: { kind: true, text: true, topic }, orderBy: { position: 'asc' } },
      votes: { select: { topic } },
      thumbs: { select: { value: true, round: { select: { openedAt: true, topic } } } },
    },
    orderBy: { joinedAt: 'asc' },
  })
}

/** Reads the events with these ids. Board ids work too, because a board has the same id as its event. */
export async function readEventsById(tx: Tx, ids: readonly string[]) {
  const rows = await tx.event.findMany({ where: { id: { in: [...ids] } }, select: { id: true, ...event.select } })
  return new Map(rows.map(({ id, ...meeting }) => [id, meeting]))
}

export async function readAuditEntriesBy(tx: Tx, personId: string) {
  return tx.auditEntry.findMany({
    where: { actorId: personId },
    select: { at: true, act: true, subject: true, subjectId: true, detail: true },
    orderBy: { at: 'asc' },
  })
}

/** The audit entries that concern a person, without the names of the organizers who acted. */
export async function readAuditEntriesAbout(tx: Tx, personId: string) {
  return tx.auditEntry.findMany({
    where: {
      OR: [{ subject: 'person', subjectId: personId }, { detail: { path: ['personId'], equals: personId } }],
    },
    select: { at: true, act: true, subject: true, subjectId: true, detail: true },
    orderBy: { at: 'asc' },
  })
}

/** The webhook messages about a person's RSVPs, without the webhooks' URLs, which are secret. */
export async function readWebhookMessages(tx: Tx, personId: string) {
  const rows = await tx.webhookDelivery.findMany({
    where: { body: { contains: personId } },
    select: { kind: true, body: true, createdAt: true, sentAt: true },
    orderBy: { createdAt: 'asc' },
  })
  return rows.map((row) => ({ ...row, body: JSON.parse(row.body) as unknown }))
}

/** A person's history on one board: their commands, their acts as a moderator, and the action items that they own. */
export type BoardRecord = {
  whatYouDid: { at: Date; what: string }[]
  whatYouDidAsModerator: { at: Date; what: string; undone: boolean }[]
  actionsYouTookOn: { text: string; due: Date | null }[]
  votesForMergedTopics: { moved: number; released: number }[]
}

/** A Prisma filter for the topics that this person may read. It mirrors `isSecret` (board/model/state.ts). */
const topicsReadableBy = (personId: string) => ({
  OR: [
    { carriedTopicId: { not: null } },
    { author: { personId } },
    { board: { NOT: { topicsHidden: true, stage: 'before' as const } } },
  ],
})

/**
 * What a person did on each board, by board id. Hidden and removed action items are left out.
 * @param readableIds - the boards whose notes they may read; on others, they get only the action items that they wrote
 */
export async function readPersonBoardContributions(
  tx: Tx,
  personId: string,
  readableIds: readonly string[],
): Promise<ReadonlyMap<string, BoardRecord>> {
  const mine = await tx.participant.findMany({ where: { personId }, select: { boardId: true, id: true } })
  const commands = await tx.boardCommand.findMany({
    where: { OR: mine.map(({ boardId, id }) => ({ boardId, participantId: id })) },
    select: { boardId: true, at: true, type: true },
    orderBy: [{ boardId: 'asc' }, { version: 'asc' }],
  })
  const acts = await tx.boardAct.findMany({
    where: { OR: mine.map(({ boardId, id }) => ({ boardId, by: id })) },
    select: { boardId: true, at: true, kind: true, undone: true },
    orderBy: [{ boardId: 'asc' }, { position: 'asc' }],
  })
  const lines = await tx.line.findMany({
    where: {
      hidden: false,
      removed: false,
      topic: topicsReadableBy(personId),
      OR: mine.map(({ boardId, id }) => ({
        boardId,
        ownerId: id,
        ...(!readableIds.includes(boardId) && { authorId: id }),
      })),
    },
    select: { boardId: true, text: true, due: true },
    orderBy: [{ boardId: 'asc' }, { position: 'asc' }],
  })
  const merged = await tx.mergedVote.findMany({
    where: { OR: mine.map(({ boardId, id }) => ({ boardId, participantId: id })) },
  })
  const of = <T extends { boardId: string }>(rows: readonly T[], boardId: string) =>
    rows.filter((row) => row.boardId === boardId)
  return new Map(
    mine.map(({ boardId }) => [
      boardId,
      {
        whatYouDid: of(commands, boardId).map(({ at, type }) => ({ at, what: type })),
        whatYouDidAsModerator: of(acts, boardId).map(({ at, kind, undone }) => ({ at, what: kind, undone })),
        actionsYouTookOn: of(lines, boardId).map(({ text, due }) => ({ text, due })),
        votesForMergedTopics: of(merged, boardId).map(({ moved, released }) => ({ moved, released })),
      },
    ]),
  )
}
