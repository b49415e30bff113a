import { type EventStatus, isPublicEvent } from '#domains/events/rules-status'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

export const audiences = ['going', 'waitlist', 'last', 'subscribers', 'unanswered'] as const
export type Audience = (typeof audiences)[number]

/** A message's audience as it is stored: group names, plus `tag:<tag>` and `pool:<in-person or online>` if chosen. */
export function encodeAudience(
  chosen: Record<Audience, boolean> & { tag?: string | undefined; pool?: string | undefined },
): string[] {
  return [
    ...audiences.filter((each) => chosen[each]),
    ...(chosen.tag ? [`tag:${chosen.tag}`] : []),
    ...(chosen.pool && (chosen.going || chosen.waitlist) ? [`pool:${chosen.pool}`] : []),
  ]
}

/** Reads the value after `tag:` or `pool:` from a stored audience; null if there is none. */
export function audienceFilterOf(audience: readonly string[], what: 'tag' | 'pool'): string | null {
  return audience.find((each) => each.startsWith(`${what}:`))?.slice(what.length + 1) ?? null
}

export type MessageState = 'draft' | 'scheduled' | 'sending' | 'sent'

type SendProgress = { sendAt: Date | null; reached: string | null; finishedAt: Date | null }

/** A message's state at the time `now`. Only a draft can be edited. */
export function messageStateOf({ sendAt, reached, finishedAt }: SendProgress, now: Date): MessageState {
  if (finishedAt) return 'sent'
  if (sendAt === null) return 'draft'
  return reached !== null || sendAt <= now ? 'sending' : 'scheduled'
}

/** Checks that a message can be sent: its event isn't a draft, and it has an audience. */
export function checkMessageSendable(event: { status: EventStatus } | null, audience: readonly string[]): Result<null> {
  if (event && !isPublicEvent(event))
    return fail('conflict', 'not-published', t('Publish the event first, then email people.'))
  if (audience.length === 0) {
    const message = t('Choose who gets it.')
    return fail('invalid', 'no-audience', message, { fields: { [event ? 'going' : 'subscribers']: [message] } })
  }
  return ok(null)
}

/** Whether a message that goes out now stays on the RSVP page, for people who get a seat later. */
export function staysOnRsvpPage(audience: readonly string[], event: { status: EventStatus } | null): boolean {
  return audience.includes('going') && event?.status === 'published'
}

export function messageNotFoundError(): ReturnType<typeof fail> {
  return fail('not-found', 'no-such-message', t('We can’t find that message.'))
}
