import PostalMime from 'postal-mime'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { POST as rsvp } from '#app/api/events/[slug]/rsvps/route'
import { POST as answerInvitation } from '#app/api/invitations/[token]/route'
import { POST as confirmRsvp } from '#app/api/rsvps/[token]/route'
import { POST as signIn } from '#app/api/sign-in/route'
import { POST as subscribe } from '#app/api/subscriptions/route'
import { setEmailsPerDay } from '#domains/mail/daily-limit'
import { closeTransport } from '#domains/mail/transport'
import { createSite } from '#domains/site/store'
import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { asksForPress, postForm, postFormAsPerson, postPageForm } from '#tests/integration/support/forms'
import { announce, timesIn } from '#tests/integration/support/invited-people'
import { outbox } from '#tests/integration/support/mails'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { aSubscriber } from '#tests/integration/support/three-events'
import { setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, hour, valued } from '#tests/support/community/factories'
import { startSmtp } from '#tests/support/mail/smtp'

// One event on a plan of 100 emails in any 24 hours. A refused email makes `runDueJobs` throw.

const firstEvening = '2031-01-01T18:00:00Z'
const start = Date.parse(firstEvening)
const taken: { to: string; at: number; message: string }[] = []

shareMovingClock(firstEvening)

beforeEach(async () => {
  const smtp = await startSmtp()
  smtp.replies.message = (to, message) => {
    if (taken.filter(({ at }) => at > Date.now() - day).length >= 100) return '550 Daily sending quota reached'

    taken.push({ to, at: Date.now(), message })
    return '250 taken'
  }

  const local = env()
  setEnv({ ...local, mode: 'production', mailUrl: smtp.url, mailRate: 0 })
  onTestFinished(async () => {
    closeTransport()
    setEnv(local)
    await smtp.close()
  })
})

const mailsTo = (email: string) =>
  Promise.all(taken.filter(({ to }) => to === email).map(({ message }) => PostalMime.parse(message)))

/** Returns the text of the one email that the act causes before the clock moves on. */
async function expectMailAtOnce(email: string, act: () => Promise<Response>): Promise<string> {
  const before = (await mailsTo(email)).length
  expect((await act()).status).toBe(303)
  await runDueJobs()

  const mails = (await mailsTo(email)).slice(before)
  expect(mails).toHaveLength(1)
  return mails[0]?.text ?? ''
}

const linkIn = (text: string | undefined, part: string) => ({
  params: { token: new RegExp(`/${part}/([\\w.-]+)`).exec(text ?? '')?.[1] ?? '' },
})

async function saveSeatAsNewcomer(email: string, slug: string) {
  const asked = await expectMailAtOnce(email, () =>
    postFormAsPerson(rsvp, { name: 'Ana', email }, { params: { slug } }),
  )
  await expectMailAtOnce(email, () => postForm(confirmRsvp, { action: 'confirm' }, linkIn(asked, 'rsvp')))
}

async function saveSeatAsInvitee(email: string) {
  const [invitation] = await mailsTo(email)
  await expectMailAtOnce(email, () =>
    postForm(answerInvitation, { name: 'Bo' }, linkIn(invitation?.text, 'invitation')),
  )
}

async function sendTenJunkForms(slug: string) {
  for (let count = 0; count < 10; count++) {
    const route = [rsvp, subscribe, signIn][count % 3] ?? rsvp
    const values = { name: 'Seller', email: `stranger-${Date.now()}-${count}@example.org` }
    const answer = await postPageForm(route, values, { params: { slug }, address: '203.0.113.99' })
    expect(answer.status === 303 || (await asksForPress(answer))).toBe(true)
  }
}

async function runScheduleAt(time: number) {
  await setClock(time)
  for (const task of ['release-mails', 'remind-guests'] as const) await workers[task]({}, { attempt: 1, last: false })
  await runDueJobs()
}

it('invites 150 subscribers and serves 25 guests, under 40 junk forms a day', { timeout: 300_000 }, async () => {
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  const olga = await aMember('Olga', 'organizer')
  const readers = await Promise.all(Array.from({ length: 150 }, (_, number) => aSubscriber(`reader${number}`)))
  const { id, slug, startsAt } = await anEvent({ ...timesIn(14), capacity: 25 })
  const invitations = () => taken.filter(({ to }) => to.startsWith('reader'))

  valued(await setEmailsPerDay(olga, 100))
  await announce(olga, id)

  // Four rounds a day. Ten newcomers and fifteen subscribers save their seats while most invitations still wait.
  for (let round = 0; round < 14 * 4; round++) {
    await runScheduleAt(start + round * 6 * hour + hour / 6)
    await sendTenJunkForms(slug)

    if (round < 10) await saveSeatAsNewcomer(`newcomer${round}@example.org`, slug)
    if (round < 5) for (const { to } of invitations().slice(round * 3, round * 3 + 3)) await saveSeatAsInvitee(to)
    if (round % 4 === 0) await expectMailAtOnce(olga.email, () => postFormAsPerson(signIn, { email: olga.email }))
    await runDueJobs()
  }
  await runScheduleAt(+startsAt - 0.9 * hour)

  for (const { email } of readers)
    expect((await mailsTo(email)).filter(({ subject }) => subject?.startsWith('You’re invited'))).toHaveLength(1)
  expect(await db().rsvp.count({ where: { status: 'going' } })).toBe(25)

  const reminders = await outbox('event-reminder')
  expect(reminders).toHaveLength(3 * 25)
  expect(reminders.filter(({ sentAt, createdAt }) => !sentAt || +sentAt - +createdAt > hour / 2)).toEqual([])
})
