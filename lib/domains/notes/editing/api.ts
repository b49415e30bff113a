import { z } from 'zod'
import { eventParams } from '#domains/events/schema'
import { notesActionBody, notesVisibility } from '#domains/notes/schema'
import { operation } from '#lib/http/handler/api-operation'

export const readNotes = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/notes',
  tag: 'organizing',
  access: 'moderators-and-note-takers',
  summary: 'Returns the notes of an event as they are edited. `notes` is null before someone begins them.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      notes: z
        .strictObject({
          status: z.enum(['draft', 'published']),
          visibility: notesVisibility.describe('Like `status`, but `shared` for a draft that is shared by link.'),
          revision: z.int().min(0),
          markdown: z.string(),
          topics: z.array(z.strictObject({ id: z.string(), title: z.string(), markdown: z.string() })),
          updatedAt: z.iso.datetime(),
          photos: z.array(z.strictObject({ url: z.string(), alt: z.string(), width: z.int(), height: z.int() })),
          recordingUrl: z.string().nullable(),
          slidesUrl: z.string().nullable(),
          came: z.int().nullable().describe('How many people attended. Null unless an editor has entered it.'),
        })
        .nullable(),
      hiddenWords: z
        .array(z.string())
        .describe(
          'Texts that a moderator has hidden on the board, notes that were taken back, and words that their author has replaced, if they are still in the notes.',
        ),
    }),
  },
  refusals: { 401: ['sign-in-first'], 403: ['not-your-notes'], 404: ['no-such-event'] },
})

export const changeNotes = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/notes',
  tag: 'organizing',
  access: 'moderators-and-note-takers',
  summary:
    'Begins the notes of an event, from its closed board if there is one, saves them, publishes or unpublishes them. `close-board` closes a board that is still running, which drafts the notes; note-takers may not. Only organizers publish and unpublish. Publishing also sends them to the guests with the thank-you email. Those emails wait ten minutes for corrections, unless you call `send-now`. Notes that are shared by link in Organize are a `draft` that only organizers save, and `unpublish` stops sharing them. Notes with readers are refused as `private-text` while they hold the event’s link to join, or a whole item that was hidden or withdrawn on the board; the answer names each. Send the `revision` that you read. Photos, `recordingUrl`, `slidesUrl` and `came` stay as they are unless you send them. `save-topic` and `add-takeaway` change one of the `topics` that you read, and email no one. With `revision`, they are merged with what was saved since.',
  byToken: true,
  params: eventParams,
  body: notesActionBody,
  examples: [
    { action: 'save', revision: 0, markdown: '## Clock skew\n\nIt depends.' },
    { action: 'unpublish' },
    { action: 'begin' },
  ],
  answers: { 200: z.null() },
  refusals: {
    403: ['not-your-notes', 'organizers-only', 'already-published', 'not-moderator'],
    404: ['no-such-event', 'no-notes'],
    409: ['edited-meanwhile', 'not-published', 'event-cancelled', 'meeting-ahead', 'board-running', 'topic-gone'],
    422: ['notes-empty', 'private-text', 'no-such-picture', 'text-too-long', 'text-too-nested', 'spills-over'],
    429: ['too-many'],
  },
})
