import { removeCover, saveCover } from '#domains/events/pictures/commands'
import type { Actor } from '#lib/auth/actor'
import { aMember, anEvent, valued } from '#tests/support/community/factories'
import type { Case } from './organize-commands.ts'

const png = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='
/** The smallest PNG, with what it shows. */
const dot = { bytes: Uint8Array.from(Buffer.from(png, 'base64')), alt: 'A dot' }

/** The commands for cover pictures. */
export const pictureCommands: Record<string, () => Promise<Case>> = {
  saveCover: async () => {
    const { id } = await anEvent()
    const run = (actor: Actor) => saveCover(actor, { of: 'event', id }, dot)
    return { run, act: 'event-edited', subjectId: id, again: 'ok, again' }
  },
  removeCover: async () => {
    const { id } = await anEvent()
    valued(await saveCover(await aMember('Ole', 'organizer'), { of: 'event', id }, dot))
    const run = (actor: Actor) => removeCover(actor, { of: 'event', id })
    return { run, act: 'event-edited', subjectId: id, again: 'ok' }
  },
}
