import { giveFeedback } from '#domains/events/pages/api'
import { submitFeedback } from '#domains/notes/feedback/feedback'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Where the page shows the answer to each action. A phone has only the rating in its first screen. */
const fragmentsOfAnswers = { rate: '', comment: '#comment', subscribe: '#next' }

/** Rates an event, comments on it, or subscribes to future ones, using the token from a thank-you email. */
export const POST = handleForm(
  giveFeedback,
  { name: 'feedback-link', back: ({ token }) => paths.feedback(token) },
  async ({ request, params, body }) => {
    const done = await submitFeedback(params.token, body, request.headers.get('cookie'))
    if (!done.ok) return done

    return ok({ to: paths.feedback(params.token) + fragmentsOfAnswers[body.action], json: { done: body.action } })
  },
)
