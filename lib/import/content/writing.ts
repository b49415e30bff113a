import type { Tx } from '../../db/client.ts'
import type { Result } from '../../result.ts'
import { Unreadable } from '../files/refusal.ts'
import type { Item } from '../model.ts'

/** What each part of the writer works with. */
export type Writing = { tx: Tx; now: Date; draft: boolean }

/** The value of a domain's answer. Its refusal ends the import, and names the item's file. */
export function accepted<T>({ file, title }: Item, result: Result<T>): T {
  if (result.ok) return result.value
  throw new Unreadable(file, `We can’t import “${title}”. ${result.failure.message} Or leave it out.`)
}
