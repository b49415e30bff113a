import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { clockTimestamp, type Tx, transaction } from '#lib/db/client'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { renderMarkdown } from '#lib/markdown/render'
import { reviseNotes } from '#lib/notes/commands'
import { mayEditNotes } from '#lib/notes/policy'
import { lockNotes, type Meeting, readMeeting } from '#lib/notes/store'
import { fail, ok, type Result } from '#lib/result'
import { withActionDone } from './rules.ts'
import type { ActionChange } from './schema.ts'
import { moderatesLaterEvent } from './store.ts'

const noSuchAction = () =>
  fail('not-found', 'no-such-action', 'That action is no longer in the notes. Reload the page.')

/** Marks an action item in the notes as done or as open again. Idempotent. */
export async function setActionDone(actor: Actor, { eventId, text, done }: ActionChange): Promise<Result<null>> {
  return transaction(async (tx) => {
    await lockNotes(tx, eventId)
    const meeting = await readMeeting(tx, { id: eventId })
    if (!meeting?.notes) return noSuchAction()
    if (!(await maySetActionDone(tx, actor, meeting)))
      return fail('forbidden', 'not-your-notes', 'Only organizers and moderators check off actions.')
    const markdown = withoutHiddenComments(meeting.notes)
    const changed = withActionDone(markdown, text, done)
    if (changed === null) return noSuchAction()
    if (changed === markdown) return ok(null)
    const rendered = renderMarkdown(changed)
    if (!rendered.ok) return rendered
    const change = { text: rendered.value, now: await clockTimestamp(tx) }
    await reviseNotes(tx, eventId, meeting.notes, change, actor.kind === 'member' ? actor.id : null)
    await recordAuditEntry(tx, actor, {
      act: done ? 'action-done' : 'action-reopened',
      subject: 'notes',
      subjectId: eventId,
    })
    return ok(null)
  })
}

async function maySetActionDone(tx: Tx, actor: Actor, meeting: Meeting): Promise<boolean> {
  if (mayEditNotes(actor, meeting)) return true
  if (actor.kind !== 'member' || meeting.notes?.status !== 'published' || meeting.event.status === 'draft') return false
  return moderatesLaterEvent(tx, actor.id, new Date(meeting.event.startsAt))
}
