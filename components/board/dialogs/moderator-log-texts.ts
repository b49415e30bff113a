import type { BoardIndex } from '#components/board/live/board-lookup-maps.ts'
import { bidiIsolate } from '#components/board/parts/labels-and-formatting.ts'
import type { ActKind } from '#domains/board/decide/moderator-log'
import type { ActView } from '#domains/board/view/moderator-log'
import { cutAtWord } from '#lib/text/unicode'
import { joinWithAnd } from '#lib/text/wording'
import { t, tIn } from '#lib/translation/t'

type NameIndex = Pick<BoardIndex, 'topics' | 'people'>

/** A log entry as a sentence, such as "Mo started “Tea”". Uses only names that this viewer may see. */
export function logEntryText(
  { kind, by, target, others = [], table }: Pick<ActView, 'kind' | 'by' | 'target' | 'others' | 'table'>,
  named: NameIndex,
  meId?: string,
  maxTitleLength = Number.POSITIVE_INFINITY,
): string {
  const personOf = (id: string | null) =>
    personNameOf(id, named) ?? tIn('in place of the person in a log entry', 'someone')
  const sentence = sentenceOf(kind as ActKind, {
    byYou: by === meId,
    hasTarget: target !== null,
    name: personNameOf(by, named) ?? (table || kind === 'let-in' ? t('Someone') : t('A moderator')),
    topic: quotedTitleOf(target, named, maxTitleLength) ?? tIn('in place of a title', 'a topic'),
    into: quotedTitleOf(others[0] ?? null, named, maxTitleLength),
    person: personOf(target),
    people: joinWithAnd(others.map(personOf)),
  })
  return table ? `${sentence} · ${t('table {table}', { table })}` : sentence
}

export function undoneByText({ undoneBy }: Pick<ActView, 'undoneBy'>, named: NameIndex, meId?: string): string {
  if (!undoneBy) return t('undone')
  if (undoneBy === meId) return t('undone by you')
  const name = personNameOf(undoneBy, named)
  return name ? t('undone by {name}', { name }) : t('undone by a moderator')
}

function personNameOf(id: string | null, { people }: NameIndex): string | null {
  const name = people.get(id ?? '')?.name
  return name ? bidiIsolate(name) : null
}

function quotedTitleOf(id: string | null, { topics }: NameIndex, maxTitleLength: number): string | null {
  const merged = () => [...topics.values()].flatMap((one) => one.merged ?? []).find((one) => one.id === id)
  const topic = topics.get(id ?? '') ?? (id ? merged() : undefined)
  return topic && !topic.secret ? t('“{title}”', { title: bidiIsolate(cutAtWord(topic.title, maxTitleLength)) }) : null
}

/** `name` is who acted. `topic` or `person` is their target, and `into` or `people` its `others`. */
type Entry = { byYou: boolean; hasTarget: boolean; into: string | null } & Record<
  'name' | 'topic' | 'person' | 'people',
  string
>

// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a flat list of texts, with a case for each kind of entry
function sentenceOf(kind: ActKind, { byYou, hasTarget, name, topic, into, person, people }: Entry): string {
  switch (kind) {
    case 'phase-collecting':
      return byYou ? t('You went back to collecting topics') : t('{name} went back to collecting topics', { name })
    case 'phase-voting':
      return byYou ? t('You started voting') : t('{name} started voting', { name })
    case 'phase-discussing':
      return byYou ? t('You started the discussion') : t('{name} started the discussion', { name })
    case 'phase-closed':
      if (hasTarget)
        return byYou
          ? t('You parked {topic} and closed the board', { topic })
          : t('{name} parked {topic} and closed the board', { name, topic })
      return byYou ? t('You started the closing round') : t('{name} started the closing round', { name })
    case 'auto-closed':
      return t('The board closed by itself')
    case 'reopen':
      return byYou ? t('You reopened the board') : t('{name} reopened the board', { name })
    case 'start-over':
      return byYou ? t('You started over') : t('{name} started over', { name })
    case 'start-clock':
      return byYou ? t('You set a timer') : t('{name} set a timer', { name })
    case 'stop-clock':
      return byYou ? t('You stopped the timer') : t('{name} stopped the timer', { name })
    case 'change-settings':
      return byYou ? t('You changed the settings') : t('{name} changed the settings', { name })
    case 'show-votes':
      return byYou ? t('You revealed the votes') : t('{name} revealed the votes', { name })
    case 'hide-votes':
      return byYou ? t('You hid the votes') : t('{name} hid the votes', { name })
    case 'lock-board':
      return byYou ? t('You locked the board') : t('{name} locked the board', { name })
    case 'unlock-board':
      return byYou ? t('You unlocked the board') : t('{name} unlocked the board', { name })
    case 'let-in':
      if (people)
        return byYou
          ? t('You let {people} read the notes', { people })
          : t('{name} let {people} read the notes', { name, people })
      return byYou ? t('You let people read the notes') : t('{name} let people read the notes', { name })
    case 'turn-down':
      return byYou
        ? t('You turned down {people}, who waited to read the notes', { people })
        : t('{name} turned down {people}, who waited to read the notes', { name, people: people || person })
    case 'renew-code':
      return byYou ? t('You changed the board code') : t('{name} changed the board code', { name })
    case 'fresh-ballots':
      return byYou ? t('You reset the votes') : t('{name} reset the votes', { name })
    case 'set-paper-voters':
      return byYou
        ? t('You changed the number of paper voters')
        : t('{name} changed the number of paper voters', { name })
    case 'set-paper-votes':
      return byYou
        ? t('You entered paper votes for {topic}', { topic })
        : t('{name} entered paper votes for {topic}', { name, topic })
    case 'remove-topic':
      return byYou ? t('You removed {topic}', { topic }) : t('{name} removed {topic}', { name, topic })
    case 'edit-topic':
      return byYou
        ? t('You changed the title of {topic}', { topic })
        : t('{name} changed the title of {topic}', { name, topic })
    case 'park-topic':
      return byYou ? t('You parked {topic}', { topic }) : t('{name} parked {topic}', { name, topic })
    case 'unpark-topic':
    case 'return-topic':
      return byYou ? t('You brought back {topic}', { topic }) : t('{name} brought back {topic}', { name, topic })
    case 'move-topic':
      return byYou ? t('You moved {topic}', { topic }) : t('{name} moved {topic}', { name, topic })
    case 'merge-topics':
      if (into)
        return byYou
          ? t('You merged {topic} with {into}', { topic, into })
          : t('{name} merged {topic} with {into}', { name, topic, into })
      return byYou
        ? t('You merged {topic} with another topic', { topic })
        : t('{name} merged {topic} with another topic', { name, topic })
    case 'unmerge-topic':
      return byYou ? t('You unmerged {topic}', { topic }) : t('{name} unmerged {topic}', { name, topic })
    case 'name-table':
      return byYou ? t('You changed the name of a table') : t('{name} changed the name of a table', { name })
    case 'set-tables':
      return byYou ? t('You changed the number of tables') : t('{name} changed the number of tables', { name })
    case 'start-topic':
      return byYou ? t('You started {topic}', { topic }) : t('{name} started {topic}', { name, topic })
    case 'pause-timebox':
      return byYou ? t('You paused the timer') : t('{name} paused the timer', { name })
    case 'resume-timebox':
      return byYou ? t('You resumed the timer') : t('{name} resumed the timer', { name })
    case 'extend-timebox':
      return byYou ? t('You added time') : t('{name} added time', { name })
    case 'shorten-timebox':
      return byYou ? t('You shortened the timer') : t('{name} shortened the timer', { name })
    case 'end-timebox':
      return byYou ? t('You started the thumb vote') : t('{name} started the thumb vote', { name })
    case 'continue-topic':
      return byYou ? t('You gave the topic more time') : t('{name} gave the topic more time', { name })
    case 'finish-topic':
      return byYou ? t('You finished the topic') : t('{name} finished the topic', { name })
    case 'next-topic':
      return byYou ? t('You moved on to {topic}', { topic }) : t('{name} moved on to {topic}', { name, topic })
    case 'skip-topic':
      return byYou ? t('You parked the topic and moved on') : t('{name} parked the topic and moved on', { name })
    case 'hold-outcome':
      return byYou ? t('You stopped the countdown') : t('{name} stopped the countdown', { name })
    case 'vote-continued':
      return t('The vote added time to {topic}', { topic })
    case 'vote-moved-on':
      return t('The vote finished {topic}', { topic })
    case 'take-over':
      return byYou ? t('You took over as acting moderator') : t('{name} took over as acting moderator', { name })
    case 'drop-topic':
      return byYou ? t('You dropped {topic}', { topic }) : t('{name} dropped {topic}', { name, topic })
    case 'drop-topics':
      return byYou ? t('You dropped all open topics') : t('{name} dropped all open topics', { name })
    case 'carry-topic':
      return byYou ? t('You carried {topic} over', { topic }) : t('{name} carried {topic} over', { name, topic })
    case 'carry-topics':
      return byYou ? t('You carried over all open topics') : t('{name} carried over all open topics', { name })
    case 'remove-participant':
      return byYou
        ? t('You removed {person} from the board', { person })
        : t('{name} removed {person} from the board', { name, person })
    case 'readmit-participant':
      return byYou ? t('You let {person} back in', { person }) : t('{name} let {person} back in', { name, person })
    case 'make-moderator':
      return byYou
        ? t('You made {person} a moderator', { person })
        : t('{name} made {person} a moderator', { name, person })
    case 'end-moderator':
      return byYou
        ? t('You removed {person} as moderator', { person })
        : t('{name} removed {person} as moderator', { name, person })
    case 'remove-line':
      return byYou ? t('You removed a note') : t('{name} removed a note', { name })
    case 'hide-topic':
      return byYou ? t('You hid {topic}', { topic }) : t('{name} hid {topic}', { name, topic })
    case 'hide-line':
      return byYou ? t('You hid a note') : t('{name} hid a note', { name })
    case 'hide-person':
      return byYou
        ? t('You hid the name of {person}', { person })
        : t('{name} hid the name of {person}', { name, person })
    case 'restore-topic':
      return byYou ? t('You unhid {topic}', { topic }) : t('{name} unhid {topic}', { name, topic })
    case 'restore-line':
      return byYou ? t('You unhid a note') : t('{name} unhid a note', { name })
    case 'restore-person':
      return byYou
        ? t('You unhid the name of {person}', { person })
        : t('{name} unhid the name of {person}', { name, person })
    case 'moderator-back':
      return t('A moderator is back, so {person} is no longer acting moderator', { person })
    default:
      // A newer server may send a kind that this page doesn't know.
      kind satisfies never
      return byYou ? t('You did something') : t('{name} did something', { name })
  }
}
