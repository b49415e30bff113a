import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { checkLinks, getDeadLinkReport, startLinkCheck, stopLinkCheck } from '#domains/resources/link-check/link-check'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { resolveHost } from '#lib/http/outgoing/dns'
import { jobs } from '#tests/integration/support/mails'
import { aPaper } from '#tests/integration/support/mentions'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { makeCertificate } from '#tests/support/network/certificate'
import { aNameServer, type NameAnswer } from '#tests/support/network/name-server'
import { freePort } from '#tests/support/network/ports'
import { aWebServer, onlyLoopback } from '#tests/support/network/web-pages'

/** A running check of resources whose pages answer with these statuses. 0 hangs up. */
async function checking(statuses: number[]) {
  const olga = await aMember('Olga', 'organizer')
  const { url, asked } = await aWebServer((request, response) => {
    const status = Number(request.url?.split('/')[1])
    if (status === 0) response.destroy()
    else response.writeHead(status, { location: '/404' }).end()
  })
  for (const [at, status] of statuses.entries()) await aPaper(`Link ${at}`, `${url}/${status}/${at}`)
  await aPaper('Without a link')
  valued(await startLinkCheck(olga))
  return { olga, asked, report: async () => valued(await getDeadLinkReport(olga)) }
}

it('lists dead links, until they are corrected or removed', async () => {
  const { report } = await checking([404, 301, 503, 0, 200, 403])
  await checkLinks(onlyLoopback)
  expect(await report()).toMatchObject({ checked: 4, dead: 2, unknown: 0, links: { length: 2 } })
  await checkLinks(onlyLoopback)
  expect(await report()).toMatchObject({ total: 6, checked: 6, dead: 2, unknown: 2 })
  expect((await report()).links.map(({ problem }) => problem)).toEqual(['gone', 'gone', 'failing', 'silent'])
  await db().resource.update({ where: { slug: 'link-0' }, data: { url: 'https://example.org/moved' } })
  await db().resource.delete({ where: { slug: 'link-1' } })
  expect(await report()).toMatchObject({ dead: 0, unknown: 2, links: [{ title: 'Link 2' }, { title: 'Link 3' }] })
  expect(codeOf(await getDeadLinkReport(await aMember('Mia')))).toBe('organizers-only')
})

it('checks a few links per job, and can be stopped and started over', async () => {
  const { olga, asked, report } = await checking(Array(10).fill(404))
  expect(await jobs()).toEqual(['check-links'])
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`
  await checkLinks(onlyLoopback)
  expect([await report(), await jobs()]).toMatchObject([{ total: 10, checked: 8 }, ['check-links']])
  valued(await stopLinkCheck(olga))
  await checkLinks(onlyLoopback)
  expect([await report(), asked.length]).toMatchObject([{ total: 8, dead: 8 }, 8])
  valued(await startLinkCheck(olga))
  expect(await report()).toMatchObject({ total: 10, checked: 0, dead: 0 })
})

it('does not visit private addresses, even those that webhooks may reach, and says so', async () => {
  const { asked, report } = await checking([200])
  const usual = env()
  onTestFinished(() => setEnv(usual))
  setEnv({ ...usual, webhookHosts: ['127.0.0.1'] })
  await checkLinks()
  expect([(await report()).links, asked]).toMatchObject([[{ problem: 'private' }], []])
})

it('tries failures again after a pause, and says why it could not check a link', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-links-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const secure = createServer(makeCertificate(folder)).listen(0, '127.0.0.1')
  onTestFinished(() => void secure.close())
  await once(secure, 'listening')
  const { url } = await aWebServer(({ url }, response) =>
    response.writeHead(url === '/' ? 200 : 302, { location: url }).end(),
  )
  const names: Record<string, NameAnswer> = { broken: 'failing', flaky: 'failing', unknown: 'unknown' }
  const { servers } = await aNameServer((name) => names[name.replace('.example.org', '')] ?? '127.0.0.1')
  const reach = { ...onlyLoopback, resolve: (name: string) => resolveHost(name, { servers, timeoutMs: 60_000 }) }
  for (const name of Object.keys(names)) await aPaper(name, url.replace('127.0.0.1', `${name}.example.org`))
  await aPaper('certificate', `https://127.0.0.1:${(secure.address() as AddressInfo).port}/`)
  await aPaper('down', `http://127.0.0.1:${await freePort()}/`)
  await aPaper('loop', `${url}/loop`)
  const olga = await aMember('Olga', 'organizer')
  valued(await startLinkCheck(olga))
  await checkLinks(reach)
  const next = db().$queryRaw`SELECT run_at > now() AS later FROM graphile_worker.jobs WHERE key = 'check-links'`
  expect(await next).toEqual([{ later: true }])
  names.flaky = '127.0.0.1'
  await checkLinks(reach)
  const { links, ...counts } = valued(await getDeadLinkReport(olga))
  expect(counts).toMatchObject({ checked: 6, dead: 1, unknown: 4 })
  expect(links.map(({ title, problem }) => `${title}: ${problem}`)).toEqual([
    'unknown: no-site',
    ...['broken: lookup', 'certificate: insecure', 'down: offline', 'loop: redirects'],
  ])
})

it('reads the results of earlier releases, of which two kinds are dead', async () => {
  const problems = ['failing', 'gone', 'silent', 'no-site', 'private']
  const { report } = await checking(problems.map(() => 200))
  for (const [at, problem] of problems.entries())
    await db().linkCheck.updateMany({
      where: { url: { endsWith: `/${at}` } },
      data: { problem, checkedAt: new Date() },
    })
  const { links, ...counts } = await report()
  expect(counts).toMatchObject({ checked: 5, dead: 2, unknown: 3 })
  expect(links.map(({ problem }) => problem)).toEqual(['gone', 'no-site', 'failing', 'silent', 'private'])
})
