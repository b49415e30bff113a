import type { Pool } from 'pg'
import { injections } from '#tests/e2e/support/injections'
import { insertions } from '#tests/support/database/rows'
import { insert, type Site, type World } from '#tests/support/roles/world'

/** All strings in a single text. PostgreSQL does not accept NUL. */
export const allAtOnce = injections.join(' ¦ ').replaceAll('\u0000', '')

const each = injections.map((text) => text.replaceAll('\u0000', ''))

/**
 * Every column that stores user text, and how to fill it with the corpus: `whole` puts all strings into one value, `rows`
 * one string into each of many rows. A test fails if a column is neither here nor in `otherColumns`.
 */
export const wordColumns: Readonly<Record<string, 'whole' | 'rows'>> = {
  'Site.name': 'whole',
  'Site.tagline': 'whole',
  'Site.frequency': 'whole',
  'Subscription.name': 'whole',
  'Subscription.importedFrom': 'whole',
  'SubscriptionRequest.name': 'whole',
  'SubscriptionRequest.importedFrom': 'whole',
  'Rsvp.importedFrom': 'whole',
  'Site.topics': 'whole',
  'Event.title': 'whole',
  'Event.place': 'whole',
  'Event.links': 'whole',
  'Event.with': 'whole',
  'Series.with': 'whole',
  'OrganizerInvite.title': 'whole',
  'Site.headline': 'whole',
  'Site.hosts': 'whole',
  'Event.cancelReason': 'whole',
  'Event.joinDetails': 'whole',
  'Event.questions': 'whole',
  'Event.coverAlt': 'whole',
  'Event.readingPart': 'whole',
  'Series.title': 'whole',
  'Series.place': 'whole',
  'Series.joinDetails': 'whole',
  'Series.questions': 'whole',
  'Series.coverAlt': 'whole',
  'Venue.directions': 'whole',
  'Venue.doorCode': 'whole',
  'Venue.photoAlt': 'whole',
  'Notes.photos': 'whole',
  'Notes.takenBack': 'whole',
  'Rsvp.answers': 'whole',
  'Rsvp.comment': 'whole',
  'Event.inviteNote': 'whole',
  'Rsvp.heldTopics': 'whole',
  'Rsvp.doorName': 'whole',
  'WalkIn.name': 'whole',
  'GuestMessage.subject': 'whole',
  'SuppressedAddress.reason': 'whole',
  'AccessToken.name': 'whole',
  'WebhookDelivery.lastError': 'whole',
  'Person.name': 'whole',
  'Person.tags': 'whole',
  'Board.tableNames': 'whole',
  'Participant.name': 'rows',
  'Topic.title': 'rows',
  'Topic.details': 'rows',
  'Line.text': 'rows',
  'NotesTopic.title': 'rows',
  'Resource.title': 'rows',
  'Resource.author': 'rows',
  'Resource.line': 'rows',
  'Resource.tags': 'whole',
  'Resource.otherNames': 'whole',
  'Tag.name': 'whole',
  'Tag.definition': 'whole',
  'Suggestion.title': 'whole',
  'Suggestion.author': 'whole',
  'Suggestion.line': 'whole',
  'Suggestion.tags': 'whole',
  'Suggestion.folder': 'whole',
  'Entry.title': 'whole',
  'Entry.description': 'whole',
  'Entry.author': 'whole',
  'Entry.sources': 'whole',
  'Entry.ideas': 'whole',
  'Entry.formerTitles': 'whole',
  'Entry.tags': 'whole',
  'Report.what': 'whole',
  'Report.place': 'whole',
  'Report.note': 'whole',
  'Offer.name': 'whole',
  'Offer.answers': 'whole',
  'Offer.answer': 'whole',
  'Offer.publicTopic': 'whole',
  'OfferMessage.text': 'whole',
  'OutgoingMail.lastError': 'whole',
  'Session.userAgent': 'whole',
}

/**
 * Not filled: values that we generate, Markdown, which commands render, and requests and drafts, which only their author
 * sees.
 */
