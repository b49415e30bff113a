import { z } from 'zod'
import { answerOfChange } from '#domains/events/changes/schema'
import { feedbackBody } from '#domains/events/feedback/schema'
import { repeats, weekdays } from '#domains/events/recurrence/rules'
import { ownSettingNames } from '#domains/events/recurrence/rules-inherited-settings'
import { eventStatuses } from '#domains/events/rules-status'
import {
  confirmByCodeFields,
  eventListQuery,
  eventModes,
  resendLinkBody,
  rsvpActionBody,
  rsvpBody,
  seriesParams,
} from '#domains/events/schema'
import { publicEvent } from '#domains/events/schema-event-view'
import { pickFromEachSetting, settingGroups } from '#domains/events/schema-settings'
import {
  newSeriesBody,
  seriesDateActionBody,
  seriesEditBody,
  seriesPreviewBody,
  seriesPrivacyFields,
  seriesStatusBody,
} from '#domains/events/series/schema'
import { seriesActivities } from '#domains/events/series/view'
import { emailedCode } from '#domains/people/person/schema'
import { operation } from '#lib/http/handler/api-operation'
import { linkToken } from '#lib/text/schemas'
import { slugParams } from '#lib/text/slugs'

const count = z.int().min(0)

export const listEvents = operation({
  method: 'GET',
  path: '/api/events',
  tag: 'events',
  access: 'everyone',
  byToken: true,
  summary:
    'Lists published events, latest first, up to 1,000 per request. `upcoming=true` lists only upcoming ones, soonest first. Organizers also get drafts. For the next page, pass `next` as `cursor`.',
  query: eventListQuery,
  answers: { 200: z.strictObject({ events: z.array(publicEvent), next: z.string().optional() }) },
})

export const readEvent = operation({
  method: 'GET',
  path: '/api/events/{slug}',
  tag: 'events',
  access: 'everyone',
  byToken: true,
  summary: 'Returns one event, with the same fields as in the list.',
  params: slugParams,
  answers: { 200: publicEvent },
  refusals: { 404: ['no-such-event'] },
})

export const askForSeat = operation({
  method: 'POST',
  path: '/api/events/{slug}/rsvps',
  tag: 'events',
  access: 'everyone',
  summary: 'Requests an RSVP. Sends an email with a link to confirm it; until then, no seat is taken.',
  form: true,
  params: slugParams,
  body: rsvpBody,
  examples: [{ name: 'Ana', email: 'ana@example.org', topic: 'Clock skew' }],
  answers: { 202: z.strictObject({}) },
  refusals: {
    403: ['own-address-only'],
    404: ['no-such-event'],
    409: ['event-cancelled', 'event-over', 'rsvps-closed'],
    429: ['too-many', 'one-more-press'],
  },
})

export const openLinkByCode = operation({
  method: 'POST',
  path: '/api/events/{slug}/rsvps/code',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Exchanges the six-digit code in an email for the token of its link, in the browser that sent the RSVP form. Confirms nothing, except for a form with `confirm`. An RSVP that was requested with JSON has no code.',
  form: true,
  params: slugParams,
  body: z.object({
    code: emailedCode.describe('The six-digit code from the email. Spaces are ignored.'),
    ...confirmByCodeFields,
  }),
  examples: [{ code: '123456' }],
  answers: { 200: z.strictObject({ token: z.string() }) },
  refusals: { 404: ['no-such-event'], 409: ['code-ended'], 422: ['wrong-code'] },
})

export const askForLink = operation({
  method: 'POST',
  path: '/api/events/{slug}/rsvps/link',
  tag: 'events',
  access: 'everyone',
  summary: 'Emails guests the link of their RSVP again. Answers the same for every email address.',
  form: true,
  params: slugParams,
  body: resendLinkBody,
  examples: [{ email: 'ana@example.org' }],
  answers: { 202: z.strictObject({}) },
  refusals: { 404: ['no-such-event'], 409: ['event-cancelled', 'event-over'], 429: ['too-many', 'one-more-press'] },
})

