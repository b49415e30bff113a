import { addWithRowOfTalk } from '#domains/events/roles/commands-with'
import { markVolunteerOfferPlanned, setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { createOffer } from '#domains/people/offers/store'
import { db } from '#lib/db/client'
import { step, userStep } from '#tests/season/step'
import { names, rsvpOf } from '#tests/season/world'

export const addTalk = userStep(
  'PERSON’s talk is planned for EVENT, and gets its row',
  names,
  {},
  async ({ world, user, event }) => {
    // Only guests with a seat speak, since a speaker would get one even beyond the limit that the invariants check.
    if (!user.account || rsvpOf(event, user.account)?.status !== 'going') return null
    // The offer has another name than the account, which must stay as private as before.
    const talk = { name: 'A speaker', email: user.account.email, answers: { side: 'explain', topic: 'Raft' } }
    const id = await createOffer(db(), { ...talk, kind: 'speaker', confirmedAt: new Date() })
    const planned = await markVolunteerOfferPlanned(world.organizer, { id, eventId: event.id })
    if (!planned.ok) return planned
    const added = await addWithRowOfTalk(world.organizer, { id })
    if (added.ok) world.editedByHand.set(event.id, [...(world.editedByHand.get(event.id) ?? []), 'with'])
    return added
  },
)

export const declineTalk = step('The talk at EVENT is declined', {}, async ({ world, event }) => {
  const offer = await db().offer.findFirst({ where: { eventId: event.id }, orderBy: { confirmedAt: 'asc' } })
  return offer && setVolunteerOfferState(world.organizer, { id: offer.id, state: 'declined' })
})
