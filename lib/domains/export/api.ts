import { boardParams } from '#domains/board/model/schema'
import { eventParams } from '#domains/events/schema'
import { operation } from '#lib/http/handler/api-operation'
import { boardCopy, excelType, exportQuery, guestsExportQuery } from './schema.ts'

export const exportBoard = operation({
  method: 'GET',
  path: '/api/boards/{boardId}/export',
  tag: 'boards',
  access: 'board-viewers',
  summary: 'Exports the board as this viewer sees it, in Markdown, CSV or JSON.',
  params: boardParams,
  query: exportQuery,
  identify: false,
  answers: { 200: { files: { 'application/json': boardCopy, 'text/markdown': 'text', 'text/csv': 'text' } } },
  refusals: { 404: ['no-such-board'] },
})

export const exportSubscribers = operation({
  method: 'GET',
  path: '/api/subscriptions',
  tag: 'subscriptions',
  byToken: true,
  summary: 'Exports all subscribers with their proof of consent, as CSV.',
  answers: { 200: { files: { 'text/csv': 'text' } } },
  refusals: { 403: ['organizers-only'], 429: ['too-many'] },
})

export const exportGuests = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/guests/export',
  tag: 'organizing',
  byToken: true,
  summary:
    'Exports the guest list of an event as CSV, or as a workbook for Excel. `columns=short` leaves out `status` and `answers`, which repeat other columns. `show` keeps only the RSVPs of that filter, without walk-ins.',
  params: eventParams,
  query: guestsExportQuery,
  answers: { 200: { files: { 'text/csv': 'text', [excelType]: 'text' } } },
  refusals: { 401: ['sign-in-first'], 403: ['organizers-only'], 404: ['no-such-event'], 429: ['too-many'] },
})

export const exportCommunity = operation({
  method: 'GET',
  path: '/api/organize/export',
  tag: 'organizing',
  byToken: true,
  summary:
    'Exports the whole community as a ZIP file: a static site, and drafts and people as CSV and JSON. On a site for members only, all of it is in `private/`.',
  answers: { 200: { files: { 'application/zip': 'text' } } },
  refusals: { 401: ['sign-in-first'], 403: ['organizers-only'], 429: ['too-many'] },
})
