import type { EventMode } from '#domains/events/schema'
import type { Item, PlannedEvent, PlannedSeries, Problem, Remark } from '#domains/import/planned-item-types'
import { limits } from '#domains/import/view'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { localDateOf } from '#lib/time/dates'
import { t, tIn } from '#lib/translation/t'
import { classifyUrl } from './classify-video-call-url.ts'
import { eventModeIn } from './event-location.ts'
import {
  type CallClues,
  type CallFinding,
  indicatesCall,
  rememberCallSecrets,
  removeCallDetails,
} from './remove-call-details-from-text.ts'

const mayBeCallUrl = (url: string) => ['call', 'room'].includes(classifyUrl(url))

/** Removes video call details from the fields of one imported item, and collects them in `findings`. */
class CallExtractor {
  readonly findings: CallFinding[] = []
  readonly clues: CallClues

  constructor(clues: CallClues) {
    this.clues = clues
  }

  text(markdown: string, more: Partial<CallClues> = {}): string {
    if (!markdown) return markdown
    // Scan only this many characters: a longer text is truncated or rejected later.
    const most = 2 * limits.text
    const { rest, findings } = removeCallDetails(markdown.slice(0, most), { ...this.clues, ...more })
    for (const finding of findings) this.findings.push(finding)
    this.clues.hasCall ||= findings.some(indicatesCall)
    return rest + markdown.slice(most)
  }

  /** Removes call details from a title or place. Splits it at punctuation first, so the rest of the line is kept. */
  line(text: string, more: Partial<CallClues> = {}): string {
    const parts = text.slice(0, 2000).split(/(?<=[,;|] | [-–] )| (?=\(|https?:)/)
    const before = this.findings.length
    const rest = parts.length > 1 || /[\d:：/]/.test(text) ? this.text(parts.join('\n'), more) : text
    return this.findings.length === before ? text : rest.replace(/\s+/g, ' ').replace(/[\s,;|–:-]{1,9}$/, '')
  }

  links<T extends { label: string; url: string | null }>(links: readonly T[], more: Partial<CallClues> = {}): T[] {
    return links.filter(({ label, url }) => this.text(`[${label.replace(/[[\]\n]/g, '')}](${url ?? ''})`, more))
  }
}

/** The context for finding call details. `secrets` are the call links, hosts and passcodes seen so far in the file. */
type CallContext = { secrets: Set<string>; now: Date; mode: EventMode | undefined }

/**
 * Removes video call links and passcodes from the items' public fields, and reports each removal in `problems`. An
 * event keeps them in fields that only its guests see.
 */
export async function extractCallDetails(
  items: readonly Item[],
  site: CallContext,
  problems: Problem[],
): Promise<void> {
  for (const [file, own] of Map.groupBy(items, (item) => item.file)) {
    const setting = { ...site, secrets: new Set(site.secrets) }
    for (const item of own) {
      await yieldIfBusy()
      const remark = extractVideoCallFromItem(item, setting)
      if (remark) problems.push({ ...remark, file, line: item.line, about: item.title })
    }
  }
}

function extractVideoCallFromItem(item: Item, setting: CallContext): Remark | null {
  const search = new CallExtractor({ secrets: setting.secrets, hasCall: false })
  if (item.kind === 'event' || item.kind === 'series') return moveVideoCallToGuestFields(item, search, setting)
  if (item.kind === 'resource' && item.url && (setting.secrets.has(item.url) || mayBeCallUrl(item.url))) {
    item.status = 'draft'
    return { message: t('This may be the link to a call, so it goes to Suggestions.') }
  }
  const changes = publicFieldsWithoutCall(item, search)
  if (search.findings.length === 0) return null
  const quotes = quoteFoundCallDetails(search.findings)
  if (item.kind === 'entry' && !search.findings.some(({ isSure }) => isSure)) {
    item.status = 'draft'
    return { message: t('It becomes a draft, since this may be the way into a call: {quotes}', { quotes }) }
  }
  Object.assign(item, changes)
  return { message: t('We left out what looks like the way into a call: {quotes}', { quotes }) }
}

function publicFieldsWithoutCall(
  item: Exclude<Item, PlannedEvent | PlannedSeries>,
  search: CallExtractor,
): Partial<Item> {
  const titleFields = () => {
    const title = search.line(item.title)
    return title ? { title } : { title: tIn('video call', 'Call'), keyTitle: 'call' }
  }
  switch (item.kind) {
    case 'text':
      return { text: search.text(item.text) }
    case 'entry':
      return {
        markdown: search.text(item.markdown),
        description: search.text(item.description, { isInvitation: true }),
        ...titleFields(),
        sources: search.links(item.sources),
        ideas: item.ideas.filter((idea) => search.text(idea) === idea),
      }
    case 'resource':
      return { description: search.text(item.description), ...titleFields() }
    case 'tag':
      return { definition: search.text(item.definition) }
    case 'topic':
      return { details: search.text(item.details), ...titleFields() }
  }
}

function moveVideoCallToGuestFields(
  item: PlannedEvent | PlannedSeries,
  search: CallExtractor,
  { secrets, now, mode }: CallContext,
): Remark | null {
  const { clues, findings } = search
  const given = item.joinUrl && { text: item.joinUrl, url: item.joinUrl, isSure: classifyUrl(item.joinUrl) === 'call' }
  if (given) rememberCallSecrets(given, secrets)
  const isOnline = (item.mode ?? mode ?? 'in-person') !== 'in-person'
  clues.hasPlace = item.place !== undefined
  clues.hasCall = Boolean(given) || isOnline
  const place = item.place && search.line(item.place, { isInvitation: true })
  const title = search.line(item.title)
  const notes = item.kind === 'event' && item.notes ? search.text(item.notes) : undefined
  // Don't expect a call link in a past event from a README: its links lead to slides and recordings.
  const isInvitation = item.kind === 'series' || item.fromCalendar || item.date >= localDateOf(now, item.timeZone)
  const lacksLink = (text = '') =>
    Boolean(isOnline && isInvitation && !given) &&
    !findings.some(({ url }) => url) &&
    !text.match(/https?:[^\s<>)]+/g)?.some(mayBeCallUrl)
  const summary = search.text(item.summary, { isInvitation: true, lacksLink: lacksLink(item.summary) })
  if (item.kind === 'event')
    Object.assign(item, { links: search.links(item.links, { lacksLink: lacksLink() }), notes: notes || undefined })
  const all = given ? [given, ...findings] : findings
  if (all.length === 0) return null

