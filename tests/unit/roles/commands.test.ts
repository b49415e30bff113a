import { expect, it } from 'vitest'
import { boardCommand } from '#domains/board/model/schema'
import { type Board, newBoard } from '#domains/board/model/state'
import { CommandBatch } from '#domains/board/write/command-batch'
import { newId } from '#lib/ids'
import { commandRows, type Scene, type Stage } from '#tests/support/roles/commands'
import { cell, type Role, roles } from '#tests/support/roles/roles'
import { noon, settings } from '#tests/unit/board/boards'

// Decides every cell of the command table, as the server does after it has identified the sender. Over HTTP, which is
// slower, each command runs for few roles: tests/site/roles.test.ts.

type Who = { identity: Parameters<CommandBatch['command']>[1]; guest: string | null }

const boardId = newId()

/** A signed-in person with the data that the server reads. */
function member(role: Role): Who {
  const organizer = role === 'organizer'
  const moderator = organizer || role === 'moderator'
  // As over HTTP, the attendee's seat is at a different event.
  const what = { organizer, moderator, going: false, nameHidden: false }
  return { identity: { personId: newId(), name: 'Somebody', ...what }, guest: null }
}

/** A board that runs commands one second apart. */
class Table {
  board: Board = newBoard({ ...settings, romanVoteSeconds: 0 }, noon)
  #now = noon

  send(who: Who, command: Record<string, unknown>): { id: string; code: string } {
    const id = newId()
    const claim = { sessionId: who.identity ? newId() : null, guest: who.guest }
    const ledger = this.#ledger()
    const done = ledger.command(boardCommand.parse({ id, ...command }), who.identity, claim)
    this.board = ledger.board
    return { id, code: done.ok ? '200' : done.failure.code }
  }

  joinAsGuest(): Who {
    const id = newId()
    const ledger = this.#ledger()
    const claim = { sessionId: null, guest: null }
    const joined = ledger.decideRequest({ type: 'join', claim, id, name: 'Somebody', browser: null }, null)
    if (!joined.ok) throw new Error(joined.failure.code)
    this.board = ledger.board
    return { identity: null, guest: joined.value.participantId }
  }

  timeUp(): void {
    const { timebox } = this.board.current ?? {}
    if (!timebox?.endsAt) throw new Error('No topic is being discussed.')
    this.#now = timebox.endsAt
    const ledger = this.#ledger()
    const due = { type: 'time-up' as const, id: newId(), timeboxId: timebox.id, endsAt: timebox.endsAt }
    ledger.decideRequest({ type: 'due', command: due }, null)
    this.board = ledger.board
  }

  idOf({ identity, guest }: Who): string {
    const person = [...this.board.participants.values()].find(({ personId }) => personId === identity?.personId)
    return guest ?? person?.id ?? ''
  }

  #ledger(): CommandBatch {
    this.#now += 1_000
    const meeting = { startsAt: '2999-01-01T18:00Z', endsAt: '2999-01-01T19:00Z', hasTime: true }
    return new CommandBatch(boardId, { board: this.board, status: 'published', now: this.#now, meeting }, new Map())
  }
}

/** The same scene as over HTTP: tests/site/support/scene.ts. */
function setScene(role: Role, on: Stage = 'collecting'): { table: Table; who: Who; scene: Scene } {
  const table = new Table()
  const must = (who: Who, command: Record<string, unknown>) => {
    const { id, code } = table.send(who, command)
    if (code !== '200') throw new Error(`The scene could not be set: ${code}`)
    return id
  }
  const somebody = table.joinAsGuest()
  const organizer = member('organizer')
  const visitor: Who = { identity: null, guest: null }
  const who =
    { visitor, guest: role === 'guest' ? table.joinAsGuest() : visitor, organizer }[role as 'visitor'] ?? member(role)
  const me = role === 'visitor' ? somebody : who
  const mine = must(me, { type: 'propose', title: 'Mine' })
  const theirs = must(somebody, { type: 'propose', title: 'Theirs' })
  const note = { type: 'add-line', topicId: theirs, kind: 'note' }
  const [myLine, theirLine] = [must(me, { ...note, text: 'Mine.' }), must(somebody, { ...note, text: 'Theirs.' })]
  if (on !== 'collecting')
    must(organizer, { type: 'set-phase', phase: on === 'voting' || on === 'closed' ? on : 'discussing' })
  const discussed = on === 'topic' || on === 'paused' || on === 'up' || on === 'closed during topic'
  const timeboxId = discussed ? must(organizer, { type: 'start-topic', topicId: theirs }) : newId()
  if (on === 'paused') must(organizer, { type: 'pause-timebox', timeboxId })
  if (on === 'up') table.timeUp()
  if (on === 'closed during topic') must(organizer, { type: 'set-phase', phase: 'closed' })
  const ids = { somebody: table.idOf(somebody), me: table.idOf(me) }
  return { table, who, scene: { timeboxId, mine, theirs, myLine, theirLine, ...ids } }
}

it.each(Object.entries(commandRows))('%s is accepted or refused as the table says', (name, { cells, on, send }) => {
  for (const role of roles) {
    const { table, who, scene } = setScene(role, on)
    const { board } = table
    const { code } = table.send(who, { type: name.split(' ')[0], ...send?.(scene) })
    expect(code, role).toBe(cell(cells, role))
    expect(table.board !== board, `the board changed for the ${role}`).toBe(code === '200')
  }
})
