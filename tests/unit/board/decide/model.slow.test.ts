import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decide } from '#domains/board/decide/decide'
import type { BoardCommand } from '#domains/board/model/schema'
import {
  type Board,
  findClosingTakeaway,
  findLine,
  findTopic,
  type Settings,
  votesSpent,
} from '#domains/board/model/state'
import {
  runningTopicsOf,
  tableNumberOf,
  tableNumbers,
  tableStateOf,
  thumbVoteAtTable,
} from '#domains/board/model/tables'
import { countVotes } from '#domains/board/model/topic-order'
import { CLOSING_ROUND_MS } from '#domains/board/rules/after-meeting'
import { viewKind } from '#domains/board/rules/policy'
import { withOwnAuthorship } from '#domains/board/view/chatham-house'
import { applyPendingCommands, checkCommandInBrowser } from '#domains/board/view/optimistic-updates'
import { applyPatch, diffViews } from '#domains/board/view/patch'
import { type BoardView, privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { replay, withoutWords } from '#tests/support/board/replay'
import { aimsOf } from '#tests/unit/board/aims'
import { playOnce } from '#tests/unit/board/always'
import { noon } from '#tests/unit/board/boards'
import { aHistory, ofTheSite, play, type Step, TYPES } from '#tests/unit/board/histories'

const histories = playOnce(aHistory, 400)
const KINDS = ['public', 'participant', 'moderator'] as const

/** Checks a property after every step of every history. */
async function always(holds: (step: Step) => void): Promise<void> {
  await histories(({ steps }) => {
    for (const step of steps) holds(step)
  })
}

/** The view of someone who takes part, and has a seat. */
function kindOf(board: Board, { id, moderator }: { id: string; moderator: boolean }) {
  const known = board.participants.get(id)
  const participant = known ? { ...known, attended: true } : null
  return viewKind(board, { moderator, checkedIn: false, belongs: true, participant })
}

/** What the participant saw before a step. Null for the site's own steps. */
function seenBy({ before, by }: Step) {
  if ('system' in by) return null
  const shown = viewBoard(before, kindOf(before, by))
  const me = privateViewOfParticipant(before, by.id, by.moderator)
  return { shown: withOwnAuthorship(shown, me), me }
}

describe('random histories', () => {
  it('reach every command, accepted and refused', async () => {
    const accepted = new Set<string>()
    const refused = new Set<string>()
    for (const history of await fc.sample(aHistory, { seed: 1, numRuns: 1_000 })) {
      for (const { command, events } of play(history).steps) (events ? accepted : refused).add(command.type)
    }
    expect([...accepted].sort()).toEqual([...new Set(TYPES)].sort())
    const never = [
      'hide-name',
      'restore-name',
      'rename',
      'forget',
      'meeting-started',
      'set-privacy',
      'attend',
      'list',
      'arrive',
      'clear-attendance',
      'note-cancellation',
      'set-dropped',
    ]
    expect([...refused].sort()).toEqual([...new Set(TYPES)].filter((type) => !never.includes(type)).sort())
  })
})

describe('after any history', () => {
  it('no one casts more votes than allowed, and a vote that outlasts its voter’s removal carries no name', async () => {
    await always(({ after }) => {
      for (const [id, ballot] of after.ballots) {
        expect(votesSpent(after, id)).toBeLessThanOrEqual(after.settings.votesEach)
        expect(ballot.size).toBeGreaterThan(0)
        for (const votes of ballot.values()) expect(votes).toBeGreaterThan(0)
        if (!after.settings.stacking) for (const votes of ballot.values()) expect(votes).toBe(1)
        const { removedAt, personId, name } = after.participants.get(id) ?? {}
        if (removedAt !== null) expect({ personId, name }).toEqual({ personId: null, name: '' })
      }
    })
  })

  it('no command affects another topic, timebox or clock than the one it names', async () => {
    await always(({ before, command, events }) => {
      if (!events) return
      const [table = 1] = events.flatMap((event) => ('table' in event && event.table) || [])
      // The topic of `next-topic` is the one to start, which another table may have taken.
      const about =
        'topicId' in command && command.type !== 'next-topic' ? before.topics.get(command.topicId ?? '') : undefined
      const { current } = tableStateOf(before, about?.status === 'discussing' ? tableNumberOf(about) : table)
      expect(command).toMatchObject(aimsOf(command.type, { ...before, current }))
    })
  })

  it('merged topics belong to a topic on the board, and have no votes of their own', async () => {
    await always(({ after }) => {
      for (const { id, status, mergedInto } of after.topics.values()) {
        if (status !== 'merged') continue
        expect(findTopic(after, mergedInto ?? '')).toBeDefined()
        for (const ballot of after.ballots.values()) expect(ballot.has(id)).toBe(false)
      }
    })
  })

  it('a note joins its topic, or the one that this was merged into, until a day after the closing', async () => {
    const reached = new Set<string>()
    await always((step) => {
      const { before, after, command, events, now } = step
      if (command.type !== 'add-line') return

      const isLate = before.closedAt !== null
      const isTooLate = isLate && now - (before.closedAt ?? 0) > CLOSING_ROUND_MS
      const refusal = decidedCode(step)
      expect(refusal).not.toBe('board-closed')
      if (isTooLate) expect(events).toBeNull()
      else expect(refusal).not.toBe('closing-round-over')
      if (refusal === 'closing-round-over') reached.add('too late')
      if (!events) return

      const intoId = before.topics.get(command.topicId)?.mergedInto
      const shown = viewBoard(after, 'moderator').lines.filter(({ id }) => id === command.id)
      expect(shown).toMatchObject([{ topicId: intoId ?? command.topicId, kind: command.kind }])
      reached.add(`${isLate ? 'late' : 'in time'}${intoId ? ', merged' : ''}`)
    })
    expect([...reached].sort()).toEqual(['in time', 'in time, merged', 'late', 'late, merged', 'too late'])
  })

  it('a vote is taken from a hidden topic only if its voter has no other', async () => {
    let reused = 0
    await always(({ before, command, events, by }) => {
      if (command.type !== 'vote' || !events || 'system' in by) return

      const losers = events.flatMap((event) => (event.type === 'unvoted' && before.topics.get(event.topicId)) || [])
      const hadNoOther = votesSpent(before, by.id) === before.settings.votesEach
      expect(losers.map(({ hidden }) => hidden)).toEqual(hadNoOther ? [true] : [])
      reused += losers.length
    })
    expect(reused).toBeGreaterThan(3)
  })

  it('each table discusses at most one topic, and no topic is at two tables', async () => {
    await always(({ after }) => {
      const discussed = [...after.topics.values()].filter((topic) => topic.status === 'discussing')
      const running = runningTopicsOf(after)
      expect(discussed.map((topic) => `${tableNumberOf(topic)} ${topic.id}`).sort()).toEqual(
        running.map(({ table, topicId }) => `${table} ${topicId}`),
      )
      const pending = [...after.rounds.values()].filter(({ closedAt, actsAt }) => closedAt === null || actsAt !== null)
      for (const { id } of pending) expect(running.map(({ roundId }) => roundId)).toContain(id)
      if (running.length > 0) expect(after.phase).toBe('discussing')
    })
  })

  it('people sit at tables that exist, and speak and raise their thumb only at their own', async () => {
    let thumbs = 0
    await always(({ after }) => {
      for (const { table } of after.participants.values())
        if (table !== null) expect(after.tableCount > 1 && table <= after.tableCount).toBe(true)
      for (const table of tableNumbers(after)) {
        const round = thumbVoteAtTable(after, table)
        const open = round?.closedAt === null ? [...round.thumbs.keys()] : []
        const people = [...open, tableStateOf(after, table).speakerId].flatMap(
          (id) => after.participants.get(id ?? '') ?? [],
        )
        for (const one of people) if (one.removedAt === null) expect(tableNumberOf(one)).toBe(table)
        if (table > 1) thumbs += open.length
      }
    })
    expect(thumbs).toBeGreaterThan(100)
  })

  it('what one table does changes nothing at the others', async () => {
    await always(({ before, after, command, events }) => {
      const [table] = (events ?? []).flatMap((event) => ('table' in event && event.table) || [])
      if (!table || ['sit', 'set-phase', 'auto-close', 'close-for-notes'].includes(command.type)) return
      const others = (board: Board) =>
        tableNumbers(board)
          .filter((number) => number !== table)
          .map((number) => {
            const { current, speakerId } = tableStateOf(board, number)
            const hands = [...board.participants.values()].filter((one) => tableNumberOf(one) === number && one.handAt)
            return { current, speakerId, round: thumbVoteAtTable(board, number), hands: hands.map(({ id }) => id) }
          })
      expect(others(after)).toEqual(others(before))
    })
  })

  it('a person is one participant, and positions are unique and in order', async () => {
    await always(({ after }) => {
      const persons = [...after.participants.values()].flatMap(({ personId }) => personId ?? [])
      expect(new Set(persons).size).toBe(persons.length)
      for (const rows of [after.topics, after.lines]) {
        const positions = [...rows.values()].map(({ position }) => position)
        expect(positions).toEqual([...new Set(positions)].sort((a, b) => a - b))
      }
    })
  })

  it('no topic or note names a guest who has become part of a member', async () => {
    await always(({ after, events }) => {
      for (const event of events ?? []) {
        if (event.type !== 'guest-merged') continue
        for (const row of [...after.topics.values(), ...after.lines.values()])
          expect(
            Object.values(row),
            'add the field to mergeGuestIntoMember in lib/domains/board/evolve/evolve.ts',
          ).not.toContain(event.guestId)
      }
    })
  })

  it('a removed person is never the speaker or acting moderator, and removing their texts removes or hides their named topics, and no one else’s note', async () => {
    await always(({ before, after, command, events }) => {
      for (const id of [...tableNumbers(after).map((table) => tableStateOf(after, table).speakerId), after.deputy?.id])
        if (id) expect(after.participants.get(id)?.removedAt).toBeNull()
      if (!events || command.type !== 'remove-participant' || !command.words || after.settings.chathamHouse) return
      const left = [...after.topics.values()].filter(({ authorId }) => authorId === command.participantId)
      for (const { status, anonymous, hidden } of left) expect(anonymous || hidden || status === 'removed').toBe(true)

      for (const { id, authorId } of before.lines.values())
        if (authorId !== command.participantId) expect(findLine(after, id)).toEqual(findLine(before, id))
    })
  })

  it('someone who was turned down stays so, and only the room’s link or a moderator who says so lets them in', async () => {
    let seen = 0
    await always(({ before, after, command, by }) => {
      if (['clear-attendance', 'arrive', 'claim-guest'].includes(command.type)) return
      const overrules = 'evenIfTurnedDown' in command && 'moderator' in by && by.moderator
      for (const { id, turnedDown, letIn } of before.participants.values()) {
        if (!turnedDown || overrules) continue
        expect(after.participants.get(id)).toMatchObject({ turnedDown, letIn })
        seen += 1
      }
    })
    expect(seen).toBeGreaterThan(0)
  })

  it('versions have no gaps, a refusal changes nothing, and time never runs backwards', async () => {
    await always(({ before, after, events }) => {
      expect(after.version).toBe(before.version + (events ? 1 : 0))
      if (!events) expect(after).toBe(before)
      for (const event of events ?? []) {
        expect(event.at).toBeGreaterThanOrEqual(before.lastAt)
        expect(event.at).toBeLessThanOrEqual(after.lastAt)
      }
    })
  })

  it('a closed board changes only in ratings, late notes, takeaways, privacy, names, hidden words, topics to carry over, its deputy, its code, who joins, is let in, turned down or removed, and by undo or reopening', async () => {
    const resultOf = (board: Board) => new Map([...countVotes(board)].map(([id, { all }]) => [id, all]))
    const bare = (board: Board, answerId: string | null = null) => ({
      ...board,
      ...{ version: 0, lastAt: 0, acts: 0, deputy: null, codeNumber: 0 },
      settings: { ...board.settings, notesHidden: null, chathamHouse: null },
      ...{ topics: shown(board.topics), participants: shown(board.participants) },
      lines: shown(new Map([...board.lines].filter(([id, { topicId }]) => topicId !== null && id !== answerId))),
    })
    await always(({ before, after, command, by }) => {
      if (before.stage !== 'closed' || ['forget', 'undo', 'reopen', 'start-over'].includes(command.type)) return
      // Removing someone's texts may separate merged topics. Otherwise, only their own votes go.
      if (command.type === 'remove-participant') {
        const othersOf = ({ ballots }: Board) => [...ballots].filter(([id]) => id !== command.participantId)
        if (!command.words) expect([othersOf(after), after.lines]).toEqual([othersOf(before), before.lines])
        return
      }

      const aboutPeople = [
        'rename',
        'change-name',
        'join',
        'list',
        'arrive',
        'let-in',
        'turn-down',
        'readmit-participant',
        'claim-guest',
        'clear-attendance',
        'note-cancellation',
      ].includes(command.type)
      const answerId = ['add-line', 'add-topic-takeaway'].includes(command.type) ? command.id : null
      const line =
        command.type === 'remove-line' || command.type === 'edit-line' ? before.lines.get(command.lineId) : undefined
      const ownLineId = line && 'id' in by && line.authorId === by.id ? line.id : null
      if (!aboutPeople) expect(bare(after, answerId ?? ownLineId)).toEqual(bare(before, ownLineId))

      // A guest who signs in takes their ballot along, which must not change the result.
      if (command.type === 'claim-guest') expect(resultOf(after)).toEqual(resultOf(before))
      else expect([after.ballots, after.merged]).toEqual([before.ballots, before.merged])
    })
  })

  it('the log contains no names or texts, and replaying it leads to the same board without them', async () => {
    await histories(({ board, log }, { settings }) => {
      expect(JSON.stringify(log)).not.toContain('word-')
      expect(replay(settings, noon, log)).toEqual(withoutWords(board))
    })
  })
})

describe('the browser', () => {
  it('accepts and refuses the same commands as the server', async () => {
    await always((step) => {
      const seen = seenBy(step)
      const { command } = step
      if (!seen || ofTheSite.has(command.type)) return
      const verdict = checkCommandInBrowser(
        seen.shown,
        seen.me,
        command as BoardCommand,
        Math.max(step.now, step.before.lastAt),
      )
      const decided = step.events ? 'accepted' : (decidedCode(step) ?? '')
      // The page's rules don't know of hidden votes, the event's time, how long no moderator has been connected, or what an
      // undo restores.
      const serverOnly =
        FOR_THE_SERVER.has(decided) ||
        (command.type === 'take-over' && decided === 'guests-do-not-moderate') ||
        (command.type === 'undo' && ['not-for-deputies', 'stays-private'].includes(decided))
      expect(verdict.ok ? 'accepted' : verdict.failure.code).toBe(serverOnly ? 'accepted' : decided)
    })
  })

  it('shows a pending command as the server will', async () => {
    await always((step) => {
      const seen = seenBy(step)
      const { command, by, after } = step
      if (!seen || 'system' in by || !step.events) return
      // If a removed topic has others merged into it, the browser waits for the server to separate them.
      if (step.events.some(({ type }) => type === 'topic-unmerged')) return
      // A member who also wrote a takeaway as a guest has two, and only the server knows of the earlier one.
      if (command.type === 'remove-takeaway' && findClosingTakeaway(after, by.id)) return
      // Only the server knows that a voter has canceled, and that their votes don't count.
      if (['vote', 'unvote'].includes(command.type) && after.participants.get(by.id)?.hadCanceled) return
      const shown = applyPendingCommands(seen.shown, seen.me, [command as BoardCommand], step.now)
      if (shown.view === seen.shown && shown.me === seen.me) {
        expect(AT_ONCE).not.toContain(command.type)
        return
      }
      const saved = viewBoard(after, kindOf(after, by))
      const me = privateViewOfParticipant(after, by.id, by.moderator)
      // What `unnamed` lists is compared in the view, where it is marked.
      const own = (one: typeof me) => ({ ...one, votes: one?.votes.toSorted(), unnamed: null })
      expect(own(shown.me)).toEqual(own(me))
      // Only the server knows whom a vote counts, and only its clock decides on the earlier end of a complete vote.
      const changesHeadCount = (roundId: string) =>
        command.type === 'sit' || (command.type === 'thumb' && !after.rounds.get(roundId)?.countedIds.includes(by.id))
      const roundsOf = ({ round, tables = [] }: BoardView) =>
        [round, ...tables.map((table) => table.round)].map((one) => {
          if (one?.open && changesHeadCount(one.id)) return { ...one, headCount: null, endsAt: null }
          return one && command.type === 'thumb' && one.thumbs >= one.headCount ? { ...one, endsAt: null } : one
        })
      expect(roundsOf(shown.view)).toEqual(roundsOf(saved))
      expect(content(shown.view)).toEqual(content(withOwnAuthorship(saved, me)))
    })
  })

  it('shows a note on a topic from an earlier board, also once that was merged into a hidden one', async () => {
    const settings = {
      ...(await fc.sample(aHistory, { seed: 1, numRuns: 1 }))[0]?.settings,
      topicsHidden: true,
    } as Settings
    const types = ['carry-in', 'propose', 'merge-topics', 'add-line'] as const
    const tries = types.map((type) => ({ type, who: type === 'add-line' ? 4 : 0, pick: 0, passes: 0 }))
    const step = play({ settings, tries }).steps.at(-1) as Step
    const seen = seenBy(step)
    const [line] = viewBoard(step.after, 'participant').lines
    const shown = applyPendingCommands(
      seen?.shown as BoardView,
      seen?.me ?? null,
      [step.command as BoardCommand],
      step.now,
    ).view.lines
    expect(shown.map(({ text }) => text)).toEqual([line?.text])
  })

  it('gets from any view to any later one by patches that went through JSON', async () => {
    await fc.assert(
      fc.property(aHistory, fc.nat(), fc.nat(), fc.constantFrom(...KINDS), (history, a, b, kind) => {
        const views = play(history).steps.map(({ after }) => viewBoard(after, kind))
        const [from, to] = [a % views.length, b % views.length].sort((x, y) => x - y)
        const before = views[from ?? 0]
        const after = views[to ?? 0]
        if (!before || !after) return
        expect(applyPatch(before, JSON.parse(JSON.stringify(diffViews(before, after))))).toEqual(after)
        const stepwise = views.slice(from, (to ?? 0) + 1).reduce((held, next, index, all) => {
          const last = all[index - 1]
          const reached = last ? applyPatch(held, diffViews(last, next)) : held
          if (reached === 'gap') throw new Error('a gap')
          return reached
        })
        expect(stepwise).toEqual(after)
      }),
      { numRuns: 300 },
    )
  })
})

const FOR_THE_SERVER = new Set([
  'too-late-to-start-over',
  'taken-already',
  'no-such-earlier-topic',
  'votes-cast',
  'votes-spent',
  'too-many-paper-votes',
  'changed-since',
  'rsvps-only',
  'moderator-is-here',
  'not-running',
  'name-hidden',
  'turned-down',
])

/** Commands whose result a browser shows before the server has answered. */
const AT_ONCE: BoardCommand['type'][] = [
  ...(['vote', 'unvote', 'set-done', 'thumb', 'rate', 'raise-hand', 'lower-hand', 'sit'] as const),
  ...(['propose', 'edit-topic', 'withdraw-topic', 'move-topic', 'offer-intro', 'withdraw-intro'] as const),
  ...(['add-line', 'edit-line', 'remove-line', 'hide', 'restore', 'set-takeaway', 'remove-takeaway'] as const),
  'add-topic-takeaway',
]

function decidedCode({ before, command, by, now }: Step): string | null {
  const result = decide(before, command, by, now)
  return result.ok ? null : result.failure.code
}

const shown = (rows: ReadonlyMap<string, { hidden: boolean }>) =>
  new Map([...rows].map(([id, row]) => [id, { ...row, hidden: false, dropped: false, rating: null }]))

function content({ topics, lines, closing, people }: ReturnType<typeof viewBoard>) {
  const byId = (a: { id: string }, b: { id: string }) => (a.id < b.id ? -1 : 1)
  return {
    topics: topics
      .map(({ id, title, details, votes, hidden, secret, authorId }) => ({
        id,
        title,
        details,
        votes,
        hidden,
        secret,
        authorId,
      }))
      .sort(byId),
    lines: lines.map(({ pending: _, ...line }) => line).sort(byId),
    closing: closing?.map(({ pending: _, ...line }) => line),
    // Only the server knows the place in the speaking queue.
    people: people.map(({ hand, ...person }) => ({ ...person, up: hand !== undefined })),
  }
}
