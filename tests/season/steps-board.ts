import * as fc from 'fast-check'
import { guestTopics } from '#domains/board/guest-topics'
import type { BoardPage } from '#domains/board/queries'
import { getEvent, getMyRsvpLink } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { runRsvpLinkAction } from '#domains/events/rsvp/commands-link-actions'
import { rsvpActionBody } from '#domains/events/schema'
import type { Result } from '#lib/result'
import { join, listen, look, type Order, send } from '#tests/season/boards'
import { hasStarted, isJoinOpen, isOn, meetingOf, tookPart } from '#tests/season/meetings'
import { authorAmong } from '#tests/season/oracles/twins'
import { pick, type UserScene, userStep, weighted, which } from '#tests/season/step'
import { fillInForm } from '#tests/season/steps-guests'
import { actorOf, findUser, hasSeat, type User, type Who } from '#tests/season/users'
import { newWord, plant, type Word, wordsIn } from '#tests/season/words'
import { guestNames, names } from '#tests/season/world'

const anyone = [...names, ...guestNames, ...guestNames] as const
const moderators = ['moderator', 'moderator', 'moderator', 'organizer', 'acting moderator'] as const

const shownTopics = ({ topics }: BoardPage) =>
  topics.filter(({ hidden }) => !hidden).toSorted((a, b) => a.position - b.position)

/** Sends a command with a new word, and plants the word if the site accepts it. */
export async function write(
  scene: UserScene,
  kind: Word['kind'],
  choose: (word: Word, page: BoardPage) => Order | null | undefined,
) {
  const word = newWord(scene.world, kind, scene.user.name, scene.event.id)
  const done = await send(scene, (page) => choose(word, page))
  if (done.ok) plant(scene.world, { ...word, typedIn: scene.user })
  return done
}

export const listenOnBoard = userStep(
  'PERSON has the board of EVENT in sight, and only listens',
  [...anyone, 'organizer'],
  {},
  listen,
)

export const lookAtBoard = userStep(
  'PERSON opens the board of EVENT in a hidden tab',
  [...anyone, 'organizer'],
  {},
  async (scene) => {
    const page = await look(scene)
    return page.ok && scene.user.account ? join(scene, { watching: true }) : page
  },
)

export const joinBoard = userStep('PERSON joins the board of EVENT', anyone, {}, (scene) => join(scene))

export const strangerJoins = userStep('PERSON, a stranger, joins the board of EVENT', ['stranger'], {}, (scene) =>
  join(scene),
)

/** The second of two people, so that a twin can swap them. */
function partnerOf({ world, user, event }: UserScene, who: Who): User | undefined {
  const other = findUser(world, event, who)
  return other !== user && !other?.account?.blocked && !user.account?.blocked ? other : undefined
}

export function proposeTopic(scene: UserScene, anonymous: boolean): Promise<Result<unknown>> {
  return write(scene, 'topic', (word) => {
    word.anonymous = anonymous
    return { type: 'propose', title: word.text, ...(anonymous && { anonymous }) }
  })
}

export const propose = userStep(
  'PERSON and another join the board of EVENT, and one proposes a topic',
  anyone,
  { other: fc.constantFrom(...anyone), anonymous: fc.boolean() },
  async (scene, chosen) => {
    const { world, user, event } = scene
    const other = partnerOf(scene, chosen.other)
    const joined = await join(scene)
    if (!joined.ok) return joined
    const isPair = other && (await join({ ...scene, user: other })).ok
    const author = isPair ? authorAmong(world, event, [user, other]) : user
    return proposeTopic({ ...scene, user: author }, chosen.anonymous)
  },
)

/** RSVPs if needed. Returns the token of the RSVP's page, and whether the RSVP waits for approval. */
async function openRsvp(scene: UserScene): Promise<{ token: string; waits: boolean } | null> {
  const actor = actorOf(scene.user)
  await rsvpAsMember(actor, scene.event.id, fillInForm(scene))
  const page = await getEvent(actor, scene.event.slug)
  const token = page && (await getMyRsvpLink(actor, page))?.split('/').at(-1)
  return token ? { token: decodeURIComponent(token), waits: page?.mine?.state === 'to-approve' } : null
}

