import type { BoardCommand } from '#domains/board/model/schema'
import {
  authorsAreHidden,
  type Hideable,
  type Id,
  type Instant,
  isHiddenUntilVoting,
  type ThumbValue,
} from '#domains/board/model/state'
import type { LoggedCommand } from '#domains/board/rules/access'
import { countUndiscussedTopics, editedTextOf } from '#domains/board/rules/after-meeting'
import type { Progress } from '#domains/board/rules/going-back'
import type { Situation } from '#domains/board/rules/rule-input-types'
import { refusalOfCommand } from '#domains/board/rules/rules'
import { reusableVotesOf, topicThatLosesVote } from '#domains/board/rules/votes'
import { ok, type Result } from '#lib/result'
import { withClosingRound } from './patch.ts'
import { secretText } from './secret-topics.ts'
import type { BoardView, LineView, Me, RoundView, TopicView } from './view.ts'

/** A browser's state: the view for its kind of viewer, and its private view (null before joining). */
export type ClientState = { view: BoardView; me: Me | null }

/** Applies the server's rules, as far as the browser can. `now` is an estimate of the server's time. */
export function checkCommandInBrowser(
  view: BoardView,
  me: Me | null,
  command: BoardCommand,
  now: Instant,
): Result<null> {
  return refusalOfCommand(buildSituationFromView({ view, me }), command, now) ?? ok(null)
}

/**
 * Applies unconfirmed commands to the server's view, in order. Skips those that would be refused and those that the
 * view already contains. Changes of timers and phases are not applied until the server confirms them.
 */
export function applyPendingCommands(
  view: BoardView,
  me: Me | null,
  pending: readonly BoardCommand[],
  now: Instant,
): ClientState {
  return pending.reduce<ClientState>(
    (state, command) =>
      refusalOfCommand(buildSituationFromView(state), command, now)
        ? state
        : withReusableVotesRecounted(state, applyOptimistically(state, command)),
    { view, me },
  )
}

function reusableVotesInView({ view, me }: ClientState): Id[] {
  return reusableVotesOf(me?.votes.map((topicId) => view.topics.find(({ id }) => id === topicId)) ?? [])
}

/** `applyOptimistically` counts every vote as spent. Those on hidden topics aren't, and several commands change them. */
function withReusableVotesRecounted(before: ClientState, after: ClientState): ClientState {
  const gained = reusableVotesInView(after).length - reusableVotesInView(before).length
  return after.me && gained !== 0 ? { ...after, me: { ...after.me, votesLeft: after.me.votesLeft + gained } } : after
}

export function viewerTableOf({ view, me }: ClientState): number | null {
  return (view.tables && view.people.find(({ id }) => id === me?.id)?.table) ?? null
}

/** A view has only each table's last thumb vote. */
export function progressOfView(view: BoardView): Progress {
  const { topics, lines, acts, tables = [view] } = view
  const running = tables.flatMap(({ current }) => current ?? [])
  return { topics, lines, acts, running, rounds: tables.flatMap(({ round }) => round ?? []) }
}

