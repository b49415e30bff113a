import type { MailPayloads } from '#domains/mail/payload-and-template-types'

export type InviteeNews = MailPayloads['invitation-changed']

/** One email instead of a held one and the next, told from what its reader last heard. Null if they know all. */
export function combineInviteeNews(held: InviteeNews | undefined, next: InviteeNews): InviteeNews | null {
  if (!held) return next

  const lastHeardOfCancellation = held.news === 'restored'
  if (next.news === 'cancelled') return lastHeardOfCancellation ? null : { ...held, news: 'cancelled' }

  // If the event is as it was by then, the template in mail-to-invitees.ts drops the email.
  return { ...held, news: lastHeardOfCancellation ? 'restored' : 'changed' }
}
