import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { getListBacklog } from '#domains/mail/daily-limit'
import { forecastSending } from '#domains/mail/rules-daily-limit'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { computeChangeConsequences } from './commands.ts'
import { type ChangeRequest, lockAndComputeEventChanges } from './commands-compute-changes.ts'
import { describeStartsInGuestZones } from './queries-time-zones.ts'
import { type Change, type Consequences, eventAsGuestsLastSawIt } from './rules.ts'
import { countOutdatedMails } from './store.ts'
import { type Confirmation, describeChangesToConfirm } from './view.ts'

/** Previews changes to events for an organizer: their effects, and the new start times in the guests' time zones. */
export async function previewChanges(actor: Actor, changes: readonly Change[]) {
  const plans: Consequences[] = []
  // The preview counts invited people apart from those who get the guests' emails.
  const choices = { emailInvited: false }
  for (const change of changes) plans.push(await computeChangeConsequences(db(), actor, change, new Date(), choices))
  const moved = plans.filter(
    ({ before, after, notices }) => notices.length > 0 && +eventAsGuestsLastSawIt(before).startsAt !== +after.startsAt,
  )
  const confirmation = describeChangesToConfirm(plans, (await getSite()).hourCycle)

  return {
    confirmation: {
      ...confirmation,
      effects: [...confirmation.effects, ...(await describeWaitOf(confirmation.invited))],
    },
    newStarts: await describeStartsInGuestZones(
      actor,
      moved.map(({ after }) => after),
    ),
    emails: new Set(plans.flatMap(({ notices }) => notices.map(({ mail }) => mail.to))).size,
  }
}

/** Says how long invited people will wait for the news, if at all. Changes go before the other emails that are held. */
async function describeWaitOf(invited: Confirmation['invited']): Promise<string[]> {
  const backlog = invited && (await getListBacklog())
  const days = invited && backlog && forecastSending({ ...backlog, held: 0 }, { count: invited.count })?.days
  if (!days) return []

  return [
    t(
      'Because of the daily limit, emailing invited people will take about {days, plural, one {# day} other {# days}}.',
      { days },
    ),
  ]
}

/** What an edit or a new status would do, or why it would be refused. Saves nothing. */
export async function previewEditOrStatusChange(
  actor: Actor,
  id: string,
  request: ChangeRequest,
): Promise<Result<Confirmation>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const changes = await transaction((tx) => lockAndComputeEventChanges(tx, id, request))
  if (!changes.ok) return changes
  const { confirmation, newStarts } = await previewChanges(actor, changes.value)
  const renumbered =
    changes.value.length > 1 ? [t('Events of the series get new numbers, in the order of their dates.')] : []
  return ok({
    ...confirmation,
    effects: [...newStarts.map(({ forGuests }) => forGuests), ...renumbered, ...confirmation.effects],
  })
}

export type RemovalPreview = Confirmation & Pick<Consequences, 'didNotHappen'>

export async function previewDeleteOrUnpublish(actor: Actor, event: Event): Promise<Result<RemovalPreview>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const removal = event.status === 'draft' ? 'delete-draft' : 'unpublish'
  const plan = await computeChangeConsequences(db(), actor, { event, removal }, new Date())
  if (plan.refusal) return { ok: false, failure: plan.refusal }
  return ok({ ...describeChangesToConfirm([plan], (await getSite()).hourCycle), didNotHappen: plan.didNotHappen })
}

/** The emails about an event that were dropped because they were out of date, by kind. For organizers. */
export async function getOutdatedMails(actor: Actor, eventId: string): Promise<{ kind: string; count: number }[]> {
  return mayEditEvents(actor) ? countOutdatedMails(db(), eventId) : []
}
