import { type Actor, isOrganizer } from '#lib/auth/actor'
import { env } from '#lib/env'
import { findInboundHook } from './store.ts'
import { type InboundStatus, refusalAdvice } from './view.ts'

/** Whether calendar replies reach the site. Setting the secret isn't enough: at least one email must have come in. */
export async function receivesCalendarReplies(): Promise<boolean> {
  return env().mailInboundSecret !== null && Boolean((await findInboundHook())?.emailAt)
}

/** What the inbound hook last received. Null unless the actor is an organizer. */
export async function getInboundStatus(actor: Actor): Promise<InboundStatus | null> {
  if (!isOrganizer(actor)) return null
  const { emailAt = null, reportAt = null, refusedAt, refusal } = (await findInboundHook()) ?? {}
  const status = { on: env().mailInboundSecret !== null, emailAt, reportAt }
  if (!refusedAt || !refusal) return { ...status, refused: null }
  const latest = [emailAt, reportAt].every((at) => !at || at <= refusedAt)
  return { ...status, refused: { at: refusedAt, advice: refusalAdvice[refusal], latest } }
}