function buildSituationFromView({ view, me }: ClientState): Situation {
  const { stage, phase, proposing, voting, votesHidden, settings, locked, clock, closedAt } = view
  const tables = view.tables ?? [{ ...view, undoable: null }]

  return {
    ...{ stage, phase, proposing, voting, votesHidden, locked, clock, closedAt },
    leftovers: countUndiscussedTopics(view.topics),
    stacking: settings.stacking,
    selfVotes: settings.selfVotes,
    tables: tables.map((table) => (table.round?.id === table.current?.roundId ? table : { ...table, round: null })),
    lastAct: view.undoable,
    shown: {
      topics: view.topics.length,
      lines: view.lines.length + (view.closing?.length ?? 0),
      text: view.counts.text,
    },
    moderator: me?.moderator === true,
    notesWithheld: view.notesWithheld,
    me: me && {
      ...me,
      table: viewerTableOf({ view, me }),
      deputy: view.deputyId === me.id && !view.people.some(({ id, moderates }) => id === me.id && moderates),
    },
    topic: (id) => {
      const mine = me?.topics.includes(id) === true
      const found = view.topics.find((candidate) => candidate.id === id)
      if (found)
        return {
          status: found.status,
          details: found.details,
          mine,
          hidden: found.hidden === true,
          mergedInto: null,
          others: found.merged !== undefined,
          dropped: found.dropped === true,
          introducerId: found.introducerId ?? (found.introduced ? 'unnamed' : null),
          secret: isHiddenUntilVoting(view, found),
        }

      const into = view.topics.find(({ merged }) => merged?.some((other) => other.id === id))
      const merged = {
        status: 'merged',
        details: '',
        hidden: false,
        others: false,
        dropped: false,
        introducerId: null,
        secret: false,
      } as const
      return into && { ...merged, mine, mergedInto: into.id }
    },
    line: (id) => {
      const closing = view.closing?.find((candidate) => candidate.id === id)
      const line = closing
        ? { ...closing, kind: 'takeaway' as const }
        : view.lines.find((candidate) => candidate.id === id)
      const mine = me !== null && line?.authorId === me.id
      return line && { kind: line.kind, mine, hidden: line.hidden === true, closing: closing !== undefined }
    },
    person: (id) => {
      const person = view.people.find((candidate) => candidate.id === id)
      if (!person) return undefined

      const { guest, moderates, hand, table = null } = person
      return { mine: id === me?.id, guest, moderates: moderates === true, handUp: hand !== undefined, table }
    },
    removed: (id) => view.removed.some((person) => person.id === id),
    progress: () => progressOfView(view),
    votesFor: (topicId) => me?.votes.filter((id) => id === topicId).length ?? 0,
  }
}

