import { rsvpToken } from '#domains/events/calendar/queries'
import { processBounce, recordInboundWebhookCall } from '#domains/mail/bounces-and-inbound-webhook'
import { enqueueMail } from '#domains/mail/outbox'
import { parseInboundWebhookBody, refusalAdvice } from '#domains/mail/rules-inbound'
import { type CalendarReply, parseCalendarReply } from '#lib/calendar/parse-invitation-reply'
import { db, readDatabaseTime, transaction } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import type { InboundBody } from '#lib/http/handler/inbound-email'
import { isId } from '#lib/ids'
import { log } from '#lib/log'
import { fail, ok, type Result } from '#lib/result'
import { cancelRsvpByLink, undoCancelByLink } from './commands.ts'

export type InboundOutcome = 'canceled' | 'restored' | 'noted' | 'bounced' | 'ignored'

/** Handles an incoming calendar reply or bounce. Other emails, duplicates and outdated replies change nothing. */
export async function receiveMail({ text, contentType, cut }: InboundBody): Promise<Result<InboundOutcome>> {
  const posted = await parseInboundWebhookBody(text, contentType)
  if (posted.kind === 'refused' && cut) {
    // An oversized body is not recorded as a fault of the webhook, because anyone can send a large email.
    log().info('the inbound hook ignored a body that is too large')
    return ok('ignored')
  }
  await transaction((tx) => recordInboundWebhookCall(tx, posted))
  if (posted.kind === 'refused') {
    const { refusal, confirmUrl } = posted
    log().warn(
      { refusal, contentType, length: text.length, confirmUrl },
      'the inbound hook got a body that is no email',
    )
    return fail('invalid', 'not-an-email', refusalAdvice[refusal])
  }
  if (posted.kind === 'email' && posted.bounces.length === 0) {
    const reply = posted.calendars.map(parseCalendarReply).find(Boolean)
    return ok(reply ? await handleCalendarReply(reply, posted.from) : 'ignored')
  }
  let done: InboundOutcome = 'ignored'
  for (const bounce of posted.bounces) if (await transaction((tx) => processBounce(tx, bounce))) done = 'bounced'
  return ok(done)
}

async function handleCalendarReply(reply: CalendarReply, from: string | null): Promise<InboundOutcome> {
  const rsvp = await findRsvpForReply(reply.uid, reply.email)
  if (!rsvp) return 'ignored'
  // Ignore a reply to an outdated invitation, which has a lower SEQUENCE. A guest's own reply can raise the SEQUENCE
  // too. That doesn't outdate the invitation, so they can still change their answer.
  const latest = rsvp.repliedTo !== null && rsvp.sequence === rsvp.repliedLeft ? rsvp.repliedTo : rsvp.sequence
  if (reply.sequence < latest || (rsvp.repliedAt !== null && reply.at <= rsvp.repliedAt)) return 'ignored'
  if (from !== rsvp.person.email) {
    if (reply.answer === 'declined' && rsvp.status !== 'cancelled')
      await askToConfirmDecline(rsvp.event, rsvp.person.email)
    return 'ignored'
  }
  const done = await applyCalendarReply(reply, rsvp.status, rsvpToken(rsvp))
  if (done === 'ignored') return done
  const repliedLeft = await readCalendarSequence(rsvp.id)
  await saveCalendarReply(rsvp.id, { repliedAt: reply.at, repliedTo: latest, repliedLeft })
  return done
}

/** Cancels or restores the RSVP just as its page would, so that the guest gets the same emails. */
async function applyCalendarReply({ answer }: CalendarReply, status: string, link: string): Promise<InboundOutcome> {
  const action = answer === 'declined' ? 'cancel' : 'undo'
  if (answer === 'tentative' || (action === 'cancel') === (status === 'cancelled')) return 'noted'
  const done = await limitConcurrentTransactions(() =>
    action === 'cancel' ? cancelRsvpByLink(link) : undoCancelByLink(link),
  )
  if (!done.ok) return 'ignored'
  return action === 'cancel' ? 'canceled' : 'restored'
}

/**
 * Asks the guest by email to confirm a calendar's “No” that came from an address other than theirs. Some calendars
 * reply that way, but the reply could be forged.
 */
async function askToConfirmDecline(event: { id: string; overAt: Date }, to: string): Promise<void> {
  await transaction(async (tx) => {
    if ((await readDatabaseTime(tx)) >= event.overAt) return
    await enqueueMail(tx, { kind: 'rsvp-link', to, payload: { eventId: event.id, declined: true }, limit: 'request' })
  })
}

/** Finds the RSVP of a calendar reply by the event’s UID and the guest’s address, even if the reply dropped a +tag. */
async function findRsvpForReply(uid: string, email: string) {
  const id = uid.split('@')[0] ?? ''
  const event = { OR: [{ uid }, ...(isId(id) ? [{ id, uid: null }] : [])] }
  const find = (address: Prisma.StringFilter) =>
    db().rsvp.findFirst({ where: { event, person: { email: address } }, include: { event: true, person: true } })
  const [name, domain] = email.replace(/[\\%_]/g, '\\$&').split('@')
  return (await find({ equals: email })) ?? find({ startsWith: `${name}+`, endsWith: `@${domain}` })
}

/** Records the reply on the RSVP, with its SEQUENCE before the reply (`repliedTo`) and after it (`repliedLeft`). */
async function saveCalendarReply(
  id: string,
  reply: { repliedAt: Date; repliedTo: number; repliedLeft: number },
): Promise<void> {
  await db().rsvp.updateMany({ where: { id }, data: reply })
}

/** The SEQUENCE of the last calendar message to a guest. */
async function readCalendarSequence(id: string): Promise<number> {
  return (await db().rsvp.findUnique({ where: { id }, select: { sequence: true } }))?.sequence ?? 0
}
