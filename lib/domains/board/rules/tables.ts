import type { RefusalCode } from '#domains/board/model/refusals'
import type { Id } from '#domains/board/model/state'
import type { Situation } from './rule-input-types.ts'
import { actsSinceStartOver } from './start-over.ts'

/** The number of the table that is discussing this topic, or 0. */
export function findTableDiscussingTopic({ tables }: Situation, topicId: Id): number {
  return tables.findIndex(({ current }) => current?.topicId === topicId) + 1
}

/** Moderators may control every table. In a split room, other participants may control only their own table. */
export function checkControlsTable(situation: Situation, table: number): RefusalCode | null {
  if (situation.me?.moderator) return null
  if (situation.tables.length > 1) return checkSitsAtTable(situation, table)

  const wasSplit = actsSinceStartOver(situation.progress().acts).some(({ kind }) => kind === 'set-tables')
  return wasSplit ? 'tables-rejoined' : 'not-moderator'
}

/** Refuses a sender who doesn't sit at this table. In a room that isn't split, everyone sits at table 1. */
export function checkSitsAtTable({ me, tables }: Situation, table: number): RefusalCode | null {
  if (tables.length === 1) return null
  if (!me?.table) return 'no-table-yet'
  return me.table === table ? null : 'other-table'
}

export function checkSetTables({ tables }: Situation, count: number): RefusalCode | null {
  return tables.slice(count).some(({ current }) => current) ? 'table-in-use' : null
}

export function checkChooseTable({ tables }: Situation, table: number): RefusalCode | null {
  return tables.length > 1 && table <= tables.length ? null : 'no-such-table'
}

/** The refusal for a command about a timebox or topic that is no longer running at any table. */
export function staleCommandRefusal({ tables, me }: Situation): 'moved-on' | 'no-current-topic' {
  return tables[(me?.table ?? 1) - 1]?.current ? 'moved-on' : 'no-current-topic'
}
