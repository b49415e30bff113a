import { getCarryOverTopicTitles } from '#domains/board/queries-carry-over'
import { getPreviousEventHighlights, type Highlights } from './queries.ts'

/** Content from earlier events to show on an upcoming event's page. All of it is public and names no author. */
export type WarmUp = {
  /** Topics that earlier events didn't get to, latest event first. People can add them to this event's board. */
  waiting: { id: string; title: string }[]
  lastTime: Highlights | null
}

export async function getCarryOversAndLastHighlights(eventId: string): Promise<WarmUp> {
  const [waiting, lastTime] = await Promise.all([getCarryOverTopicTitles(eventId), getPreviousEventHighlights(eventId)])
  return { waiting, lastTime }
}
