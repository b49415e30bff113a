import { expect } from '@playwright/test'
import type { BoardView } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import type { Meeting } from '#tests/support/community/meeting'
import { post, sendCommand } from '#tests/support/sites/requests'
import { type ApiEvent, linkTo, type SentMail } from '#tests/support/sites/site'
import type { Someone } from './people.ts'

// People whose screen doesn't matter send what their browser would.

/** The token of an email's link to this part of the site. */
export function tokenIn(mail: SentMail, part: string): string {
  return new URL(linkTo(mail, part)).pathname.split('/').at(-1) ?? ''
}

export async function eventCalled(title: string, { api }: Someone): Promise<Meeting> {
  const { events } = (await (await api.get('/api/events')).json()) as { events: ApiEvent[] }
  const event = events.find((listed) => listed.title === title)
  if (!event) throw new Error(`No event is called “${title}”.`)
  return event
}

/** RSVPs and confirms, which signs them in. */
export async function rsvp({ api, name, email, mail }: Someone, { slug }: Meeting, mode: 'in-person' | 'online') {
  await post(api, `/api/events/${slug}/rsvps`, { name, email, mode })
  await post(api, `/api/rsvps/${tokenIn(await mail(/Confirm your RSVP/), '/rsvp/')}`, { action: 'confirm', mode })
}

/** Presses Join on the page that the email with this subject leads to. */
export async function enterCallByApi({ api, mail }: Someone, subject: RegExp): Promise<void> {
  await post(api, `/api/join/${tokenIn(await mail(subject), '/j/')}`, {})
}

/** One person's part on a board. */
export class BoardByApi {
  readonly #person: Someone
  readonly #boardId: string
  readonly #url: string
  #stream = new AbortController()

  constructor(person: Someone, siteUrl: string, boardId: string) {
    this.#person = person
    this.#boardId = boardId
    this.#url = `${siteUrl}/api/boards/${boardId}`
  }

  /** Joins as the signed-in member, or as a guest with the code of the room's link. */
  async join(how: { member: true } | { code: string } = { member: true }): Promise<void> {
    await post(this.#person.api, `${this.#url}/participants`, { id: newId(), name: this.#person.name, ...how })
  }

  /** Follows the board as an open page does, and so counts as here. */
  async connect(): Promise<void> {
    const { cookies } = await this.#person.api.storageState()
    const headers = { cookie: cookies.map(({ name, value }) => `${name}=${value}`).join('; ') }

    this.disconnect()
    this.#stream = new AbortController()
    const answer = await fetch(`${this.#url}/stream`, { headers, signal: this.#stream.signal })
    expect(answer.status).toBe(200)
    // It ends with an error when it is aborted.
    answer.body?.pipeTo(new WritableStream()).catch(() => {})
  }

  disconnect(): void {
    this.#stream.abort()
  }

  /** Returns the command's id, which is also that of a new topic. */
  send(command: object): Promise<string> {
    return sendCommand(this.#person.api, this.#boardId, command)
  }

  async vote(title: string): Promise<void> {
    const { topics } = await this.#read()
    await this.send({ type: 'vote', topicId: topics.find((topic) => topic.title === title)?.id })
  }

  async showThumb(value: 'up' | 'down'): Promise<void> {
    const { current } = await this.#read()
    await this.send({ type: 'thumb', timeboxId: current?.timebox.id, value })
  }

  [Symbol.dispose](): void {
    this.disconnect()
  }

  async #read(): Promise<BoardView> {
    return (await this.#person.api.get(this.#url)).json()
  }
}
