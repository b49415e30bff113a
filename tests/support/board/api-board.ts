import { type APIRequestContext, expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { aMeeting } from '#tests/support/database/dump'

export type ApiBoard = Awaited<ReturnType<typeof anApiBoard>>

/** `send` returns the command's id, which is also that of a new topic or timebox. */
export type ApiGuest = { id: string; send(command: object): Promise<string> }

/** The columns of an event of one hour that has just begun. */
export const underwayNow = () => ({ startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) })

/** Makes an event, and acts on its board through the API. `organizer` must be signed in. */
export async function anApiBoard(organizer: APIRequestContext, title: string, change: object = {}) {
  const { id, slug } = await aMeeting(title, change)

  async function post(from: APIRequestContext, path: string, body: object): Promise<string> {
    const data = { id: newId(), ...body }
    const answer = await from.post(`/api/boards/${id}/${path}`, { data })
    expect(answer.ok(), await answer.text()).toBe(true)
    return data.id
  }

  const send = (from: APIRequestContext, command: object) => post(from, 'commands', command)

  return {
    id,
    slug,
    url: `/events/${slug}/board`,
    send,
    moderate: (command: object) => send(organizer, command),
    setPhase: (phase: string) => send(organizer, { type: 'set-phase', phase }),
    async join(from: APIRequestContext, name: string): Promise<ApiGuest> {
      return { id: await post(from, 'participants', { name }), send: (command) => send(from, command) }
    },
    /** The board as the server has it for this viewer. */
    read: async (from = organizer) => (await from.get(`/api/boards/${id}`)).json(),
  }
}
