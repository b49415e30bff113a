import { zipSync } from 'fflate'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { seedEmptySite, seedSample } from '#domains/sample/seed'
import { saveAccessSettings } from '#domains/site/store'
import { waitForAllServers } from '#lib/auth/site-access'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { aCommunity, asText, exported, type Files } from '#tests/integration/support/community'
import { openCommunity, openSample } from '#tests/integration/support/filled-sites'
import { aMember, anEvent, aPerson, codeOf, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { fingerprint, tablesThatHold } from '#tests/support/database/dump'

vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())
vi.mock('#lib/auth/site-access', async (original) => ({ ...(await original<object>()), waitForAllServers: vi.fn() }))
afterEach(() => vi.mocked(waitForAllServers).mockReset())

const theirSettings = { access: 'members', memberDomains: ['staff.example.org'] } as const
const makeMembersOnly = (domain = 'staff.example.org') =>
  saveAccessSettings(db(), { access: 'members', memberDomains: [domain] })
const accessSettings = () => db().site.findFirst({ select: { access: true, memberDomains: true } })
const jsonOf = (files: Files, name: string) => JSON.parse(String(files.get(`private/${name}.json`)))

function tryImport(files: Files, options: ImportOptions = {}) {
  return importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, options)
}

/** The files whose path begins with `from`, with `to` in its place. */
function moved(files: Files, from: string, to = ''): Files {
  const below = [...files].filter(([path]) => path.startsWith(from))
  return new Map(below.map(([path, bytes]) => [to + path.slice(from.length), bytes]))
}

let made: Promise<Files> | undefined

/** The export of a community for members only, made once. It leaves the database without a site. */
function theirExport(): Promise<Files> {
  made ??= (async () => {
    await aCommunity()
    await makeMembersOnly()
    const files = await exported()
    await resetDatabase()
    return files
  })()
  return made
}