export const otherColumns =
  /^(?:(?:SiteText|Notes|Entry)[.](?:markdown|tree)|Board[.]otherTables|Participant[.]writtenIn|OrganizerInvite[.]uid|Entry[.]placeholderDay|TextVersion[.]markdown|Notes[.](?:recordingUrl|slidesUrl|withdrawnHashes)|Event[.]summary(?:Tree)?|SiteText[.]key|GuestMessage[.](?:markdown|tree|audience|reached|draftDate|draftTime)|RsvpRequest[.](?:name|topic|unpostedTopic|email|mode|answers)|Rsvp[.](?:mode|wantedMode|timeZone|freedRoles|assignedRoles|seatedFrom)|Report[.]contact|Offer[.](?:kind|email)|OfferMessage[.]kind|Entry[.](?:kind|day|slug)|Resource[.](?:url|kind|slug|addedDay)|DeclinedAddress[.]url|.*[.]tagKeys|Tag[.](?:key|source|stage)|FormerTag[.].*|Suggestion[.](?:url|kind)|LinkCheck[.].*|ImportedItem[.]key|Installation[.]instance|(?:BackupState|SiteProblem|ZoneRules)[.].*|NotesRequest[.]email|StoppedSeries[.]email|Venue[.]place|SuppressedAddress[.]email|AccessToken[.]hash|Webhook[.](?:url|kinds)|WebhookDelivery[.](?:body|kind|messageId)|FormerSlug[.]slug|(?:SearchItem|TopicWord|Mention|LibraryKey|LinkBinding)[.].*|NotesTopic[.](?:slug|formerSlugs|text|subject|day)|Resource[.]urlKey|.*[.](?:lastMentionDay|sortTitle)|(?:Moderator)?Invitation[.]email|EventRole[.]role|Subscription(?:Request)?[.](?:email|source|confirmedFrom)|Series[.](?:summary|mode|rule|firstDate|fromDate|breakFrom|backOn|startTime|endTime|timeZone|joinUrl|skipped)|Event[.](?:uid|slug|inviteTopics|questionList|cancelledAs|seriesDate|seriesPrivacy|ownFields|mutedReminders|mode|date|startTime|endTime|timeZone|joinUrl)|Person[.](?:email|timeZone)|Site[.](?:memberDomains|mutedReminders|language|timeZone|contactEmail|accent|logoType)|FormDraft[.].*|RateLimit[.].*|AuditEntry[.].*|BoardCommand[.].*|BoardAct[.].*|Board[.]joinCode|LocalMail[.].*|OutgoingMail[.](?:kind|limit|recipient|payload|response|error(?:Cause|Setting|Command|Response))|SignInRequest[.].*|AddressChange[.].*|.*[.](?:browser))$/

