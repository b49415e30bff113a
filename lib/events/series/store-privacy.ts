import type { Tx } from '#lib/db/client'
import { createBoardIfMissing } from '#lib/events/store-create-board'
import { notify } from '#lib/realtime/notify-and-listen'
import type { DatePrivacy, PrivacyChange } from './rules-privacy.ts'

/** The privacy of these events. Topics count even if they still wait in an RSVP, and so do a board's notes. */
export async function listDatePrivacy(tx: Tx, ids: readonly string[]): Promise<DatePrivacy[]> {
  return tx.$queryRaw`
    SELECT e."id", e."seriesPrivacy" AS "given", b."id" IS NOT NULL AS "hasBoard",
           jsonb_build_object('chathamHouse', e."chathamHouse", 'notesHidden', e."notesHidden",
             'admission', coalesce(b."admission", s."admission", 'guests')) AS "privacy",
           EXISTS (SELECT FROM "Topic" WHERE "boardId" = e."id") OR EXISTS (SELECT FROM "Line" WHERE "boardId" = e."id")
             OR EXISTS (SELECT FROM "Rsvp" WHERE "eventId" = e."id" AND "heldTopics" <> '{}')
             OR EXISTS (SELECT FROM "RsvpRequest" WHERE "eventId" = e."id" AND "topic" <> '') AS "hasTopics"
      FROM "Event" e LEFT JOIN "Board" b USING ("id") LEFT JOIN "Site" s ON true
     WHERE e."id" = ANY (${[...ids]}::uuid[])`
}

/** Locks the boards of a series' dates that haven't begun, so that no topic arrives while their privacy changes. */
export async function lockBoardsOfLaterDates(tx: Tx, seriesId: string, now: Date): Promise<void> {
  await tx.$executeRaw`
    SELECT FROM "Board" b JOIN "Event" e USING ("id")
     WHERE e."seriesId" = ${seriesId}::uuid AND e."startsAt" > ${now} ORDER BY b."id" FOR NO KEY UPDATE OF b`
}

/** The caller must hold the locks of the event and its board. */
export async function saveDatePrivacy(
  tx: Tx,
  { id, privacy, given }: Pick<PrivacyChange, 'id' | 'privacy' | 'given'>,
): Promise<void> {
  const { chathamHouse, notesHidden, admission } = privacy
  await tx.event.update({ where: { id }, data: { chathamHouse, notesHidden, seriesPrivacy: given } })

  // Without a board, the site's default would decide who can join.
  if (given.admission !== 'guests') await createBoardIfMissing(tx, id, true)

  // The new version makes every process read the board again.
  await tx.board.updateMany({ where: { id }, data: { admission, version: { increment: 1 } } })
  await notify(tx, 'quorum_board', id)
}
