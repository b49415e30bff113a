import type { Browser, Page } from '@playwright/test'
import type { BoardView } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { type PictureSite, readerTimeZone } from '#tests/pictures/site'
import { live } from '#tests/pictures/state'

const guestNames = ['Ada', 'Barbara', 'Leslie', 'Nancy', 'Jim', 'Edsger'] as const

export type GuestName = (typeof guestNames)[number]

/** The sample's next event while it takes place. Its time stands still, except in `skip`. */
export type Room = {
  moderator: Page
  guests: Record<GuestName, Page>
  /** A page of someone who has not joined. */
  wall: Page
  read(): Promise<BoardView>
  send(who: Page, command: object): Promise<void>
  skip(seconds: number): Promise<void>
}

/** Goes to ten minutes after the event's start. The moderator and the guests have the board open, and so are present. */
export async function openRoom(browser: Browser, { site, clock, next }: PictureSite): Promise<Room> {
  const api = `/api/boards/${next.id}`
  let now = next.startsAt.getTime() + 10 * 60_000

  async function skip(seconds: number): Promise<void> {
    now += seconds * 1000
    await clock.stopAt(new Date(now))
  }

  async function newPage(): Promise<Page> {
    const page = await browser.newPage({ baseURL: site.url, timezoneId: readerTimeZone, reducedMotion: 'reduce' })
    await page.clock.setFixedTime(now)
    return page
  }

  const send: Room['send'] = (who, command) => post(who, `${api}/commands`, { id: newId(), ...command })

  // This setting shows thumbs as they arrive.
  await clock.startDay(new Date(next.startsAt.getTime() - 5 * 60_000))
  await clock.stopAt(new Date(next.startsAt.getTime() - 60_000))
  const moderator = await newPage()
  await post(moderator, '/api/local/sign-in', { role: 'organizer' })
  await send(moderator, { type: 'change-settings', settings: { romanVoteSeconds: 0 } })

  const guests = {} as Room['guests']
  for (const name of guestNames) {
    // The time of joining decides the order of the avatars.
    await skip(1)
    guests[name] = await newPage()
    await post(guests[name], `${api}/participants`, { id: newId(), name })
    await live(guests[name], next.slug)
  }

  await skip(1)
  await live(moderator, next.slug)

  return {
    moderator,
    guests,
    wall: await newPage(),
    read: async () => (await moderator.request.get(api)).json(),
    send,
    skip,
  }
}

export async function post(who: Page, address: string, data: object): Promise<void> {
  const answer = await who.request.post(address, { data })
  if (!answer.ok()) throw new Error(`${address} answered: ${await answer.text()}`)
}
