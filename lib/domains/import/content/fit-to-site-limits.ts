import { startAndEndInstantsOf } from '#domains/events/rules-event-row'
import type { EventDetails, Item, PlannedEvent, Problem, Verdict } from '#domains/import/planned-item-types'
import { limits } from '#domains/import/view'
import { exceededCountMessageOf, isTooSlowToParse } from '#lib/markdown/limits'
import { leadingSentences } from '#lib/text/leading-sentences'
import { hasVisibleText, prose, tagLimits, truncateText, webAddress } from '#lib/text/schemas'
import { distinctTags } from '#lib/text/tag-key'
import { isValidDateString, localDateOf } from '#lib/time/dates'
import { t, tField } from '#lib/translation/t'

/** Thrown for an item that can't be brought within the site's limits. */
class UnusableItemError extends Error {}

const anyText = prose(tField('The text'), Number.POSITIVE_INFINITY)
const cleanText = (text: string) => (text ? anyText.parse(text.toWellFormed().replace(/[^\P{Cc}\n\t]/gu, ' ')) : '')
const cleanLine = (text: string) => cleanText(text).replace(/\s+/g, ' ')

const cutRemarks = (most: number) => ({
  title: t('We cut its title at {most, number} characters.', { most }),
  description: t('We cut its description at {most, number} characters.', { most }),
  place: t('We cut its place at {most, number} characters.', { most }),
  joinDetails: t('We cut its details for joining at {most, number} characters.', { most }),
  link: t('We cut its link at {most, number} characters.', { most }),
  text: t('We cut its text at {most, number} characters.', { most }),
  author: t('We cut its author at {most, number} characters.', { most }),
  question: t('We cut its question at {most, number} characters.', { most }),
  source: t('We cut its source at {most, number} characters.', { most }),
  details: t('We cut its details at {most, number} characters.', { most }),
})
type Field = keyof ReturnType<typeof cutRemarks>

/** Brings an item's fields within the limits of the site's forms, so that organizers can edit it later. */
class ItemFitter {
  readonly changes: string[] = []

  truncate(text: string, what: Field, most: number): string {
    if (text.length <= most) return text
    this.changes.push(cutRemarks(most)[what])
    return `${truncateText(text, most - 1).trimEnd()}…`
  }

  line(text: string, what: Field, most: number): string {
    return this.truncate(cleanLine(text.slice(0, 10 * most)), what, most)
  }

  description(text: string): string {
    const whole = cleanLine(text.slice(0, 3000))
    if (whole.length <= 300) return whole
    const start = leadingSentences(whole)
    const rest = whole.slice(start.length).trim()
    this.changes.push(t('A description has room for 300 characters, so we left out “{rest}”', { rest }))
    return start
  }

  optional(text: string | undefined, what: Field, most: number): string | undefined {
    return this.line(text ?? '', what, most) || undefined
  }

  title(text: string, most: number): string {
    if (!hasVisibleText(text)) throw new UnusableItemError(t('It has no title.'))
    return this.line(text, 'title', most)
  }

  markdown(text: string, most: number = limits.text): string {
    if (text.length > most)
      throw new UnusableItemError(
        t('It has more than {most, number} characters. Split it, and import the parts.', { most }),
      )
    if (isTooSlowToParse(text))
      throw new UnusableItemError(
        exceededCountMessageOf(text) ?? t('It has too many nested brackets, quotes, lists, or emphasis.'),
      )
    return cleanText(text)
  }

  url(text: string): string | undefined {
    const url = webAddress.safeParse(text.replaceAll(' ', '%20').toWellFormed()).data
    if (url) return url
    this.changes.push(t('“{text}” isn’t a web address.', { text: text.slice(0, 60) }))
    return undefined
  }

  tags(written: readonly string[]): string[] {
    const all = written.map((tag) => cleanLine(tag.replaceAll(',', ' ')).trim()).filter(hasVisibleText)
    const different = distinctTags(all)
    const tags = different.filter((tag) => [...tag].length <= tagLimits.length).slice(0, tagLimits.count)
    const tag = different.find((one) => !tags.includes(one))?.slice(0, 60)
    if (tag) this.changes.push(t('The tag “{tag}” is too long or one too many, so we left it out.', { tag }))
    return tags
  }

