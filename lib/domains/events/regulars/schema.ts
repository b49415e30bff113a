import { z } from 'zod'
import { id } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'

export const stopSeriesBody = z.object({
  seriesId: id,
  action: z.enum(['stop', 'undo'], { error: tLater('Use one of the buttons.') }),
})
export type StopSeriesInput = z.output<typeof stopSeriesBody>

export const endRegularBody = z.object({ seriesId: id, personId: id })
