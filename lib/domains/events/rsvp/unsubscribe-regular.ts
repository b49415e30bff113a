import { restoreRegular } from '#domains/events/regulars/commands'
import { enqueueMail } from '#domains/mail/outbox'
import { mayJoin } from '#domains/people/person/membership'
import type { RegularSeats } from '#domains/people/subscriptions/commands'
import type { UnsubscribeLink } from '#domains/people/subscriptions/queries'
import { findOptOutOfRegular } from '#domains/people/subscriptions/store'
import { db } from '#lib/db/client'
import { endBeingRegular } from './commands-end-regular.ts'

/** An email's unsubscribe link also ends being a regular, and its Undo restores that. */
export const regularSeats: RegularSeats = {
  async end(tx, { id: personId }) {
    const seriesIds = (await tx.seriesRegular.findMany({ where: { personId } })).map(({ seriesId }) => seriesId)
    await endBeingRegular(tx, personId, seriesIds)
    return seriesIds
  },

  async restore(tx, person, seriesIds) {
    if (person.removedAt || !(await mayJoin(tx, person.email))) return

    const where = { id: { in: seriesIds }, stoppedBy: { none: { email: person.email } } }
    for (const { id } of await tx.series.findMany({ where, orderBy: { id: 'asc' } }))
      await restoreRegular(tx, id, person, 'link')
  },
}

/** The same for an email app's own button. That shows no page of ours, so an email says what has ended. */
export const regularSeatsWithEmail: RegularSeats = {
  ...regularSeats,

  async end(tx, person) {
    const seriesIds = await regularSeats.end(tx, person)
    if (seriesIds.length > 0)
      await enqueueMail(tx, {
        kind: 'regular-unsubscribed',
        to: person.email,
        payload: { personId: person.id, seriesIds },
      })
    return seriesIds
  },
}

/** `ended`: they were a regular until they unsubscribed. */
export type RegularState = 'regular' | 'ended' | 'none'

export async function getRegularStateOfLink(link: UnsubscribeLink): Promise<RegularState> {
  if (link.state === 'gone') return 'none'
  if ((await db().seriesRegular.count({ where: { person: { email: link.email } } })) > 0) return 'regular'

  return (await findOptOutOfRegular(db(), link.email)) ? 'ended' : 'none'
}
