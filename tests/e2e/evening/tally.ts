import { expect, type Page } from '@playwright/test'
import type { SentMail } from '#tests/support/sites/site'

/** A new community's default. */
const votesEach = 3

/** How pages and emails word each number. */
const wordings = {
  subscribers: /(\d+) subscribers|(\d+) invited/g,
  seats: /(\d+) RSVPs|(\d+) had a seat|Had a seat\s+(\d+)/g,
  going: /(\d+) (?:people |person )?going/g,
  here: /(\d+) here|People on this board:\s+(\d+)/g,
  came: /(\d+) (?:people |person )?came|^(?:came|On the board)\n(\d+)$|(\d+) in all/gm,
  // What a screen reader was told after a vote stays in the page, also once the other device has voted.
  votesLeft: /(?<!Voted\. )(\d+|No) votes? left/g,
  doneVoting: /(\d+ of \d+) done/g,
  thumbs: /(\d+ of \d+) voted/g,
  ratings: /(\d+) ratings? so far|from (\d+) ratings|out of 5 by (\d+)/g,
  averageRating: /Rated ([\d.]+) out of 5|([\d.]+) from \d+ ratings/g,
}
export type Kind = keyof typeof wordings

/** What people did, as the test itself has counted it. Nothing in here comes from the site. */
export class Tally<Someone extends { name: string }> {
  readonly subscribers = new Set<Someone>()
  readonly regulars = new Set<Someone>()
  readonly seats = new Set<Someone>()
  readonly came = new Set<Someone>()
  /** Those who have the board open. The site counts someone who has left for 20 more seconds, which no clock can skip. */
  readonly here = new Set<Someone>()
  /** Those at the table whose phone is locked or offline. */
  readonly withoutConnection = new Set<Someone>()
  /** Those who came through the door, and never opened the board. */
  readonly withoutBoard = new Set<Someone>()
  readonly onPaper = new Set<Someone>()
  readonly voters = new Map<string, Set<Someone>>()
  readonly thumbs = new Map<Someone, string>()
  readonly ratings = new Map<Someone, number>()
  isOver = false
  /** Set it if the room votes on fewer topics than everyone has votes. */
  possibleVotes = votesEach

  arrive(person: Someone): void {
    this.came.add(person)
    this.here.add(person)
  }

  vote(person: Someone, topic: string): void {
    this.voters.set(topic, new Set(this.voters.get(topic)).add(person))
  }

  /** Every number that the page shows must be right, and it must show those of these kinds. */
  async expectOnPage(reader: Someone, device: Page, ...kinds: Kind[]): Promise<void> {
    const mistakes = async () => this.#mistakesIn(await device.locator('body').innerText(), reader, kinds)
    const message = `${reader.name} reads ${device.url()}`
    await expect.poll(mistakes, { message, intervals: [100, 200] }).toEqual([])
  }

  expectInMail(reader: Someone, mail: SentMail, ...kinds: Kind[]): void {
    expect(this.#mistakesIn(mail.text, reader, kinds), `${reader.name} reads “${mail.subject}”`).toEqual([])
  }

  /** The page must show each topic's votes. It draws them as dots, so this reads what a screen reader gets. */
  async expectVotesOnPage(device: Page): Promise<void> {
    await expect(async () => this.expectVotesIn(await device.getByRole('main').ariaSnapshot())).toPass({
      timeout: 15_000,
    })
  }

  /** A number of votes belongs to the last topic that the text named before it. */
  expectVotesIn(text: string): void {
    const topic = [...this.voters.keys()].map((title) => title.replace(/\W/g, '\\$&')).join('|')
    const found = text.matchAll(new RegExp(`(${topic})(?:(?!${topic}).)*?(\\d+) votes?\\b(?! left)`, 'gs'))

    const shown = new Set([...found].map(([, title, votes]) => `${title}: ${votes}`))
    expect(shown).toEqual(new Set([...this.voters].map(([title, voters]) => `${title}: ${voters.size}`)))
  }

  #mistakesIn(text: string, reader: Someone, required: Kind[]): string[] {
    const counted = this.#numbersFor(reader)
    return (Object.keys(wordings) as Kind[]).flatMap((kind) => {
      const found = [...text.matchAll(wordings[kind])]
      if (found.length === 0 && required.includes(kind)) return [`${kind} is missing`]

      const wrong = found.filter(([, ...numbers]) => numbers.join('') !== String(counted[kind]))
      return wrong.map(([words]) => `“${words}” should say ${counted[kind]}`)
    })
  }

  #numbersFor(reader: Someone): Record<Kind, number | string> {
    const room = this.here.union(this.withoutConnection)
    const done = [...room].filter((person) => this.#votesLeftOf(person) === 0)
    const stars = [...this.ratings.values()].reduce((sum, rating) => sum + rating, 0)
    return {
      subscribers: this.subscribers.size,
      seats: this.seats.size,
      // Afterward, pages show the next event.
      going: this.isOver ? this.regulars.size : this.seats.size,
      // While people meet, that includes locked phones.
      here: this.isOver ? this.here.size : room.size,
      came: this.came.size + this.onPaper.size + this.withoutBoard.size,
      votesLeft: this.#votesLeftOf(reader) || 'No',
      doneVoting: `${done.length} of ${room.size}`,
      thumbs: `${this.thumbs.size} of ${room.size}`,
      ratings: this.ratings.size,
      averageRating: (stars / this.ratings.size).toFixed(1),
    }
  }

  #votesLeftOf(person: Someone): number {
    return this.possibleVotes - [...this.voters.values()].filter((voters) => voters.has(person)).length
  }
}
