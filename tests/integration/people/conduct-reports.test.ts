import type { ServerResponse } from 'node:http'
import { afterAll, expect, it } from 'vitest'
import { POST as postReport } from '#app/api/reports/route'
import {
  countReportReaders,
  getReports,
  saveReportNoteAndStatus,
  submitConductReport,
} from '#domains/people/conduct-reports'
import { reportAnswer, reportBody } from '#domains/people/schema-conduct-reports'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { deliver, mailbox, queued } from '#tests/integration/support/mails'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

const what = 'Somebody shouted at somebody.'

afterAll(closeRateLimiters)

/** Sends a report through its route, which knows who is signed in. */
async function reportAs({ sessionId }: { sessionId: string }): Promise<Response> {
  const [cookie = ''] = (await sessionCookie(sessionId)).split(';')
  const headers = { cookie, 'content-type': 'application/json' }
  const request = new Request('http://127.0.0.1:3000/api/reports', {
    method: 'POST',
    headers,
    body: JSON.stringify({ what }),
  })

  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  return withRequestContext(context, () => postReport(request, { params: Promise.resolve({}) }))
}

it('saves a report without its author, and emails organizers nothing of its text', async () => {
  const [olga, ole, ana] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer'), await aMember('Ana')]
  expect((await reportAs(ana)).status).toBe(202)
  expect(JSON.stringify(await db().report.findMany())).not.toMatch(new RegExp(`${ana.id}|ana@`))
  expect(await queued()).toEqual([`report-filed ${ole.email}`, `report-filed ${olga.email}`])
  await deliver()
  const [mail] = await mailbox(olga.email)
  expect(mail?.text).toContain('/organize/reports')
  expect(mail?.text).not.toContain('shouted')
  expect(await countReportReaders()).toBe(2)
})

it('sends each organizer three emails an hour, then one delayed email about the rest', async () => {
  const olga = await aMember('Olga', 'organizer')
  await Promise.all(Array.from({ length: 8 }, () => submitConductReport({ what })))
  expect(await queued()).toHaveLength(4)
  expect(valued(await getReports(olga)).reports).toHaveLength(8)
  const due = await db().$queryRaw<{ late: boolean; mailId: string }[]>`
    SELECT j.run_at > now() + interval '50 minutes' AS late, m."id"::text AS "mailId" FROM graphile_worker.jobs j
      JOIN "OutgoingMail" m ON j.key = 'mail:' || m."id" WHERE m."droppedAt" IS NULL ORDER BY j.run_at`
  expect(due.map(({ late }) => late)).toEqual([false, false, false, true])
  // The last report is the real one. Those before it are closed by then.
  const last = await db().outgoingMail.findUniqueOrThrow({ where: { id: due[3]?.mailId ?? '' } })
  const { reportId } = last.payload as { reportId: string }
  await db().report.update({ where: { id: reportId }, data: { closedAt: new Date() } })
  await db().report.create({ data: { id: newId(), what: 'The real one.' } })
  await workers['send-mail']({ mailId: last.id }, { attempt: 1, last: false })
  expect((await mailbox(olga.email))[0]?.subject).toMatch(/report/)
})

it('sends no delayed email if all reports are closed by then', async () => {
  const olga = await aMember('Olga', 'organizer')
  valued(await submitConductReport({ what }))
  await db().report.updateMany({ data: { closedAt: new Date() } })
  await deliver()
  expect(await mailbox(olga.email)).toEqual([])
})

it('lists all reports, in pages', async () => {
  const olga = await aMember('Olga', 'organizer')
  const createdAt = (n: number) => new Date(Date.UTC(2026, 0, 1, 0, n))
  const rows = Array.from({ length: 120 }, (_, n) => ({ id: newId(), what: `Report ${n}`, createdAt: createdAt(n) }))
  await db().report.createMany({ data: rows })
  const pages = await Promise.all([1, 2, 3, 9].map(async (page) => valued(await getReports(olga, page))))
  expect(pages.map(({ page, pages: count, reports }) => [page, count, reports.length])).toEqual([
    [1, 3, 50],
    [2, 3, 50],
    [3, 3, 20],
    [3, 3, 20],
  ])
  expect(pages[2]?.reports.at(-1)?.what).toBe('Report 0')
})

it('is for organizers only, and refuses a note on an older revision', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  valued(await submitConductReport({ what, contact: 'bo@example.org' }))
  const [report] = valued(await getReports(olga)).reports
  const answer = { id: report?.id ?? '', revision: 0, note: 'Spoke to both.', state: 'closed' } as const
  for (const other of [visitor, ana]) {
    expect(codeOf(await getReports(other))).toBe('organizers-only')
    expect(codeOf(await saveReportNoteAndStatus(other, answer))).toBe('organizers-only')
  }
  const done = await Promise.all([
    saveReportNoteAndStatus(olga, answer),
    saveReportNoteAndStatus(olga, { ...answer, note: 'Other' }),
  ])
  expect(done.map(codeOf).sort()).toEqual(['edited-meanwhile', 'ok'])
  const closedAt = valued(await getReports(olga)).reports[0]?.closedAt
  expect(closedAt).toBeInstanceOf(Date)
  valued(await saveReportNoteAndStatus(olga, { ...answer, revision: 1, note: 'More' }))
  expect(valued(await getReports(olga)).reports[0]?.closedAt).toEqual(closedAt)
  valued(await saveReportNoteAndStatus(olga, { ...answer, revision: 2, state: 'open' }))
  expect(valued(await getReports(olga)).reports[0]).toMatchObject({ closedAt: null, revision: 3 })
  expect(codeOf(await saveReportNoteAndStatus(olga, { ...answer, id: newId() }))).toBe('no-such-report')
  expect(await db().auditEntry.count({ where: { act: 'report-saved', actorId: olga.id } })).toBe(3)
})

it('lists open reports first', async () => {
  const olga = await aMember('Olga', 'organizer')
  for (const one of ['first', 'second']) valued(await submitConductReport({ what: one }))
  const [second] = valued(await getReports(olga)).reports
  valued(await saveReportNoteAndStatus(olga, { id: second?.id ?? '', revision: 0, note: '', state: 'closed' }))
  expect(valued(await getReports(olga)).reports.map((report) => report.what)).toEqual(['first', 'second'])
})

it.each([
  ['nothing', {}],
  ['blanks', { what: ' \n ' }],
  ['a number', { what: 7 }],
  ['too much', { what: 'x'.repeat(4001) }],
  ['an address that is none', { what, contact: 'somewhere' }],
  ['NUL', { what: 'a\u0000b' }],
])('refuses %s', (_what, body) => expect(reportBody.safeParse(body).success).toBe(false))

it('refuses a malformed answer', () => {
  for (const answer of [{}, { id: 'x', revision: 0, state: 'open' }, { id: newId(), revision: -1, state: 'open' }])
    expect(reportAnswer.safeParse(answer).success).toBe(false)
})
