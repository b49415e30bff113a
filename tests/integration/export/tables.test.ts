import { expect, it } from 'vitest'
import { listNames, recordSchemas, siteRecord, sqlTables } from '#domains/export/community/schema'
import { db } from '#lib/db/client'

// A new table or column must be added to lib/domains/export/community/schema.ts, or be listed here. docs/export.md says what only a
// backup holds.

const words = (text: string) => text.trim().split(/\s+/)

/** Tables that an export has as fields of other records. */
const asFields = words('FormerSlug LibraryKey LinkBinding Vote')

/** Tables that an import makes anew. */
const derived = words('SearchItem NotesTopic TopicWord Mention Announcement')

const onlyInBackups = words(`
  Session SignInRequest AddressChange AccessToken Webhook WebhookDelivery AuditEntry Report Offer OfferMessage OfferMatch
  Installation NotesRequest BackupState SiteProblem Owner OrganizerInvite ZoneRules
  RsvpRequest SubscriptionRequest ModeratorInvitation GuestMessage OutgoingMail LocalMail InboundHook FormDraft RateLimit
  Participant MergedVote Round Thumb BoardAct BoardCommand TextVersion Suggestion LinkCheck ImportedItem _prisma_migrations`)

/** Columns that an export leaves out, or holds in another form. */
const otherColumns: Record<string, string> = {
  Site: 'id stage logoType logoVersion updatedAt emailsPerDay',
  Person: 'id calendarGeneration',
  Picture: 'large small createdAt fromEditor',
  Venue: 'updatedAt',
  Series: 'lookedAfterAt',
  Subscription: 'wasRegularOf',
  Event: 'summaryTree inviteTopics inviteNoticeAt inviteWebhookAt',
  Rsvp: `statusSince freedRoles assignedRoles hasJoinLink weekReminder dayReminder hourReminder keptAt repliedAt repliedTo repliedLeft
    rating comment participantId`,
  Board: `id version sealed locked clockId clockLengthMs clockEndsAt joinCode
    codeNumber lot paperVoters speakerId deputyId deputyAt lastAt currentTopicId timeboxId timeboxNumber timeboxLengthMs
    timeboxEndsAt timeboxLeftMs clockStartedAt roundId tableCount otherTables`,
  Topic: 'boardId authorId anonymous sealedInterest paperVotes paperReleased introducerId carriedOwn',
  Line: 'boardId authorId hidden removed ownerId',
  Notes: 'takenBack withdrawnHashes takenIds sharedAt emailsWaitUntil',
  Resource: 'urlKey sortTitle tagKeys mentionCount meetingCount lastMentionDay',
  Entry: 'words sortTitle tagKeys mentionCount meetingCount lastMentionDay',
  Tag: 'key uses',
}

it('exports every column, or leaves it out on purpose', async () => {
  const columns = await db().$queryRaw<{ table: string; column: string }[]>`
    SELECT table_name::text AS "table", column_name::text AS "column" FROM information_schema.columns WHERE table_schema = 'public'`
  const fields = new Map<string, string[]>(
    listNames.map((name) => [sqlTables[name], Object.keys(recordSchemas[name].shape)]),
  )
  fields.set('Site', Object.keys(siteRecord.shape))
  const forgotten = columns.filter(({ table, column }) => {
    const known = [...(fields.get(table) ?? []), ...words(otherColumns[table] ?? ''), 'revision', 'tree', 'personId']
    return ![...asFields, ...derived, ...onlyInBackups].includes(table) && !known.includes(column)
  })
  expect(columns.length).toBeGreaterThan(400)
  expect(forgotten.map(({ table, column }) => `${table}.${column}`)).toEqual([])
})
