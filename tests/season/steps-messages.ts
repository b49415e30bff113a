import * as fc from 'fast-check'
import {
  cancelScheduledMessage,
  deleteMessageDraft,
  saveOrSendMessage,
  stopWaitingMessage,
  takeMessageOffRsvpPage,
} from '#domains/events/messages/commands'
import { getMessages, getRsvpPageMessages } from '#domains/events/messages/queries'
import { messageBody } from '#domains/events/messages/schema'
import { setEmailsPerDay } from '#domains/mail/daily-limit'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { fail } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { userStep } from '#tests/season/step'
import { isOver, labelOf, type StoredEvent } from '#tests/season/world'
import { runDueJobs } from '#tests/support/community/due-jobs'

/** How many of the event's RSVP pages show this message. */
async function countReaders(event: StoredEvent, messageId: string): Promise<number> {
  const pages = await Promise.all(event.rsvps.map(({ personId }) => getRsvpPageMessages(event.id, personId)))

  return pages.filter((messages) => messages.some(({ id }) => id === messageId)).length
}

export const writeToSeated = userStep(
  'A message goes to the people with a seat at EVENT',
  ['organizer'],
  {},
  (scene) => {
    const text = {
      id: newId(),
      eventId: scene.event.id,
      subject: 'Bring an ID',
      markdown: 'The front desk asks for it.',
    }

    return saveOrSendMessage(scene.world.organizer, messageBody.parse({ ...text, going: true, intent: 'send' }))
  },
)

export const scheduleAndDelete = userStep(
  'A message about EVENT is scheduled, stopped and deleted',
  ['organizer'],
  {},
  async ({ world: { organizer }, event }) => {
    const [id, later] = [newId(), { date: '2099-01-18', time: '09:00' }]
    const text = { id, eventId: event.id, subject: 'Slides', markdown: 'Bring none.', going: true, intent: 'send' }
    const scheduled = await saveOrSendMessage(organizer, messageBody.parse({ ...text, ...later }))
    if (!scheduled.ok) return scheduled

    await cancelScheduledMessage(organizer, id, event.id)
    if ((await db().guestMessage.findUnique({ where: { id } }))?.draftDate !== later.date)
      throw new Breach('Messages: a draft keeps its date', labelOf(event))

    const deleted = await deleteMessageDraft(organizer, id, event.id)
    if ((await getMessages(organizer, event.id)).some((message) => message.id === id))
      throw new Breach('Messages: a draft can be deleted', labelOf(event))
    return deleted
  },
)

export const takeOff = userStep('A message is taken off the RSVP page', ['organizer'], {}, async ({ world }) => {
  const upcoming = world.events.filter((one) => one.status === 'published' && !isOver(one))
  const message = await db().guestMessage.findFirst({
    where: { eventId: { in: upcoming.map(({ id }) => id) }, onRsvpPage: true },
    orderBy: { sendAt: 'desc' },
  })
  const event = upcoming.find(({ id }) => id === message?.eventId)
  if (!message || !event) return null

  const seated = event.rsvps.filter(({ status }) => status === 'going').length
  if ((await countReaders(event, message.id)) !== seated)
    throw new Breach('Messages: everyone with a seat can read them', labelOf(event))

  const done = await takeMessageOffRsvpPage(world.organizer, message.id, event.id)
  if ((await countReaders(event, message.id)) > 0) throw new Breach('Messages: one can be taken off', labelOf(event))
  return done
})

/** Ends without a limit, since the other steps expect each email as soon as the worker runs. */
export const writeOnSmallPlan = userStep(
  'A message about EVENT waits for the daily limit, which is then lifted',
  ['organizer'],
  { stops: fc.boolean() },
  async ({ world: { organizer, workerRuns }, event }, { stops }) => {
    if (!workerRuns) return null

    const message = { id: newId(), eventId: event.id, subject: 'Mugs', markdown: 'Bring one.', intent: 'send' }
    const mails = () => db().outgoingMail.findMany({ where: { payload: { path: ['messageId'], equals: message.id } } })

    await setEmailsPerDay(organizer, 2)
    const sent = await saveOrSendMessage(organizer, messageBody.parse({ ...message, subscribers: true }))
    await runDueJobs()

    const held = (await mails()).filter(({ isHeld }) => isHeld).map(({ recipient }) => recipient)
    const where = { eventId: event.id, status: { not: 'cancelled' as const }, person: { email: { in: held } } }
    if ((await db().rsvp.count({ where })) > 0) throw new Breach('Daily limit: guests never wait', labelOf(event))

    if (stops) await stopWaitingMessage(organizer, message.id, event.id)
    await setEmailsPerDay(organizer, 'no-limit')
    await runDueJobs()

    const tried = (await mails()).filter(({ recipient, attempts }) => held.includes(recipient) && attempts > 0)
    if (tried.length !== (stops ? 0 : held.length))
      throw new Breach('Daily limit: what waited goes out, unless it was stopped', labelOf(event))
    return held.length > 0 || !sent.ok ? sent : fail('conflict', 'nothing-held', 'No email had to wait.')
  },
)
