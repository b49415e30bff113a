import { type Claim, newSeatBrowser, senderKeyOf } from '#domains/board/context/guest-cookie'
import { clearEarlyAttendance, markAttended } from '#domains/board/decide/attendance'
import { applyEvents, type BoardActor, decide } from '#domains/board/decide/decide'
import type { TakenLineIds } from '#domains/board/decide/edits'
import { hideEarlyVoteCounts } from '#domains/board/decide/hidden-votes'
import { type Arrival, recordArrival } from '#domains/board/decide/let-in'
import { findGuestToMerge, markBoardOpened, type SystemCommand } from '#domains/board/decide/people'
import { withoutNamesAndTexts } from '#domains/board/model/board-events'
import { refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import {
  type Board,
  findParticipantByPersonId,
  type Id,
  type Instant,
  isRemovedByModerator,
  meetingHasEnded,
  type Participant,
} from '#domains/board/model/state'
import { accessTo } from '#domains/board/rules/access'
import type { Sources } from '#domains/board/rules/carry-over'
import { type MeetingTimes, meetingHasOpened, type Occasion, occasionOf } from '#domains/board/rules/meeting-time'
import { areNotesWithheld, opensNotesToOnlooker } from '#domains/board/rules/onlookers'
import { isOfTheRoom, isPrivate, moderatesThisBoard, tookPart } from '#domains/board/rules/policy'
import { isResting } from '#domains/board/rules/resting'
import type { Identity } from '#domains/board/store/identities'
import type { AcceptedCommand, Answer, StoredBoard } from '#domains/board/store/read'
import type { CommandLogEntry } from '#domains/board/store/write'
import { type EventStatus, isPublicEvent } from '#domains/events/rules-status'
import { newId } from '#lib/ids'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { refuseIfCanceledOrDraft, refuseNotJoined, refuseSignedOut } from './access-refusals.ts'
import { isAdmissionCode } from './admission-code.ts'
import {
  addsAnonymousTopic,
  type BoardRequest,
  type ContentModeration,
  commandHashOf,
  type DueCommand,
  hiddenNameField,
  joinCommandOf,
  moderationAuditEntryOf,
  withCountedIds,
} from './board-change-request.ts'
import { admittedIdentityOf, attendeeOf, seatBrowserOf } from './identity-of-claim.ts'

/**
 * Facts that only some commands need. `awayMs`: how long no moderator has been connected (null before the meeting).
 * `office`: the organizers and the event's moderators. `room`: the participants who count for a quorum.
 */
type ExtraFacts = {
  awayMs?: number | null
  office?: ReadonlySet<Id>
  room?: readonly Id[]
  takenLineIds?: TakenLineIds
}

type JoinRequest = Extract<BoardRequest, { type: 'join' }>
type SeatIdentity = Identity & Required<Pick<Identity, 'seat'>>

/** `attends`: during the meeting, the command counts as taking part. `arrival`: what the sender comes with. */
type SenderFacts = { attends?: boolean; arrival?: Arrival | null }

/** A board as it was read while its row was locked. */
export type LockedBoard = Pick<StoredBoard, 'board' | 'status' | 'now'> & { meeting: MeetingTimes }

/** Decides a batch of commands in memory, one after the other, on a locked board. store/write.ts saves the result. */
export class CommandBatch {
  readonly before: Board
  readonly entries: CommandLogEntry[] = []
  readonly auditEntries: ContentModeration[] = []
  readonly #boardId: Id
  readonly #extraFacts: ExtraFacts
  readonly #status: EventStatus
  readonly #now: Instant
  readonly #meeting: MeetingTimes
  /** Join has opened. `#started` follows at the event's start time. */
  readonly #opened: boolean
  readonly #started: boolean
  readonly #over: boolean
  readonly #known: Map<Id, AcceptedCommand>
  #board: Board
  #sources: Sources = new Map()

  /** `known` has the commands that earlier batches accepted. `extraFacts` has only what this batch's commands need. */
  constructor(
    boardId: Id,
    { board, status, now, meeting }: LockedBoard,
    known: ReadonlyMap<Id, AcceptedCommand>,
    extraFacts: ExtraFacts = {},
  ) {
    this.#extraFacts = extraFacts
    this.#boardId = boardId
    this.before = board
    this.#board = board
    this.#status = status
    this.#now = now
    this.#meeting = meeting
    this.#opened = meetingHasOpened(meeting, now)
    this.#started = Date.parse(meeting.startsAt) <= now
    this.#over = meetingHasEnded(meeting, now)
    this.#known = new Map(known)
  }

  /** The board after all commands so far. */
  get board(): Board {
    return this.#board
  }

  /** Sets the topics of earlier boards that commands may carry over. The caller has locked them until commit. */
  setSources(sources: Sources): void {
    this.#sources = sources
  }

  /** Decides one request. `who` is the person whom its session or seat names, if any. */
  decideRequest(request: BoardRequest, who: Identity | null): Result<Answer> {
    switch (request.type) {
      case 'command':
        return this.command(request.command, admittedIdentityOf(request.claim, who), request.claim)
      case 'join':
        return this.#decideJoin(request, who)
      case 'claim':
        if (who && !who.seat) this.#claimGuest(who, request.claim)
        return ok(this.#answer(who && (this.#participant(who)?.id ?? null)))
      case 'due':
        return this.#decideDueCommand(request.command)
    }
  }

  /**
   * Decides a participant's command. A member's first command also adds them to the board. If the sender joined as a
   * guest and has since signed in, the guest is first merged with the member.
   */
  command(command: BoardCommand, who: Identity | null, claim: Claim): Result<Answer> {
    const seatBrowser = seatBrowserOf(claim, who)
    // With a seat, only the same browser can repeat a command. Otherwise a repeat would confirm an anonymous author.
    const hash = commandHashOf(seatBrowser ? { ...command, seatBrowser } : command)
    const earlierAnswer = this.#earlierAnswer(command.id, hash, this.#senderIdsOf(who, claim))
    if (earlierAnswer) return earlierAnswer

    const access = accessTo(command.type)
    const bypassesChecks = access.anytime && who?.moderator === true
    const closed = this.#refuseForEventStatus(command, who)
    if (closed) return closed

    const isMember = who !== null && !who.seat
    if (isMember && !bypassesChecks) this.#claimGuest(who, claim)
    const me = who ? this.#participant(who) : this.#guest(claim.guest)
    if (!isMember && !me) return refuseNotJoined(claim)

    const rests = this.#restsFor(who)
    if (rests && !access.resting) return refuse('event-over')

    const before = this.#board
    const moderator = who?.moderator === true || (!rests && moderatesThisBoard(this.#board, me, seatBrowser))

    const refused = moderator ? null : this.#refuseIfUnapprovedOrAbsent(command, who, me)
    if (refused) return refused

    const standIn = { going: who?.going === true, awayMs: this.#extraFacts.awayMs ?? null }
    const roles = { moderator, appointed: who?.moderator === true, office: this.#extraFacts.office ?? new Set<Id>() }
    const link = { seatBrowser, byRsvpLink: who?.byRsvpLink === true }
    const actorFacts = {
      ...roles,
      ...link,
      standIn,
      started: this.#started,
      meeting: this.#meeting,
      sources: this.#sources,
      takenLineIds: this.#extraFacts.takenLineIds,
    }

    const isAnonymous = addsAnonymousTopic(command, who, this.#sources)
    // A topic submitted with an RSVP has no cookie, and doesn't count as attending the meeting.
    const attends = !access.noAttendance && senderKeyOf(claim) !== null
    // Only the first command brings it. A later change to the list of those who wait could reveal an anonymous author.
    const arrival = attends && !me?.attended ? this.#arrivalOf(who) : null
    const sender = { ...attendeeOf(who, me), moderator }
    const notesWithheld = areNotesWithheld(this.#board, sender, attends && this.#occasion() !== null)
    const by = (id: Id | null) =>
      isAnonymous && !this.before.participants.has(id ?? '')
        ? refuse('join-first')
        : this.#decide(command, { ...actorFacts, notesWithheld, id: id ?? '' }, hash, id, { attends, arrival })

    // Moderators can hide and remove texts without joining the board.
    const done = me || bypassesChecks ? by(me?.id ?? null) : this.#withAutoJoin(who as Identity, by)

    const moderation = done.ok && isMember && moderator ? moderationAuditEntryOf(command, before, me?.id ?? null) : null
    if (moderation && who) this.auditEntries.push({ personId: who.personId, ...moderation })
    return done
  }

  /** Moderators can still hide texts and the like on the board of a canceled event, but not delete its notes. */
  #refuseForEventStatus({ type }: BoardCommand, who: Identity | null): Result<never> | null {
    const isExempt = who?.moderator && accessTo(type).canceled
    return isExempt && isPublicEvent({ status: this.#status }) ? null : refuseIfCanceledOrDraft(this.#status, who)
  }

  #refuseIfUnapprovedOrAbsent(command: BoardCommand, who: Identity | null, me?: Participant): Result<never> | null {
    const addsTopic = command.type === 'propose' || command.type === 'carry-in'
    if (addsTopic && who?.unapproved) return refuse('not-approved')

    const attendee = attendeeOf(who, me)
    if (this.#requiresAttendance(command) && !tookPart(attendee)) return refuse('did-not-take-part')
    return opensNotesToOnlooker(this.#board, command, attendee) ? refuse('onlooker') : null
  }

  /** Someone who was made a moderator of this board counts as appointed. An acting moderator doesn't. */
  #restsFor(who: Identity | null): boolean {
    if (!isResting(this.#board, this.#meeting, this.#now)) return false
    if (!who || who.seat) return true

    return !who.moderator && !this.#participant(who)?.moderates
  }

  /**
   * Whether only people who took part in the meeting may send this command. `take-over` after a private meeting is one:
   * it makes the sender acting moderator, which would let an outsider read the notes if the board is still open.
   */
  #requiresAttendance({ type }: BoardCommand): boolean {
    const { stage, settings } = this.#board
    if (type === 'take-over') return this.#over && isPrivate(settings)

    const addsLine = type === 'set-takeaway' || type === 'add-topic-takeaway' || type === 'add-line'
    return addsLine && stage === 'closed' && settings.notesHidden
  }

  /** Decides a command that the site sends itself, such as a timer's, rather than a participant. */
  system(command: SystemCommand, hash: string, participantId: Id | null): Result<Answer> {
    return this.#decide(command, { system: true }, hash, participantId)
  }

  #decideJoin(request: JoinRequest, who: Identity | null): Result<Answer> {
    const joined = who?.seat ? this.#joinWithSeat(request, { ...who, seat: who.seat }) : this.#join(request, who)

    const isWrongCode = request.code !== undefined && !this.#isRightCode(request.code)
    return joined.ok && isWrongCode ? ok({ ...joined.value, wrongCode: true }) : joined
  }

  #isRightCode(code: string | undefined): boolean {
    return code !== undefined && isAdmissionCode(this.#boardId, this.#board.codeNumber, code)
  }

  /** A site for members only lets people in for good, so that its meetings keep their readers if it becomes public. */
  #arrivalOf(who: Identity | null, code?: string): Arrival {
    const belongs = who?.moderator === true || isOfTheRoom(attendeeOf(who, undefined))
    return { belongs, letIn: who?.membersOnly === true || this.#isRightCode(code) }
  }

  #join(request: JoinRequest, who: Identity | null): Result<Answer> {
    const { claim, id, browser } = request
    const hash = commandHashOf(who ? { id } : { id, name: request.name, browser })
    const earlierAnswer = this.#earlierAnswer(id, hash, this.#senderIdsOf(who, claim))
    if (earlierAnswer?.ok) return earlierAnswer

    const known = this.#known.get(id)
    // A guest who never got the response to their join retries without a cookie for this board. The retry is recognized
    // by its hash, which includes a cookie that identifies the browser. The participant id alone would prove nothing,
    // since everyone on the board sees it.
    const lost = !who && browser !== null && known?.bodyHash === hash
    if (lost && this.#guest(id)) return ok(known.answer)
    if (earlierAnswer) return earlierAnswer

    const closed = refuseIfCanceledOrDraft(this.#status, who)
    if (closed) return closed
    if (request.member && !who) return refuseSignedOut()

    if (who) this.#claimGuest(who, claim, request.merge)
    const here = who ? this.#participant(who) : this.#guest(claim.guest)
    if (here) return this.#joinAgain(here, request, who)
    if (request.again) return refuseNotJoined(claim)
    if (this.#restsFor(who)) return refuse('event-over')

    const { name, code, watching } = request
    const listed = this.#isListedBy(request, who)
    const command = joinCommandOf(this.#boardId, this.#board, who, { id, participantId: id, name, code, listed })
    const sender = { attends: !watching, arrival: this.#arrivalOf(who, code) }
    const joined = this.#decide(command, { system: true }, hash, id, sender)
    return joined.ok ? ok({ ...joined.value, joined: true }) : joined
  }

  /** Joins as the participant of a seat. A browser that has a guest stays that guest, unless it asks for a merge. */
  #joinWithSeat(request: JoinRequest, who: SeatIdentity): Result<Answer> {
    const { claim } = request
    const guest = this.#guest(claim.guest)
    const isGuestHere = guest?.removedAt === null
    // A guest whom a moderator removed can't come back with a seat.
    const wasRemoved = guest !== undefined && isRemovedByModerator(guest)
    const staysGuest = wasRemoved || (isGuestHere && !request.merge)
    if (staysGuest || request.member) return this.#join(request, null)

    const closed = refuseIfCanceledOrDraft(this.#status, who)
    if (closed) return closed

    const admitted = seatBrowserOf(claim, who)
    const seatBrowser = admitted ?? newSeatBrowser(this.#boardId, request.browser)
    const here = this.#participant(who)
    const joined =
      admitted && here
        ? this.#joinAgain(here, request, who)
        : this.#admitSeat(request, who, seatBrowser, isGuestHere ? guest.id : null)
    return joined.ok ? ok({ ...joined.value, guest: true, seatBrowser }) : joined
  }

  /** Admits a new browser with a seat, and merges its guest, if it has one. */
  #admitSeat(request: JoinRequest, who: SeatIdentity, browser: string, guestId: Id | null): Result<Answer> {
    const { claim, id, code, watching } = request
    if (request.again) return refuseNotJoined(claim)

    const name = request.keepName ? who.name : request.name
    const hash = commandHashOf({ id, browser })
    const earlierAnswer = this.#earlierAnswer(id, hash, this.#senderIdsOf(who, claim))
    if (earlierAnswer) return earlierAnswer

    // Under the Chatham House Rule, the id must not tell whether a topic had put the person on the board already.
    const participantId = this.#participant(who)?.id ?? (this.#board.settings.chathamHouse ? newId() : id)
    const listed = this.#isListedBy(request, who)
    const join = joinCommandOf(this.#boardId, this.#board, who, { id, participantId, name, code, listed })
    const { personId, seat } = who
    const command: SystemCommand = { ...join, type: 'admit-seat', personId, seat, typedName: name, browser, guestId }
    const sender = { attends: !watching, arrival: this.#arrivalOf(who, code) }
    const admitted = this.#decide(command, { system: true }, hash, participantId, sender)
    if (!admitted.ok) return admitted

    if (guestId) this.#claimGuest(who, claim, true)
    return ok({ ...this.#answer(participantId), joined: true })
  }

  /** Whether a join puts its sender on the list of people. */
  #isListedBy({ watching }: JoinRequest, who: Identity | null): boolean {
    // `watching` means that the page joined automatically. Before the meeting it does so only when someone starts to
    // write a topic, so showing them in the list of people would reveal them as an author.
    return !watching || this.#occasion() !== null || who?.moderator === true
  }

  /** Handles a join by an existing participant. Joining during the meeting marks them as taking part. */
  #joinAgain(here: Participant, request: JoinRequest, who: Identity | null): Result<Answer> {
    if (here.removedAt !== null) return refuse('removed-from-board')

    const mark = (command: SystemCommand) => this.system(command, commandHashOf(command), here.id)
    if (this.#isListedBy(request, who) && !here.listed) mark({ type: 'list', id: newId(), participantId: here.id })

    const occasion = request.watching ? null : this.#occasion()
    if (occasion && markAttended(this.#board, here.id, occasion, this.#now).length > 0)
      mark({ type: 'attend', id: newId(), participantId: here.id, occasion })

    const arrival = this.#arrivalOf(who, request.code)
    if (recordArrival(this.#board, here.id, arrival, this.#now).length > 0)
      mark({ type: 'arrive', id: newId(), participantId: here.id, arrival })

    return ok(this.#answer(here.id))
  }

  #occasion(): Occasion | null {
    return occasionOf(this.#board, this.#meeting, this.#now)
  }

  #decideDueCommand(command: DueCommand): Result<Answer> {
    const hash = commandHashOf(command)
    const earlierAnswer = this.#earlierAnswer(command.id, hash, [null])
    if (earlierAnswer) return earlierAnswer

    const counted = withCountedIds(command, this.#board, this.#extraFacts.room ?? [])
    return refuseIfCanceledOrDraft(this.#status, null) ?? this.system(counted, hash, null)
  }

  /** Adds the member to the board, then runs `work`. If its command is refused, the join is rolled back. */
  #withAutoJoin(who: Identity, work: (participantId: Id) => Result<Answer>): Result<Answer> {
    const board = this.#board
    const length = this.entries.length

    const participantId = newId()
    const command = joinCommandOf(this.#boardId, board, who, {
      id: newId(),
      participantId,
      name: who.name,
      listed: who.moderator,
    })
    const joined = this.system(command, commandHashOf({ type: 'join', participantId }), participantId)
    const done = joined.ok ? work(participantId) : joined
    if (done.ok) return done

    this.#board = board
    this.#known.delete(command.id)
    this.entries.length = length
    return done
  }

  /** After a meeting, merges only if `isConfirmed`: whoever signs in then may be the next user of the browser. */
  #claimGuest(who: Identity, claim: Claim, isConfirmed = false): void {
    if ((this.#board.stage === 'closed' || this.#over) && !isConfirmed) return

    const guest = findGuestToMerge(this.#board, claim.guest, who.personId)
    if (!guest) return

    const member = this.#participant(who)
    const command: SystemCommand = {
      type: 'claim-guest',
      id: newId(),
      guestId: guest.id,
      personId: who.personId,
      name: who.name,
      ...hiddenNameField(who),
    }
    const hash = commandHashOf({ ...command, name: '', hidden: false })
    this.#decide(command, { system: true }, hash, member?.id ?? guest.id, { arrival: this.#arrivalOf(who) })
  }

  #participant(who: Identity): Participant | undefined {
    return findParticipantByPersonId(this.#board, who.personId)
  }

  /** The guest with this id, or undefined if they have since signed in and are identified by their session. */
  #guest(guestId: Id | null): Participant | undefined {
    const guest = guestId === null ? undefined : this.#board.participants.get(guestId)
    return guest?.personId === null ? guest : undefined
  }

  #senderIdsOf(who: Identity | null, claim: Claim): (Id | null)[] {
    const member = who ? this.#participant(who) : undefined
    const mine = [claim.guest, member?.id ?? null].filter((id) => id !== null)
    // Moderators who have not joined send commands without a participant's id.
    return who?.moderator && !member ? [...mine, null] : mine
  }

  /** The original answer for a retry, a refusal if another command had this id, or null if the id is new. */
  #earlierAnswer(id: Id, hash: string, mine: readonly (Id | null)[]): Result<Answer> | null {
    const known = this.#known.get(id)
    if (!known) return null
    if (known.bodyHash === hash && mine.includes(known.participantId)) return ok(known.answer)
    return fail('conflict', 'id-reused', t('This id already stands for something else. Reload the page and try again.'))
  }

  /** Decides one command, applies its events and logs it. */
  #decide(
    command: BoardCommand | SystemCommand,
    by: BoardActor,
    bodyHash: string,
    participantId: Id | null,
    { attends = false, arrival = null }: SenderFacts = {},
  ): Result<Answer> {
    const decided = decide(this.#board, command, by, this.#timestampFor(command))
    if (!decided.ok) return decided

    const at = decided.value[0]?.at ?? Math.max(this.#now, this.#board.lastAt)
    const next = applyEvents(this.#board, decided.value, at)

    // Counts can be public before the meeting. The first command after the start time also hides them, so that no vote
    // cast during the meeting is ever visible.
    const seal = this.#started && !('system' in by) ? hideEarlyVoteCounts(next, at) : []
    const occasion = this.#occasion()
    const cleared = this.#opened ? clearEarlyAttendance(this.#board, next, at) : []
    const attended = attends && participantId ? markAttended(next, participantId, occasion, at) : []
    const arrived = arrival && participantId ? recordArrival(next, participantId, arrival, at) : []

    // Voting during the meeting shows the voter in the list of people. That reveals only presence, not authorship.
    // While early counts are still public, it would also reveal their vote.
    const showsVoter = command.type === 'vote' && occasion !== null && (this.#started || next.stage === 'running')
    const listed = showsVoter && participantId ? markBoardOpened(next, participantId, at) : []

    const events = [...decided.value, ...seal, ...cleared, ...attended, ...arrived, ...listed]
    this.#board = events.length > decided.value.length ? applyEvents(this.#board, events, at) : next

    const { version } = this.#board
    const isSeat = !('system' in by) && by.seatBrowser
    const answer = { ...this.#answer(participantId), ...(isSeat && { guest: true }) }

    const { id: commandId, type } = command
    this.entries.push({
      version,
      commandId,
      participantId,
      type,
      bodyHash,
      answer,
      events: events.map(withoutNamesAndTexts),
      at,
    })
    this.#known.set(commandId, { participantId, bodyHash, answer, at })

    return ok(answer)
  }

  #answer(participantId: Id | null): Answer {
    const participant = participantId === null ? undefined : this.#board.participants.get(participantId)
    return { version: this.#board.version, participantId, guest: participant?.personId === null }
  }

  /** Each join gets a distinct timestamp, so that sorting by `joinedAt` gives the order of joining. */
  #timestampFor(command: BoardCommand | SystemCommand): Instant {
    const joins = ['join', 'admit-seat', 'move-votes'].includes(command.type)
    return joins ? Math.max(this.#now, this.#board.lastAt + 1) : this.#now
  }
}
