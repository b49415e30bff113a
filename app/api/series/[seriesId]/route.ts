import { programChoicesOf } from '#domains/events/changes/schema'
import { editSeries, readSeries } from '#domains/events/pages/api'
import * as commands from '#domains/events/series/commands'
import { getEditableSeries } from '#domains/events/series/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

/** A series with its upcoming dates, for organizers. */
export const GET = handle(readSeries, ({ actor, params }) => getEditableSeries(actor, params.seriesId))

export const POST = handle(
  editSeries,
  ({ actor, params, body: { revision, emailGuests, emailInvited, note, samePlace, ...series } }) =>
    runActionAs(actor, (organizer) => {
      const choices = programChoicesOf({ emailGuests, emailInvited, note, samePlace })
      return commands.editSeries(organizer, params.seriesId, revision, series, choices)
    }),
)
