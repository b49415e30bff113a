import { noSuchEvent } from '#domains/events/rules'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import { mayPublishNotes } from '#domains/notes/policy'
import { readEventWithNotes } from '#domains/notes/store'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { isId } from '#lib/ids'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { thankYouPreviewMail } from './mail-thanks.ts'

/** The thank-you with the notes as they are saved. `mail` is null if the event has no notes. For organizers. */
export async function getThankYouPreview(
  actor: Actor,
  eventId: string,
): Promise<Result<{ title: string; slug: string; mail: RenderedMail | null }>> {
  if (!mayPublishNotes(actor)) return organizersOnly(t('Only organizers can see emails.'))

  const event = isId(eventId) ? await db().event.findUnique({ where: { id: eventId } }) : null
  if (!event) return noSuchEvent()

  const notes = (await readEventWithNotes(db(), { id: eventId }))?.notes
  return ok({ title: event.title, slug: event.slug, mail: notes ? await thankYouPreviewMail(event, notes) : null })
}
