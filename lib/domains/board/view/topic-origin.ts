import type { Privacy } from '#domains/board/model/state'
import { type Attendee, seesNames, type ViewKind, viewKind } from '#domains/board/rules/policy'
import { hiddenName } from './hidden-texts.ts'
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
 * Who first proposed a carried-over topic, and at which meetings it waited. The author is named only if the viewer may
 * see names on both this board and the original one, the topic is not anonymous, and the author has not left.
 * What the original board hides is hidden even from this board's moderators, who may have no such role there.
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
    by: nameHidden ? hiddenName() : name,
    ...(guest && { guest: true as const }),
  }
}
