import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { type AddressInfo, createServer as createTcpServer } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { checkCertificate, checkMailServer, checkPublicAddress } from '#lib/cli/checks/connections'
import { checkDkim, checkDmarc, checkDomainRecord, checkSpf, type Dns } from '#lib/cli/checks/dns'
import { printFindings } from '#lib/cli/checks/finding'
import { checkMemory, checkNode, firstSafeNode } from '#lib/cli/checks/machine'
import { startSmtp } from '#tests/support/mail/smtp'
import { freePort } from '#tests/support/network/ports'

/** A resolver that has these records, and fails with `code` for all others. */
function dnsWith(records: Record<string, string[]>, code = 'ENOTFOUND'): Dns {
  const find = async (key: string) => records[key] ?? Promise.reject(Object.assign(new Error(code), { code }))
  // A name server splits long texts.
  const resolveTxt = async (name: string) => (await find(name)).map((text) => [text.slice(0, 3), text.slice(3)])
  return { resolve4: () => find('A'), resolve6: () => find('AAAA'), resolveTxt }
}

/** The first letter of each line of the report: Fine, Problem, or Couldn’t check. */
async function reportOf(dns: Dns, selector?: string): Promise<string> {
  const print = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  onTestFinished(() => print.mockRestore())
  const domain = 'meet.example.org'
  const dkim = checkDkim(dns, domain, selector)
  await printFindings({
    domain: checkDomainRecord(dns, domain, ['192.0.2.1']),
    spf: checkSpf(dns, domain, dkim),
    dkim,
    dmarc: checkDmarc(dns, domain),
  })
  return print.mock.calls.map(([line]) => line[0]).join('')
}

const good = {
  A: ['192.0.2.1'],
  'meet.example.org': ['verify=1', 'v=spf1 mx -all'],
  's1._domainkey.meet.example.org': ['k=rsa; p=MIGf'],
  '_dmarc.example.org': ['v=DMARC1; p=none'],
}

it.each([
  ['all records', dnsWith(good), undefined, 'FFFF'],
  ['no records', dnsWith({}), 's1', 'PPPP'],
  ['no records, and an unknown selector', dnsWith({}), undefined, 'PCCP'],
  ['no name server', dnsWith({}, 'ETIMEOUT'), undefined, 'CCCC'],
  ['an IPv6 address elsewhere', dnsWith({ ...good, AAAA: ['2001:db8::1'] }), undefined, 'CFFF'],
  ['two SPF records', dnsWith({ ...good, 'meet.example.org': ['v=spf1 mx', 'v=spf1 a'] }), undefined, 'FPFF'],
  ['DKIM without SPF', dnsWith({ ...good, 'meet.example.org': [] }), undefined, 'FCFF'],
  ['a revoked key', dnsWith({ ...good, 'old._domainkey.meet.example.org': ['v=DKIM1; p='] }), 'old', 'FFPF'],
])('reports domain, SPF, DKIM and DMARC with %s', async (_name, dns, selector, expected) => {
  expect(await reportOf(dns, selector)).toBe(expected)
})

const site = { siteUrl: 'https://meet.example.org' }

it('greets the mail server as the site does', async () => {
  const smtp = await startSmtp()
  onTestFinished(smtp.close)

  await checkMailServer(smtp.url, site)

  expect(smtp.greetings).toEqual(['meet.example.org'])
})

it('signs in to the mail server, and says why that fails', async () => {
  const smtp = await startSmtp()
  onTestFinished(smtp.close)
  expect(await checkMailServer(smtp.url, site)).toMatchObject({ status: 'fine' })
  smtp.replies.login = '535 wrong password'
  expect(await checkMailServer(smtp.url, site)).toEqual({
    status: 'problem',
    text: expect.stringMatching(/MAIL_URL.*535/),
  })
  expect((await checkMailServer(smtp.url, site, { setting: 'MAIL_BROADCAST_URL' })).text).toContain(
    'Check them in MAIL_BROADCAST_URL',
  )
  expect((await checkMailServer(smtp.url, site, { isInSetup: true })).text).toMatch(/^(?!.*MAIL_URL).*password.*535/)
  expect(smtp.messages).toEqual([])
})

it.each([
  ['smtp', '2525 or 2587'],
  ['smtps', '587, or else 2525 or 2587'],
])('suggests other ports if an %s server never answers', async (scheme, ports) => {
  const silent = createTcpServer((socket) => socket.resume()).listen(0, '127.0.0.1')
  onTestFinished(() => void silent.close())
  await once(silent, 'listening')

  const { text } = await checkMailServer(
    `${scheme}://127.0.0.1:${(silent.address() as AddressInfo).port}?greetingTimeout=50&connectionTimeout=50`,
    site,
  )

  expect(text).toContain(`Your host may block this port. Try ${ports}.`)
})

it.each([
  ['the site', 200, {}, '{"status":"ok"}', 'fine', 'answers'],
  ['a redirect', 308, { location: 'https://meet.example.org/api/health' }, '', 'problem', 'Cloudflare'],
  ['another site', 200, {}, '<h1>Welcome</h1>', 'problem', 'doesn’t lead to a running site'],
  ['a proxy without its site', 502, {}, '', 'problem', 'status 502'],
])('reports the public address if %s answers', async (_name, code, headers, body, status, words) => {
  const server = createServer((_request, response) => response.writeHead(code, headers).end(body))
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')

  const finding = await checkPublicAddress(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)

  expect(finding).toEqual({ status, text: expect.stringContaining(words) })
})

it('reports a site that doesn’t answer with https', async () => {
  expect(await checkCertificate(`https://127.0.0.1:${await freePort()}`)).toMatchObject({ status: 'problem' })
})

it.each([
  [false, 0.5, 2, 'problem'],
  [false, 0.95, 0, 'fine'],
  [true, 0.95, 0, 'problem'],
  [true, 0.95, 2, 'fine'],
])('memory for a clone (%s) with %s GB and %s GB of swap: %s', (isClone, memory, swap, status) => {
  expect(checkMemory(isClone, { memory: memory * 1e9, swap: swap * 1e9 }).status).toBe(status)
})

it.each([
  ['26.9.0', 'problem'],
  ['26.15.0', 'problem'],
  ['26.15.1', 'fine'],
  ['26.100.0', 'fine'],
  ['27.0.0', 'fine'],
])('Node %s: %s', (version, status) => {
  expect(checkNode(version)).toEqual({ status, text: expect.stringContaining(version) })
})

it('asks for the Node that the manual names', () => {
  expect(readFileSync('docs/requirements.md', 'utf8')).toContain(`Node ${firstSafeNode} or newer`)
})
