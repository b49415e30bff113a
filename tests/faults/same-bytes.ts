import type { Site } from '#tests/faults/site'
import { hiddenVotes, paperVotes, wholeMeeting } from '#tests/faults/stories'
import { tell } from '#tests/faults/telling'

/**
 * Plays each scenario twice with the same ids but different hidden votes, also on paper, and different anonymous authors.
 * All other participants must receive the same bytes.
 */
export async function sameBytes(site: Site, seed: number): Promise<string[]> {
  const breaches: string[] = []
  for (const story of [hiddenVotes, paperVotes, wholeMeeting]) {
    const now = Date.now()
    const one = await tell(site, seed, now, (chance, ids) => story(chance, 0, ids))
    const other = await tell(site, seed, now, (chance, ids) => story(chance, 1, ids))
    // Moderators enter paper votes, so they may see them.
    const compared = [...one].filter(([what]) => story !== paperVotes || !what.includes(' of moderator '))
    breaches.push(...compared.flatMap(([what, text]) => compare(what, plain(text), plain(other.get(what) ?? ''))))
  }
  return breaches
}

/** The first difference between two texts; empty if they are equal. An empty text counts as a difference. */
export function compare(what: string, one: string, other: string): string[] {
  if (one === '') return [`${what} said nothing`]
  if (one === other) return []
  const at = [...one].findIndex((sign, place) => sign !== other[place])
  const around = (text: string) => text.slice(Math.max(0, at - 60), at + 60)
  return [`${what} tells hidden votes or authors: ${around(one)} | ${around(other)}`]
}

/**
 * Removes all that may differ: times, discussion lengths, random codes, and frames that only show who is connected (`beat`,
 * `pulse`, `presence`). Of pages it keeps the visible text and the data for the browser.
 */
export function plain(text: string): string {
  const isPage = text.startsWith('<!DOCTYPE html>')
  const said = isPage ? `${wordsOf(text)}\n${dataOf(text)}` : text
  const untimed = said
    .replaceAll(/"(now|present|joinCode|spentMs|dueInMs)":(?:\d+|"[^"]*")/g, '"$1":0')
    .replaceAll(/"code":"[A-Z0-9]{10}"/g, '"code":0')
    .split('\n\n')
    .filter((frame) => !/^event: (?:beat|pulse|presence)$/m.test(frame))
    .join('\n\n')
    .replaceAll(/(?<![\w-])1\d{12}(?![\w-])/g, 'TIME')
    .replaceAll(/\b\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replaceAll(/\/b\/[A-Z0-9]+/g, 'CODE')
  return isPage ? withoutClocks(untimed) : untimed
}

/** Removes times and durations from a page. */
function withoutClocks(page: string): string {
  return page.replaceAll(/\b\d{1,2}:\d\d(?:\s[AP]M)?\b|\b\d+ (?:min|minutes?|seconds?)\b/g, 'TIME')
}

/** The visible text of a page without its title, whose position in the HTML varies. */
function wordsOf(page: string): string {
  return page
    .replaceAll(/<(script|style|head|title)\b.*?<\/\1>/gs, ' ')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
}

/**
 * The data that a page passes to its client components, in React's row format. Rows are numbered in order of completion, so
 * they are sorted and their numbers removed, as is the nonce.
 */
export function dataOf(page: string): string {
  const parts = page.matchAll(/self\.__next_f\.push\(\[1,("(?:[^"\\]|\\.)*")\]\)/g)
  const rows = [...parts]
    .map(([, text = '""']) => JSON.parse(text) as string)
    .join('')
    .split('\n')
  return rows
    .map((row) => row.replace(/^[0-9a-f]*:/, '').replaceAll(/"\$([@FhLQW]?)[0-9a-f]+(?=[":])/g, '"$$$1'))
    .map((row) => row.replaceAll(/"nonce":"[^"]*"/g, '"nonce":""'))
    .toSorted()
    .join('\n')
}
