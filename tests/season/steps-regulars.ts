import { POST as rejoinRoute } from '#app/api/rejoin-series/[token]/route'
import { POST as subscriptionRoute } from '#app/api/subscriptions/[token]/route'
import { rejoinToken } from '#domains/events/regulars/rejoin-link'
import { isRegular } from '#domains/events/regulars/store'
import { endRegularAsOrganizer } from '#domains/events/rsvp/commands-end-regular'
import { makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { advance, settle, type UserScene, userStep } from '#tests/season/step'
import { isQuiet, type Person, type World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

export async function checkRegular(world: World, person: Person, expected: boolean, promise: string): Promise<void> {
  await settle(world)
  if ((await isRegular(db(), world.seriesId, person.id)) !== expected) throw new Breach(promise, person.name)
  await advance(world)
}

/** A subscriber presses the button of the email to former regulars. */
async function rejoin({ world, user }: UserScene): Promise<Person | null> {
  const person = world.people.find((one) => !isQuiet(one) && !one.unsubscribed && !one.blocked)
  if (!person || !world.workerRuns) return null

  const token = rejoinToken({ seriesId: world.seriesId, personId: person.id }, person.email)
  if (!(await post(user, rejoinRoute, { token })).ok) return null

  await checkRegular(world, person, true, 'The button makes a regular again')
  return person
}

export const unsubscribeAndUndo = userStep(
  'PERSON unsubscribes with a regular’s link, and presses Undo',
  ['stranger'],
  {},
  async (scene) => {
    const { world, user } = scene
    const person = await rejoin(scene)
    const subscription =
      person && (await db().subscription.findUnique({ where: { email: person.email, endedAt: null } }))
    if (!subscription) return null

    const token = makeUnsubscribeToken(subscription.id)
    for (const action of ['unsubscribe', 'undo']) {
      valued(await post(user, subscriptionRoute, { token }, { action }))
      person.unsubscribed = action === 'unsubscribe'
      await checkRegular(world, person, action === 'undo', 'Unsubscribing ends being a regular, until Undo')
    }
    return ok(null)
  },
)

export const endByOrganizer = userStep('PERSON stops saving seats for a regular', ['organizer'], {}, async (scene) => {
  const { world } = scene
  const person = await rejoin(scene)
  if (!person) return null

  valued(await endRegularAsOrganizer(world.organizer, { seriesId: world.seriesId, personId: person.id }))
  await checkRegular(world, person, false, 'An organizer can end being a regular')
  return ok(null)
})
