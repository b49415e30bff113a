import { z } from 'zod'
import { dueDate } from '#domains/board/model/schema'
import { MAX_TABLES } from '#domains/board/model/state'
import { largestSeed } from '#domains/events/pictures/view'
import { maxEventsAhead } from '#domains/events/recurrence/rules'
import { eventRoles } from '#domains/events/roles/rules'
import { eventStatuses } from '#domains/events/rules-status'
import { eventModes, maxLinksLength, seatModes } from '#domains/events/schema'
import { type EachSetting, eventSettings, mapSettings } from '#domains/events/schema-settings'
import { seriesPrivacyFields } from '#domains/events/series/schema'
import { resourceKindOrder } from '#domains/resources/library/view'
import { type EntryKind, entryKinds } from '#domains/resources/library/view-library-page'
import { stageOrder } from '#domains/resources/tags/view'
import { type boardRules, mapBoardSettings } from '#domains/site/schema-board-defaults'
import { type SiteAccess, siteAccesses, siteTextKeys } from '#domains/site/view'
import { languageOf } from '#lib/language'
import { storedPictureUrl } from '#lib/markdown/links'
import { emailAddress as email, id, storableText, storableUrl as url } from '#lib/text/schemas'
import { storedSlug } from '#lib/text/slugs'
import { isTimeZone } from '#lib/time/zone-input'
import { tLater } from '#lib/translation/t'

// Schemas of the files in private/, which an import reads back. Fields are named like their database columns, and
// people are identified by email address. The limits are wider than in forms, since older data must pass too.

export const exportFormat = 'quorum-export'
/**
 * Raise a version if a site that doesn't know a new field would misread the files, for example by publishing a site for
 * members only. New fields need a default, for older exports.
 */
export const formatVersions = { public: 1, members: 2 } as const satisfies Record<SiteAccess, number>
export const manifestFile = 'quorum.json'

const shortText = storableText(600)
const text = storableText(200_000)
const list = z.array(shortText).max(1000)
const flag = z.boolean()
const count = z.int32().min(0)
// Allows years up to 3999, since an event in 2999, the last year that forms accept, can end in the next year.
const instant = z.iso.datetime({ offset: true }).regex(/^[1-3]/)
const day = z.iso.date().regex(/^[12]/)
const time = z.iso.time({ precision: -1 })
const timeZone = shortText.refine(isTimeZone, { error: tLater('We don’t know this time zone.') })
const status = z.enum(['draft', 'published'])
const rsvpStatus = z.enum(['going', 'waitlisted', 'cancelled'])
/** The targets of a text's `[[links]]`: maps each normalized name to the id of a page, resource, event or topic. */
const boundLinks = z.record(storableText(600), id).default({})
const seatMode = z.enum(seatModes).nullable()

/** The event settings that every export contains. Newer settings default to their initial value. */
const requiredSettings = [
  ...['place', 'joinUrl', 'joinDetails', 'capacity', 'separateSeats', 'onlineSeats', 'plusOnes', 'rsvpHours'],
  ...['approves', 'questions', 'wantedModerators', 'wantedNoteTakers', 'wantedHosts', 'wantedSpeakers'],
]

const settings = mapSettings((name) => {
  const { stored, initial }: { stored: z.ZodType; initial: unknown } = eventSettings[name]
  return requiredSettings.includes(name) ? stored : stored.default(initial)
}) as EachSetting<'stored'>

const eventAndSeriesFields = {
  id,
  title: shortText,
  summary: text,
  mode: z.enum(eventModes),
  timeZone,
  ...settings,
  inviteDays: count.max(10_000).nullable(),
  coverId: id.nullable(),
  coverAlt: text,
  createdAt: instant,
  updatedAt: instant,
}

const question = z.object({
  text,
  choices: z.array(text),
  required: z.literal(true).optional(),
  formerTexts: z.array(text),
  withdrawn: flag,
})

/** The board settings that every export contains. Newer settings default to their initial value. */
const requiredBoardSettings = [
  ...['votesEach', 'stacking', 'votesHidden', 'votesNamed', 'topicsHidden', 'authorsHidden', 'selfVotes'],
  ...['notesHidden', 'chathamHouse', 'earlyVoting', 'admission', 'ladder', 'romanVoteSeconds'],
]