export const giveFeedback = operation({
  method: 'POST',
  path: '/api/feedback/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Rates a past event, comments on it, or subscribes to future ones, with the token from a thank-you email’s link.',
  form: true,
  params: z.object({ token: linkToken }),
  body: feedbackBody,
  examples: [{ action: 'rate', value: 5 }, { action: 'subscribe' }],
  answers: { 200: z.strictObject({ done: z.enum(['rate', 'subscribe', 'comment']) }) },
  refusals: { 403: ['removed'], 404: ['bad-link'] },
})

export const actByLink = operation({
  method: 'POST',
  path: '/api/rsvps/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Confirms, changes, keeps, cancels or restores an RSVP, accepts an offered seat, or changes how many people come along, their answers, or whether they join in person or online, with the token from an email’s link. Also carries over (`bring`) or drops (`let-go`) the person’s topics from earlier events. `confirm` renames no one: `change` does. If the address already has an RSVP, `confirm` adds no seat, except with `asPlusOne` or `replacePlusOnes`. `answer1` answers the question whose text is in `question1`, or else the event’s first question.',
  form: true,
  params: z.object({ token: linkToken }),
  body: rsvpActionBody,
  examples: [{ action: 'confirm', name: 'Ana' }, { action: 'cancel' }],
  answers: {
    200: z.strictObject({
      done: z.enum([
        'confirm',
        'change',
        'cancel',
        'keep',
        'stop-moderating',
        'undo',
        'answer',
        'accept',
        'party',
        'save',
        'switch',
        'bring',
        'let-go',
      ]),
      topicRefused: z.string().optional().describe('The code of the reason why `confirm` did not post the topic.'),
    }),
  },
  refusals: {
    403: [
      ...['removed', 'sign-in-for-that', 'not-yours', 'removed-from-board', 'board-locked', 'rsvps-only'],
      ...['code-needed', 'guests-not-allowed', 'not-approved', 'not-a-member'],
    ],
    404: ['bad-link', 'no-such-event', 'no-such-board', 'no-such-earlier-topic'],
    409: [
      ...['link-expired', 'not-confirmed', 'already-confirmed', 'event-cancelled', 'event-over', 'id-reused'],
      ...['no-seat', 'seats-taken', 'seats-shared', 'taken-already', 'board-closed', 'not-proposing', 'has-rsvp'],
      ...['no-offer', 'rsvps-closed', 'too-many-topics', 'board-full', 'canceled-by-organizer', 'seated-meanwhile'],
    ],
    429: ['too-many-changes'],
    503: ['board-overloaded'],
  },
})

const time = z.iso.datetime()

const seriesActivity = z
  .enum(seriesActivities)
  .describe(
    'A series is `on-break` from a break’s first day on. A `quiet` one adds no dates and holds its invitations, until `carry-on`.',
  )

const listedSeries = z.strictObject({
  id: z.uuid(),
  title: z.string(),
  repeat: z.enum(repeats),
  weekday: z.enum(weekdays),
  until: z.string().nullable(),
  startTime: z.string(),
  endTime: z.string(),
  timeZone: z.string(),
  next: time.nullable(),
  upcoming: count,
  activity: seriesActivity,
})

const seriesDate = z.strictObject({
  date: z.string(),
  startsAt: time,
  timeZone: z.string(),
  event: z
    .strictObject({
      id: z.uuid(),
      title: z.string(),
      status: z.enum(eventStatuses),
      endsAt: time,
      overAt: time,
      going: count,
      ownFields: z.array(z.enum(settingGroups)),
      ownSettings: z.array(z.enum(ownSettingNames)),
      begun: z.boolean(),
      unannounced: z.boolean(),
      invitesAt: time.nullable(),
    })
    .nullable()
    .describe('Null if the date is skipped.'),
  skippedEvent: z
    .strictObject({ id: z.uuid(), title: z.string() })
    .nullable()
    .describe('The hidden event of a skipped date, which returns when the date is restored.'),
})

