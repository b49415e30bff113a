import { createSeries, listAllSeries } from '#domains/events/pages/api'
import * as commands from '#domains/events/series/commands'
import { getSeriesList } from '#domains/events/series/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

/** All series, for organizers. */
export const GET = handle(listAllSeries, ({ actor }) => getSeriesList(actor))

/** Creates a series with its first events. */
export const POST = handle(createSeries, ({ actor, body: { copyOf, ...series } }) =>
  runActionAs(actor, (organizer) => commands.createSeries(organizer, series, copyOf)),
)
