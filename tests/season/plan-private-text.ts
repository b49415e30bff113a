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

const editDraft = (what: string, edit: (markdown: string) => string) =>
  board.stepOf(organizerName, `${what}, and saves the draft`, async ({ world, event }) => {
    const { markdown, revision } = await notesOf(event.id)
    const { saved, editors } = meetingOf(world, event)
    editors.add(organizerName)
    for (const { text } of wordsIn(world, markdown)) saved.add(text)

    return saveNotes(world.organizer, event.id, { markdown: edit(markdown), revision })
  })

const mend = editDraft('mends a typo, rewords the action', (markdown) =>
  markdown
    .replace('i wil quit', 'I will quit')
    .replace(/Pass on (<\S+>)/, 'Tell all your friends and neighbors about $1 soon'),
)

const removeWhatIsRefused = board.stepOf(
  organizerName,
  'can’t publish, and presses Remove',
  async ({ world, event }) => {
    const { markdown, revision } = await notesOf(event.id)
    deepStrictEqual(codeOf(await publishNotes(world.organizer, event.id, { markdown, revision })), 'private-text')

    return removeUnpublishableFromNotes(world.organizer, event.id)
  },
)

const tryToRewrite = board.stepOf(owner, 'can’t rewrite their published takeaway', async (scene) => {
  deepStrictEqual(codeOf(await send(scene, () => ({ type: 'set-takeaway', text: 'I may go' }))), 'in-the-notes')
  return ok(null)
})

const takeBackNote = board.stepOf(quitter, 'takes back their note', (scene) =>
  send(scene, ({ lines }) => {
    const note = lines.find(({ kind }) => kind === 'note')
    return note && { type: 'remove-line', lineId: note.id }
  }),
)

const deleteAccount = (name: string, words: boolean) =>
  board.stepOf(
    name,
    words ? 'deletes their account and texts' : 'deletes their account',
    async ({ world, user }) => (await deleteAccountOf(world, user, words)) ?? fail('The account stayed.'),
  )

const expectNotes = (has: RegExp, lacks: RegExp) =>
  board.stepOf(organizerName, `finds ${has} in the notes, but not ${lacks}`, async ({ event }) => {
    const { markdown } = await notesOf(event.id)
    match(markdown, has)
    doesNotMatch(markdown, lacks)
    return ok(null)
  })

/** Lines are rewritten and withdrawn before and after publishing, and then two guests delete their accounts. */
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
    board.stepOf(quitter, 'writes a note', (scene) =>
      send(
        scene,
        ({ current }) => current && { type: 'add-line', kind: 'note', text: 'Pay is low', topicId: current.topicId },
      ),
    ),
    takeOnAction,
    board.command(organizerName, { type: 'set-phase', phase: 'closed' }),
    board.command(quitter, { type: 'set-takeaway', text: 'i wil quit' }),
    board.command(owner, { type: 'set-takeaway', text: 'I might stay' }),
    mend,
    board.command(owner, { type: 'set-takeaway', text: 'I may stay' }),
    board.command(quitter, { type: 'remove-takeaway' }),
    expectNotes(/I may stay/, /quit|might/),
    editDraft('puts the withdrawn line back', (markdown) => `${markdown}\n- I will quit`),
    removeWhatIsRefused,
    board.publishDraft,
    tryToRewrite,
    expectNotes(new RegExp(`Pay is low.*/events/\\S+> soon \\(${owner}\\).*I may stay`, 's'), /quit|\/rsvp\//),
    takeBackNote,
    board.command(owner, { type: 'remove-takeaway' }),
    deleteAccount(owner, false),
    expectNotes(/Ask for the range.*> soon$/ms, new RegExp(`Pay is low|I may stay|${owner}`)),
    deleteAccount(quitter, true),
    expectNotes(/> soon$/m, /Ask for the range/),
  ),
})
