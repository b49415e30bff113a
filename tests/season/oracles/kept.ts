import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { isClosed, meetingOf, tookPart } from '#tests/season/meetings'
import { boardsIn, editor } from '#tests/season/readings'
import { standingOf } from '#tests/season/standing'
import { isHidden } from '#tests/season/who-may-see'
import { isOwn, type Word, wordsIn } from '#tests/season/words'
import { isOver, labelOf, type StoredEvent, type World } from '#tests/season/world'

/** What people wrote stays within reach until someone removes it. */
export function* kept({ world, readings }: Evidence): Iterable<Breach> {
  for (const { user, event, page } of boardsIn(readings)) {
    if (user.account?.blocked || (user.link && !page.me)) continue
    const meeting = meetingOf(world, event)
    if (meeting.unmerged.has(user.name)) continue
    if (meeting.opened.has(user.name) && !page.me)
      yield new Breach('Kept: people stay who they were on a board', `${user.label}, ${labelOf(event)}`)
    // Someone who wrote a note while the notes were public may not read them once they are private.
    const readsNotes =
      !meeting.notesHidden || (tookPart(meeting, user.name) && standingOf(world, event, user).ofTheRoom)
    const own = textsOf(world, event).filter((word) => isOwn(user, word) && (word.kind === 'topic' || readsNotes))
    for (const text of missing(world, own, page))
      yield new Breach('Kept: authors reach their words', `${user.label} misses ${text} on ${labelOf(event)}`)
  }
  for (const { user, source, event, value } of readings) {
    if (source !== editor || user.account !== world.organizer || event?.status !== 'published') continue
    if (!isClosed(event) || !isOver(event)) continue
    const notes = textsOf(world, event).filter(({ kind, text }) => kind !== 'topic' && !isHidden(event, text))
    for (const text of missing(world, notes, value))
      yield new Breach('Kept: each note is in the draft, or offered', `The editor of ${labelOf(event)} lacks ${text}`)
  }
}

/** What is on an event's board, or should be. */
const textsOf = (world: World, event: StoredEvent) =>
  world.words.filter(
    ({ kind, eventId, removed, held }) =>
      eventId === event.id && ['topic', 'note', 'takeaway'].includes(kind) && !removed && !held,
  )

function missing(world: World, words: Word[], value: unknown): string[] {
  const found = wordsIn(world, value)
  return words.filter((word) => !found.includes(word)).map(({ text }) => text)
}
