import { getAllGuests } from '#domains/events/guests/queries'
import type { ManagedGuest } from '#domains/events/guests/view'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { findEvent } from '#domains/events/store'
import type { Actor } from '#lib/auth/actor'
import { ok, type Result } from '#lib/result'
import { type EditableEvent, toEditableEvent } from './view.ts'

/** An event for the API, with the same field names as a request to edit it. For organizers. */
export async function getEditableEvent(actor: Actor, id: string): Promise<Result<EditableEvent>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const event = await findEvent(id)
  return event ? ok(toEditableEvent(event)) : noSuchEvent()
}

type ListedGuest = Omit<
  ManagedGuest,
  'id' | 'askedAt' | 'came' | 'cameAt' | 'cameOnline' | 'stillComing' | 'heldTopics' | 'offeredUntil' | 'plusOnesAtHome'
> & {
  awaitsApproval: boolean
  personId: string
  offeredUntil: string | null
}

/** The guest list for the API. For organizers, and without email addresses for the event's moderators. */
export async function getGuestList(actor: Actor, id: string): Promise<Result<{ guests: ListedGuest[] }>> {
  const all = await getAllGuests(actor, id)
  if (!all.ok) return all
  return ok({
    guests: all.value.guests.map(
      ({
        id: personId,
        askedAt: _asked,
        came: _came,
        cameAt: _cameAt,
        cameOnline: _online,
        plusOnesAtHome: _atHome,
        stillComing: _stillComing,
        heldTopics: _topics,
        earlierAnswers: _earlier,
        offeredUntil,
        ...guest
      }) => ({
        personId,
        ...guest,
        awaitsApproval: guest.state === 'to-approve',
        offeredUntil: offeredUntil?.toISOString() ?? null,
      }),
    ),
  })
}
