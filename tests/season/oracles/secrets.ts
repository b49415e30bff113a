import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { meetingOf } from '#tests/season/meetings'
import type { Reading } from '#tests/season/readings'
import { participantsOf } from '#tests/season/users'
import { maySee } from '#tests/season/who-may-see'
import { isOwn, recordsIn, type Word, wordsIn } from '#tests/season/words'
import { labelOf, type World } from '#tests/season/world'

/** A planted word reaches only the readers that the table allows, and under the Chatham House Rule without its author. */
export function* secrets({ world, readings }: Pick<Evidence, 'world' | 'readings'>): Iterable<Breach> {
  for (const reading of readings) {
    const words = [...new Set(wordsIn(world, reading.value))]
    for (const word of words)
      if (!maySee(world, reading, word))
        yield new Breach(`Secrets: each ${word.kind} reaches only those who may see it`, tell(reading, word.text))
    const unsigned = words.filter((word) => !isOwn(reading.user, word) && isUnderRule(world, word))
    if (unsigned.length > 0) yield* authors(world, reading, unsigned)
  }
}

const tell = ({ user, source, event }: Reading, what: string) =>
  `${user.label} reads ${what} in ${source}${event ? ` of ${labelOf(event)}` : ''}`

/** What editors have saved stays as they wrote it. */
function isUnderRule(world: World, { kind, text, eventId }: Word): boolean {
  if (!eventId || !['topic', 'note', 'takeaway'].includes(kind)) return false
  const { chathamHouse, saved } = meetingOf(world, { id: eventId })
  return chathamHouse && !saved.has(text)
}

function* authors(world: World, reading: Reading, words: Word[]): Iterable<Breach> {
  const records = recordsIn(reading.value)
  for (const word of words) {
    const beside = records.filter((record) => record.includes(word.text)).join('\n')
    if (identifiersOf(world, word).some((mark) => beside.includes(mark)))
      yield new Breach('Secrets: the Chatham House Rule names no author', tell(reading, `who wrote ${word.text}`))
    // Organizers know when each RSVP came, so the time of a topic would name its author.
    const times = beside.match(/\d{4}-\d\d-\d\dT[\d:.]+(?:Z|\+00:00)/g) ?? []
    const othersTimes = times.map(Date.parse).filter((time) => !ownJoinTimesOf(world, reading).includes(time))
    if (word.kind === 'topic' && othersTimes.some((time) => Math.abs(time - word.typedAt) < 30_000))
      yield new Breach(
        'Secrets: the Chatham House Rule dates no topic',
        tell(reading, `when ${word.text} was proposed`),
      )
  }
}

/** A reader's own data has when they joined, beside the topics of their votes. They may have joined as one was proposed. */
function ownJoinTimesOf(world: World, { user }: Reading): number[] {
  return world.events.flatMap((event) => participantsOf(event, user)).map(({ joinedAt }) => joinedAt.getTime())
}

/** All that stands for the author of a word: their name, their address, and their ids. */
function identifiersOf(world: World, { by, eventId }: Word): string[] {
  const author = world.users.find(({ name }) => name === by)
  const event = world.events.find(({ id }) => id === eventId)
  const ids = author && event ? participantsOf(event, author).map(({ id }) => id) : []
  return [by, by.toLowerCase(), ...ids, ...(author?.account ? [author.account.id] : [])]
}
