import { z } from 'zod'
import { operation } from '#lib/http/handler/api-operation'
import { linkToken } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'

export const stillMeetingAnswer = z.enum(['carry-on', 'take-break'], {
  error: tLater('Choose to carry on or to take a break.'),
})
export type StillMeetingAnswer = z.output<typeof stillMeetingAnswer>

export const answerQuietSeries = operation({
  method: 'POST',
  path: '/api/still-meeting/{token}',
  tag: 'series',
  access: 'link-holders',
  summary:
    'Lets a quiet series carry on, or take a break. The token comes from an organizer’s email “Are you still meeting?”, and works for two years. Once anyone has answered, it changes nothing.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({ answer: stillMeetingAnswer }),
  examples: [{ answer: 'carry-on' }],
  answers: { 200: z.strictObject({}) },
  refusals: { 404: ['bad-link'] },
})
