import type { Lists } from '#domains/export/community/schema'
import { UnreadableError } from '#domains/import/files/unreadable-file-errors'
import { findDeletedOrChangedAddresses, readSkipReasons } from '#domains/import/people/store'
import type { Problem, SourceFile } from '#domains/import/planned-item-types'
import { findImportedKeys, recordImportedKeys } from '#domains/import/store'
import type { OnProgress } from '#domains/import/view'
import { applyBlocksToSubscriptions } from '#domains/people/person/store-blocks'
import { endPausedSubscriptions } from '#domains/people/subscriptions/store'
import { lockAndCountFreeStartHerePlaces } from '#domains/resources/library/start-here'
import { countWords } from '#domains/resources/library/view-library-page'
import { formerKeyRank, mergedKeyRank } from '#domains/resources/mentions/rules'
import { upsertWikiLinkTargets } from '#domains/resources/mentions/store'
import { findExistingResources } from '#domains/resources/store-bulk-add'
import { fillInTagDefinitions } from '#domains/resources/tags/tags'
import { convertPicture } from '#domains/site/pictures/queries'
import { type PictureType, pictureTypeOf } from '#domains/site/pictures/rules'
import { createPicture, isPictureStored } from '#domains/site/pictures/store'
import { sortMemberDomains } from '#domains/site/rules-public-providers'
import { readSiteTexts, saveAccessSettings, saveLogo, saveSiteText } from '#domains/site/store'
import { siteTextKeys } from '#domains/site/view'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { t } from '#lib/translation/t'
import { withReadingsOfThisSite } from './readings.ts'
import { renderExportedText, toRowBatches } from './render-exported-text.ts'
import { domainWarningsOf, emailsIn, peopleWarningsOf, withoutPeople, withUniqueSlugs } from './rules.ts'
import { presumedSeriesPrivacyOf } from './rules-series-privacy.ts'
import * as store from './store.ts'
import { type CommunityPlan, type ExportPlan, importKeyOf } from './view.ts'
import { writeEvents } from './write-events-and-boards.ts'

// Not translated in this file: the names of SQL tables.

/**
 * Adds everything in an export that the site lacks; a dry run writes nothing. It inserts rows directly, so records keep
 * their ids and dates and no one is notified. Importing the same export again adds nothing.
 */
export async function importCommunity(
  tx: Tx,
  { community: whole, verdicts: wanted, file }: ExportPlan,
  dryRun: boolean,
  onProgress: OnProgress,
): Promise<{ verdicts: ExportPlan['verdicts']; problems: Problem[] }> {
  if (!dryRun) await store.lockPeopleAgainstDeletion(tx, [...emailsIn(whole.lists)])
  const retired = await findDeletedOrChangedEmails(tx, whole.lists)
  const community = { ...whole, lists: withoutPeople(whole.lists, retired) }
  const known = await findExistingKeys(tx, community)
  const verdicts = wanted.map((one) =>
    one.outcome === 'new' && known.has(one.item.key) ? { ...one, outcome: 'known' as const } : one,
  )
  const unwanted = new Set([...known, ...wanted.flatMap(({ item, outcome }) => (outcome === 'new' ? [] : item.key))])
  const isNew = (key: string) => !unwanted.has(key)
  const added = [...community.rows.map(({ key }) => key), community.peopleKey].filter(isNew)
  const problems = [
    ...domainWarningsOf(isNew(importKeyOf.site) ? community.site : null, file),
    ...peopleWarningsOf(community.lists, retired.size, file),
  ]
  if (dryRun || added.length === 0) return { verdicts, problems }
  await insertCommunityRecords(tx, community, isNew, onProgress)
  await recordImportedKeys(tx, added)
  return { verdicts, problems }
}

/**
 * Finds the export's email addresses whose owners have deleted their account or changed their address on this site. A
 * deletion or change from before the export doesn't count: if the export lists it too, the person signed up again.
 */
async function findDeletedOrChangedEmails(tx: Tx, lists: Lists): Promise<Set<string>> {
  const before = new Map(lists['retired-emails'].map(({ hash, retiredAt }) => [hash, new Date(retiredAt)]))
  const retired = await findDeletedOrChangedAddresses(tx, [...emailsIn(lists)])
  return new Set(retired.filter(({ hash, retiredAt }) => retiredAt > (before.get(hash) ?? 0)).map(({ email }) => email))
}

