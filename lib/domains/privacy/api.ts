import { z } from 'zod'
import { operation } from '#lib/http/handler/api-operation'

export const readOwnData = operation({
  method: 'GET',
  path: '/api/own-data',
  tag: 'account',
  access: 'members',
  summary: 'Exports all data about the signed-in person.',
  answers: { 200: z.looseObject({ about: z.string(), profile: z.looseObject({ id: z.uuid() }) }) },
  refusals: { 401: ['sign-in-first'], 429: ['too-many'] },
})