const exportedBoardRules = mapBoardSettings(({ input, stored = input, initial }, name) =>
  requiredBoardSettings.includes(name) ? stored : stored.default(initial),
) as typeof boardRules.shape

/** The community's settings. `logo` is the name of a file beside site.json. */
export const siteRecord = z.object({
  name: shortText.min(1),
  headline: shortText,
  hosts: shortText,
  accent: shortText.regex(/^#[\da-f]{6}$/).nullable(),
  tagline: shortText,
  frequency: shortText,
  timeZone,
  hourCycle: z.enum(['h12', 'h23']),
  language: z.string().optional().transform(languageOf),
  contactEmail: email.nullable(),
  topics: list,
  ...exportedBoardRules,
  mutedReminders: list,
  /** Only the export of a site for members only has the next two fields. */
  access: z.enum(siteAccesses).default('public'),
  memberDomains: z
    .array(shortText.regex(/^[\da-z.-]+$/))
    .max(1000)
    .optional(),
  logo: shortText.regex(/^logo\.[a-z]+$/).nullable(),
})
export type SiteRecord = z.output<typeof siteRecord>

/** The record schema for each JSON file of an export: `people` describes people.json, and so on. */
export const recordSchemas = {
  texts: z.object({ key: z.enum(siteTextKeys), markdown: text, boundLinks }),
  people: z.object({
    email,
    name: shortText,
    role: z.enum(['member', 'organizer']),
    timeZone: timeZone.nullable(),
    tags: list,
    nameHidden: flag,
    withOfferIds: z.array(id).default([]),
    hasSignedIn: flag,
    findable: flag,
    alwaysNamed: flag.default(false),
    wantsReminders: flag.default(true),
    createdAt: instant,
    removedAt: instant.nullable(),
  }),
  subscribers: z.object({
    id,
    email,
    name: shortText.nullable(),
    source: shortText,
    importedFrom: shortText.nullable(),
    askedAt: instant,
    confirmedAt: instant,
    confirmedFrom: shortText.nullable(),
    endedAt: instant.nullable(),
    undeliverable: flag,
    pausedByBlock: flag.default(false),
    formerIds: z.array(id),
    /** The events whose announcement they got. Earlier exports have only this, and no `invitations`. */
    invitedTo: z.array(id),
  }),
  'opt-outs': z.object({ emailHash: z.hash('sha256'), endedAt: instant, formerIds: z.array(id) }),
  'retired-emails': z.object({ hash: z.hash('sha256'), key: id, retiredAt: instant, blocked: flag.default(false) }),
  bounces: z.object({ email, reason: text, createdAt: instant }),
  venues: z.object({
    place: shortText,
    directions: text,
    doorCode: text.nullable(),
    photoId: id.nullable(),
    photoAlt: text,
  }),
  series: z.object({
    ...eventAndSeriesFields,
    rule: shortText.regex(
      /^FREQ=(?:(?:WEEKLY;(?:INTERVAL=2;)?BYDAY=|MONTHLY;BYDAY=(?:[1-4]|-1))(?:MO|TU|WE|TH|FR|SA|SU)|MONTHLY;BYDAY=(?:1(MO|TU|WE|TH|FR|SA|SU),3\1|2(MO|TU|WE|TH|FR|SA|SU),4\2))(?:;UNTIL=\d{8})?$/,
    ),
    firstDate: day,
    fromDate: day.nullable(),
    startTime: time,
    endTime: time,
    ahead: count.max(maxEventsAhead),
    publishes: flag,
    skipped: z.array(day),
    quietSince: instant.nullable().default(null),
    breakSince: instant.nullable().default(null),
    breakFrom: day.nullable().default(null),
    backOn: day.nullable().default(null),
    /** Older exports lack these. */
    ...seriesPrivacyFields.exactPartial().shape,
  }),
  regulars: z.object({ seriesId: id, email, createdAt: instant }),
  'stopped-series': z.object({ seriesId: id, email, wasRegular: flag, createdAt: instant }),
  events: z.object({
    ...eventAndSeriesFields,
    slug: storedSlug,
    formerSlugs: z.array(storedSlug),
    coverSeed: count.max(largestSeed).default(0),
    status: z.enum(eventStatuses),
    date: day,
    startTime: time.nullable(),
    endTime: time.nullable(),
    startsAt: instant,
    endsAt: instant,
    /** Older exports lack it. An import uses it only if the meeting ran over. */
    overAt: instant.optional(),
    questionList: z.array(question),
    links: z.array(z.object({ label: storableText(maxLinksLength), url })),
    readingResourceId: id.nullable().default(null),
    readingEntryId: id.nullable().default(null),
    readingPart: shortText.default(''),
    uid: shortText.regex(/^[!-~]+$/),
    sequence: count,
    cancelReason: text.nullable(),
    cancelledAs: z
      .object({
        title: shortText,
        mode: z.enum(eventModes),
        separateSeats: flag,
        place: shortText.nullable(),
        timeZone,
        startsAt: instant,
        endsAt: instant,
      })
      .nullable(),
    seriesId: id.nullable(),
    seriesDate: day.nullable(),
    skippedFrom: z.enum(eventStatuses).nullable().default(null),
    skippedForBreak: flag.default(false),
    ownFields: list,
    seriesPrivacy: seriesPrivacyFields.nullable().default(null),
    mutedReminders: list,
    inviteNote: text,
    inviteHeld: z.boolean().default(false),
    boundLinks,
    /** Older exports lack the next three fields. They store `chathamHouse` and `notesHidden` in the board's record. */
    chathamHouse: flag.optional(),
    notesHidden: flag.optional(),
    checkInsRead: flag.optional(),
  }),
  notes: z.object({
    eventId: id,
    status,
    markdown: text,
    boundLinks,
    /** The ids and slugs of the topics in the notes, so that `[[links]]` to them keep working. */
    topics: z.array(z.object({ id, title: text, slug: shortText, formerSlugs: z.array(storedSlug) })).default([]),
    fromBoard: flag,
    /** An export without it doesn't tell whether the notes were shared or taken back. */
    heldBack: flag.default(true),
    photos: z.array(z.object({ url: shortText.regex(storedPictureUrl), alt: text, width: count, height: count })),
    recordingUrl: url.nullable(),
    slidesUrl: url.nullable(),
    came: count.nullable(),
    createdAt: instant,
    updatedAt: instant,
    publishedAt: instant.nullable(),
    feedId: id.nullable().default(null),
  }),
  rsvps: z.object({
    id,
    eventId: id,
    email,
    status: rsvpStatus,
    mode: seatMode,
    wantedMode: seatMode,
    plusOnes: count.max(1000),
    awaitsApproval: flag,
    heldTopics: list,
    answers: z.array(z.object({ question: text, answer: text })),
    answeredAt: instant.nullable().default(null),
    named: flag,
    refusedName: flag.default(false),
    timeZone: timeZone.nullable(),
    importedFrom: shortText.nullable(),
    createdAt: instant,
    queuedAt: instant,
    offeredUntil: instant.nullable(),
    cancelledAt: instant.nullable(),
    cancelledFrom: rsvpStatus.nullable(),
    cameAt: instant.nullable(),
    cameOnline: flag,
    plusOnesCame: count.max(1000).nullable().default(null),
    seatedFrom: shortText.nullable(),
    doorName: shortText.nullable(),
    sequence: z.int32().min(-1),
    generation: count,
    invitationDue: flag,
    thankedAt: instant.nullable(),
  }),
  invitations: z.object({
    eventId: id,
    email,
    announced: flag,
    declinedAt: instant.nullable(),
  }),
  'walk-ins': z.object({ id, eventId: id, name: shortText, cameAt: instant }),
  moderators: z.object({ eventId: id, email, named: flag }),
  roles: z.object({ eventId: id, email, role: z.enum(eventRoles), named: flag, accepted: flag, createdAt: instant }),
  boards: z.object({
    eventId: id,
    stage: z.enum(['before', 'running', 'closed']),
    phase: z.enum(['collecting', 'voting', 'discussing', 'closed']),
    proposing: flag,
    voting: flag,
    closedAt: instant.nullable(),
    /** How many people came, if counted from the board's participants. An export has no participants to recount. */
    came: count.max(10_000).nullable().default(null),
    /** The members who read a past event's private notes because they took part on its board. */
    readers: z.array(email).default([]),
    tableNames: z.array(shortText).max(MAX_TABLES).default([]),
    ...exportedBoardRules,
  }),
  topics: z.object({
    eventId: id,
    id,
    position: count,
    title: shortText,
    details: text,
    status: z.enum(['open', 'discussed', 'parked', 'merged']),
    votes: count.max(100_000),
    interest: count.max(100_000),
    rank: z.int32().nullable(),
    proposedAt: instant,
    discussedOrder: count.nullable(),
    discussedAt: instant.nullable(),
    spentMs: count,
    continued: count,
    table: count.nullable().optional(),
    mergedInto: id.nullable(),
    dropped: flag,
    takenBack: flag.optional(),
    /** A hidden topic has no title or details. It is exported only for the notes below it. */
    hidden: flag.default(false),
    carriedBoardId: id.nullable(),
    carriedTopicId: id.nullable(),
  }),
  'board-notes': z.object({
    eventId: id,
    /** The topic that this note belongs to; null for a takeaway of the closing round. */
    topicId: id.nullable(),
    id,
    position: count,
    kind: z.enum(['note', 'takeaway', 'decision', 'action', 'link']),
    text,
    due: dueDate.nullable(),
  }),
  resources: z.object({
    id,
    slug: storedSlug,
    title: shortText,
    otherNames: z.array(shortText).default([]),
    url: url.nullable(),
    kind: z.enum(resourceKindOrder),
    author: shortText.nullable(),
    year: count.nullable(),
    line: text,
    tags: list,
    startHere: flag.default(false),
    /** Former URLs and titles that still lead to this resource, normalized for comparison. */
    formerKeys: z.array(text),
    /** The normalized URLs and titles of the resources that were merged into this one. */
    mergedKeys: z.array(text).default([]),
    /** The day on which someone added it by hand or API, and not by an import. */
    addedDay: day.nullable().default(null),
    createdAt: instant,
  }),
  pages: z.object({
    id,
    slug: storedSlug,
    kind: z.enum(Object.keys(entryKinds()) as EntryKind[]),
    status,
    title: shortText,
    formerTitles: list,
    description: text,
    author: shortText.nullable(),
    day,
    /** The day that an import assigned to a page without a date. */
    placeholderDay: day.nullable().default(null),
    markdown: text,
    boundLinks,
    sources: z.array(z.object({ label: text, url: url.nullable() })),
    ideas: list,
    tags: list,
    startHere: flag.default(false),
    createdAt: instant,
    updatedAt: instant,
    publishedAt: instant.nullable(),
  }),
  tags: z.object({ name: shortText, definition: text, source: url.nullable(), stage: z.enum(stageOrder).nullable() }),
  'former-tags': z.object({ key: shortText, successorKey: shortText.nullable() }),
  'declined-links': z.object({ url, declinedAt: instant }),
  pictures: z.object({ id, width: count.min(1), height: count.min(1) }),
}

export type ListName = keyof typeof recordSchemas
export type RecordOf<Name extends ListName> = z.output<(typeof recordSchemas)[Name]>
export type Lists = { [Name in ListName]: RecordOf<Name>[] }

/** The names of an export's JSON lists. Pictures come last, because only those used by earlier lists are exported. */
export const listNames = Object.keys(recordSchemas) as ListName[]

/** The JSON lists that exports of earlier releases lack. */
export const optionalLists: readonly ListName[] = ['retired-emails', 'invitations', 'former-tags', 'stopped-series']

// Not translated: SQL.
export const sqlTables = {
  texts: 'SiteText',
  people: 'Person',
  subscribers: 'Subscription',
  'opt-outs': 'OptOut',
  'retired-emails': 'RetiredEmail',
  bounces: 'SuppressedAddress',
  venues: 'Venue',
  series: 'Series',
  regulars: 'SeriesRegular',
  'stopped-series': 'StoppedSeries',
  events: 'Event',
  notes: 'Notes',
  rsvps: 'Rsvp',
  invitations: 'Invitation',
  'walk-ins': 'WalkIn',
  moderators: 'EventModerator',
  roles: 'EventRole',
  boards: 'Board',
  topics: 'Topic',
  'board-notes': 'Line',
  resources: 'Resource',
  pages: 'Entry',
  tags: 'Tag',
  'former-tags': 'FormerTag',
  'declined-links': 'DeclinedAddress',
  pictures: 'Picture',
} as const satisfies Record<ListName, string>

/** The path of a picture, below the website's folder or private/. */
export function picturePathOf(pictureId: string, size: 'large' | 'small' = 'large'): string {
  return `pictures/${pictureId}${size === 'small' ? '.small' : ''}.webp`
}
