import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { isClosed, meetingOf, votesCount } from '#tests/season/meetings'
import { boardsIn } from '#tests/season/readings'
import { hasSeat, isAppointed } from '#tests/season/users'
import { isUnattributed } from '#tests/season/who-may-see'
import { wordsIn } from '#tests/season/words'
import { labelOf, type World } from '#tests/season/world'

type View = ReturnType<typeof boardsIn>[number]

/** A guest is one participant with one ballot in all their browsers, and a link gives less than a sign-in. */
export function* onePerson({ world, readings }: Evidence): Iterable<Breach> {
  for (const view of boardsIn(readings))
    for (const [rule, found] of [...heads(world, view), ...ballots(world, view), ...seat(world, view)])
      yield new Breach(`One person: ${rule}`, `${view.user.label}, ${labelOf(view.event)}: ${JSON.stringify(found)}`)
}

type Broken = Iterable<[rule: string, found: unknown]>

function* heads(world: World, { user, event, page }: View): Broken {
  const names = wordsIn(world, page.people).map(({ text }) => text)
  if (new Set(names).size < names.length) yield ['no one is listed twice', names]

  const { onBoard, unmerged } = meetingOf(world, event)
  if (unmerged.has(user.name) && isClosed(event) && page.me)
    yield ['a closed board merges only after “That’s me”', page.me]
  if (page.counts.people > onBoard.size) yield ['no one is counted twice', [page.counts.people, ...onBoard]]
}

function* ballots(world: World, { user, event, page }: View): Broken {
  const shown = new Set(page.topics.map(({ id }) => id))
  const cast = meetingOf(world, event).votes.filter(({ topicId }) => shown.has(topicId))
  for (const { id, title, votes } of page.topics) {
    const count = cast.filter(({ by, topicId }) => topicId === id && votesCount(meetingOf(world, event), by)).length
    if (votes !== undefined && votes !== count) yield ['a topic has the votes that count', { title, votes, count }]
  }
  if (!page.me || meetingOf(world, event).unmerged.has(user.name)) return

  const own =
    user.link && isClosed(event) ? [] : cast.filter(({ by }) => by === user.name).map(({ topicId }) => topicId)
  const seen = page.me.votes.filter((id) => shown.has(id))
  if (seen.sort().join() !== own.sort().join()) yield ['each browser has the same ballot', { seen, own }]
}

function* seat(world: World, { user, event, page }: View): Broken {
  const { me } = page
  if (!user.link) return
  if (!hasSeat(user, event)) {
    if (me || page.kind !== 'public') yield ['an ended seat has the public view', page.kind]
    return
  }
  if (!me) {
    if (!isAppointed(event, user.link.owner)) yield ['a browser keeps its seat', page.kind]
    return
  }

  if (!me.guest || me.moderator || page.kind === 'moderator') yield ['a seat has the rights of a guest', me]
  if (me.rating !== null && meetingOf(world, event).rated.get(user.name) !== user)
    yield ['a seat shows no rating from another browser', me.rating]

  const ids = [...me.topics, ...(me.unnamed ?? [])]
  const texts = [...page.topics, ...page.lines, ...(page.closing ?? [])].filter(({ id }) => ids.includes(id))
  for (const word of wordsIn(world, [me, texts]))
    if (isUnattributed(world, word) && word.typedIn !== user)
      yield ['only its browser owns an anonymous text', word.text]
}
