import { rejoinSeries } from '#domains/events/regulars/api'
import { rejoinSeriesByLink } from '#domains/events/regulars/rejoin-link'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  rejoinSeries,
  { name: 'rejoin-series', back: ({ token }) => paths.rejoinSeries(token) },
  async ({ params: { token } }) => {
    const done = await rejoinSeriesByLink(token)
    return done.ok ? ok({ to: paths.rejoinSeries(token), json: {} }) : done
  },
)
