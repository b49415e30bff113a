import { giveFeedback } from '#lib/events/pages/api'
import { handleForm } from '#lib/http/handler/handle-form'
import { submitFeedback } from '#lib/notes/feedback/feedback'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Rates an event, comments on it, or subscribes to future ones, using the token from a thank-you email. */
export const POST = handleForm(
  giveFeedback,
  { name: 'feedback-link', back: ({ token }) => paths.feedback(token) },
  async ({ request, params, body }) => {
    const done = await submitFeedback(params.token, body, request.headers.get('cookie'))
    return done.ok ? ok({ to: paths.feedback(params.token), json: { done: body.action } }) : done
  },
)
