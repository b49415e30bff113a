import { z } from 'zod'
import { returnPath } from '#domains/people/person/schema'
import { operation } from '#lib/http/handler/api-operation'
import { linkToken } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'
import { stopSeriesBody } from './schema.ts'

const choice = z.enum(['invitations', 'series'], { error: tLater('Choose invitations or a seat at every event.') })
export type FutureEventsChoice = z.output<typeof choice>

export const chooseFutureEvents = operation({
  method: 'POST',
  path: '/api/future-events/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Subscribes a guest to `invitations`, or gives them a seat at every event of the `series`. The token comes from the page that says “Your seat is saved”, and works for a day.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({ choice, next: returnPath }),
  examples: [{ choice: 'invitations' }],
  answers: { 200: z.strictObject({}) },
  refusals: { 403: ['removed'], 404: ['bad-link', 'no-such-series'] },
})

export const stopSeries = operation({
  method: 'POST',
  path: '/api/stop-series/{token}',
  tag: 'subscriptions',
  access: 'link-holders',
  summary:
    'Stops the invitations, messages and notes of one series, and a seat at each of its events, or undoes that. The token is that of an unsubscribe link.',
  form: true,
  params: z.object({ token: linkToken }),
  body: stopSeriesBody,
  examples: [{ seriesId: '4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11', action: 'stop' }],
  answers: { 200: z.strictObject({}) },
  refusals: { 403: ['removed'], 404: ['bad-link', 'no-such-series'] },
})

export const undoSeries = operation({
  method: 'POST',
  path: '/api/undo-series/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Undoes the choice of a seat at every event of a series, and gives back the upcoming seats since then. The token comes from the email about that choice, and works for 90 days.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({}),
  examples: [{}],
  answers: { 200: z.strictObject({}) },
  refusals: { 404: ['bad-link'] },
})

export const rejoinSeries = operation({
  method: 'POST',
  path: '/api/rejoin-series/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Gives a former regular a seat at every event of a series again. The token comes from the email “Still want a seat every time?” or “We’ve stopped saving you seats”, and works for 90 days.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({}),
  examples: [{}],
  answers: { 200: z.strictObject({}) },
  refusals: { 404: ['bad-link', 'no-such-series'] },
})
