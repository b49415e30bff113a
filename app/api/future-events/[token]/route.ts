import { chooseFutureEvents } from '#domains/events/regulars/api'
import { acceptFutureEventsOption } from '#domains/events/regulars/future-events'
import { returnPath } from '#domains/people/person/schema'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

const pageAfter = (next: string | undefined, chose: string) =>
  `${returnPath.parse(next) ?? paths.events()}?chose=${chose}`

export const POST = handleForm(
  chooseFutureEvents,
  { name: 'future-events', back: (_params, { next }) => pageAfter(next, 'refused'), neverStore: ['next'] },
  async ({ params: { token }, body: { choice, next } }) => {
    const done = await acceptFutureEventsOption({ choice, token })
    return done.ok ? ok({ to: pageAfter(next, choice), json: {} }) : done
  },
)
