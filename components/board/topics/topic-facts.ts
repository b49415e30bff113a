import type { BoardState } from '#components/board/live/store.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import { topicMinutesText } from '#components/ui/topic-minutes.ts'
import { type Id, votingHasEnded } from '#domains/board/model/state'
import { t } from '#lib/translation/t'

/** A topic's byline: "Ana", "your topic" or "anonymous". Empty if this viewer may not see the author. */
function bylineOf({ index, me }: BoardState, topicId: Id): string {
  const topic = index.topics.get(topicId)
  const isBroughtUp = topic?.carried?.own === false
  const mine = me?.topics.includes(topicId)
  if (topic?.anonymous) return mine ? t('your topic, anonymous') : t('anonymous')
  if (mine) return isBroughtUp ? t('brought up by you') : t('your topic')
  const author = index.people.get(topic?.authorId ?? '')
  if (!author) return ''
  const name = bidiIsolate(author.name)
  return isBroughtUp ? t('brought up by {name}', { name }) : name
}

/** Returns "Ana will introduce it" before a topic is discussed, then "introduced by Ana". Empty without a volunteer. */
function introducerTextOf({ index, me }: BoardState, topicId: Id): string {
  const topic = index.topics.get(topicId)
  const person = index.people.get(topic?.introducerId ?? '')
  if (!topic || !person) return ''
  const mine = person.id === me?.id
  const waits = topic.status === 'open' || topic.status === 'parked'
  const name = bidiIsolate(person.name)
  if (waits) return mine ? t('you’ll introduce it') : t('{name} will introduce it', { name })
  return mine ? t('introduced by you') : t('introduced by {name}', { name })
}

/** The small print of a card, such as author, table and time spent. */
export function topicFactsOf(state: BoardState, topicId: Id): string {
  const topic = state.index.topics.get(topicId)
  if (!topic) return ''

  const { status, spentMs, continued, interest, paperVotes, dropped, pending } = topic
  const table = topic.table ?? topic.elsewhere
  const facts = [
    bylineOf(state, topicId),
    introducerTextOf(state, topicId),
    table && t('table {table}', { table }),
    status === 'discussed' && topicMinutesText(spentMs),
    status === 'discussed' && continued > 0 && extendedText(continued),
    dropped && t('dropped'),
    !votingHasEnded(state.view.phase) &&
      interest &&
      t('{count, plural, one {# earlier vote} other {# earlier votes}}', { count: interest }),
    paperVotes && t('{count} on paper', { count: paperVotes }),
    pending && (state.stuck ? t('waiting to be sent') : t('saving')),
  ]
  return facts.filter(Boolean).join(' · ')
}

function extendedText(count: number): string {
  return count === 2
    ? t('extended twice')
    : t('{count, plural, one {extended once} other {extended # times}}', { count })
}
