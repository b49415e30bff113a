import type { Root, RootContent } from 'hast'
import { getPublicTopicsOfEvent } from '#domains/board/queries'
import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import type { TopicTeaser } from '#domains/events/mail-parts/mail'
import { isolateBidi, type MailBlock } from '#domains/mail/render-html-and-text'
import { votesSuffix } from '#domains/notes/text/rules-headings'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { textOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { getPreviousEventHighlights, type Highlights } from './queries.ts'

/**
 * An event's topics, then those that are left over from the last meeting. Reads as a visitor, so that hidden and secret topics
 * stay out. A title that was proposed twice comes once.
 */
export const readTopicTeaser: TopicTeaser = async ({ id }) => {
  const [board, leftOver, published, lastTime] = await Promise.all([
    getPublicTopicsOfEvent(visitor, id, { inAnyStatus: true }),
    readTopicsToCarryOver(db(), id, { from: 'last' }),
    readPublishedTitles(id),
    getPreviousEventHighlights(id),
  ])

  const proposed = new Set(board?.topics.map(({ title }) => title))
  const titles = new Set([...proposed, ...leftOver.map(({ title }) => title)])

  return {
    topics: [...titles].map((title) => ({ title, isLeftOver: !proposed.has(title), isInNotes: published.has(title) })),
    countOnBoard: board?.secret === 0 ? board.topics.length : 0,
    lastTime: lastTime ? [lastTimeBlock(lastTime)] : [],
  }
}

/** The titles in the published notes of the last meeting, and of the events from which topics were carried over to this one. */
async function readPublishedTitles(eventId: string): Promise<Set<string>> {
  const notes = await db().$queryRaw<{ tree: Root }[]>`
    SELECT n."tree" FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId"
     WHERE n."status" = 'published' AND event_is_public(e) AND e."id" IN (
       SELECT previous_event_id(${eventId}::uuid, with_content => true)
       UNION SELECT "carriedBoardId" FROM "Topic" WHERE "boardId" = ${eventId}::uuid)`

  return new Set(notes.flatMap(({ tree }) => tree.children.flatMap(titlesIn)))
}

/** Notes name a topic as a heading, or as a list item if it wasn't reached. A part of either could mean something else. */
function titlesIn(node: RootContent): string[] {
  if (node.type !== 'element') return []
  if (!/^(?:h\d|li)$/.test(node.tagName)) return node.children.flatMap(titlesIn)

  const [firstLine = ''] = textOf(node).trim().split('\n')
  return [firstLine.replace(votesSuffix, '')]
}

function lastTimeBlock({ slug, takeaways: [takeaway] }: Highlights): MailBlock {
  return {
    text: takeaway ? lastTakeawayText(takeaway) : t('Missed last time?'),
    links: [{ label: t('Read the notes'), url: env().siteUrl + paths.notes(slug) }],
  }
}

function lastTakeawayText({ text, topic }: Highlights['takeaways'][number]): string {
  const takeaway = isolateBidi(text)
  return topic
    ? t('From last time, on “{topic}”: “{takeaway}”', { topic: isolateBidi(topic), takeaway })
    : t('From last time: “{takeaway}”', { takeaway })
}