const editableSeries = z.strictObject({
  id: z.uuid(),
  revision: count,
  title: z.string(),
  summary: z.string(),
  repeat: z.enum(repeats),
  weekday: z.enum(weekdays),
  from: z.string(),
  until: z.string().optional(),
  startTime: z.string(),
  endTime: z.string(),
  timeZone: z.string(),
  mode: z.enum(eventModes),
  ...pickFromEachSetting('answer'),
  rsvpHours: count.nullable(),
  ahead: count,
  publishes: z.boolean(),
  inviteDays: count.nullable(),
  ...seriesPrivacyFields.shape,
  activity: seriesActivity,
  break: z
    .strictObject({ from: z.string().optional(), backOn: z.string().optional() })
    .nullable()
    .describe('The break that is planned or has begun.'),
  dates: z.array(seriesDate),
})

const seriesPlan = z.strictObject({
  timeZone: z.string(),
  dates: z.array(z.strictObject({ startsAt: time, endsAt: time })),
  gapDays: z
    .array(z.iso.date())
    .describe('The days of new events that come before an existing one. They may go beyond `dates`.'),
  newInvitation: z
    .strictObject({ inviteDays: z.int().nullable() })
    .nullable()
    .describe('Set if the edit changes `inviteDays`.'),
  goesOn: z.boolean(),
  changed: count,
  removed: count,
  kept: count,
  emails: count,
  confirmation: z.strictObject({
    changes: z.array(z.string()),
    effects: z.array(z.string()),
    readers: z.string().nullable(),
    invited: z
      .strictObject({ count, names: z.array(z.string()) })
      .nullable()
      .describe('Invited people who haven’t answered, with the first 100 names. `emails` doesn’t count them.'),
    place: z.strictObject({ from: z.string(), to: z.string() }).nullable(),
  }),
  newStarts: z.array(z.strictObject({ startsAt: z.array(time), forGuests: z.string() })),
  exceptions: z.array(
    z.strictObject({
      id: z.uuid(),
      title: z.string(),
      startsAt: time,
      timeZone: z.string(),
      keeps: z.array(z.enum(settingGroups)),
      ownSettings: z.array(z.enum(ownSettingNames)),
      ownSettingsText: z.string(),
    }),
  ),
})

// Not translated: an example in the API’s reference.
const exampleSeries = {
  title: 'Coffee Chat #01',
  summary: 'One hour, no agenda.',
  repeat: 'second',
  weekday: 'TH',
  from: '2099-01-01',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'America/Los_Angeles',
  mode: 'online',
  joinUrl: 'https://meet.example.org/coffee-chat',
  capacity: 20,
  ahead: 3,
  publishes: false,
}

const organizerRefusals = { 403: ['organizers-only'] } as const

export const listAllSeries = operation({
  method: 'GET',
  path: '/api/series',
  tag: 'series',
  byToken: true,
  summary: 'Lists all series of events, those with the next event first.',
  answers: { 200: z.strictObject({ series: z.array(listedSeries) }) },
  refusals: organizerRefusals,
})

export const createSeries = operation({
  method: 'POST',
  path: '/api/series',
  tag: 'series',
  byToken: true,
  summary:
    'Creates a series with its first events. Start and end are local times in `timeZone`, all year. A number in the title counts up. Subscribers are invited `inviteDays` before each event. Without that field, the number follows from `repeat`, as with “Automatic” in the form, and null invites no one. `copyOf` is the id of an event whose cover picture they get. `chathamHouse`, `notesHidden` and `admission` default to that event’s, or else to the site’s. Where the site’s default is stricter, events get that. An unknown field is refused.',
  body: newSeriesBody,
  examples: [exampleSeries],
  answers: { 200: z.strictObject({ id: z.uuid() }) },
  refusals: { ...organizerRefusals, 429: ['too-many'] },
})