function applyOptimistically(state: ClientState, command: BoardCommand): ClientState {
  const { view, me } = state
  if (!me) return state

  switch (command.type) {
    case 'vote': {
      const loserId = topicThatLosesVote(reusableVotesInView(state), me.votesLeft)
      const freed = loserId ? withoutOwnVote(view, me, loserId) : { view, me }
      const next = { ...me, votes: [...freed.me.votes, command.topicId], votesLeft: freed.me.votesLeft - 1 }
      return { me: next, view: withVoteCountChanged(freed.view, command.topicId, 1) }
    }
    case 'unvote':
      return withoutOwnVote(view, me, command.topicId)
    case 'set-done':
      return { me: { ...me, done: command.done }, view }
    case 'rate':
      return { me: { ...me, rating: command.value }, view }
    case 'set-takeaway':
      return withTakeaway(view, me, command)
    case 'remove-takeaway': {
      const { takeaway, ...rest } = me
      const others = view.closing?.filter(({ id }) => id !== takeaway?.id) ?? []
      return { me: { ...rest, linesLeft: me.linesLeft + 1 }, view: withClosingRound(view, others) }
    }
    case 'raise-hand':
    case 'lower-hand':
      return { me, view: withHandRaisedOrLowered(view, command.participantId, command.type === 'raise-hand') }
    case 'propose': {
      const { id, title, details } = command
      const next = {
        ...me,
        topics: [...me.topics, id],
        topicsLeft: me.topicsLeft - 1,
        ...(!me.moderator && isHiddenUntilVoting(view) && { secrets: [...(me.secrets ?? []), { id, title, details }] }),
      }

      if (!view.topics.some((topic) => topic.id === id)) return { me: next, view: withProposedTopic(view, me, command) }
      // The view already has the topic. If it is secret, its text may not have reached `me` yet, so add it there.
      return next.secrets && !me.topics.includes(id) ? { me: next, view } : state
    }
    case 'edit-topic': {
      const { topicId } = command
      const topic = view.topics.find(({ id }) => id === topicId)
      const text = editedTextOf(command, topic)

      const secrets = me.secrets?.map((own) => (own.id === topicId ? { ...own, ...text } : own))
      if (secrets?.some(({ id }) => id === topicId))
        return { me: { ...me, secrets }, view: withTopicChange(view, topicId, { pending: true }) }
      return { me, view: withTopicChange(view, topicId, { ...text, pending: true }) }
    }
    case 'offer-intro':
      return { me, view: withTopicChange(view, command.topicId, { introducerId: me.id }) }
    case 'withdraw-intro':
      return { me, view: withoutTopicIntroducer(view, command.topicId) }
    case 'withdraw-topic':
      return withTopicWithdrawn(view, me, command.topicId)
    case 'move-topic':
      return { me, view: withTopicMoved(view, command.topicId, command.beforeId) }
    case 'sit':
      return withTableChosen(view, me, command.table)
    case 'thumb':
      return withThumb(view, me, command.value)
    case 'add-topic-takeaway':
      return applyOptimistically(state, { ...command, type: 'add-line', kind: 'takeaway' })
    case 'add-line': {
      const { id, topicId, kind, text } = command
      if (view.lines.some((line) => line.id === id)) return state

      // If the line's topic was merged in the meantime, the line goes under the topic that it was merged into.
      const under = buildSituationFromView(state).topic(topicId)?.mergedInto ?? topicId
      const shown = {
        ...(isSecretTopic(view, topicId) ? { text: secretText(), secret: true as const } : { text }),
        authorId: me.id,
        ...ownerAndDueDateOf(view, command),
      }

      const line: LineView = { id, topicId: under, kind, ...shown, pending: true }
      return { me: { ...me, linesLeft: me.linesLeft - 1 }, view: { ...view, lines: [...view.lines, line] } }
    }
    case 'edit-line': {
      const { lineId, kind, text } = command
      const edited = (line: LineView): LineView => {
        if (line.id !== lineId) return line
        const { ownerId: _owner, due: _due, ...rest } = line
        const shown = line.secret ? line.text : text
        const assignment = kind === 'action' && ownerAndDueDateOf(view, { ...line, ...command })
        return { ...rest, kind, text: shown, ...assignment, pending: true }
      }
      return { me, view: { ...view, lines: view.lines.map(edited) } }
    }
    case 'remove-line': {
      const mine = view.lines.some((line) => line.id === command.lineId && line.authorId === me.id)
      const lines = view.lines.filter((line) => line.id !== command.lineId)
      const next = { ...withoutOwnHiddenTexts(me, [command.lineId]), linesLeft: me.linesLeft + (mine ? 1 : 0) }
      return { me: next, view: { ...view, lines } }
    }
    case 'hide':
    case 'restore':
      return { me, view: withItemHidden(view, command.what, command.targetId, command.type === 'hide') }
    default:
      return unchanged(state, command)
  }
}

/** The commands whose effect appears only after the server confirms them. All others appear at once, even offline. */
type NotOptimistic = LoggedCommand['type'] | 'carry-in' | 'undo' | 'call-on' | 'change-name'
const unchanged = (state: ClientState, _command: { type: NotOptimistic }): ClientState => state

function withoutOwnVote(view: BoardView, me: Me, topicId: Id): { view: BoardView; me: Me } {
  const votes = me.votes.toSpliced(me.votes.lastIndexOf(topicId), 1)
  return { me: { ...me, votes, votesLeft: me.votesLeft + 1 }, view: withVoteCountChanged(view, topicId, -1) }
}

function withTakeaway(view: BoardView, me: Me, command: { id: Id; text: string }): ClientState {
  const takeaway = { id: me.takeaway?.id ?? command.id, text: command.text }
  const next = { ...me, takeaway, linesLeft: me.linesLeft - (me.takeaway ? 0 : 1) }

  const shown = { ...takeaway, ...(!view.settings.chathamHouse && { authorId: me.id }), pending: true as const }
  const { closing = [] } = view
  const at = closing.findIndex(({ id }) => id === takeaway.id)
  return { me: next, view: withClosingRound(view, closing.toSpliced(at < 0 ? closing.length : at, 1, shown)) }
}