async function insertCommunityRecords(
  tx: Tx,
  community: CommunityPlan,
  isNew: (key: string) => boolean,
  onProgress: OnProgress,
): Promise<void> {
  const lists = onlyNewRecords(community.lists, isNew)
  const total = community.pictures.length + lists.pages.length + lists.events.length + lists.notes.length
  let done = 0
  const advance = (count: number) => {
    done += count
    onProgress({ done, total })
  }
  // Pictures keep their exported ids, which texts refer to. Unused ones are cleaned up later.
  for (const { id, width, height, ...files } of community.pictures) {
    advance(1)
    if (await isPictureStored(tx, id)) continue
    const large = await readExportedPicture(files.large, 'image/webp')
    const small = await readExportedPicture(files.small, 'image/webp')
    await createPicture(tx, { width, height, large: large.bytes, small: small.bytes }, id)
  }
  if (community.site && isNew(importKeyOf.site)) {
    const logo = community.logo && (await readExportedPicture(community.logo))
    // `access` is left out, so that no import opens a site.
    const { logo: _file, access: _access, memberDomains, ...settings } = community.site
    await store.replaceSiteSettings(tx, settings)
    if (memberDomains) await saveAccessSettings(tx, { memberDomains: sortMemberDomains(memberDomains).admitted })
    await saveLogo(tx, logo, new Date())
    // Clear the texts that the export lacks, or this site's default texts would show in their place.
    for (const key of siteTextKeys)
      if (!community.lists.texts.some((text) => text.key === key))
        await saveSiteText(tx, key, renderExportedText('', key))
  }
  for (const { key, markdown } of lists.texts) await saveSiteText(tx, key, renderExportedText(markdown, key))
  if (isNew(community.peopleKey)) await writePeople(tx, lists)
  await writeLibrary(tx, lists, advance)
  const now = await readDatabaseTime(tx)
  const series = lists.series.map((one) => ({ ...presumedSeriesPrivacyOf(one.id, community, now), ...one }))
  const events = await withReadingsOfThisSite(tx, lists.events, community.lists)
  await writeEvents(tx, { ...lists, series, events }, advance)
  await upsertWikiLinkTargets(tx, [
    ...lists.texts.map(({ key, boundLinks }) => ({ source: `site:${key}` as const, boundLinks })),
    ...lists.pages.map(({ id, boundLinks }) => ({ source: `page:${id}` as const, boundLinks })),
    ...lists.events.map(({ id, boundLinks }) => ({ source: `event:${id}` as const, boundLinks })),
    ...lists.notes.map(({ eventId, boundLinks }) => ({ source: `notes:${eventId}` as const, boundLinks })),
  ])
}

/** Reads and validates an exported picture. It is not re-encoded, which would lose quality with each import. */
async function readExportedPicture(file: SourceFile, only?: PictureType) {
  const bytes = Uint8Array.from(await file.read())
  const type = pictureTypeOf(bytes)
  const opened = await convertPicture(bytes, 'picture', ({ upright }) => upright().resize(8).raw().toBuffer())
  if (opened.ok && type && type === (only ?? type)) return { bytes, type }
  throw new UnreadableError(file.path, t('This picture is damaged. Export the community again.'))
}

/**
 * The keys of the exported records to skip, because this site has them or imported them before. If the site already has
 * events or a library, the result also has the keys of its settings and non-empty texts, which must not be replaced.
 */
async function findExistingKeys(tx: Tx, { rows, peopleKey, lists }: CommunityPlan): Promise<Set<string>> {
  const known = await findImportedKeys(tx, [peopleKey, ...rows.map(({ key }) => key)])
  const present = await store.findExistingIds(tx, lists)
  const sameAddress = await findExistingResources(tx, lists.resources)
  const isPresent = ({ id }: { id: string }) => present.has(id)
  const found = [
    ...lists.series.filter(isPresent).map(importKeyOf.series),
    ...lists.events.filter(isPresent).map(importKeyOf.event),
    ...lists.pages.filter(isPresent).map(importKeyOf.page),
    ...lists.resources.filter((resource, at) => isPresent(resource) || sameAddress[at]).map(importKeyOf.resource),
  ]
  for (const key of found) known.add(key)
  for (const topic of lists.topics)
    if (known.has(importKeyOf.event({ id: topic.eventId }))) known.add(importKeyOf.topic(topic))
  if (await store.isSiteEmpty(tx)) return known
  const texts = await readSiteTexts(tx)
  for (const text of lists.texts) if (texts[text.key].markdown !== '') known.add(importKeyOf.text(text))
  return known.add(importKeyOf.site)
}

/**
 * Keeps only the records that are new to the site. RSVPs, notes and other child records are kept only if their event or
 * series is new, so that existing seats and edits stay as they are.
 */