  eventOrSeries<T extends EventDetails & { title: string }>(item: T): T {
    return {
      ...item,
      title: this.title(item.title, 120),
      summary: this.markdown(this.truncate(item.summary, 'description', limits.summary)),
      place: this.optional(item.place, 'place', 200),
      joinUrl: item.joinUrl && this.url(item.joinUrl),
      joinDetails: this.truncate(cleanText(item.joinDetails ?? ''), 'joinDetails', 1000),
    }
  }

  event(written: PlannedEvent, now: Date): PlannedEvent {
    const event = this.eventOrSeries(written)
    if (!isValidDateString(event.date)) throw new UnusableItemError(t('Its date is too far away.'))
    if (event.startTime && (!event.endTime || event.endTime === event.startTime)) {
      event.endTime = `${String((Number(event.startTime.slice(0, 2)) + 1) % 24).padStart(2, '0')}${event.startTime.slice(2)}`
      this.changes.push(t('It has no end, so we made it an hour long.'))
    }
    const times = startAndEndInstantsOf(event)
    if (!times || (event.startTime && times.endsAt <= times.startsAt)) {
      this.changes.push(t('The clocks change at that time, so we kept only its day.'))
      event.startTime = event.endTime = undefined
    }
    const isIncomplete = !event.startTime || (event.mode !== 'online' && !event.place)
    if (isIncomplete && !event.status && event.date >= localDateOf(now, event.timeZone) && !event.notes) {
      if (event.startTime) this.changes.push(t('It’s upcoming and has no place, so it becomes a draft.'))
      else this.changes.push(t('It’s upcoming and has no time, so it becomes a draft.'))
      event.status = 'draft'
    }
    const links = event.links.flatMap(({ label, url: address }) => {
      const url = this.url(address)
      return url ? { label: this.line(label, 'link', 200), url } : []
    })
    return { ...event, links, notes: event.notes && this.markdown(event.notes) }
  }

  item(item: Item, now: Date): Item {
    switch (item.kind) {
      case 'text': {
        const most = { name: 80, frequency: 60 }[item.field as string]
        return { ...item, text: most ? this.line(item.text, 'text', most) : this.markdown(item.text, 20_000) }
      }
      case 'event':
        return this.event(item, now)
      case 'series':
        return this.eventOrSeries(item)
      case 'resource': {
        const url = item.url && this.url(item.url)
        if (item.url && !url) throw new UnusableItemError(this.changes.pop())
        return {
          ...item,
          url,
          description: this.description(item.description),
          author: this.optional(item.author, 'author', 120),
          folder: item.status && cleanLine((item.folder ?? item.file).slice(-200)),
          title: this.title(item.title, 200),
          tags: this.tags(item.tags),
        }
      }
      case 'entry':
        return {
          ...item,
          description: this.description(item.description),
          author: this.optional(item.author, 'author', 80),
          tags: this.tags(item.tags),
          ideas: item.ideas.map((idea) => this.line(idea, 'question', 140)),
          sources: item.sources.map(({ label, url }) => ({
            label: this.line(label, 'source', 200),
            url: (url && this.url(url)) ?? null,
          })),
          title: this.title(item.title, 120),
          markdown: this.markdown(item.markdown),
        }
      case 'tag': {
        const [title] = this.tags([item.title])
        if (!title) throw new UnusableItemError(this.changes.pop())
        return {
          ...item,
          title,
          definition: cleanText(item.definition),
          source: (item.source && this.url(item.source)) ?? null,
        }
      }
      case 'topic': {
        // A title that will be truncated is repeated in full at the start of the details.
        const details = item.title.length > 140 ? `${item.title}\n\n${item.details}` : item.details
        return {
          ...item,
          title: this.title(item.title, 140),
          details: this.markdown(this.truncate(details, 'details', 2000)),
        }
      }
    }
  }
}

/** Fits a verdict's item or marks it as unusable, and reports each change in `problems`. */
export function fitToSiteLimits(verdict: Verdict, now: Date, problems: Problem[]): void {
  const { file, line, title } = verdict.item
  const fitting = new ItemFitter()
  try {
    verdict.item = fitting.item(verdict.item, now)
    for (const message of fitting.changes) problems.push({ file, line, about: title, message })
  } catch (error) {
    if (!(error instanceof UnusableItemError)) throw error
    Object.assign(verdict, { outcome: 'unusable', note: error.message })
    const remark = t('We left out “{title}”.', { title: title.slice(0, 60).toWellFormed() })
    problems.push({ file, line, message: `${remark} ${error.message}` })
  }
}
