import type { APIRequestContext } from '@playwright/test'
import { newId } from '#lib/ids'
import { aMeeting } from '#tests/support/database/dump'
import { post, sendCommand } from '#tests/support/sites/requests'

export type ApiBoard = Awaited<ReturnType<typeof anApiBoard>>

/** `send` returns the command's id, which is also that of a new topic or timebox. */
export type ApiGuest = { id: string; send(command: object): Promise<string> }

/** Makes an event, and acts on its board through the API. `organizer` must be signed in. */
export async function anApiBoard(organizer: APIRequestContext, title: string, change: object = {}) {
  const { id, slug } = await aMeeting(title, change)

  const send = (from: APIRequestContext, command: object) => sendCommand(from, id, command)

  return {
    id,
    slug,
    url: `/events/${slug}/board`,
    send,
    moderate: (command: object) => send(organizer, command),
    setPhase: (phase: string) => send(organizer, { type: 'set-phase', phase }),
    async join(from: APIRequestContext, name: string): Promise<ApiGuest> {
      const guestId = newId()
      await post(from, `/api/boards/${id}/participants`, { id: guestId, name })
      return { id: guestId, send: (command) => send(from, command) }
    },
    /** The board as the server has it for this viewer. */
    read: async (from = organizer) => (await from.get(`/api/boards/${id}`)).json(),
  }
}
