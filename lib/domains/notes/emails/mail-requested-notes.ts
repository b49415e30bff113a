import type { Root, RootContent } from 'hast'
import { readEventCard } from '#domains/events/mail-parts/mail'
import type { MailBlock } from '#domains/mail/render-html-and-text'
import type { SavedNotes } from '#domains/notes/store'
import { topicRangesOf } from '#domains/notes/topics/rules'
import { notesOutlineOf } from '#domains/notes/topics/view-outline'
import { resolveLinks } from '#domains/resources/mentions/queries'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { textOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import type { HourCycle } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
import { notesAndRecordingLinks } from './mail-blocks.ts'

/** The maximum length of the notes in an email, in characters. Gmail truncates emails over 102 KB. */
const maxNotesLength = 8_000

/**
 * Moves the takeaways of the whole event above the topics, where a long email can't cut them off. In a draft they follow
 * those of the last topic, under the same heading.
 */
function withEventTakeawaysFirst(tree: Root): Root {
  const parts = notesOutlineOf(tree).flatMap((chapter) => chapter.parts)
  const lead = new Set<RootContent>(parts.flatMap(({ kind, blocks }) => (kind === 'closing' ? blocks : [])))
  const firstTopicAt = topicRangesOf(tree)[0]?.firstBlock ?? tree.children.length
  const [intro, rest] = [tree.children.slice(0, firstTopicAt), tree.children.slice(firstTopicAt)]

  const moved = rest.filter((node) => lead.has(node))
  const others = rest.filter((node) => !lead.has(node))
  return { ...tree, children: [...intro, ...moved, ...others] }
}

/** The beginning of the notes, up to the last whole paragraph or list that fits. */
function truncateNotes(tree: Root): Root {
  let length = 0
  const fits = tree.children.findIndex((node) => {
    length += textOf(node).length
    return length > maxNotesLength
  })
  return fits === -1 ? tree : { ...tree, children: tree.children.slice(0, fits) }
}

/** The event's card and the notes themselves, for someone who asked to get them by email. */
export async function notesMailBlocks(event: Event, notes: SavedNotes, hourCycle: HourCycle): Promise<MailBlock[]> {
  const { siteUrl } = env()
  const card = await readEventCard(db(), event.id, { hourCycle })
  // Use the notes' link preview picture: it is their first photo, in a format that all email programs support.
  const photo = { url: siteUrl + paths.notesPicture(event.slug), alt: '', width: 1200, height: 630 }

  const whole = withEventTakeawaysFirst(notes.tree)
  const beginning = truncateNotes(whole)
  const isWhole = beginning === whole

  return [
    notes.extras.photos.length > 0 ? { ...card, cover: photo } : card,
    { markdown: await resolveLinks(beginning, { source: `notes:${event.id}` }), siteUrl },
    {
      text: isWhole ? t('Want to share the notes?') : t('There’s more.'),
      links: notesAndRecordingLinks(isWhole ? t('Open them on our site') : t('Read all the notes'), event, notes),
    },
  ]
}
