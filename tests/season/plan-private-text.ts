import { deepStrictEqual, doesNotMatch, fail, match } from 'node:assert'
import * as fc from 'fast-check'
import { publishNotes, saveNotes } from '#domains/notes/editing/commands'
import { removeUnpublishableFromNotes } from '#domains/notes/editing/commands-remove-unpublishable'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { ok } from '#lib/result'
import { send } from '#tests/season/boards'
import { meetingOf } from '#tests/season/meetings'
import { inOrder, type Plan } from '#tests/season/plan'
import { deleteAccountOf } from '#tests/season/steps-accounts'
import { rsvpToNext } from '#tests/season/steps-empty-seat'
import { lastToken } from '#tests/season/steps-guests'
import * as board from '#tests/season/steps-rehearsal'
import { meetingStarts } from '#tests/season/steps-time'
import { organizerName } from '#tests/season/users'
import { wordsIn } from '#tests/season/words'
import { names } from '#tests/season/world'
import { codeOf } from '#tests/support/community/factories'

const [owner, quitter, listener] = names
const notesOf = (eventId: string) => db().notes.findUniqueOrThrow({ where: { eventId } })

const takeOnAction = board.stepOf(owner, 'takes on an action, and pastes their own link into it', (scene) => {
  const inbox = scene.world.people.find(({ name }) => name === owner)?.inbox ?? []
  const link = `${env().siteUrl}/rsvp/${lastToken(inbox, 'rsvp')}`
  const action = { type: 'add-line', kind: 'action', text: `Pass on ${link}` } as const
  return send(scene, ({ current, me }) => current && me && { ...action, topicId: current.topicId, ownerId: me.id })
})

const saveDraft = board.stepOf(organizerName, 'saves the draft', async ({ world, event }) => {
  const { markdown, revision } = await notesOf(event.id)
  const { saved, editors } = meetingOf(world, event)
  editors.add(organizerName)
  for (const { text } of wordsIn(world, markdown)) saved.add(text)

  return saveNotes(world.organizer, event.id, { markdown, revision })
})

const removeWhatIsRefused = board.stepOf(
  organizerName,
  'can’t publish, and presses Remove',
  async ({ world, event }) => {
    const { markdown, revision } = await notesOf(event.id)
    deepStrictEqual(codeOf(await publishNotes(world.organizer, event.id, { markdown, revision })), 'private-text')

    return removeUnpublishableFromNotes(world.organizer, event.id)
  },
)

const expectNotes = (has: RegExp, lacks: RegExp) =>
  board.stepOf(organizerName, `finds ${has} in the notes, but not ${lacks}`, async ({ event }) => {
    const { markdown } = await notesOf(event.id)
    match(markdown, has)
    doesNotMatch(markdown, lacks)
    return ok(null)
  })

/** Takeaways are withdrawn before and after publishing, and then the owner of an action deletes their account. */
export const privateTextPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'online', repeat: 'weekly' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    ...[owner, quitter, listener].map(rsvpToNext),
    board.propose(owner),
    meetingStarts,
    board.command(organizerName, { type: 'set-phase', phase: 'discussing' }),
    board.startFavorite,
    board.onlyListen(listener),
    board.addTakeaway(quitter, 'Ask for the range'),
    takeOnAction,
    board.command(organizerName, { type: 'set-phase', phase: 'closed' }),
    board.command(quitter, { type: 'set-takeaway', text: 'I will quit' }),
    board.command(owner, { type: 'set-takeaway', text: 'I may stay' }),
    saveDraft,
    board.command(quitter, { type: 'remove-takeaway' }),
    removeWhatIsRefused,
    board.publishDraft,
    expectNotes(new RegExp(`Pass on <\\S+/events/\\S+> \\(${owner}\\).*I may stay`, 's'), /quit|\/rsvp\//),
    board.command(owner, { type: 'remove-takeaway' }),
    board.stepOf(
      owner,
      'deletes their account',
      async ({ world, user }) => (await deleteAccountOf(world, user, false)) ?? fail('The account stayed.'),
    ),
    expectNotes(/Ask for the range.*Pass on <\S+>$/ms, new RegExp(`I may stay|${owner}`)),
  ),
})
