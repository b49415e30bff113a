import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { lookAt, type Setting, setScene } from '#tests/site/support/scene'
import { siteUrl } from '#tests/site/support/shared-site'
import { isRead } from '#tests/site/support/telling'
import { actionRows } from '#tests/support/roles/actions'
import { act, actionIds, ask, builtAddresses, pageBeside } from '#tests/support/roles/ask'
import { commandRows, type Stage } from '#tests/support/roles/commands'
import { pageRows } from '#tests/support/roles/pages'
import { cell, edgesOf, isDone, type Role, roles } from '#tests/support/roles/roles'
import { routeRows } from '#tests/support/roles/routes'
import { leaveSite, makeWorld, reachSite, type Site, settled, type World } from '#tests/support/roles/world'

// Calls every server action, board command and route that programs send to, as the roles between which the result changes
// (tests/support/roles/). What people and programs read is in secrets.test.ts. The decisions are also tested without a
// server, for every role: board commands in tests/unit/roles, organizers' commands in tests/integration/auth/audit.test.ts.

let site: Site

beforeAll(async () => {
  site = await reachSite(siteUrl)
})

afterAll(() => leaveSite(site))

type Rows = Readonly<Record<string, { cells: string }>>
type Call = (name: string, role: Role) => Promise<string>

/** The results that differ from the table, one line per cell. */
async function differences(
  rows: Rows,
  call: Call,
  whose: (cells: string, row: number) => readonly Role[],
): Promise<string[]> {
  const wrong: string[] = []
  for (const [row, [name, { cells }]] of Object.entries(rows).entries())
    for (const role of whose(cells, row)) {
      const wanted = cell(cells, role)
      const got = await call(name, role)
      if (got !== wanted) wrong.push(`${name} as ${role}: ${got}, not ${wanted}`)
    }
  return wrong
}

const done = (cells: string) => edgesOf(cells).filter((role) => isDone(cell(cells, role)))
const refused = (cells: string) => edgesOf(cells).filter((role) => !isDone(cell(cells, role)))

/** The refusals that differ from the table, and what they changed in the database, for one role after another. */
async function refusals(rows: Rows, call: Call): Promise<string[]> {
  const wrong: string[] = []
  let before = await settled(site)
  for (const role of roles) {
    wrong.push(...(await differences(rows, call, (cells) => refused(cells).filter((one) => one === role))))
    const after = await settled(site)
    const tables = Object.keys(after).filter((table) => after[table] !== before[table])
    wrong.push(...tables.map((table) => `${table} changed, though the ${role} was refused everything`))
    before = after
  }
  return wrong
}

test('has a row in the tables for every page, route and server action', () => {
  const rows = [...Object.keys(pageRows), ...Object.keys(routeRows).map((name) => name.split(' ')[1] ?? '')]
  const known = new Set(rows.map((file) => file.replace(/\.tsx?$/, '')))
  // Next lists the manifest's route under its URL.
  const files = builtAddresses().map((file) => file.replace(/^manifest\.webmanifest\/route$/, 'manifest'))
  expect(files.length).toBeGreaterThan(50)
  expect(files.filter((file) => !known.has(file))).toEqual([])
  expect([...actionIds().keys()].filter((name) => !actionRows[name])).toEqual([])
})

test('what programs send, and streams: answer each role as the table says, refusals change nothing', async () => {
  await site.client.query('DELETE FROM "RateLimit"')
  const world = await makeWorld(site)
  const rows = Object.fromEntries(Object.entries(routeRows).filter(([name]) => !isRead(name)))
  const call = (name: string, role: Role) => {
    const { at, send } = routeRows[name] ?? {}
    return ask(`${site.base}${at?.(world)}`, world.cookies[role], send?.(world, role), name.split(' ')[0])
  }
  expect([...(await refusals(rows, call)), ...(await differences(rows, call, done))]).toEqual([])
})

test('server actions: run for each role as the table says, refusals change nothing', async () => {
  const ids = actionIds()
  let world: World = await makeWorld(site)
  const call = async (name: string, role: Role) => {
    const { send, plain = false, uncounted = false } = actionRows[name] ?? {}
    const id = ids.get(name)
    if (id === undefined) return 'no such action in the build'
    const page = `${site.base}${pageBeside(name, world)}`
    const counted = await acts()
    const got = await act(page, id, world.cookies[role], send?.(world, role) ?? {}, plain)
    const isCounted = role !== 'organizer' || (await acts()) === counted + (uncounted ? 0 : 1)
    return isCounted ? got : `${got}, and no limit counted it`
  }
  const wrong = await refusals(actionRows, call)
  const callAgain = async (name: string, role: Role) => {
    const got = await call(name, role)
    if (got === cell(actionRows[name]?.cells ?? '', role)) return got
    // An earlier action may have taken away what this one needs.
    world = await makeWorld(site)
    return call(name, role)
  }
  expect([...wrong, ...(await differences(actionRows, callAgain, done))]).toEqual([])
})

test('board commands: run for each role as the table says, refusals change nothing', async () => {
  const world = await makeWorld(site)
  const settings = new Map<Stage, Setting>()
  const call = async (name: string, role: Role) => {
    const { cells = '', on = 'collecting' } = commandRows[name] ?? {}
    const used = settings.get(on)
    const got = used && (await command(used, name, role))
    if (got === cell(cells, role)) return got
    // The first of its stage, or an earlier command has changed what this one needs.
    const setting = await setScene(site, world, on)
    settings.set(on, setting)
    return command(setting, name, role)
  }
  const oneEach = (_cells: string, row: number) => [roles[row % roles.length] ?? 'visitor']
  expect(await differences(commandRows, call, oneEach)).toEqual([])
})

async function command({ url, of }: Setting, name: string, role: Role): Promise<string> {
  const { cookie, scene } = of[role]
  const { version, me } = await lookAt(url, cookie)
  const sent = commandRows[name]?.send?.({ ...scene, me: me?.id ?? scene.somebody })
  const got = await ask(`${url}/commands`, cookie, { id: randomUUID(), type: name.split(' ')[0], ...sent })
  const moved = (await lookAt(url)).version !== version
  return moved === (got === '200') ? got : `${got}, and the board ${moved ? 'moved' : 'stayed'}`
}

/** The number of actions counted by the rate limits. */
async function acts(): Promise<number> {
  const counts = `SELECT coalesce(sum(points), 0)::int AS points FROM "RateLimit" WHERE key ~ '^(act|upload):'`
  return (await site.client.query<{ points: number }>(counts)).rows[0]?.points ?? 0
}
