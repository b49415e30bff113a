import { getPendingNotesEmails } from '#domains/events/notes-recipients/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { type saveNotes, startNotes } from '#domains/notes/editing/commands'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { getNotesForEditor } from '#domains/notes/queries'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { createSite } from '#domains/site/store'
import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import { announce, decline, timesIn } from '#tests/integration/support/invited-people'
import { reusedWithItsTime } from '#tests/integration/support/moving-clock'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, valued } from '#tests/support/community/factories'

export const takeaway = 'Clocks drift <b>& stall</b>'

/** For `shareMovingClock`, which the group needs. */
export const morning = '2031-03-03T09:00:00Z'

/**
 * A series' event that was yesterday, with an empty draft. Ana had its only seat, and Bo asked for the notes. The others are
 * subscribers: Dee can't make it, Wes stayed on the waitlist, and Uma and Una didn't answer. Una has no account.
 */
const theDayAfter = reusedWithItsTime(async () => {
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  const { olga, id: seriesId, first: id, second } = await threeEvents({ capacity: '1' })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const [dee, wes, uma] = [await aMember('Dee'), await aMember('Wes'), await aMember('Uma')]
  for (const reader of [dee, wes, uma]) valued(await setOwnSubscription(reader, 'on'))
  await aSubscriber('una')
  await announce(olga, id)
  for (const guest of [ana, wes]) valued(await rsvpAsMember(guest, id))
  valued(await decline(dee))
  await runDueJobs()

  const { slug } = await db().event.update({ where: { id }, data: timesIn(-1) })
  valued(await requestNotesAsMember(bo, slug))
  valued(await startNotes(olga, id))
  return { id, slug, seriesId, second, olga, ana, bo, dee, wes, uma }
})

/** That group, with ways to write its notes and to see who gets them. */
export async function aSmallGroup() {
  const group = await theDayAfter()
  const { id, olga } = group

  const attempt = async (command: typeof saveNotes, change: object = {}, editor = olga) => {
    const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: id } })
    return command(editor, id, {
      markdown: `## Clocks\n\nTakeaway: ${takeaway.replaceAll('<', '\\<')}`,
      revision,
      ...change,
    })
  }
  const link = async () => valued(await getNotesForEditor(olga, id)).sharedUrl ?? ''

  return {
    ...group,
    attempt,
    link,
    write: async (...given: Parameters<typeof attempt>) => valued(await attempt(...given)),
    key: async () => new URL(await link()).searchParams.get('key') ?? '',
    pending: () => getPendingNotesEmails(olga, id),
  }
}

const withNotes = { text: { contains: '/notes/' } }

/** Who has got an email with the notes after these further minutes, once for each email. */
export async function readersAfter(minutes: number): Promise<string[]> {
  await setClock(Date.now() + minutes * 60_000)
  await workers['release-mails']({}, { attempt: 1, last: false })
  await runDueJobs()

  const mails = await db().localMail.findMany({ where: withNotes })
  return mails.map(({ recipient }) => recipient.replace(/@.*/, '')).sort()
}

export const notesMailTo = (name: string) =>
  db().localMail.findFirstOrThrow({ where: { ...withNotes, recipient: `${name}@example.org` } })
