import { getAllGuests } from '#domains/events/guests/queries'
import { assignModerator } from '#domains/events/roles/moderators'
import { cancelRsvpAsMember, requestRsvp, rsvpAsMember } from '#domains/events/rsvp/commands'
import { findArrivedSave, mergeTypedWithSavedText } from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes, startNotes } from '#domains/notes/editing/commands'
import { correctPersonName } from '#domains/people/manage/commands-correct-name'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { ok } from '#lib/result'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { Breach } from '#tests/season/breach'
import { meetingOf } from '#tests/season/meetings'
import { settle, step } from '#tests/season/step'
import { deleteAccountOf } from '#tests/season/steps-accounts'
import { stepAbout, tokenIn } from '#tests/season/steps-empty-seat'
import { waitUntil } from '#tests/season/steps-time'
import { organizerName } from '#tests/season/users'
import { isOver, type Name, type World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

// The steps of plan-corrections.ts. They depend on its order, so no random season draws them.

const nextEventOf = (world: World) => world.events.find((event) => !isOver(event)) ?? { id: '', slug: '' }

const write = (words: string, command: typeof saveNotes) => (takeaway: string) =>
  step(`${words} with “${takeaway}”`, {}, async ({ world, event }) => {
    valued(await startNotes(world.organizer, event.id))
    meetingOf(world, event).editors.add(organizerName)

    const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
    const markdown = `## Offices\n\nTakeaway: ${takeaway}`
    return ok(valued(await command(world.organizer, event.id, { markdown, revision })))
  })

export const publishFromReview = write('The notes of EVENT are published from the review', publishNotes)

export const correct = write('The notes of EVENT are saved', saveNotes)

export const saveAgainAfterCut = step(
  'A save of the notes of EVENT gets no answer, its new line is cut, and it is sent again',
  {},
  async ({ world: { organizer }, event }) => {
    const ref = { textKind: 'notes', textId: event.id } as const
    const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
    const sent = { markdown: `${markdown}\n\nSaid in confidence`, revision, saveId: newId() }
    valued(await saveNotes(organizer, event.id, sent))
    valued(await saveNotes(organizer, event.id, { markdown, revision: revision + 1 }))

    const arrived = await findArrivedSave(organizer, ref, sent)
    if (!arrived) throw new Breach('A save without an answer is recognized', sent.saveId)

    const merge = valued(await mergeTypedWithSavedText(organizer, ref, { ...sent, revision: arrived.revision }))
    if (merge.markdown !== markdown) throw new Breach('What was cut stays cut', merge.markdown)
    return ok(null)
  },
)

export const expectMailsAfter = (minutes: number, count: number) =>
  step(`${minutes} minutes later, ${count} emails have the notes`, {}, async ({ world }) => {
    await waitUntil(world, world.time + minutes * 60_000)
    await settle(world)

    const mails = world.people.flatMap(({ inbox }) => inbox.filter(({ text }) => text.includes('Offices')))
    if (mails.length !== count) throw new Breach('Emails with the notes wait ten minutes', `${mails.length} emails`)
    return ok(null)
  })

export const rsvpWithAnswer = (name: Name, answer1: string) =>
  stepAbout(name, `PERSON RSVPs to the next event, and answers “${answer1}”`, ({ world, person }) =>
    rsvpAsMember(person, nextEventOf(world).id, { answer1 }),
  )

export const expectEarlierAnswer = (name: Name, answer: string) =>
  stepAbout(name, `The next guest list has “${answer}” as PERSON’s earlier answer`, async ({ world, person }) => {
    const { guests } = valued(await getAllGuests(world.organizer, nextEventOf(world).id))
    const guest = guests.find(({ id }) => id === person.id)
    if (guest?.earlierAnswers?.[0]?.answer !== answer || guest.answers.length > 0)
      throw new Breach('A regular’s answers are shown, but not copied', JSON.stringify(guest))
    return ok(null)
  })

export const bounce = (name: Name) =>
  stepAbout(name, 'An email to PERSON bounces', async ({ world, person: { email } }) => {
    const createdAt = new Date(world.time)
    return ok(await db().suppressedAddress.create({ data: { email, reason: 'User unknown', createdAt } }))
  })

export const confirmWithNewName = (name: Name, typed: string) =>
  stepAbout(name, `PERSON RSVPs by email as ${typed}, and takes that name`, async ({ world, person }) => {
    valued(await requestRsvp(nextEventOf(world).slug, { name: typed, email: person.email }))
    await settle(world)

    const token = tokenIn(person, 'rsvp-request', 'rsvp')
    return actByRsvpLink(person, token, { action: 'confirm', useTypedName: true }, 'a laptop')
  })

export const cancelAsModerator = (name: Name) =>
  stepAbout(name, 'PERSON moderates the next event, and cancels', async ({ world, person }) => {
    const { id } = nextEventOf(world)
    valued(await assignModerator(world.organizer, id, person.email))
    valued(await rsvpAsMember(person, id))
    await settle(world)

    return cancelRsvpAsMember(person, id)
  })

export const stopModerating = (name: Name) =>
  stepAbout(name, 'PERSON gives the role back on their RSVP page', ({ person }) =>
    actByRsvpLink(person, tokenIn(person, 'rsvp-cancelled', 'rsvp'), { action: 'stop-moderating' }, 'a laptop'),
  )

export const deleteAccountAsModerator = (name: Name) =>
  step(`${name} moderates every upcoming event, and deletes their account`, {}, async ({ world }) => {
    const user = world.users.find((one) => one.name === name)
    if (!user?.account) throw new Error(`${name} is not a member.`)

    for (const { id } of world.events.filter((event) => !isOver(event)))
      valued(await assignModerator(world.organizer, id, user.account.email))
    await settle(world)

    return deleteAccountOf(world, user, true)
  })

export const correctName = (name: Name, typed: string) =>
  stepAbout(name, `An organizer corrects PERSON’s name to ${typed}`, ({ world, person }) =>
    correctPersonName(world.organizer, { id: person.id, name: typed }),
  )