/** Raises or lowers a hand. A raised hand is shown last in the queue until the server sends its place. */
function withHandRaisedOrLowered(view: BoardView, id: Id, up: boolean): BoardView {
  const last = view.people.reduce((most, { hand = 0 }) => Math.max(most, hand), 0)
  const people: BoardView['people'] = view.people.map((person) => {
    if (person.id !== id) return person
    const { hand: _hand, ...rest } = person
    return up ? { ...rest, hand: last + 1 } : rest
  })

  return { ...view, people, counts: { ...view.counts, hands: people.filter(({ hand }) => hand).length } }
}

/** Marks a topic, line or person as hidden or not. The text stays, since the viewer is a moderator and may read it. */
function withItemHidden(view: BoardView, what: Hideable, id: Id, hidden: boolean): BoardView {
  const update = <T extends { id: Id; hidden?: true }>(list: T[]): T[] =>
    list.map((item) => {
      if (item.id !== id) return item
      const { hidden: _was, ...rest } = item
      return (hidden ? { ...rest, hidden: true } : rest) as T
    })

  if (what === 'topic') return { ...view, topics: update(view.topics) }
  if (what === 'person') return { ...view, people: update(view.people) }
  return withClosingRound({ ...view, lines: update(view.lines) }, update(view.closing ?? []))
}

function ownerAndDueDateOf(
  { settings }: BoardView,
  { ownerId, due }: { ownerId?: Id | null; due?: string | null },
): Pick<LineView, 'ownerId' | 'due'> {
  return { ...(ownerId && !settings.chathamHouse && { ownerId }), ...(due && { due }) }
}

/** Adds a proposed topic after the open ones, and before the parked and discussed ones. */
function withProposedTopic(view: BoardView, me: Me, command: Extract<BoardCommand, { type: 'propose' }>): BoardView {
  const secret = !me.moderator && isHiddenUntilVoting(view)
  const unnamed = command.anonymous || secret || view.settings.chathamHouse
  const named = !unnamed && (me.moderator || !authorsAreHidden(view))

  const topic: TopicView = {
    id: command.id,
    title: secret ? secretText() : command.title,
    details: secret ? '' : command.details,
    status: 'open',
    position: view.topics.reduce((last, { position }) => Math.max(last, position), 0) + 1,
    ...(secret && { secret }),
    ...(command.anonymous && { anonymous: true as const }),
    ...(named && { authorId: me.id }),
    spentMs: 0,
    continued: 0,
    discussedOrder: null,
    pending: true,
  }
  if (!view.votesHidden) topic.votes = 0

  const discussed = view.topics.findIndex((other) => other.discussedOrder !== null || other.status === 'parked')
  const place = discussed < 0 ? view.topics.length : discussed
  return { ...view, topics: view.topics.toSpliced(place, 0, topic) }
}

/** Moves a topic before `beforeId`. From then on, the moderator's order replaces the order by votes. */
function withTopicMoved(view: BoardView, topicId: Id, beforeId: Id | null): BoardView {
  const isOpen = ({ status }: TopicView) => status === 'open'
  const open = view.topics.filter((topic) => isOpen(topic) && topic.id !== topicId)
  const at = open.findIndex(({ id }) => id === beforeId)
  const moved = view.topics.filter(({ id }) => id === topicId)

  const queue = open.toSpliced(at < 0 ? open.length : at, 0, ...moved)
  const placed = queue.map((topic) => (topic.placed ? topic : { ...topic, placed: true as const }))
  return { ...view, topics: [...placed, ...view.topics.filter((topic) => !isOpen(topic))] }
}

