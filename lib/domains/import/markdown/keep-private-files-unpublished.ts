import { membersOnlyTag } from '#domains/export/community/view-members-only'
import type { Item, PlannedEvent, Problem } from '#domains/import/planned-item-types'
import { localDateOf } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import type { FrontMatter } from './front-matter.ts'

const falseValue = /^(?:false|no|off|0)$/i
const trueValue = /^(?:true|yes|on|1|public|everyone|all|\d{4}-.*|.*\b\d{4})$/i
const privateKey =
  /^(?:(?:is[_-]?)?(?:draft|private|hidden|unlisted|confidential|secret|internal)|password|entwurf|privat|bozza|borrador|brouillon|rascunho|szkic)$/
const publicKey = /^(?:(?:is[_-]?|dg-)?(?:publish(?:ed)?|public|shared?|listed|visible)|visibility|access)$/
const publishedStatus =
  /^(?:publish(?:ed)?|public|live|final|done|complete[d]?|approved|confirmed|scheduled|upcoming|past|cancell?ed)$/i
const privateFolder = /(?:^|\/)(_?(?:drafts?|private|internal|confidential))\//i

const markerWord = '(?:draft|private?|confiden[tc]i[ae]l|internal|entwurf|vertraulich|brouillon|borrador|bozza)'

/** Matches a marker such as "DRAFT", "[Private]" or "Confidential" in a name, title, tag or first line. */
const privateMarker = new RegExp(
  [
    String.raw`^\W{0,9}(?:(?:status|visibility|access): )?${markerWord}(?:\W{0,9}$|:| \p{Pd} |(?: use)? only\b)`,
    String.raw`[([]${markerWord}[)\]]`,
    String.raw`\b(?:do(?: not|n['’]t) (?:share|publish|distribute)|not for (?:publication|distribution))\W{0,9}$`,
  ].join('|'),
  'iu',
)

export const isPrivateName = (name: string): boolean => /^(?:private?|confidential)$/i.test(name)

/** Jekyll doesn't publish a text whose name begins with an underscore. Hugo's `_index` is a section's public page. */
export function privacyReasonOfName(name: string): string | null {
  if (!/^_(?!index\b)/i.test(name)) return null

  return t('This file’s name begins with “_”, so nothing of it becomes public.')
}

export function privacyReasonOfHtml(html: string): string | null {
  if (!html.includes(membersOnlyTag)) return null

  return t('This file is from a site for members only, so nothing of it becomes public.')
}

/**
 * Returns why a file's front matter or first lines mark it as private; null if it is public. An unknown value of a
 * visibility key counts as private. Deletes the visibility keys from `data`.
 */
export function extractPrivacyReason(data: FrontMatter, firstLines: readonly string[], now: Date): string | null {
  const findEntry = (test: (key: string, value: string) => boolean) =>
    [...data].find(([key, { values }]) => values.some((value) => test(key, value)))
  const isPublished = findEntry((key, value) => publicKey.test(key) && trueValue.test(value))
  const [key, reason] =
    findEntry(
      (key, value) =>
        (privateKey.test(key) && !falseValue.test(value)) || (publicKey.test(key) && !trueValue.test(value)),
    ) ??
    // Hugo doesn't publish a page with `render: never` or a future `publishDate`.
    findEntry(
      (key, value) =>
        (/^(?:_?build|render)$/.test(key) && value === 'never') || (key === 'publishdate' && new Date(value) > now),
    ) ??
    findEntry(
      (key, value) =>
        key === 'status' && !publishedStatus.test(value) && (!isPublished || privateKey.test(value.toLowerCase())),
    ) ??
    []
  for (const [name, { values }] of data)
    if (privateKey.test(name) || publicKey.test(name) || (name === 'status' && /^publi/i.test(values.join())))
      data.delete(name)
  const stamped = [...(data.get('title')?.values ?? []), ...(data.get('tags')?.values ?? []), ...firstLines].find(
    (text) => privateMarker.test(text),
  )
  if (key === 'password') return t('This file has a password, so nothing of it becomes public.')
  const quote = reason ? `${reason.name}: ${reason.values.join(', ').slice(0, 60)}` : stamped?.slice(0, 60)
  return quote ? t('This file says “{quote}”, so nothing of it becomes public.', { quote: quote.toWellFormed() }) : null
}

/**
 * Keeps the items of private files unpublished, along with their pictures: events and pages become drafts, and
 * resources become suggestions. Returns the items that can't be drafts, and so must be left out.
 * @param reasons - why each file is private, by path
 * @param asDrafts - the organizer wants events and pages as drafts
 */
export function unpublishPrivateItems(
  items: readonly Item[],
  reasons: ReadonlyMap<string, string>,
  { asDrafts, now }: { asDrafts: boolean; now: Date },
  problems: Problem[],
): Set<Item> {
  const leftOut = new Set<Item>()
  // Use today's date in Kiritimati, the first time zone to reach each day. Any later date is in the future everywhere.
  const today = localDateOf(now, 'Pacific/Kiritimati')
  for (const [file, own] of Map.groupBy(items, (item) => item.file)) {
    const page = own.find((item) => item.kind === 'entry')
    const folder = privateFolder.exec(file)?.[1]
    const reason =
      reasons.get(file) ??
      (folder && t('This file is in the folder “{folder}”, so nothing of it becomes public.', { folder })) ??
      ((page?.day ?? '') > today && t('This file is dated in the future, so nothing of it becomes public.'))
    if (reason) problems.push({ file, line: null, message: reason })
    // If a page will be a draft, keep the tag and resources from its file unpublished too, since they quote its text.
    else if (!page || !(asDrafts || page.status)) continue
    for (const item of own)
      if (item.kind === 'event' || item.kind === 'entry' || item.kind === 'resource') item.status = 'draft'
      else leftOut.add(item)
  }
  for (const item of items) if (item.kind === 'event') makeDraftIfNotesListEmails(item, problems)
  return leftOut
}

/**
 * Makes an event a draft if its notes have several email addresses, which are probably those of attendees. A single
 * address is more likely a public contact.
 */
function makeDraftIfNotesListEmails(event: PlannedEvent, problems: Problem[]): void {
  if (event.status || !event.notes?.includes('@')) return
  const words = event.notes.toLowerCase().split(/mailto:|[\s,;<>()[\]]/)
  const { size } = new Set(words.flatMap((word) => /^[\w.+-]{1,64}@[\w-]{1,63}(?=\.[a-z]{2})/.exec(word) ?? []))
  if (size < 2) return
  event.status = 'draft'
  const message = t(
    'These notes have {count} email addresses, so their event becomes a draft. Take them out, then publish it.',
    { count: size },
  )
  problems.push({ file: event.file, line: event.line, message })
}
