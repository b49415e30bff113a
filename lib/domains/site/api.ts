import { z } from 'zod'
import { themeBody } from '#lib/http/color-themes'
import { operation } from '#lib/http/handler/api-operation'

const seconds = z.int().min(0)

const status = z
  .enum(['ok', 'degraded', 'stopping', 'down'])
  .describe('`degraded`: the site serves requests, but a check has failed. `stopping` and `down`: it serves none.')

const details = z.strictObject({
  status,
  process: z.strictObject({
    uptime: seconds.describe('In seconds.'),
    streams: seconds.describe('The number of open board streams.'),
  }),
  database: z
    .enum(['up', 'read-only', 'down'])
    .describe('`read-only` if writes fail: the disk is full, or the database is a standby.'),
  worker: z.enum(['up', 'down', 'unknown']),
  queue: z
    .strictObject({ waiting: z.int(), failed: z.int(), oldest: seconds })
    .nullable()
    .describe('Background jobs, except those scheduled for later. `oldest` is an age in seconds.'),
  problems: z.array(z.strictObject({ check: z.string(), title: z.string(), advice: z.string() })),
  freeBytes: z.number().nullable().describe('Free space on the disk of this server’s data folder.'),
  lastBackupAt: z.iso.datetime().nullable(),
})

const health = z.union([details, z.strictObject({ status })])

/** The health check's response. The public gets only the status, because load and failures are private. */
export type ShownHealth = z.infer<typeof health>

export const readHealth = operation({
  method: 'GET',
  path: '/api/health',
  tag: 'site',
  access: 'everyone',
  summary:
    'Returns the site’s health, with 503 if it cannot serve requests. Details are for organizers and clients on the same machine.',
  identify: false,
  answers: { 200: health, 503: health },
})

export const readMetrics = operation({
  method: 'GET',
  path: '/api/metrics',
  tag: 'site',
  access: 'monitoring',
  summary: 'Returns metrics for Prometheus, to clients on the same machine or with METRICS_TOKEN as a bearer token.',
  identify: false,
  answers: { 200: { files: { 'text/plain': 'text' } } },
  refusals: { 401: ['wrong-secret'] },
})

export const readDocument = operation({
  method: 'GET',
  path: '/api/openapi.json',
  tag: 'site',
  access: 'everyone',
  summary: 'Returns this document.',
  identify: false,
  answers: { 200: z.looseObject({ openapi: z.literal('3.1.1') }) },
})

export const chooseTheme = operation({
  method: 'POST',
  path: '/api/theme',
  tag: 'site',
  access: 'everyone',
  summary: 'Sets the color theme, in a cookie. `system` follows the device.',
  form: true,
  body: themeBody,
  examples: [{ theme: 'dark' }],
  answers: { 200: themeBody },
})