describe('the export of a site for members only', () => {
  it('has the website in private/, and offers nothing to publish', async () => {
    await openCommunity()
    const whilePublic = await exported()
    await makeMembersOnly()
    const files = await exported()

    expect([...files.keys()].filter((path) => !path.startsWith('private/'))).toEqual(['README.txt'])
    expect([...moved(files, 'private/website/').keys()]).toEqual([...moved(whilePublic, 'public/').keys()])
    expect(String(files.get('README.txt'))).toMatch(/for members only.*website\//s)
    expect(String(files.get('README.txt'))).not.toMatch(/public\/|web server/)
  })

  it('has the setting, in version 2 of the format', async () => {
    const files = await theirExport()

    expect(jsonOf(files, 'quorum')).toMatchObject({ format: 'quorum-export', version: 2 })
    expect(jsonOf(files, 'site')).toMatchObject(theirSettings)
  })

  it('leaves no trace once the site is public again', async () => {
    await openCommunity()
    await saveAccessSettings(db(), { access: 'public', memberDomains: ['staff.example.org'] })
    const files = await exported()

    expect(jsonOf(files, 'quorum')).toEqual({ format: 'quorum-export', version: 1 })
    expect(Object.values(asText(files)).join()).not.toMatch(/staff\.example|memberDomains|\baccess\b|CLASS:/)
  })
})

describe('importing it', () => {
  it.each([
    ['whole', '', ''],
    ['as private/ alone', 'private/', ''],
    ['with private/ renamed', 'private/', 'ours/'],
    ['in another folder', '', 'old/ours/'],
  ])('makes an empty site the same site for members only: %s', async (_, from, to) => {
    const files = await theirExport()
    await seedEmptySite('A new site')

    valued(await tryImport(moved(files, from, to)))

    expect(await accessSettings()).toEqual(theirSettings)
    expect(asText(await exported())).toEqual(asText(files))
  })

  it.each([
    ['an empty site', () => seedEmptySite('A new site')],
    ['a database without settings', async () => {}],
  ])('writes nothing to %s until all servers know that it is for members only', async (_, prepare) => {
    const files = await theirExport()
    await prepare()
    const seen: unknown[] = []
    vi.mocked(waitForAllServers).mockImplementation(async () => {
      seen.push((await accessSettings())?.access, await tablesThatHold(env().databaseUrl, 'Spring'))
    })

    valued(await tryImport(files))

    expect(seen).toEqual(['members', {}])
    expect(await db().event.count()).toBe(7)
  })

  it('also does so without its settings, and outdates an open settings form', async () => {
    const files = await theirExport()
    await seedEmptySite('A new site')
    await aMember('Ida', 'organizer')

    valued(await tryImport(files, { skip: ['text'] }))

    expect(await db().site.findFirst()).toMatchObject({ name: 'A new site', access: 'members', revision: 1 })
  })

  it('says so in the preview, which changes nothing', async () => {
    const files = await theirExport()
    await seedEmptySite('A new site')
    const before = await fingerprint(env().databaseUrl)

    const { problems } = valued(await tryImport(files, { dryRun: true }))

    expect(problems[0]?.message).toContain('for members only. This site becomes one too.')
    expect(problems[1]?.message).toContain('staff.example.org')
    expect(await fingerprint(env().databaseUrl)).toEqual(before)
  })

  it('leaves out the domain of a public provider, and says so', async () => {
    const files = new Map(await theirExport())
    const site = { ...jsonOf(files, 'site'), memberDomains: ['outlook.de', 'staff.example.org'] }
    files.set('private/site.json', Buffer.from(JSON.stringify(site)))
    await seedEmptySite('A new site')

    const { problems } = valued(await tryImport(files))

    expect(await accessSettings()).toEqual(theirSettings)
    expect(problems.map(({ message }) => message)).toEqual(
      expect.arrayContaining([
        'Anyone with an email address at staff.example.org can join.',
        expect.stringContaining('Anyone can get an address at outlook.de.'),
      ]),
    )
  })

  const subscriber = { email: 'sam@example.org', source: 'home', askedAt: new Date(), confirmedAt: new Date() }

  it.each([
    ['an event', () => anEvent()],
    ['a member', () => aPerson('Sam')],
    ['a subscriber', () => db().subscription.create({ data: { id: newId(), ...subscriber } })],
    ['the sample', () => openSample()],
  ])('is refused by a public site with %s', async (_, fill) => {
    const files = await theirExport()
    await seedEmptySite('A new site')
    await fill()
    const before = await fingerprint(env().databaseUrl)

    for (const dryRun of [true, false])
      expect(await tryImport(files, { dryRun })).toMatchObject({
        failure: { code: 'site-is-public', message: expect.stringContaining('Site settings') },
      })
    expect(await fingerprint(env().databaseUrl)).toEqual(before)
  })

  it('adds to a site for members only, which keeps its domains', async () => {
    const files = await theirExport()
    await seedEmptySite('A new site')
    await anEvent()
    await makeMembersOnly('ours.example.org')

    const { problems } = valued(await tryImport(files))

    expect(await db().event.count()).toBe(8)
    expect(await accessSettings()).toEqual({ access: 'members', memberDomains: ['ours.example.org'] })
    expect(JSON.stringify(problems)).not.toMatch(/members only|staff\.example/)
  })

  it('saves nothing if someone makes the site public meanwhile', async () => {
    const files = await theirExport()
    await seedEmptySite('A new site')
    vi.mocked(waitForAllServers).mockImplementation(() => saveAccessSettings(db(), { access: 'public' }))

    expect(codeOf(await tryImport(files))).toBe('site-is-public')
    expect(await tablesThatHold(env().databaseUrl, 'Spring')).toEqual({})
  })

  it.each([
    ['no settings', () => null],
    ['no access', (site: object) => ({ ...site, access: undefined })],
    ['a pattern as a domain', (site: object) => ({ ...site, memberDomains: ['%'] })],
  ])('is refused as damaged with %s', async (_, change) => {
    const files = new Map(await theirExport())
    files.set('private/site.json', Buffer.from(JSON.stringify(change(jsonOf(files, 'site')))))

    expect(codeOf(await tryImport(files))).toBe('unreadable-file')
  })

  it.each(['.md', '.html', '.ics', '.json', '.csv'])('publishes nothing of its loose %s files', async (extension) => {
    const isLoose = (path: string) => path.endsWith(extension) && !path.endsWith('quorum.json')
    const loose = [...(await theirExport())].filter(([path]) => isLoose(path))
    await seedEmptySite('A new site')
    const published = async () => [...moved(await exported(), 'public/')].map(([path, bytes]) => `${path} ${bytes}`)
    const before = await published()

    const files = new Map(loose.map(([path, bytes]) => [path.replaceAll('/', '-'), bytes]))
    const result = await tryImport(files, { timeZone: 'UTC', dates: 'day-first' })

    expect(codeOf(result)).toMatch(extension === '.csv' ? /^unreadable-file$/ : /^ok$/)
    expect(await published()).toEqual(before)
  })
})

describe('an empty site for members only', () => {
  it('stays so with the export of a public site', async () => {
    await openCommunity()
    const files = await exported()
    await resetDatabase(env().databaseUrl)
    await seedEmptySite('A new site')
    await makeMembersOnly()

    valued(await tryImport(files))

    expect(await db().site.findFirst()).toMatchObject({ name: jsonOf(files, 'site').name, ...theirSettings })
    expect(waitForAllServers).not.toHaveBeenCalled()
  })

  it('stays so with the sample', async () => {
    await seedEmptySite('A new site')
    await makeMembersOnly()

    await seedSample()

    expect(await accessSettings()).toEqual(theirSettings)
  })
})
