import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { request } from '@playwright/test'
import { expect, onTestFinished, test } from 'vitest'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { paths } from '#lib/paths'
import { awaitSeatMail, saveSeat } from '#tests/support/browser/guest'
import { rowsOf } from '#tests/support/database/rows'
import { freePort } from '#tests/support/network/ports'
import { untilAnswers } from '#tests/support/sites/answers'
import { monthlyMeeting } from '#tests/support/sites/site'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'

// The GitHub workflow also runs this file on macOS and Windows, so it must not depend on Linux.

test('the first start prints a few lines, and the site takes an RSVP and a topic', async () => {
  const folder = await makeSiteFolder('first-start-')
  onTestFinished(() => removeSiteFolder(folder))
  const port = await freePort()
  const url = `http://127.0.0.1:${port}`
  const site = spawn(process.execPath, ['lib/cli/bootstrap.mjs', 'start'], {
    env: { ...process.env, PORT: String(port), QUORUM_DATA: folder },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exited = once(site, 'exit')
  onTestFinished(async () => {
    site.kill()
    await exited
    // Windows kills the site at once, which leaves its database running.
    await (await startEmbeddedPostgres(folder)).stop()
  })
  let output = ''
  site.stdout.on('data', (part) => (output += part))
  await untilAnswers(site, url, 600_000)

  const guest = await request.newContext({ baseURL: url })
  onTestFinished(() => guest.dispose())
  const { id, slug } = await monthlyMeeting(guest)
  await saveSeat(guest, slug, 'ana@example.org')
  await awaitSeatMail(guest, 'ana@example.org')
  await guest.post(paths.api.boardParticipants(id), { data: { id: randomUUID(), name: 'Ana' } })
  const topic = { id: randomUUID(), type: 'propose', title: 'Чай или кофе?', details: '' }
  await guest.post(paths.api.boardCommands(id), { data: topic })
  expect(await (await guest.get(paths.board(slug))).text()).toContain(topic.title)

  // Search depends on the database's locale, which differs by system.
  const database = await startEmbeddedPostgres(folder)
  onTestFinished(() => database.stop())
  expect(await rowsOf(database.url, "SELECT similarity('чай', 'ЧАЙ')")).toEqual([{ similarity: 1 }])

  expect(output.match(/(?<=\d s {2})(?!installing).*/g)).toEqual([
    expect.stringMatching(/^started PostgreSQL \d/),
    expect.stringMatching(/^applied \d+ migrations$/),
    'loaded the sample community',
    'the site is running',
  ])
})