export const previewSeries = operation({
  method: 'POST',
  path: '/api/series/preview',
  tag: 'series',
  byToken: true,
  summary:
    'Takes the fields of a new series, or an `id` and those of an edit. Returns what saving would do, and saves nothing: its next dates, how many events change, how many emails that sends, who was invited and hasn’t answered, what new starts mean in the guests’ time zones, and which events keep what someone changed on them.',
  body: seriesPreviewBody,
  examples: [exampleSeries],
  answers: { 200: seriesPlan },
  refusals: { ...organizerRefusals, 404: ['no-such-series'], 429: ['too-many'] },
})

export const readSeries = operation({
  method: 'GET',
  path: '/api/series/{seriesId}',
  tag: 'series',
  byToken: true,
  summary:
    'Returns a series with its upcoming dates. `ownSettings` names what someone changed on one event alone, or where its privacy differs, and `ownFields` the groups of these settings.',
  params: seriesParams,
  answers: { 200: editableSeries },
  refusals: { ...organizerRefusals, 404: ['no-such-series'] },
})

export const editSeries = operation({
  method: 'POST',
  path: '/api/series/{seriesId}',
  tag: 'series',
  byToken: true,
  summary:
    'Changes only the fields that you send. Null or an empty string clears `summary`, `until`, `inviteDays` or a setting, but not `chathamHouse`, `notesHidden` and `admission`. It refuses an unknown field or a changed read-only one, and ignores settings that don’t fit the `mode`. Its upcoming events follow, except for what someone changed on one of them. An event that has topics never gets less private. `emailGuests`, `emailInvited`, `note`, `samePlace` and scheduled messages work as for an event. Send the `revision` that you read.',
  params: seriesParams,
  body: seriesEditBody,
  examples: [{ ...exampleSeries, revision: 0 }],
  answers: { 200: answerOfChange },
  refusals: { ...organizerRefusals, 404: ['no-such-series'], 409: ['edited-meanwhile'], 429: ['too-many'] },
})

export const changeSeriesDate = operation({
  method: 'POST',
  path: '/api/series/{seriesId}/dates',
  tag: 'series',
  byToken: true,
  summary:
    'Skips a date of a series, or restores it. Its event is kept as a draft that no list shows, and comes back as it was, except for its number: both renumber the later dates, unless someone was emailed about one. A date can’t be skipped once people have a part in its event or were invited: cancel the event instead.',
  params: seriesParams,
  body: seriesDateActionBody,
  examples: [{ date: '2099-08-13', action: 'skip' }],
  answers: { 200: z.null() },
  refusals: { ...organizerRefusals, 404: ['no-such-series'], 409: ['event-begun', 'people-come'], 429: ['too-many'] },
})

export const changeSeriesStatus = operation({
  method: 'POST',
  path: '/api/series/{seriesId}/status',
  tag: 'series',
  byToken: true,
  summary:
    'Ends a series now, or `after` a day: later events are canceled, and each guest gets one email with the `reason`; so do people who were invited, unless `emailInvited` is false. Or deletes a series without RSVPs, with its upcoming events. Events with text of their own are never deleted. `take-break` skips the upcoming dates that can be skipped, cancels the other published ones as `end` does, and adds no more. With `from` or `backOn`, that holds only between those days. A series has one break, so sending other days replaces it. `resume` restores those that it skipped, and adds dates again; to see them first, send the series to `/api/series/preview`. `carry-on` lets a quiet series go on. `renumber` puts the numbers in its titles in date order, and emails guests their event’s new title.',
  params: seriesParams,
  body: seriesStatusBody,
  examples: [
    { action: 'end', after: '2099-12-31', reason: 'That was our last year.' },
    { action: 'delete' },
    { action: 'take-break' },
    { action: 'take-break', from: '2099-07-01', backOn: '2099-09-01' },
    { action: 'resume' },
    { action: 'carry-on' },
  ],
  answers: { 200: z.null() },
  refusals: { ...organizerRefusals, 404: ['no-such-series'], 409: ['people-come'], 429: ['too-many'] },
})
