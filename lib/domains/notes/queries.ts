import type { Root } from 'hast'
import { countAttendance } from '#domains/events/attendance/store'
import { findNextPublishedEvent } from '#domains/events/feedback/store'
import { nextEventNameOf } from '#domains/events/feedback/view-next-event'
import { getPicture } from '#domains/events/pictures/queries'
import { listCovers } from '#domains/events/pictures/store'
import { noSuchEvent } from '#domains/events/rules'
import { isPublicEvent } from '#domains/events/rules-status'
import { checkMayStartNotes, waitsForBoard } from '#domains/notes/text/rules-start-and-publish'
import { filterTextsContainedIn, textOfPhrase } from '#domains/notes/text/rules-text-matching'
import { listTopicHeadings } from '#domains/notes/topics/store-read'
import { withHeadingAnchors } from '#domains/notes/topics/view'
import { getBacklinks, resolveLinks } from '#domains/resources/mentions/queries'
import type { Backlinks } from '#domains/resources/mentions/view'
import { convertPictureToPngOrJpeg, type PictureCopy } from '#domains/site/pictures/queries'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { isId } from '#lib/ids'
import { excerptOf } from '#lib/markdown/excerpt'
import { pictureIdOf } from '#lib/markdown/links'
import { paths } from '#lib/paths'
import { ok, type Result, signInFirst } from '#lib/result'
import { storedSlug } from '#lib/text/slugs'
import { mayEditNotes, mayPublishNotes, mayReadNotes } from './policy.ts'
import { checkMayEditNotes } from './queries-edit-permission.ts'
import { notesUrlOf, opensSharedNotes } from './queries-shared-link.ts'
import { socialMediaRecapOf } from './rules-social-media-recap.ts'
import { separateUnpublishable } from './rules-unpublishable.ts'
import * as store from './store.ts'
import { readShownAndGoneTexts } from './store-board-texts.ts'
import { readBoardOffers } from './store-taken-items.ts'
import { filterPhrasesQuotedInNotes, type NotesForEditor, type NotesView, readersKeyOf, topicTitlesOf } from './view.ts'

/**
 * The notes of an event; null if there are none that the actor may read.
 * @param key - from the link to shared notes
 */
export async function getNotes(actor: Actor, slug: string, key = ''): Promise<NotesView | null> {
  if (!storedSlug.safeParse(slug).success) return null
  const meeting = await store.readEventWithNotes(db(), { slug })
  if (!meeting?.notes) return null
  const { event, notes } = meeting
  const mayRead = mayReadNotes(actor, { status: notes.status, event: { ...meeting, status: event.status } })
  const hasLink = opensSharedNotes(key, meeting)
  if (!mayRead && !hasLink && !(await checkMayEditNotes(db(), actor, meeting)).ok) return null

  const [covers, came] = await Promise.all([
    listCovers(db(), [event.id]),
    notes.extras.came ?? countAttendance(db(), event.id),
  ])
  const covered = covers.get(event.id)
  if (!covered) return null

  return {
    event,
    covered,
    extras: { ...notes.extras, came },
    status: notes.status,
    visibility: notes.visibility,
    hasLink,
    tree: notes.tree,
    publishedAt: notes.publishedAt?.toISOString() ?? null,
    hadClosingRound: meeting.board === 'closed',
    boardHasTopics: meeting.boardHasTopics,
    mayEdit: notes.visibility === 'draft' || mayEditNotes(actor, meeting),
  }
}

/** A photo as JPEG, for link previews; null if the actor may not see it. */
export async function getPhotoAsJpeg(actor: Actor, { url }: { url: string }): Promise<PictureCopy | null> {
  const picture = await getPicture(actor, pictureIdOf(url), 'large')
  return picture && convertPictureToPngOrJpeg(picture.bytes, 'cover')
}

