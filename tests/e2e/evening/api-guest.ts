import { type APIRequestContext, expect, request } from '@playwright/test'
import { newId } from '#lib/ids'
import { awaitConfirmLink } from '#tests/support/browser/guest'
import { awaitMail, linkTo } from '#tests/support/sites/site'

export type EventAddress = { id: string; slug: string }

export async function post(from: APIRequestContext, path: string, data: object) {
  const answer = await from.post(path, { data })
  expect(answer.ok(), `${path}: ${await answer.text()}`).toBe(true)
  return answer.json()
}

const tokenOf = (link: string) => new URL(link).pathname.split('/').at(-1)

/** RSVPs and confirms, which signs `from` in. */
export async function rsvp(
  from: APIRequestContext,
  { slug }: EventAddress,
  guest: { email: string; name: string; mode: string },
) {
  await post(from, `/api/events/${slug}/rsvps`, guest)
  const token = tokenOf(await awaitConfirmLink(from, guest.email))
  await post(from, `/api/rsvps/${token}`, { action: 'confirm', mode: guest.mode })
}

export type ApiGuest = Awaited<ReturnType<typeof anApiGuest>>

/** A guest with an RSVP whose screen doesn't matter. They send what their browser would. */
export async function anApiGuest(name: string, mode: 'in-person' | 'online', baseURL: string, event: EventAddress) {
  const api = await request.newContext({ baseURL })
  const email = `${name.toLowerCase()}@example.org`
  const board = `/api/boards/${event.id}`
  const stream = new AbortController()
  await rsvp(api, event, { name, email, mode })

  return {
    name,
    async enterCall() {
      const link = linkTo(await awaitMail(api, email, /seat is saved/), '/j/')
      await post(api, `/api/join/${tokenOf(link)}`, {})
    },
    async openBoard() {
      await post(api, `${board}/participants`, { id: newId(), name, member: true })

      const { cookies } = await api.storageState()
      const headers = { cookie: cookies.map(({ name, value }) => `${name}=${value}`).join('; ') }
      const answer = await fetch(`${baseURL}${board}/stream`, { headers, signal: stream.signal })
      expect(answer.status).toBe(200)
      // It ends with an error when the board is closed or the site stops.
      answer.body?.pipeTo(new WritableStream()).catch(() => {})
    },
    closeBoard: () => stream.abort(),
    /** Returns the command's id, which is also that of a new topic. */
    async send(command: object) {
      const id = newId()
      await post(api, `${board}/commands`, { id, ...command })
      return id
    },
  }
}
