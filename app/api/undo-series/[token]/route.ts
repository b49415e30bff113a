import { undoSeries } from '#domains/events/regulars/api'
import { undoSeriesBooking } from '#domains/events/rsvp/undo-series-booking'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  undoSeries,
  { name: 'undo-series', back: ({ token }) => paths.undoSeries(token) },
  async ({ params: { token } }) => {
    const done = await undoSeriesBooking(token)
    return done.ok ? ok({ to: paths.undoSeries(token), json: {} }) : done
  },
)
