import { deepStrictEqual } from 'node:assert'
import { unpublishNotes } from '#domains/notes/editing/commands'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { getNotesForEditor } from '#domains/notes/queries'
import { newOffersOf } from '#domains/notes/text/rules-board-offers'
import { textOfMissingItem } from '#domains/notes/text/rules-missing-board-items'
import { db } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { listen, type Order, send } from '#tests/season/boards'
import { meetingOf } from '#tests/season/meetings'
import { step, type UserScene } from '#tests/season/step'
import { castVote, proposeTopic } from '#tests/season/steps-board'
import { organizerName } from '#tests/season/users'
import { wordsIn } from '#tests/season/words'
import { valued } from '#tests/support/community/factories'

// The steps of plan-rehearsal.ts and plan-private-text.ts. They depend on their order, so no random season draws them.

/** A step of one user at the season's first event, which the site must accept. */
export const stepOf = (name: string, words: string, act: (scene: UserScene) => Promise<Result<unknown>>) =>
  step(`${name} ${words}`, {}, async ({ world }) => {
    const user = world.users.find((one) => one.name === name)
    const [event] = world.events
    if (!user || !event) throw new Error(`There is no ${name}, or no event.`)
    return ok(valued(await act({ world, user, event })))
  })

export const command = (name: string, order: Order) =>
  stepOf(name, `sends ${JSON.stringify(order)}`, (scene) => send(scene, () => order))

export const propose = (name: string) => stepOf(name, 'proposes a topic', (scene) => proposeTopic(scene, false))

export const vote = (name: string, at: number) =>
  stepOf(name, `votes for topic ${at + 1}`, (scene) => castVote(scene, at))

export const onlyListen = (name: string) => stepOf(name, 'only listens', listen)

export const startFavorite = stepOf(organizerName, 'starts the topic with the most votes', (scene) =>
  send(scene, ({ topics: [topic] }) => topic && { type: 'start-topic', topicId: topic.id }),
)

export const skipTopic = stepOf(organizerName, 'skips the topic', (scene) =>
  send(scene, ({ current, topics }) => {
    const next = topics.find(({ status }) => status === 'open')
    return (
      current &&
      next && { type: 'next-topic', timeboxId: current.timebox.id, topicId: next.id, parkTopicIds: [current.topicId] }
    )
  }),
)

/** The text is no planted word, since those are numbered, and would differ between the twins. */
export const addTakeaway = (name: string, text: string) =>
  stepOf(name, `writes “${text}”`, (scene) =>
    send(scene, ({ current }) => current && { type: 'add-line', topicId: current.topicId, kind: 'takeaway', text }),
  )

export const rate = (name: string, value: number) =>
  stepOf(name, 'rates the hour', (scene) => {
    meetingOf(scene.world, scene.event).rated.set(name, scene.user)
    return send(scene, () => ({ type: 'rate', value }))
  })

export const askForNotes = (name: string) =>
  stepOf(name, 'asks for the notes', ({ user, event }) => {
    if (!user.account) throw new Error(`${name} is not a member.`)
    return requestNotesAsMember(user.account, event.slug)
  })

export const publishDraft = stepOf(organizerName, 'publishes the draft', async ({ world, event }) => {
  const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
  const { saved, published, editors } = meetingOf(world, event)
  editors.add(organizerName)
  for (const { text } of wordsIn(world, markdown)) for (const texts of [saved, published]) texts.add(text)

  return publishAndSendNow(world.organizer, event.id, { markdown, revision })
})

/** The notes remember exactly what the board has now, and so nothing of a rehearsal. */
export const expectAllTaken = stepOf(organizerName, 'has taken the whole board into the notes', async ({ event }) => {
  const { takenIds } = await db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
  const where = { boardId: event.id }
  const items = [...(await db().topic.findMany({ where })), ...(await db().line.findMany({ where }))]

  deepStrictEqual(new Set(takenIds), new Set(items.map(({ id }) => id)))
  return ok(null)
})

/** Published notes have lost the old words of a rewritten line, and their editor offers the new ones. */
export const expectReplaced = (old: string, text: string) =>
  stepOf(organizerName, `is offered “${text}” for “${old}”`, async ({ world, event }) => {
    const { notes, missing } = valued(await getNotesForEditor(world.organizer, event.id))

    deepStrictEqual(newOffersOf(notes?.markdown ?? '', missing).map(textOfMissingItem), [text])
    deepStrictEqual(notes?.markdown.includes(old), false)
    return ok(null)
  })

export const unpublish = stepOf(organizerName, 'unpublishes the notes', ({ world, event }) => {
  meetingOf(world, event).published.clear()
  return unpublishNotes(world.organizer, event.id, null)
})

export const startOver = stepOf(organizerName, 'starts over', async (scene) => {
  const done = await send(scene, () => ({ type: 'start-over' }))
  const { early, rated } = meetingOf(scene.world, scene.event)
  early.clear()
  rated.clear()

  // An address gets an event's notes once, and those of the rehearsal don't count.
  for (const person of scene.world.people) person.inbox = person.inbox.filter(({ kind }) => kind !== 'notes-sent')
  return done
})

/** A phone that was offline during the rehearsal sends its note now. */
export const sendRehearsalNote = (name: string) =>
  stepOf(name, 'sends a note from before Start over', async (scene) => {
    const note = { type: 'add-line', kind: 'note', text: 'Still trying', startOverId: null } as const
    const sent = await send(scene, ({ topics: [topic] }) => topic && { ...note, topicId: topic.id })
    deepStrictEqual(sent.ok || sent.failure.code, 'started-over')
    return ok(null)
  })
