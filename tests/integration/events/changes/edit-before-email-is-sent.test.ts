import { expect, it } from 'vitest'
import { editEvent } from '#domains/events/edit/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { db } from '#lib/db/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

it('lists all changes since the last mail if a second edit precedes delivery', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const { id } = await anEvent({ title: 'Chat', mode: 'in-person', place: 'Back room', joinUrl: null })
  valued(await rsvpAsMember(ana, id))
  const save = async (title: string, place: string) => {
    const { revision } = await db().event.findUniqueOrThrow({ where: { id } })
    const when = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'America/Los_Angeles' }
    valued(await editEvent(olga, id, revision, eventBody.parse({ ...when, mode: 'in-person', title, place })))
  }
  await save('Chat', 'Back room')
  await deliver()

  await save('Tea', 'Back room')
  await save('Tea', 'Front room')
  await deliver()
  const [mail] = await mailbox(ana.email)
  expect(mail?.text).toContain('The title and place changed.\n\nNew title: Tea\nIt was: Chat\n')

  await save('Tea', 'Garden')
  await deliver()
  expect((await mailbox(ana.email))[0]?.text).toContain('The place changed.\n\nNew place: Garden\nIt was: Front room\n')
  expect((await mailbox(ana.email))[0]?.html).toMatch(/<strong>New place: Garden<\/strong><br>It was.*<h1/)
})