async function buildRecapPost({ event, notes }: store.EventWithNotes, came: number | null): Promise<string | null> {
  if (notes?.status !== 'published' || !isPublicEvent(event)) return null
  const url = env().siteUrl + paths.notes(event.slug)
  const row = await db().event.findUnique({ where: { id: event.id }, select: { seriesId: true } })
  const seriesId = row?.seriesId ?? null
  const next = await findNextPublishedEvent(db(), seriesId, event.id)
  const summary = { url, topics: topicTitlesOf(notes.tree), excerpt: excerptOf(notes.tree, 300), came }
  const offer = next && { ...next, ...nextEventNameOf(next, seriesId), url: env().siteUrl + paths.event(next.slug) }
  return socialMediaRecapOf(event, summary, offer)
}

type PrivateText = Pick<NotesForEditor, 'hiddenWords' | 'unpublishable' | 'partlyQuoted'>

async function findPrivateText({ event, joinUrl, notes }: store.EventWithNotes): Promise<PrivateText> {
  if (!notes) return { hiddenWords: [], unpublishable: { items: [], joinLinks: [] }, partlyQuoted: [] }

  const hidden = await store.readModeratorHiddenTexts(db(), event.id)
  const phrases = [...hidden, ...(await store.readTakenBackTexts(db(), event.id))]
  const hiddenWords = [...new Set(filterPhrasesQuotedInNotes(notes.tree, phrases))]

  const { rest, found } = separateUnpublishable(notes, { joinUrl, board: await readShownAndGoneTexts(db(), event.id) })
  const inRest = filterTextsContainedIn(rest.markdown, phrases).map(textOfPhrase)
  return { hiddenWords, unpublishable: found, partlyQuoted: hiddenWords.filter((words) => inRest.includes(words)) }
}

/** An event with its notes for editing; `notes` is null if they were not started. */
export async function getNotesForEditor(actor: Actor, eventId: string): Promise<Result<NotesForEditor>> {
  if (actor.kind !== 'member') return signInFirst()
  const meeting = isId(eventId) ? await store.readEventWithNotes(db(), { id: eventId }) : null
  if (!meeting) return noSuchEvent()
  const allowed = await checkMayEditNotes(db(), actor, meeting)
  if (!allowed.ok) return allowed
  const { event, board, notes } = meeting
  const start = checkMayStartNotes({ startsAt: new Date(event.startsAt), status: event.status, board }, new Date())
  const onBoard = board === 'closed' && notes && !notes.fromBoard ? await store.readBoardNotes(db(), event.id) : null
  const came = await countAttendance(db(), event.id)
  return ok({
    event,
    board,
    came,
    recap: await buildRecapPost(meeting, came),
    notes: notes && {
      markdown: notes.markdown,
      tree: notes.tree,
      status: notes.status,
      visibility: notes.visibility,
      readersKey: readersKeyOf(notes),
      revision: notes.revision,
      updatedAt: notes.updatedAt.toISOString(),
      extras: notes.extras,
    },
    sharedUrl: notes?.visibility === 'shared' && mayPublishNotes(actor) ? notesUrlOf(event, notes) : null,
    mayPublish: mayPublishNotes(actor),
    ...(await findPrivateText(meeting)),
    missing: notes && onBoard ? await readBoardOffers(db(), event.id, notes.markdown, onBoard) : [],
    notYet: start.ok ? null : start.failure.message,
    waitsForBoard: waitsForBoard(start),
    mayCloseBoard: waitsForBoard(start) && mayEditNotes(actor, meeting),
  })
}

/** Prepares notes for their page: resolves links, links each topic heading to its page, and loads backlinks. */
export async function getNotesWithResolvedLinks(
  { event, status, tree }: Pick<NotesView, 'event' | 'status' | 'tree'>,
  page = 1,
): Promise<{ tree: Root; backlinks: Backlinks }> {
  const [headings, backlinks] = await Promise.all([
    listTopicHeadings(db(), event.id),
    getBacklinks({ kind: 'notes', id: event.id }, page),
  ])
  // The order matters: add heading ids first, because `#fragment` links need them. Turn headings into links last, after
  // `resolveLinks` has replaced any broken link inside a heading with text.
  const resolved = await resolveLinks(withHeadingAnchors(tree, headings, null), { source: `notes:${event.id}` })
  const isPublic = status === 'published' && isPublicEvent(event)
  return { tree: isPublic ? withHeadingAnchors(resolved, headings, event.slug) : resolved, backlinks }
}
