import { globSync, readFileSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { log } from '#lib/log'
import { sendEveryMail } from '#tests/integration/support/send-every-mail'
import { allowLog } from '#tests/support/runner/strict-log'

const warning = 'an email goes without its QR code, which could not be drawn'
allowLog(warning)

afterEach(() => {
  vi.doUnmock('sharp')
  vi.restoreAllMocks()
})

function breakDown(): never {
  throw new Error('sharp is broken')
}

it.each([
  ['be loaded', breakDown],
  ['draw', () => ({ default: breakDown })],
])('sends every email if sharp can’t %s, with a link instead of the QR code', async (_what, sharp) => {
  const warnings = vi.spyOn(log(), 'warn')
  await seedEmptySite('Tea Club')
  const sent = await sendEveryMail(async () => {
    await db().event.updateMany({ data: { mode: 'in-person', place: 'Back room', joinUrl: null } })
    // Only a community that uses check-in sends QR codes.
    const { id: eventId } = await db().event.findFirstOrThrow()
    await db().walkIn.create({ data: { id: newId(), eventId, name: 'Wes', cameAt: new Date() } })
    vi.doMock('sharp', sharp)
  })

  const seat = sent.find(({ kind }) => kind === 'rsvp-confirmed')?.mail
  expect(seat?.text).toMatch(/Your QR code for the door is on your RSVP page\. Open your RSVP:\n\S+\/rsvp\//)
  expect(seat?.attachments.map(({ filename }) => filename)).toEqual([expect.stringMatching(/\.ics$/)])
  expect(sent.filter(({ mail }) => /src="(cid|data):/.test(mail.html))).toEqual([])
  expect(warnings).toHaveBeenCalledWith({ err: expect.any(Error) }, warning)
})

it('imports sharp only on demand, so that a process can start without it', () => {
  const importsSharp = (path: string) => /^(?!import type ).*(from|import) 'sharp'/m.test(readFileSync(path, 'utf8'))
  const sources = globSync('{app,components,lib}/**/*.{ts,tsx,mjs}')

  expect(sources).toContain('lib/images/load-sharp.ts')
  expect(sources.filter(importsSharp)).toEqual([])
})