export const proposeByRsvp = userStep(
  'PERSON and another RSVP to EVENT, and one adds a topic',
  names,
  { other: fc.constantFrom(...names) },
  async (scene, chosen) => {
    const { world, user, event } = scene
    const other = partnerOf(scene, chosen.other)
    const first = await openRsvp(scene)
    if (!first) return null
    const second = other && (await openRsvp({ ...scene, user: other }))
    // A topic that waits for approval, or makes its author take part, differs for good reasons.
    const isPair = other && second && !first.waits && !second.waits && !isOn(event)
    const author = isPair ? authorAmong(world, event, [user, other]) : user
    const word = newWord(world, 'topic', author.name, event.id)
    const { token } = (author === other && second) || first
    const action = rsvpActionBody.parse({ action: 'change', topic: word.text })
    const done = await runRsvpLinkAction(actorOf(author), token, action, { userAgent: 'a test', topics: guestTopics })
    if (done.ok) plant(world, { ...word, held: true })
    return done
  },
)

export async function castVote(scene: UserScene, at: number): Promise<Result<unknown>> {
  let topicId: string | undefined
  const done = await send(scene, (page) => {
    topicId = pick(shownTopics(page), at)?.id
    return topicId ? { type: 'vote', topicId } : null
  })
  if (!done.ok || !topicId) return done

  const { seatUsed, votes } = meetingOf(scene.world, scene.event)
  seatUsed.add(scene.user.name)
  votes.push({ by: scene.user.name, topicId })
  return done
}

export const vote = userStep('PERSON votes on the board of EVENT', anyone, { which }, (scene, { which }) =>
  castVote(scene, which),
)

const startEarly = (phase: 'voting' | 'discussing') =>
  userStep(`PERSON starts ${phase} long before EVENT`, ['moderator'], {}, async (scene) =>
    isJoinOpen(scene.event) ? null : send(scene, () => ({ type: 'set-phase', phase })),
  )

export const startVotingEarly = startEarly('voting')
export const discussEarly = startEarly('discussing')

/** A topic about which the board asks “What should we remember?”. */
function endedWithoutTakeaway(page: BoardPage) {
  const answeredIds = page.lines.filter(({ kind }) => kind === 'takeaway').map(({ topicId }) => topicId)
  return shownTopics(page).findLast(({ id, status }) => status === 'discussed' && !answeredIds.includes(id))
}

export const note = userStep(
  'PERSON writes a note on the board of EVENT',
  anyone,
  { which, kind: fc.constantFrom('note', 'decision', 'action') },
  (scene, { which, kind }) =>
    write(scene, 'note', (word, page) => {
      // Only some writers answer the question, so that other topics are left with plain notes.
      const ended = kind === 'decision' ? endedWithoutTakeaway(page) : undefined
      const topic = ended ?? pick(shownTopics(page), which)
      if (!topic || page.notesWithheld) return null
      word.under = topic.id
      return {
        type: 'add-line',
        topicId: topic.id,
        kind: ended ? 'takeaway' : kind,
        text: word.text,
        ...(kind === 'action' && { ownerId: page.me?.id ?? null }),
      }
    }),
)

export const discuss = userStep(
  'PERSON may count people on paper, and starts the discussion at EVENT',
  ['moderator'],
  { which },
  async (scene, { which }) => {
    if (!hasStarted(scene.event)) return null

    const count = which % 3
    if (count > 0) await send(scene, ({ voting }) => (voting ? { type: 'set-paper-voters', count } : null))

    const started = await send(scene, () => ({ type: 'set-phase', phase: 'discussing' }))
    if (!started.ok) return started
    return send(scene, (page) => {
      const topic = pick(shownTopics(page), which)
      return topic && { type: 'start-topic', topicId: topic.id }
    })
  },
)

export const nextTopic = userStep('PERSON moves on to the next topic of EVENT', ['moderator'], {}, (scene) =>
  send(scene, (page) => {
    const topic = shownTopics(page).find(({ status }) => status === 'open')
    return page.current && topic && { type: 'next-topic', timeboxId: page.current.timebox.id, topicId: topic.id }
  }),
)

