import type { Privacy } from '#lib/board/model/state'
import { type Attendee, seesNames, type ViewKind, viewKind } from '#lib/board/rules/policy'
import { HIDDEN_NAME } from './hidden-texts.ts'
import type { Origin } from './schemas.ts'

export type { Earlier, EarlierTopic, Origin } from './schemas.ts'

/** One meeting in a topic's history. `title` is null if that board no longer shows it. */
export type TopicHistoryStep = {
  title: string | null
  anonymous: boolean
  votes: number
  name: string
  guest: boolean
  nameHidden: boolean
  gone: boolean
  event: string
  slug: string
  date: string
  notes: boolean
  settings: Privacy
  /** The viewer's attendance and role at that meeting. */
  viewer: Attendee & { moderator: boolean }
}

/**
 * Who first proposed a carried-over topic and at which meetings it waited, for one kind of viewer. The author is named
 * only to viewers who see names both on this board and on the original one, and never if the topic is anonymous or the
 * author has left. Anything hidden on the original board stays hidden, since this board's moderators may not moderate
 * that one.
 */
export function topicOriginOf(steps: readonly TopicHistoryStep[], kind: ViewKind): Origin | null {
  const [first] = steps
  if (!first) return null
  const { title, anonymous, gone, name, guest, nameHidden } = first
  const meetings = steps.map(({ event, slug, date, votes, notes }) => ({ title: event, slug, date, votes, notes }))
  const origin: Origin = { ...(title !== null && { title }), meetings }
  if (anonymous) return { ...origin, anonymous }
  const kindThere = viewKind({ stage: 'closed', settings: first.settings }, first.viewer)
  if (kind === 'public' || !seesNames(first, kindThere) || gone || !name) return origin
  return {
    ...origin,
    by: nameHidden ? HIDDEN_NAME : name,
    ...(guest && { guest: true as const }),
  }
}
