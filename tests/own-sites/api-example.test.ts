import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { request } from '@playwright/test'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#lib/ids'
import { installWithApt } from '#tests/commands/testing/debian'
import { timesInUtc } from '#tests/support/community/meeting'
import { hasProgram, needs } from '#tests/support/runner/needs'
import { OwnSite } from '#tests/support/sites/own-site'

// The steps that open docs/api.md. They start the discussion of one of the sample's events, so each run has its own site.

const [, firstSection = ''] = readFileSync('docs/api.md', 'utf8').split(/^## /m)
const steps = Array.from(firstSection.matchAll(/```sh\n(.*?)```/gs), ([, lines]) => lines).join('')

const missing = ['curl', 'jq', 'zsh'].filter((program) => !hasProgram(program))
if (missing.length > 0) await installWithApt(missing)

const hasTools = hasProgram('curl') && hasProgram('jq')

it('has no `#` or `!`, which mean something else at a prompt than in a script', () => {
  expect(steps).not.toMatch(/[#!]/)
})

it('works in bash, after the tour has closed the next event’s board', needs('curl and jq', hasTools), async () => {
  const { site, event } = await startSample()
  await closeBoardAndPublishNotes(site, event.id)

  await expectEffects(site, await runSteps('bash', site))
})

it('works in zsh, during the next event', needs('curl, jq and zsh', hasTools && hasProgram('zsh')), async () => {
  const { site, event } = await startSample()
  await beginNow(site, event.id)

  await expectEffects(site, await runSteps('zsh', site))
})

/** A new site with the sample, and its next event. */
async function startSample() {
  const site = await OwnSite.startWithSample('api-example')
  onTestFinished(() => site.remove())

  const [event] = await site.rows<{ id: string }>(
    'SELECT "id" FROM "Event" WHERE "startsAt" > now() ORDER BY "startsAt" LIMIT 1',
  )
  if (!event) throw new Error('The sample has no upcoming event.')

  return { site, event }
}

/** Moves an event, so that it began ten minutes ago. */
async function beginNow(site: OwnSite, eventId: string): Promise<void> {
  const times = timesInUtc(new Date(Date.now() - 600_000), 3_600_000)
  const columns = Object.keys(times).map((column, at) => `"${column}" = $${at + 2}`)

  await site.rows(`UPDATE "Event" SET ${columns.join(', ')} WHERE "id" = $1`, eventId, ...Object.values(times))
}

async function closeBoardAndPublishNotes(site: OwnSite, eventId: string): Promise<void> {
  await using organizer = await request.newContext({ baseURL: site.url, failOnStatusCode: true })
  const post = (path: string, data: object) => organizer.post(path, { data })

  await post('/api/local/sign-in', { role: 'organizer' })
  await post(`/api/boards/${eventId}/participants`, { id: newId(), name: 'Organizer' })

  const topicId = newId()
  for (const command of [
    { type: 'propose', id: topicId, title: 'Clocks' },
    { type: 'set-phase', phase: 'discussing' },
    { type: 'start-topic', topicId },
    { type: 'add-line', topicId, kind: 'note', text: 'They drift.' },
    { type: 'set-phase', phase: 'closed' },
  ])
    await post(`/api/boards/${eventId}/commands`, { id: newId(), ...command })

  const notes = `/api/organize/events/${eventId}/notes`
  const readDraft = async () => (await (await organizer.get(notes)).json()).notes
  await expect.poll(readDraft, { timeout: 60_000 }).not.toBeNull()

  const { revision } = await readDraft()
  await post(notes, { action: 'publish', markdown: '## Clocks\n\nThey drift.', revision })
}

/** Runs the steps, and returns what they print. */
async function runSteps(shell: string, site: OwnSite): Promise<string> {
  const script = steps.replace('http://127.0.0.1:3000', site.url)
  expect(script).toContain(site.url)

  const options = { env: { ...process.env, TMPDIR: site.folder }, timeout: 120_000 }
  const { stdout } = await promisify(execFile)(shell, ['-e', '-o', 'pipefail', '-c', script], options)
  return stdout
}

async function expectEffects(site: OwnSite, printed: string): Promise<void> {
  expect(printed, 'a request was refused').not.toContain('"type":"about:blank"')

  const [last] = await site.rows<{ id: string }>('SELECT "id" FROM "Event" ORDER BY "startsAt" DESC LIMIT 1')
  const eventId = last?.id

  const rsvps = await site.rows(
    `SELECT r."eventId", r."status", p."name" FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
      WHERE p."email" = 'bo@example.org'`,
  )
  expect(rsvps).toEqual([{ eventId, status: 'going', name: 'Bo' }])

  const board = await (await fetch(`${site.url}/api/boards/${eventId}`)).json()
  expect(board).toMatchObject({ counts: { guests: 0 }, current: { timebox: { endsAt: expect.any(Number) } } })
  expect(board.topics).toContainEqual(
    expect.objectContaining({ id: board.current.topicId, title: 'Clock skew', votes: 1 }),
  )
  expect(printed).toContain(board.current.timebox.id)

  const [notes] = await site.rows<{ markdown: string }>(
    `SELECT n."markdown" FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId"
      WHERE n."status" = 'published' ORDER BY e."startsAt" DESC LIMIT 1`,
  )
  expect(printed).toContain(notes?.markdown)
}
