import {
  findOptOutWords,
  findRefusalWords,
  personStatusOfCell,
  type Status,
  yesOrNoIn,
} from './rules-status-keywords.ts'
import { partsOf } from './rules-words.ts'

/** The status that free words give, and the part that shows it. It is `unknown` if they may mean no. */
export function statusInWords(text: string, forGuests = false): [Status, string] | undefined {
  const parts = partsOf(text)
  if (parts.length === 0) return undefined

  const read = [...parts, text].map((part) => [personStatusOfCell(part, forGuests), part] as const)
  const firstOf = (...wanted: Status[]) =>
    read.find((one): one is [Status, string] => wanted.includes(one[0] ?? 'unknown'))
  const doubt = findOptOutWords(text, forGuests) ?? findRefusalWords(text)
  const refusal = firstOf('unsubscribed', 'no') ?? (doubt ? ['unknown', doubt] : undefined)
  if (refusal) return refusal

  const isAllYes = read.slice(0, -1).every(([status]) => status === 'yes')
  return firstOf('unconfirmed', 'to-approve', 'waitlist') ?? (isAllYes ? ['yes', text] : undefined)
}

/** Whether words may mean that someone opted out or isn't coming. */
export function maySayNo(text: string): boolean {
  const [status] = statusInWords(text) ?? []
  return status === 'unsubscribed' || status === 'no' || status === 'unknown'
}

/** A bare “no” may answer any question. A 0 is more often a count, such as of plus-ones. */
export const isBareNo = (text: string): boolean => text !== '0' && yesOrNoIn(text) === false

export const isOrMaySayNo = (text: string): boolean => isBareNo(text) || maySayNo(text)