  const urls = [...new Set(all.flatMap(({ url }) => url ?? []))]
  const joinUrl = item.joinUrl ?? urls.find(mayBeCallUrl) ?? (urls.length === 1 ? urls[0] : undefined)
  const where = place && (place === item.place || eventModeIn(place) !== 'online') ? place : undefined
  Object.assign(item, { title: title || t('Event without a title'), summary, place: where, joinUrl })
  if (all.some(indicatesCall) || eventModeIn(place ?? '') === 'online')
    item.mode = where || item.mode === 'hybrid' ? 'hybrid' : 'online'
  // Drop the passcode. It must not be public, and an event that isn't online has no guests-only field to put it in.
  else if (!isOnline)
    return {
      message: t('We left out what looks like a passcode: {quotes}', { quotes: quoteFoundCallDetails(findings) }),
    }
  item.joinDetails = [...new Set([item.joinDetails, ...findings.map(({ text }) => text)])]
    .filter((text) => text && text !== joinUrl)
    .join('\n')
  const unsure = all.filter(({ isSure }) => !isSure)
  const message =
    unsure.length > 0
      ? t('This may be the way into a call, so only guests see it: {quotes}', { quotes: quoteFoundCallDetails(unsure) })
      : t('Only guests see the link and the passcode of its call.')
  return { message, code: 'guests-only' }
}

export function quoteFoundCallDetails(findings: readonly { text: string }[]): string {
  const texts = [...new Set(findings.map(({ text }) => text))]
  const shown = texts.slice(0, 3).map((text) => `“${text.slice(0, 200).toWellFormed()}”`)
  const [quotes, count] = [shown.join(', '), texts.length - 3]
  return count > 0
    ? t('{quotes}, and {count, plural, one {{count} more} other {{count} more}}.', { quotes, count })
    : quotes
}