/** The new title has the planted word too. */
export const reword = userStep('PERSON rewords a topic of EVENT that has started', ['moderator'], {}, (scene) =>
  send(scene, (page) => {
    const topic = shownTopics(page).find(({ status }) => status === 'discussing' || status === 'discussed')
    return topic && { type: 'edit-topic', topicId: topic.id, title: `${topic.title}?`, details: '' }
  }),
)

export const voteAgain = userStep(
  'PERSON ends the running topic of EVENT by voting again',
  ['moderator'],
  {},
  (scene) =>
    send(scene, ({ current }) => current && { type: 'set-phase', phase: 'voting', finishTopicId: current.topicId }),
)

export const split = userStep('PERSON splits the room of EVENT', moderators, {}, (scene) =>
  send(scene, () => ({ type: 'set-tables', count: 2 })),
)

export const nameTable = userStep('PERSON names a table of EVENT', moderators, {}, (scene) =>
  send(scene, () => ({ type: 'name-table', table: 2, name: 'Online' })),
)

export const sit = userStep('PERSON chooses a table of EVENT', anyone, { which }, (scene, { which }) =>
  send(scene, () => ({ type: 'sit', table: (which % 2) + 1 })),
)

export const useRealThumbs = userStep('PERSON switches EVENT to real thumbs', moderators, {}, (scene) =>
  send(scene, () => ({ type: 'change-settings', settings: { realThumbs: true } })),
)

export const hide = userStep(
  'PERSON hides something on the board of EVENT',
  moderators,
  { which, what: fc.constantFrom('topic', 'line', 'line', 'person') },
  (scene, { which, what }) =>
    send(scene, (page) => {
      const people = page.people.toSorted((a, b) => a.name.localeCompare(b.name))
      const targets: { id: string }[] = {
        topic: shownTopics(page),
        line: [...(page.closing ?? []), ...page.lines],
        person: people,
      }[what]
      const target = pick(targets, which)
      return target && { type: 'hide', what, targetId: target.id }
    }),
)

export const drop = userStep('PERSON drops the leftover topics of EVENT', ['moderator'], {}, (scene) =>
  send(scene, () => ({ type: 'drop-topic', topicId: null })),
)

export const takeOver = userStep('PERSON takes over as moderator of EVENT', [...anyone, 'stranger'], {}, (scene) =>
  send(scene, () => ({ type: 'take-over' })),
)

type Privacy = { chathamHouse?: boolean; notesHidden?: boolean }

const changePrivacy = (words: string, who: readonly Who[], ...settings: Privacy[]) =>
  userStep(words, who, { settings: fc.constantFrom(...settings) }, (scene, chosen) =>
    send(scene, () => ({ type: 'change-settings', ...chosen })),
  )

export const tighten = changePrivacy(
  'PERSON makes EVENT more private',
  ['moderator'],
  { chathamHouse: true },
  { chathamHouse: true, notesHidden: true },
  { notesHidden: true },
)

export const loosen = changePrivacy(
  'PERSON makes EVENT less private',
  ['moderator'],
  { chathamHouse: false },
  { notesHidden: false },
)

export const actingSetsPrivacy = changePrivacy(
  'PERSON, the acting moderator, sets the privacy of EVENT',
  ['acting moderator'],
  { chathamHouse: false },
  { chathamHouse: false, notesHidden: false },
  { notesHidden: true },
  { chathamHouse: true },
)

export const close = userStep('PERSON closes the board of EVENT', ['moderator'], {}, (scene) =>
  send(scene, () => ({ type: 'set-phase', phase: 'closed' })),
)

export const reopen = userStep('PERSON reopens the board of EVENT', moderators, {}, (scene) =>
  send(scene, () => ({ type: 'reopen' })),
)

/** The new name has the planted word too. */
export const changeName = userStep('A guest corrects their name on the board of EVENT', guestNames, {}, (scene) =>
  send(scene, () => ({ type: 'change-name', name: `Dr. ${scene.user.name}` })),
)

const undoBy = (...who: Who[]) =>
  userStep('PERSON undoes the last act on the board of EVENT', who, {}, (scene) =>
    send(scene, ({ undoable }) => (undoable ? { type: 'undo', actId: undoable } : null)),
  )

export const undo = undoBy('moderator', 'moderator', 'organizer')
export const actingUndoes = undoBy('acting moderator')

