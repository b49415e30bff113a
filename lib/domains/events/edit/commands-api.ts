import type { StoppedMessage } from '#domains/events/changes/schema'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { checkSettingsFit } from '#domains/events/rules-partial-edit'
import { checkReadOnlyFields } from '#domains/events/rules-read-only-fields'
import { findEvent } from '#domains/events/store'
import type { Actor } from '#lib/auth/actor'
import { ok, type Result } from '#lib/result'
import { editEvent } from './commands.ts'
import { type EventEditRequest, readOnlyEventFields } from './schema.ts'
import { toEditableEvent } from './view.ts'

/**
 * Edits an event for `POST` and `PATCH`, and returns the messages that this stopped.
 * @param unfitSettings - what becomes of a sent setting that doesn't fit the format
 */
export async function editEventByRequest(
  actor: Actor,
  id: string,
  request: EventEditRequest,
  unfitSettings: 'ignored' | 'refused',
): Promise<Result<StoppedMessage[]>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const event = await findEvent(id)
  if (!event) return noSuchEvent()

  const unchanged = checkReadOnlyFields(Object.keys(readOnlyEventFields), request, toEditableEvent(event))
  if (!unchanged.ok) return unchanged

  const fits = unfitSettings === 'refused' ? checkSettingsFit(event, request) : ok(null)
  if (!fits.ok) return fits

  const { revision, emailGuests, emailInvited, note, samePlace, ...edit } = request
  const saved = await editEvent(actor, id, revision, edit, { emailGuests, emailInvited, note, samePlace })
  return saved.ok ? ok(saved.value.stopped) : saved
}
