import { expect, it } from 'vitest'
import { readTopicsToCarryOver } from '#domains/board/store/carry-over'
import { countAttendance } from '#domains/events/attendance/store'
import { db } from '#lib/db/client'
import { outbox, queued } from '#tests/integration/support/mails'
import { openSeasonDatabase } from '#tests/season/open-database'
import { eveningPlans } from '#tests/season/plan-rehearsal'
import { playFixedSeason } from '#tests/season/season'

/** Ids and tokens differ between two plays. */
const withoutTokens = (text: string) => text.replace(/[\w.%~-]{30,}/g, 'TOKEN')

async function playEvening(isRehearsed: boolean) {
  const { world, error } = await playFixedSeason(eveningPlans({ isRehearsed }))
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const [id = '', nextId = ''] = world.events.map((event) => event.id)
  return {
    notes: (await db().notes.findFirstOrThrow()).markdown,
    pages: await db().notesTopic.findMany({ select: { slug: true, formerSlugs: true }, orderBy: { position: 'asc' } }),
    came: await countAttendance(db(), id),
    ratings: await db().participant.findMany({ where: { rating: { not: null } }, select: { rating: true } }),
    leftOver: (await readTopicsToCarryOver(db(), nextId)).map(({ title }) => title),
    emails: world.people.flatMap(({ inbox }) =>
      inbox.map(({ to, subject, text }) => withoutTokens(`${to} ${subject}\n${text}`)),
    ),
    toOrganizer: (await queued()).filter((mail) => mail.endsWith(world.organizer.email)),
    requestedNotes: (await outbox('notes-sent')).length,
  }
}

it('gives the same notes, counts and emails after a rehearsal as without one', async () => {
  await openSeasonDatabase()
  const plain = await playEvening(false)
  const rehearsed = await playEvening(true)

  // The member who asked for the notes while the rehearsal's were published got those, too.
  expect(rehearsed).toEqual({ ...plain, requestedNotes: 2 })

  expect(plain).toMatchObject({ came: 3, ratings: [{ rating: 5 }], leftOver: ['Topic1quill', 'Topic3quill'] })
  expect(plain.toOrganizer.join()).toContain('notes-drafted')
  expect(plain.pages.map(({ slug }) => slug)).toEqual(['topic2quill', 'topic1quill'])
  expect(plain.emails.filter((text) => text.includes('Every alert needs an owner'))).toHaveLength(4)
}, 300_000)