/** Marks the takeaway that a user had as removed. */
function forgetTakeaway({ world }: UserScene, text: string | undefined): void {
  for (const word of wordsIn(world, text)) word.removed = true
}

/** Mostly someone who was at the meeting, since others can't join a closed board. */
function attendee(scene: UserScene, at: number): UserScene {
  const { world, event } = scene
  const browsers = [...world.linkUsers.filter((user) => hasSeat(user, event)), ...world.users]
  const users = browsers.filter(({ name, deleted }) => tookPart(meetingOf(world, event), name) && !deleted)
  return { ...scene, user: pick(users, at) ?? scene.user }
}

export const takeaway = userStep(
  'Someone who came adds a takeaway to EVENT',
  anyone,
  { which },
  async (drawn, { which }) => {
    const scene = attendee(drawn, which)
    let earlier: string | undefined
    const done = await write(scene, 'takeaway', ({ text }, page) => {
      earlier = page.me?.takeaway?.text
      return { type: 'set-takeaway', text }
    })
    if (done.ok) forgetTakeaway(scene, earlier)
    return done
  },
)

export const topicTakeaway = userStep(
  'Someone who came answers for a topic in the closing round of EVENT',
  anyone,
  { which },
  (drawn, { which }) =>
    write(attendee(drawn, which), 'note', (word, page) => {
      const topic = endedWithoutTakeaway(page)
      if (!topic) return null

      word.under = topic.id
      return { type: 'add-topic-takeaway', topicId: topic.id, text: word.text }
    }),
)

export const takeBack = userStep(
  'The author of the last takeaway of EVENT takes it back',
  ['organizer'],
  {},
  async (scene) => {
    const { world, event } = scene
    const word = world.words.findLast(
      ({ kind, eventId, removed }) => kind === 'takeaway' && eventId === event.id && !removed,
    )
    const user = world.users.find(({ name, deleted }) => name === word?.by && !deleted)
    if (!user) return null
    const done = await send({ ...scene, user }, () => ({ type: 'remove-takeaway' }))
    if (done.ok) forgetTakeaway(scene, word?.text)
    return done
  },
)

export const takeBackAnswer = userStep(
  'Someone who came answers for a topic of EVENT after closing, and takes it back',
  anyone,
  { which },
  async (drawn, { which }) => {
    const scene = attendee(drawn, which)
    let answer = ''
    const added = await write(scene, 'note', (word, page) => {
      const topic = shownTopics(page).find(({ status }) => status === 'discussed')
      if (!topic) return null

      answer = word.text
      word.under = topic.id
      return { type: 'add-topic-takeaway', topicId: topic.id, text: answer }
    })
    if (!added.ok) return added

    const done = await send(scene, ({ lines }) => {
      const line = lines.find(({ text }) => text === answer)
      return line && { type: 'remove-line', lineId: line.id }
    })
    if (done.ok) forgetTakeaway(scene, answer)
    return done
  },
)

export const rate = userStep(
  'Someone who came rates EVENT on its board',
  anyone,
  { which },
  async (drawn, { which }) => {
    const scene = attendee(drawn, which)
    const done = await send(scene, () => ({ type: 'rate', value: 4 }))
    if (done.ok) meetingOf(scene.world, scene.event).rated.set(scene.user.name, scene.user)
    return done
  },
)

/** What can happen on a board that is open. */
export const anyOpenStep = weighted(
  [3, lookAtBoard],
  [3, listenOnBoard],
  [2, joinBoard],
  [1, strangerJoins],
  [2, propose],
  [2, proposeByRsvp],
  [3, vote],
  [3, note],
  [2, split],
  [1, nameTable],
  [1, sit],
  [1, useRealThumbs],
  [3, hide],
  [1, takeOver],
  [1, tighten],
  [2, loosen],
  [2, undo],
  [2, changeName],
)

/** What can happen on a board that is closed. */
export const anyClosedStep = weighted(
  [1, lookAtBoard],
  [1, listenOnBoard],
  [1, strangerJoins],
  [2, takeaway],
  [2, takeBack],
  [2, rate],
  [4, hide],
  [2, drop],
  [1, undo],
  [1, changeName],
)
