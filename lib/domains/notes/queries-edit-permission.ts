import { mayReadBoardNotes } from '#domains/board/queries-readers'
import { maySeeEvent } from '#domains/events/policy'
import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { mayEditNotes } from './policy.ts'
import type { EventWithNotes } from './store.ts'

const findNoteTakerRole = (tx: Tx, eventId: string, personId: string) =>
  tx.eventRole.findFirst({ where: { eventId, personId, role: 'note-taker' }, select: { accepted: true } })

const refuse = (message: string) => fail('forbidden', 'not-your-notes', message)
const notAnEditor = () => refuse(t('Only organizers and this event’s moderators and note-takers write its notes.'))

export async function isNoteTaker(actor: Actor, eventId: string): Promise<boolean> {
  return actor.kind === 'member' && (await findNoteTakerRole(db(), eventId, actor.id)) !== null
}

/**
 * Checks that a person may edit an event's draft notes as its note-taker. Any member can claim that role, so if the
 * board's notes are private, a self-appointed note-taker sees the draft only if they can read them on the board.
 */
export async function checkMayEditAsNoteTaker(tx: Tx, eventId: string, personId: string): Promise<Result<null>> {
  const role = await findNoteTakerRole(tx, eventId, personId)
  if (!role) return notAnEditor()
  if (role.accepted || (await mayReadBoardNotes(tx, eventId, personId))) return ok(null)
  return refuse(
    t(
      'This event’s notes are private. You can edit them once you can read them on the board, or if an organizer gives you the role.',
    ),
  )
}

/** Whether the actor may open the editor of an event's notes, and save a draft. */
export async function checkMayEditNotes(tx: Tx, actor: Actor, meeting: EventWithNotes): Promise<Result<null>> {
  if (mayEditNotes(actor, meeting)) return ok(null)
  if (!maySeeEvent(actor, meeting.event)) return refuse(t('Only organizers see the notes of an unpublished event.'))
  return actor.kind === 'member' ? checkMayEditAsNoteTaker(tx, meeting.event.id, actor.id) : notAnEditor()
}
