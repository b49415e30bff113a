import { z } from 'zod'
import { eventParams } from '#domains/events/schema'
import { operation } from '#lib/http/handler/api-operation'
import { slugParams } from '#lib/text/slugs'
import { eventRole, ownRoleBody, roleActionBody } from './schema.ts'

const count = z.int().min(0)

export const listEventRoles = operation({
  method: 'GET',
  path: '/api/organize/events/{eventId}/roles',
  tag: 'organizing',
  access: 'moderators',
  summary:
    'Lists who moderates, takes notes, hosts and speaks at an event, and how many more people it needs. An edit of the event changes how many it wants.',
  byToken: true,
  params: eventParams,
  answers: {
    200: z.strictObject({
      open: z
        .strictObject({ moderator: count, 'note-taker': count, host: count, speaker: count })
        .describe('How many more people the event needs for each role.'),
      people: z.array(
        z.strictObject({
          role: eventRole,
          personId: z.uuid(),
          name: z.string(),
          email: z.string().nullable().describe('Null unless you are an organizer.'),
          waits: z
            .boolean()
            .describe('Whether the person volunteered to moderate or host, and no organizer has accepted yet.'),
          hasSeat: z.boolean(),
        }),
      ),
      invited: z
        .array(z.string())
        .describe('The email addresses of invited moderators who haven’t signed in yet. Only for organizers.'),
    }),
  },
  refusals: { 401: ['sign-in-first'], 403: ['organizers-only'], 404: ['no-such-event'] },
})

export const changeEventRoles = operation({
  method: 'POST',
  path: '/api/organize/events/{eventId}/roles',
  tag: 'organizing',
  summary:
    'Gives someone a role at an event, or takes it back. Both email them. Assigning `moderator` or `host` also accepts a member who claimed it, and seats such a host from the waitlist, also over the limit. `uninvite` withdraws the invitation of a moderator who has not signed in yet.',
  byToken: true,
  params: eventParams,
  body: roleActionBody,
  examples: [
    { action: 'remove', personId: '4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11', role: 'host' },
    { action: 'uninvite', email: 'ana@example.org' },
  ],
  answers: { 200: z.null() },
  refusals: { 403: ['organizers-only'], 404: ['no-such-event'], 429: ['too-many'] },
})

export const readRoles = operation({
  method: 'GET',
  path: '/api/events/{slug}/roles',
  tag: 'events',
  access: 'everyone',
  summary:
    'Lists what members can do at an event: how many more people it needs for each role, and who does it already, if they agreed to be named.',
  params: slugParams,
  answers: {
    200: z.strictObject({
      roles: z.array(
        z.strictObject({
          role: eventRole,
          open: count.describe('How many more people the role needs.'),
          names: z.array(z.string()),
          mine: z
            .strictObject({ agreed: z.boolean(), waits: z.boolean() })
            .nullable()
            .describe(
              'Null unless you have the role. `agreed` is true if the event’s page may name you, and `waits` until an organizer accepts you.',
            ),
        }),
      ),
    }),
  },
  refusals: { 404: ['no-such-event'] },
})

export const changeOwnRole = operation({
  method: 'POST',
  path: '/api/events/{slug}/roles',
  tag: 'events',
  access: 'members',
  summary:
    'Claims a role at an event for the signed-in member, with a seat, or gives it back. `name` chooses whether the event’s page may name them. Moderators need no seat, but an organizer has to accept them. At a full event, a host joins the waitlist.',
  params: slugParams,
  body: ownRoleBody,
  examples: [
    { action: 'claim', role: 'speaker' },
    { action: 'name', role: 'speaker', named: true },
    { action: 'return', role: 'speaker' },
  ],
  answers: { 200: z.null() },
  refusals: {
    401: ['sign-in-first'],
    403: ['removed'],
    404: ['no-such-event', 'no-such-role'],
    409: ['role-taken', 'no-seat', 'rsvps-closed', 'event-cancelled', 'event-over'],
    429: ['too-many', 'too-many-changes'],
  },
})
