import { requestRsvp } from '#domains/events/rsvp/commands'
import { requestSignIn } from '#domains/people/commands'
import { mayJoin } from '#domains/people/person/membership'
import { requestSubscription } from '#domains/people/subscriptions/commands'
import { saveAccessSettings } from '#domains/site/store'
import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { userStep } from '#tests/season/step'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { closeSite } from '#tests/support/community/members-only'

const outsider = 'outsider@elsewhere.example.org'

/** It opens the site again, since the season's readers call queries directly, without the gate. */
export const closeForAMoment = userStep(
  'The site is for members only, while an outsider asks for a seat at EVENT',
  ['organizer'],
  {},
  async ({ world, event }) => {
    if (!world.workerRuns) return null
    await closeSite()

    for (const { name, email, blocked } of world.people)
      if ((await mayJoin(db(), email)) === Boolean(blocked))
        throw new Breach('Members only: everyone keeps their access, unless they are blocked', name)

    await requestRsvp(event.slug, { name: 'Outsider', email: outsider })
    await requestSubscription({ email: outsider })
    await requestSignIn({ email: outsider }, 'a browser')
    await runDueJobs()

    const mail = await db().localMail.findFirst({ where: { recipient: outsider } })
    if (mail) throw new Breach('Members only: an outsider gets no email', mail.subject)

    await saveAccessSettings(db(), { access: 'public' })
    return ok(null)
  },
)