/** Removes the topic with its notes and its thumb vote, and gives back the participant's own votes. */
function withTopicWithdrawn(view: BoardView, me: Me, topicId: Id): ClientState {
  const votes = me.votes.filter((id) => id !== topicId)
  const votesLeft = me.votesLeft + me.votes.length - votes.length
  const lines = view.lines.filter((line) => line.topicId === topicId)

  return {
    me: {
      ...withoutOwnSecretTopic(withoutOwnHiddenTexts(me, [topicId, ...lines.map(({ id }) => id)]), topicId),
      votes,
      votesLeft,
      topics: me.topics.filter((id) => id !== topicId),
    },
    view: {
      ...mapThumbVotes(view, (round) => (round.topicId === topicId ? null : round)),
      topics: view.topics.filter((topic) => topic.id !== topicId),
      lines: view.lines.filter((line) => line.topicId !== topicId),
    },
  }
}

/** A merged topic has its own secrecy: a carried-over topic stays public even after it was merged into a secret one. */
function isSecretTopic(view: BoardView, topicId: Id): boolean {
  return view.topics.some((topic) =>
    [topic, ...(topic.merged ?? [])].some(({ id, secret }) => id === topicId && secret),
  )
}

function withoutOwnSecretTopic({ secrets, ...me }: Me, topicId: Id): Me {
  const left = secrets?.filter(({ id }) => id !== topicId) ?? []
  return left.length > 0 ? { ...me, secrets: left } : me
}

function withoutOwnHiddenTexts({ hidden, ...me }: Me, ids: readonly Id[]): Me {
  const left = hidden?.filter(({ id }) => !ids.includes(id)) ?? []
  return left.length > 0 ? { ...me, hidden: left } : me
}

/** Changes a topic's count, if counts are shown. Topics keep their order, so they don't move while people click. */
function withVoteCountChanged(view: BoardView, topicId: Id, by: 1 | -1): BoardView {
  const votes = view.topics.find((topic) => topic.id === topicId)?.votes
  return votes === undefined ? view : withTopicChange(view, topicId, { votes: votes + by })
}

function withTopicChange(view: BoardView, topicId: Id, change: Partial<TopicView>): BoardView {
  const topics = view.topics.map((topic) => (topic.id === topicId ? { ...topic, ...change } : topic))
  return { ...view, topics }
}

function withoutTopicIntroducer(view: BoardView, topicId: Id): BoardView {
  const topics = view.topics.map((topic) => {
    if (topic.id !== topicId) return topic
    const { introducerId: _introducer, ...rest } = topic
    return rest
  })
  return { ...view, topics }
}

function mapThumbVotes(view: BoardView, change: (round: RoundView) => RoundView | null): BoardView {
  const changed = <T extends { round: RoundView | null }>(at: T): T => ({ ...at, round: at.round && change(at.round) })
  return { ...changed(view), ...(view.tables && { tables: view.tables.map(changed) }) }
}

function withThumb(view: BoardView, me: Me, value: ThumbValue | null): ClientState {
  const own = (view.tables?.[(viewerTableOf({ view, me }) ?? 1) - 1] ?? view).round

  const counted = (round: RoundView): RoundView => {
    const thumbs = round.thumbs + (value ? 1 : 0) - (me.thumb ? 1 : 0)
    const tally = round.tally && { ...round.tally }
    if (tally && value) tally[value] += 1
    if (tally && me.thumb) tally[me.thumb] -= 1
    return { ...round, thumbs, tally }
  }

  const shown = mapThumbVotes(view, (round) => (round.id === own?.id && round.open ? counted(round) : round))
  return { me: { ...me, thumb: value }, view: shown }
}

/** Moves the viewer to a table, lowers their hand and removes their thumb. The server updates the tables' counts. */
function withTableChosen(view: BoardView, me: Me, table: number): ClientState {
  const moves = (viewerTableOf({ view, me }) ?? 1) !== table
  const left = moves ? withThumb(withHandRaisedOrLowered(view, me.id, false), me, null) : { view, me }

  const people = left.view.people.map((person) => (person.id === me.id ? { ...person, table } : person))
  return { me: left.me, view: { ...left.view, people } }
}
