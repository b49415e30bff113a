import { z } from 'zod'
import { escapeMarkdown } from '../../markdown/escape.ts'
import { linkTo } from '../markdown/html.ts'
import type { PlannedTopic, Reading } from '../model.ts'

const text = z.string().catch('')
const number = z.coerce.number().catch(0)
const flag = z.boolean().catch(false)
const many = <T extends z.ZodType>(item: T) => z.array(item).catch([])

const board = z.object({
  lists: z.array(z.object({ id: text, name: text, closed: flag, pos: number })),
  cards: z.array(
    z.object({
      ...{ id: text, idList: text, name: text, desc: text, closed: flag, pos: number },
      badges: z.object({ votes: number }).catch({ votes: 0 }),
      idMembersVoted: many(z.unknown()),
      labels: many(z.object({ name: text })),
      attachments: many(z.object({ name: text, url: text })),
    }),
  ),
  checklists: many(z.object({ idCard: text, checkItems: many(z.object({ name: text, state: text })) })),
  actions: many(
    z.object({
      type: text,
      data: z
        .object({ text, card: z.object({ id: text }) })
        .nullable()
        .catch(null),
    }),
  ),
})

/**
 * The cards of a Trello board as topics, in the board's order; null for other JSON. Checklists, comments, attachments and labels
 * become part of a topic's details. Members are not imported.
 */
export function readTrello(json: unknown, { file, warn }: Reading): PlannedTopic[] | null {
  const { data } = board.safeParse(json)
  if (!data) return null
  const lists = new Map(data.lists.map((list) => [list.id, list]))
  const checklists = Map.groupBy(data.checklists, ({ idCard }) => idCard)
  const comments = Map.groupBy(
    data.actions.filter(({ type }) => type === 'commentCard').toReversed(),
    (action) => action.data?.card.id,
  )
  const placeOf = (card: { idList: string }) => lists.get(card.idList)?.pos ?? 0
  return data.cards
    .toSorted((a, b) => placeOf(a) - placeOf(b) || a.pos - b.pos)
    .flatMap((card) => {
      const list = lists.get(card.idList)
      if (card.closed || list?.closed) {
        warn(null, `The card “${card.name}” is archived, so we left it out.`)
        return []
      }
      const steps = (checklists.get(card.id) ?? []).flatMap(({ checkItems }) => checkItems)
      const labels = card.labels.flatMap(({ name }) => name || [])
      const details = [
        card.desc,
        steps.map(({ name, state }) => `- [${state === 'complete' ? 'x' : ' '}] ${name}`).join('\n'),
        ...(comments.get(card.id) ?? []).map((comment) => comment.data?.text.replace(/^/gm, '> ')),
        card.attachments.map(({ name, url }) => `- ${linkTo(escapeMarkdown(name || url), url)}`).join('\n'),
        labels.length > 0 && `Labels: ${escapeMarkdown(labels.join(', '))}`,
      ]
      return {
        kind: 'topic' as const,
        key: `topic:${card.id || card.name}`,
        file,
        line: null,
        title: card.name,
        details: details.filter(Boolean).join('\n\n'),
        votes: Math.min(100_000, Math.max(Math.trunc(card.badges.votes), card.idMembersVoted.length)),
        list: list?.name ?? '',
      }
    })
}