/** All columns with text or JSON, as "Table.column". */
export async function textColumns(client: Pool): Promise<string[]> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT table_name || '.' || column_name AS name FROM information_schema.columns
      WHERE table_schema = 'public' AND table_name <> '_prisma_migrations'
        AND (data_type IN ('text', 'json', 'jsonb') OR udt_name = '_text') ORDER BY 1`,
  )
  return rows.map(({ name }) => name)
}

/** Writes the corpus into every column of user text, directly, because the commands would refuse much of it. */
export async function inject(site: Site, world: World): Promise<void> {
  const { client } = site
  const set = (table: string, column: string, value: unknown, where = 'true', of: unknown[] = []) =>
    client.query(`UPDATE "${table}" SET "${column}" = $${of.length + 1} WHERE ${where}`, [...of, value])
  for (const name of ['name', 'tagline', 'frequency', 'headline', 'hosts']) await set('Site', name, allAtOnce)
  await set('Site', 'topics', each)
  const links = JSON.stringify(each.map((label) => ({ label, url: 'https://example.org/' })))
  const withRows = JSON.stringify([{ name: allAtOnce, line: allAtOnce, url: 'https://example.org/' }])
  await set('Series', 'with', withRows, 'id = $1', [world.series])
  await set('OrganizerInvite', 'title', allAtOnce)
  const pictureId = world.fresh()
  const webp = Buffer.from('UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64')
  await insert(site, 'Picture', { id: pictureId, large: webp, small: webp, width: 1, height: 1 })
  await set('Notes', 'takenBack', each, '"eventId" = $1', [world.event.id])
  await set('Notes', 'photos', JSON.stringify([{ url: `/pictures/${pictureId}`, alt: allAtOnce, width: 1, height: 1 }]))
  for (const name of ['title', 'place', 'joinDetails', 'questions', 'coverAlt'])
    await set('Series', name, allAtOnce, 'id = $1', [world.series])
  await set('Series', 'coverId', pictureId, 'id = $1', [world.series])
  for (const { id } of [world.event, world.noted, world.cancelled, world.past]) {
    for (const name of ['title', 'place', 'joinDetails', 'cancelReason', 'inviteNote', 'questions', 'coverAlt'])
      await set('Event', name, allAtOnce, 'id = $1', [id])
    await set('Event', 'coverId', pictureId, 'id = $1', [id])
    await set('Event', 'readingResourceId', world.resource, 'id = $1', [id])
    await set('Event', 'readingPart', allAtOnce, 'id = $1', [id])
    await set('Event', 'links', links, 'id = $1', [id])
    await set('Event', 'with', withRows, 'id = $1', [id])
    await set('Event', 'mode', 'hybrid', 'id = $1', [id])
  }
  for (const id of Object.values(world.personIds))
    if (id) {
      await set('Person', 'name', allAtOnce, 'id = $1', [id])
      await set('Person', 'tags', each, 'id = $1', [id])
    }
  await set('Session', 'userAgent', allAtOnce)
  const imported = { id: world.fresh(), source: 'import', name: allAtOnce, importedFrom: allAtOnce }
  await insert(site, 'Subscription', {
    ...imported,
    email: 'imported@example.org',
    askedAt: new Date(),
    confirmedAt: new Date(),
  })
  await insert(site, 'SubscriptionRequest', { ...imported, email: 'asked@example.org' })
  await set('Rsvp', 'importedFrom', allAtOnce, '"eventId" = $1', [world.event.id])
  for (const name of ['title', 'description', 'author'])
    await set('Entry', name, allAtOnce, 'id = $1', [world.entry.id])
  for (const name of ['formerTitles', 'tags']) await set('Entry', name, each, 'id = $1', [world.entry.id])
  for (const name of ['tags', 'otherNames']) await set('Resource', name, each, 'id = $1', [world.resource])
  for (const name of ['name', 'definition']) await set('Tag', name, allAtOnce, `"key" = 'raft'`)
  const suggested = { url: 'https://example.org/suggested', kind: 'site', title: allAtOnce, author: allAtOnce }
  const by = { id: world.fresh(), personId: world.personIds.member }
  await insert(site, 'Suggestion', { ...suggested, ...by, line: allAtOnce })
  for (const url of ['https://example.org/imported/1', 'https://example.org/imported/2'])
    await insert(site, 'Suggestion', { ...suggested, url, id: world.fresh(), line: '', folder: allAtOnce })
  await set('Suggestion', 'tags', each)
  const sources = JSON.stringify(each.map((label) => ({ label })))
  await set('Entry', 'sources', sources, 'id = $1', [world.entry.id])
  await set('Entry', 'ideas', JSON.stringify(each), 'id = $1', [world.entry.id])
  for (const name of ['what', 'place', 'note']) await set('Report', name, allAtOnce)
  await set('Offer', 'name', allAtOnce)
  await set('Offer', 'answers', JSON.stringify({ help: allAtOnce, when: allAtOnce }))
  await set('Offer', 'answer', allAtOnce)
  const talk = { kind: 'speaker', name: allAtOnce, email: 'talk@example.org', confirmedAt: new Date() }
  for (const side of ['explain', 'learn'])
    await insert(site, 'Offer', {
      ...talk,
      id: world.fresh(),
      email: `${side}@example.org`,
      publicTopic: allAtOnce,
      answers: { side, topic: allAtOnce, about: '' },
    })
  for (const kind of ['email', 'note'])
    await insert(site, 'OfferMessage', { id: world.fresh(), offerId: world.offer, kind, text: allAtOnce })
  await set('OutgoingMail', 'lastError', allAtOnce, '"lastError" IS NOT NULL')
  await set('Rsvp', 'heldTopics', [allAtOnce], '"eventId" = $1', [world.event.id])
  await set('Rsvp', 'comment', allAtOnce, '"eventId" = $1', [world.event.id])
  await set('Rsvp', 'doorName', allAtOnce, '"eventId" = $1', [world.event.id])
  await set('Rsvp', 'answers', JSON.stringify([{ question: allAtOnce, answer: allAtOnce }]), '"eventId" = $1', [
    world.event.id,
  ])
  await insert(site, 'WalkIn', { id: world.fresh(), eventId: world.event.id, name: allAtOnce, cameAt: new Date() })
  // The name of a place is a key, which has no room for all strings.
  await client.query(`UPDATE "Event" SET "place" = 'Here', "mode" = 'in-person' WHERE id = $1`, [world.other.id])
  const photo = { photoId: pictureId, photoAlt: allAtOnce }
  await insert(site, 'Venue', { place: 'Here', directions: allAtOnce, doorCode: allAtOnce, ...photo })
  await insert(site, 'SuppressedAddress', { email: 'bounced@example.org', reason: allAtOnce })
  await injectForPrograms(site, world)
  await injectRows(site, world)
}

async function injectForPrograms(site: Site, { event, fresh, personIds }: World): Promise<void> {
  const tree = { type: 'root', children: [] }
  await insert(site, 'GuestMessage', { id: fresh(), eventId: event.id, subject: allAtOnce, markdown: '', tree })
  await insert(site, 'AccessToken', { id: fresh(), personId: personIds.organizer, name: allAtOnce, hash: fresh() })
  const webhookId = fresh()
  await insert(site, 'Webhook', { id: webhookId, url: 'https://hooks.example.org/' })
  const delivery = { id: fresh(), webhookId, messageId: fresh(), kind: 'test', body: '{}', failedAt: new Date() }
  await insert(site, 'WebhookDelivery', { ...delivery, lastError: allAtOnce })
}

async function injectRows(site: Site, { event, noted, fresh }: World): Promise<void> {
  const boardId = event.id
  await site.client.query(
    `UPDATE "Board" SET version = version + 1, "tableCount" = 2, "tableNames" = $2 WHERE id = $1`,
    [boardId, [allAtOnce]],
  )
  const now = new Date()
  const rows = each.map((text, at) => ({ text, position: at + 1, authorId: fresh(), topicId: fresh() }))
  // In one statement for each table: a thousand take seconds.
  const all = (table: string, row: (of: (typeof rows)[number]) => Record<string, unknown>) =>
    site.client.query(...insertions(rows.map((of) => [table, row(of)])))
  await all('Participant', ({ text, authorId }) => ({ boardId, id: authorId, name: text, joinedAt: now }))
  await all('Topic', ({ text, position, authorId, topicId }) => {
    return { boardId, id: topicId, title: text, details: text, authorId, position, proposedAt: now }
  })
  await all('Line', ({ text, position, authorId, topicId }) => {
    return { boardId, id: fresh(), topicId, authorId, kind: 'note', text, position }
  })
  await all('NotesTopic', ({ text, position }) => ({ eventId: noted.id, position: 1_000 + position, title: text }))
  await all('Resource', ({ text, position }) => {
    const shelf = { id: fresh(), slug: `injected-${position}`, kind: 'tool', url: 'https://example.org/' }
    return { ...shelf, title: text, author: text, line: text }
  })
}
