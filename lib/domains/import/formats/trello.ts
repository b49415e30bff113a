import { z } from 'zod'
import { checkItemCount } from '#domains/import/files/check-item-count'
import { fieldToSiteMarkdown } from '#domains/import/markdown/to-site-markdown'
import type { PlannedTopic, ReaderContext } from '#domains/import/planned-item-types'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { escapeMarkdown } from '#lib/markdown/escape'
import { blockToMarkdown } from '#lib/markdown/serialize-blocks'
import { textNode } from '#lib/markdown/syntax-tree-helpers'
import { t } from '#lib/translation/t'

const text = z.string().catch('')
const number = z.coerce.number().catch(0)
const flag = z.boolean().catch(false)
// Stops at the first item that is no object. An array's schema would collect an error for each.
const objects = z.custom<unknown>((all) => Array.isArray(all) && all.every(z.util.isObject))
const arrayOf = <T extends z.ZodType>(item: T) => objects.pipe(z.array(item))
const arrayOrEmpty = <T extends z.ZodType>(item: T) => arrayOf(item).catch([])

const listSchema = z.object({ id: text, name: text, closed: flag, pos: number })
const cardSchema = z.object({
  id: text,
  desc: text,
  badges: z.object({ votes: number, comments: number }).catch({ votes: 0, comments: 0 }),
  idMembersVoted: z.array(z.unknown()).catch([]),
  labels: arrayOrEmpty(z.object({ name: text })),
  attachments: arrayOrEmpty(z.object({ name: text, url: text, isUpload: flag })),
})
const listedCardSchema = z.object({ name: text, idList: text, closed: flag, pos: number })
const checkItemSchema = z.object({ name: text, state: text, pos: number })
const commentSchema = z.object({ text, card: z.object({ id: text }) })
const trelloBoardSchema = z.object({
  lists: arrayOf(listSchema),
  // A whole card takes much more memory, so none is copied, and each is parsed only when it is imported.
  cards: arrayOf(z.unknown().transform((whole) => ({ ...listedCardSchema.parse(whole), whole }))),
  checklists: arrayOrEmpty(z.object({ idCard: text, pos: number, checkItems: arrayOrEmpty(checkItemSchema) })),
  actions: arrayOrEmpty(z.object({ type: text, data: commentSchema.nullable().catch(null) })),
})

const sortedByPosition = <T extends { pos: number }>(all: readonly T[]) => all.toSorted((a, b) => a.pos - b.pos)
const linkTo = (words: string, url: string) =>
  blockToMarkdown({ type: 'paragraph', children: [{ type: 'link', url, children: [textNode(words)] }] })

/**
 * The cards of a Trello board as topics, in the board's order; null for other JSON. Checklists, comments, attachments and labels
 * become part of a topic's details. Members are not imported.
 */
export async function readTrello(json: unknown, reading: ReaderContext): Promise<PlannedTopic[] | null> {
  const { file, warn } = reading
  const { data } = trelloBoardSchema.safeParse(json)
  if (!data) return null
  const lists = new Map(data.lists.map((list) => [list.id, list]))
  const isArchived = (card: { closed: boolean; idList: string }) => card.closed || lists.get(card.idList)?.closed
  checkItemCount(data.cards.filter((card) => !isArchived(card)).length, 'topic', file)

  const checklists = Map.groupBy(data.checklists, ({ idCard }) => idCard)
  const allComments = data.actions.flatMap((action) => (action.type === 'commentCard' && action.data) || [])
  const comments = Map.groupBy(allComments.toReversed(), ({ card }) => card.id)
  const markdownOf = (written: string) => fieldToSiteMarkdown(written.slice(0, 20_000), null, reading)
  const listPositionOf = (card: { idList: string }) => lists.get(card.idList)?.pos ?? 0
  const topics: PlannedTopic[] = []
  for (const listed of data.cards.toSorted((a, b) => listPositionOf(a) - listPositionOf(b) || a.pos - b.pos)) {
    await yieldIfBusy()
    const title = listed.name
    const list = lists.get(listed.idList)
    if (isArchived(listed)) {
      warn(null, t('The card “{title}” is archived, so we left it out.', { title }))
      continue
    }
    const card = cardSchema.parse(listed.whole)
    const steps = sortedByPosition(checklists.get(card.id) ?? []).flatMap(({ checkItems }) =>
      sortedByPosition(checkItems),
    )
    const cardComments = comments.get(card.id) ?? []
    // Comments can be missing, since Trello exports only a board's last 1,000 actions.
    const count = card.badges.comments - cardComments.length
    if (count > 0) warn(null, t('Trello’s export lacks {count} of the comments on “{title}”.', { count, title }))
    if (card.attachments.some(({ isUpload }) => isUpload))
      warn(null, t('The files of “{title}” stay at Trello, where their links may need a sign-in.', { title }))
    const labels = card.labels.flatMap(({ name }) => name || [])
    const details = [
      markdownOf(card.desc),
      steps.map(({ name, state }) => `- [${state === 'complete' ? 'x' : ' '}] ${name}`).join('\n'),
      ...cardComments.slice(0, 100).map((comment) => markdownOf(comment.text).replace(/^/gm, '> ')),
      card.attachments.map(({ name, url }) => `- ${linkTo(name || url, url)}`).join('\n'),
      labels.length > 0 && t('Labels: {labels}', { labels: escapeMarkdown(labels.join(', ')) }),
    ]
    topics.push({
      kind: 'topic',
      key: `topic:${card.id || title}`,
      file,
      line: null,
      title,
      details: details.filter(Boolean).join('\n\n'),
      votes: Math.min(100_000, Math.max(Math.trunc(card.badges.votes), card.idMembersVoted.length)),
      list: list?.name ?? '',
    })
  }
  return topics
}
