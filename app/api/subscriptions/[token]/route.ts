import { regularSeats } from '#domains/events/rsvp/unsubscribe-regular'
import { answerSubscription } from '#domains/people/api'
import { applySubscriptionLinkAction } from '#domains/people/subscriptions/commands'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

const subscriptionPagePath = (token: string, action: string | undefined) =>
  action === 'confirm' ? paths.subscribeLink(token) : paths.unsubscribe(token)

/** Confirms, ends or restores a subscription, using the token from an emailed link. */
export const POST = handleForm(
  answerSubscription,
  { name: 'subscription-link', back: ({ token }, { action }) => subscriptionPagePath(token, action) },
  async ({ params, body }) => {
    const done = await applySubscriptionLinkAction(params.token, body.action, regularSeats)
    return done.ok ? ok({ to: subscriptionPagePath(params.token, body.action), json: { done: body.action } }) : done
  },
)
