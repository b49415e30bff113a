import type {
  Item,
  Link,
  PlannedEvent,
  PlannedSeries,
  PlannedText,
  Problem,
  Remark,
} from '#domains/import/planned-item-types'
import { paths } from '#lib/paths'
import { localDateOf } from '#lib/time/dates'
import { type LazyText, t, tLater } from '#lib/translation/t'
import { isFormForInvitations } from './form-purpose.ts'
import { markdownLink, withoutOwnOldPage } from './own-old-page.ts'

type OldService = { address: RegExp; name: string; ours: LazyText; path: string }

const form = { ours: tLater('sign-up page'), path: paths.subscribe() }
const board = { ours: tLater('board'), path: paths.events() }
const page = { ours: tLater('events page'), path: paths.events() }

/** The services that a community may have used before this site, matched by host and path. */
// Not translated: brands.
const oldServices: readonly OldService[] = [
  { address: /^(?:forms\.gle|docs\.google\.com\/forms|goo\.gl\/forms)\//, name: 'Google', ...form },
  {
    address: /^(?:[\w-]+\.)*(?:typeform\.com|tally\.so|forms\.office\.com|eepurl\.com|list-manage\.com)\//,
    name: '',
    ...form,
  },
  { address: /^trello\.com\/(?:invite\/)?b\//, name: 'Trello', ...board },
  { address: /^(?:lu\.ma|luma\.com)\//, name: 'Luma', ...page },
  { address: /^meetup\.com\//, name: 'Meetup', ...page },
  { address: /^(?:[\w-]+\.)*eventbrite\.[a-z.]+\//, name: 'Eventbrite', ...page },
]

const oldServiceOf = (url: string) =>
  oldServices.find(({ address }) => address.test(url.replace(/^https?:\/\/(?:www\.)?/i, '')))
const isOldPage = (url: string) => oldServiceOf(url)?.ours === page.ours
const serviceNamePattern = /google|typeform|trello|luma|lu\.ma|meetup\.com|on meetup|eventbrite|^https?:/i

/** The site texts to check for old links. Others, such as the credits, may rightly link to other communities. */
const participationFields = /^(?:about|format|call)$/

/**
 * Reports links to an outside form, board or event page that this site takes over from, such as Google Forms. With
 * `replaces`, also points those links to this site or removes them.
 */
export function checkOldServiceLinks(items: readonly Item[], replaces: boolean, now: Date): Problem[] {
  // A series has no links, but shares its description with its events.
  const events = items.filter((item) => item.kind === 'event')
  const linksBySeries = new Map(events.map(({ series, links }) => [series?.key, links]))

  return items.flatMap((item) => {
    const links = item.kind === 'event' ? item.links : (linksBySeries.get(item.key) ?? [])
    const remarks = new Map(checkItem(item, links, replaces, now).map((remark) => [remark.message, remark]))
    return [...remarks.values()].map((remark) => ({ file: item.file, line: item.line, ...remark }))
  })
}

function checkItem(item: Item, links: Link[], replaces: boolean, now: Date): Remark[] {
  if (item.kind === 'text' && participationFields.test(item.field)) return checkOldLinksInText(item, replaces)
  if (item.kind !== 'event' && item.kind !== 'series') return []

  return checkOldLinksOfEvent(item, links, replaces, now).map((message) => ({ message, code: codeOf(replaces) }))
}

const codeOf = (replaces: boolean) => (replaces ? 'replaced-link' : 'old-link')

function remarkOnOldLink(title: string, url: string, { name: service, ours }: OldService): string {
  if (ours === page.ours) return t('“{title}” still sends people to the {service} page {url}.', { title, service, url })
  if (ours === board.ours) return t('“{title}” still sends people to the Trello board {url}.', { title, url })
  if (service === 'Google') return t('“{title}” still sends people to the Google Form {url}.', { title, url })
  return t('“{title}” still sends people to the form {url}.', { title, url })
}

function checkOldLinksInText(item: PlannedText, replaces: boolean): Remark[] {
  const remarks: Remark[] = []
  const changed = item.text.replace(markdownLink, (all, words = '', target = '', bare = '', at = 0) => {
    const url = target || bare
    const tool = oldServiceOf(url)
    if (!tool) return all

    const { ours, path } = tool
    if (path === form.path && !isFormForInvitations({ words, ...textAround(item.text, at, at + all.length) })) {
      remarks.push({ message: remarkOnOldLink(item.title, url, tool) })
      return all
    }

    const message = replaces
      ? t('“{title}” now links to {path} instead of {url}.', { title: words || item.title, path, url })
      : `${remarkOnOldLink(item.title, url, tool)} ${t('This site has its own: {path}.', { path })}`
    remarks.push({ message, code: codeOf(replaces) })
    return `[${words && !serviceNamePattern.test(words) ? words : ours()}](${path})`
  })

  if (replaces) item.text = changed
  return remarks
}

/** The text on each side of a link. Other links lose their words, which are about them. */
function textAround(text: string, start: number, end: number): { before: string; after: string } {
  return {
    before: text.slice(Math.max(0, start - 500), start).replace(markdownLink, '[]'),
    after: text.slice(end, end + 500).replace(markdownLink, '[]'),
  }
}

/**
 * Reports or removes an event's links to its page on Meetup, Luma or Eventbrite. A past event keeps them: no one can
 * RSVP there, and that page may be all that is known of it.
 */
function checkOldLinksOfEvent(
  event: PlannedEvent | PlannedSeries,
  links: Link[],
  replaces: boolean,
  now: Date,
): string[] {
  const isEvent = event.kind === 'event'
  if (isEvent && event.date < localDateOf(now, event.timeZone)) return []

  const linked = links.map(({ url }) => url).filter(isOldPage)
  const described = withoutOwnOldPage(event, linked, isOldPage)
  if (replaces) event.summary = described.summary
  if (replaces && isEvent) event.links = event.links.filter(({ url }) => !isOldPage(url))

  const old = [...linked, ...described.urls].flatMap((url) => {
    const tool = oldServiceOf(url)
    return tool ? { url, tool } : []
  })
  return old.map(({ url, tool }) =>
    replaces
      ? t('“{title}” has its own page here, so we left out its link to {url}.', { title: event.title, url })
      : `${remarkOnOldLink(event.title, url, tool)} ${t('It gets its own page here.')}`,
  )
}
