import type { Claim } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { getPeopleOfFilter } from '#domains/events/guests/queries'
import type { GuestListFilter, PeopleOfFilter } from '#domains/events/guests/view'
import { eventEditRefusal, maySeeEmailAddresses } from '#domains/events/policy'
import { getAllSubscribers } from '#domains/people/subscriptions/queries'
import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import { env } from '#lib/env'
import { toExcel } from '#lib/excel'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { boardToCsv, boardToMarkdown, exportedBoardOf } from './rules-board.ts'
import { toSpreadsheetSafeCsv } from './rules-csv.ts'
import { type GuestColumns, guestListRowsAndColumns } from './rules-guests.ts'
import { subscribersCsv } from './rules-subscribers.ts'
import type { ExportFormat } from './schema.ts'

export type BoardFile = { name: string; type: string; text: string }

/** Exports a board as a file, limited to what this viewer may see. */
export async function getBoardExportFile(
  claim: Claim,
  boardId: string,
  format: ExportFormat,
): Promise<Result<BoardFile>> {
  const board = await getBoard(claim, boardId)
  if (!board.ok) return board
  const meeting = await readEventOfBoard(db(), boardId)
  if (!meeting) return fail('not-found', 'no-such-board', t('We can’t find this board.'))
  const { title, date, slug } = meeting
  const copy = exportedBoardOf(board.value, { title, date, address: env().siteUrl + paths.event(slug) })
  const name = `${slug}-board.${format}`
  switch (format) {
    case 'md':
      return ok({ name, type: 'text/markdown; charset=utf-8', text: boardToMarkdown(copy) })
    case 'csv':
      return ok({ name, type: 'text/csv; charset=utf-8', text: boardToCsv(copy) })
    case 'json':
      return ok({ name, type: 'application/json', text: `${JSON.stringify(copy, null, 2)}\n` })
  }
}

/** An event's guest list as a CSV file. For organizers, since it has email addresses. */
export async function getGuestListCsv(
  actor: Actor,
  eventId: string,
  columns: GuestColumns = 'all',
  show: GuestListFilter = 'all',
): Promise<Result<{ name: string; text: string }>> {
  const list = await getPeopleToDownload(actor, eventId, show)
  return list.ok
    ? ok({
        name: `guests-${list.value.slug}.csv`,
        text: toSpreadsheetSafeCsv(...guestListRowsAndColumns(list.value, columns)),
      })
    : list
}

/** An event's guest list as an Excel workbook, since Excel opens CSV correctly only in some countries. */
export async function getGuestsWorkbook(
  actor: Actor,
  eventId: string,
  columns: GuestColumns,
  show: GuestListFilter = 'all',
): Promise<Result<{ name: string; bytes: Buffer }>> {
  const list = await getPeopleToDownload(actor, eventId, show)
  if (!list.ok) return list
  return ok({
    name: `guests-${list.value.slug}.xlsx`,
    bytes: await toExcel(...guestListRowsAndColumns(list.value, columns), t('Guests')),
  })
}

async function getPeopleToDownload(
  actor: Actor,
  eventId: string,
  show: GuestListFilter,
): Promise<Result<PeopleOfFilter & { slug: string }>> {
  if (actor.kind === 'member' && !maySeeEmailAddresses(actor)) return eventEditRefusal()

  return getPeopleOfFilter(actor, eventId, show)
}

/** All subscribers as a CSV file, for organizers. */
export async function getSubscribersCsv(actor: Actor): Promise<Result<string>> {
  const all = await getAllSubscribers(actor)
  return all.ok ? ok(subscribersCsv(all.value)) : all
}

async function readEventOfBoard(
  tx: Tx,
  boardId: string,
): Promise<{ title: string; date: string; slug: string } | null> {
  return tx.event.findUnique({ where: { id: boardId }, select: { title: true, date: true, slug: true } })
}