function onlyNewRecords(lists: Lists, isNew: (key: string) => boolean): Lists {
  const ofNewEvents = <Row extends { eventId: string }>(rows: Row[]) =>
    rows.filter(({ eventId: id }) => isNew(importKeyOf.event({ id })))
  const hasNewTopic = (eventId: string, id: string | null) => id === null || isNew(importKeyOf.topic({ eventId, id }))
  const topics = ofNewEvents(lists.topics).filter(
    ({ eventId, id, mergedInto }) => hasNewTopic(eventId, id) && hasNewTopic(eventId, mergedInto),
  )
  const topicKeys = new Set(topics.map(importKeyOf.topic))
  return {
    ...lists,
    texts: lists.texts.filter((text) => isNew(importKeyOf.text(text))),
    series: lists.series.filter((series) => isNew(importKeyOf.series(series))),
    regulars: lists.regulars.filter(({ seriesId: id }) => isNew(importKeyOf.series({ id }))),
    'stopped-series': lists['stopped-series'].filter(({ seriesId: id }) => isNew(importKeyOf.series({ id }))),
    events: lists.events.filter((event) => isNew(importKeyOf.event(event))),
    notes: ofNewEvents(lists.notes),
    rsvps: ofNewEvents(lists.rsvps),
    invitations: ofNewEvents(lists.invitations),
    'walk-ins': ofNewEvents(lists['walk-ins']),
    moderators: ofNewEvents(lists.moderators),
    roles: ofNewEvents(lists.roles),
    boards: ofNewEvents(lists.boards),
    topics,
    'board-notes': ofNewEvents(lists['board-notes']).filter(
      ({ eventId, topicId: id }) => id === null || topicKeys.has(importKeyOf.topic({ eventId, id })),
    ),
    resources: lists.resources.filter((resource) => isNew(importKeyOf.resource(resource))),
    pages: lists.pages.filter((page) => isNew(importKeyOf.page(page))),
    tags: lists.tags.filter((tag) => isNew(importKeyOf.tag(tag))),
  }
}

/**
 * Adds the export's people and subscribers, without changing existing ones. An address that unsubscribed, bounced or is
 * blocked on this site is not subscribed.
 */
async function writePeople(tx: Tx, lists: Lists): Promise<void> {
  const emails = lists.subscribers.map(({ email }) => email)
  const skipReasons = await readSkipReasons(tx, emails, null, false)
  await store.insertRows(tx, {
    Subscription: lists.subscribers
      .filter(({ email }) => !skipReasons.has(email))
      .map(({ invitedTo: _events, ...subscription }) => subscription),
    Person: lists.people.map((person) => ({ id: newId(), ...person })),
    OptOut: lists['opt-outs'].map((one) => ({ ...one, emailHash: `\\x${one.emailHash}` })),
    RetiredEmail: lists['retired-emails'].map((one) => ({ ...one, hash: `\\x${one.hash}` })),
    SuppressedAddress: lists.bounces,
  })

  await applyBlocksToSubscriptions(tx)
  const haveLeft = lists.subscribers.flatMap(({ email, endedAt, pausedByBlock }) =>
    endedAt && !pausedByBlock ? email : [],
  )
  await endPausedSubscriptions(tx, haveLeft)
}

async function writeLibrary(tx: Tx, lists: Lists, advance: (count: number) => void): Promise<void> {
  // Write tags first, since a tag keeps the spelling that it is first saved with.
  await fillInTagDefinitions(tx, lists.tags)

  // The site's own choices for “Start here” stay, and the export's take the places that are left.
  const free = await lockAndCountFreeStartHerePlaces(tx)
  const marked = [...lists.resources, ...lists.pages].filter(({ startHere }) => startHere).slice(0, free)
  const withMark = <Row extends (typeof marked)[number]>(row: Row) => ({ ...row, startHere: marked.includes(row) })

  const resources = withUniqueSlugs(lists.resources.map(withMark), await store.readSlugs(tx, 'Resource'))
  await store.insertRows(tx, {
    FormerTag: lists['former-tags'],
    DeclinedAddress: lists['declined-links'],
    Resource: resources.map(({ formerKeys: _former, mergedKeys: _merged, ...resource }) => resource),
    LibraryKey: resources.flatMap(({ id, formerKeys, mergedKeys }) => [
      ...formerKeys.map((key) => ({ key, rank: formerKeyRank, resourceId: id })),
      ...mergedKeys.map((key) => ({ key, rank: mergedKeyRank, resourceId: id })),
    ]),
  })
  // An export has the keys of the release that made it.
  await tx.$executeRaw`SELECT renew_former_url_keys()`

  const pages = withUniqueSlugs(lists.pages.map(withMark), await store.readSlugs(tx, 'Entry'))
  const rowOf = ({ boundLinks: _links, ...page }: (typeof pages)[number]) => {
    const { tree } = renderExportedText(page.markdown, 'page')
    return { ...page, tree, words: Math.round(countWords(tree)) }
  }
  for await (const rows of toRowBatches(pages, rowOf, advance)) await store.insertRows(tx, { Entry: rows })
}
