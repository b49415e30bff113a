import { t } from '#lib/translation/t'

/** Matches a link in Markdown. Its groups are the words and their target, or else a bare address. */
export const markdownLink =
  /(?<!!)\[([^[\]\n]{1,300})\]\(<?(https?:[^\s()<>]+)>?(?: "[^"\n]*")?\)|<?(https?:\/\/[^\s<>()[\]]*[^\s<>()[\].,;:!?*_\\])>?/g

/** The words of sentences such as "Get up-to-date information at", which say nothing without their link. */
// Not translated: words to look for.
const referringWords = new Set(
  `a address and at book can check click current date details event eventbrite find for get go here info information is
  join latest learn link luma meetup more now on out page please read register registration reserve rsvp save seat see sign signup spot
  the this ticket tickets to up updates us via view visit you your`.split(/\s+/),
)

const wordsOf = (text: string) =>
  text
    .replace(markdownLink, ' $1 ')
    .replace(markdownLink, ' ')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu) ?? []
const onlyRefers = (text: string) => wordsOf(text).every((word) => referringWords.has(word))

const urlOf = ([, , target, bare]: RegExpMatchArray) => target ?? bare ?? ''
const urlsIn = (text: string) => [...text.matchAll(markdownLink)].map(urlOf)

/** Splits after each sentence and line, but not within a link's words, or between a colon and its link. */
const sentencesOf = (text: string) =>
  text.split(/(?<=[.!?] )(?<!^\d\. )(?![^[\]\n]{0,300}\]\()|(?<=\n)(?!(?<=:\n)<?http)/m)

/** What the spellings of one page's address have in common. */
const pageKeyOf = (url: string) =>
  (url.split(/[?#]/)[0] ?? '').replace(/^https?:\/\/(?:www\.)?|\/$/g, '').replace(/^lu\.ma/, 'luma.com')

/** Whether an address can be that of one event, rather than of a group or a person. */
const mayBeOneEvent = (url: string) => /\/(?:e|events?)\/.|^luma\.com\/[^/]+$/.test(pageKeyOf(url))

type Described = { key: string; summary: string }

/**
 * Finds an event's own old page in its description, which can also link to other events. Returns the addresses found,
 * and the description without them.
 * @param known - the old pages among the event's links
 */
export function withoutOwnOldPage(
  event: Described,
  known: readonly string[],
  isOldPage: (url: string) => boolean,
): { urls: string[]; summary: string } {
  const sentences = sentencesOf(event.summary)
  // Luma's links by id and for joining don't show the short address that its description uses.
  const needsGuess = known.every((url) => /\/event\/evt-|\/join\//.test(url))
  const guess = needsGuess
    ? guessOwnPage(event, sentences[0] ?? '', (url) => isOldPage(url) && mayBeOneEvent(url))
    : undefined
  const pages = new Set([...known, ...(guess ? [guess.url] : [])].map(pageKeyOf))
  const isOwn = (url: string) => pages.has(pageKeyOf(url))

  const urls = urlsIn(event.summary).filter(isOwn)
  if (urls.length === 0) return { urls, summary: event.summary }

  const kept = sentences.map((sentence) => (sentence === guess?.generatedLine ? '' : withoutLinks(sentence, isOwn)))
  return {
    urls,
    summary: kept
      .join('')
      .replace(/\n{3,}/g, '\n\n')
      .trim(),
  }
}

/** A link in the first sentence, alone or after words such as "RSVP at". A later one may be about another event. */
function guessOwnPage(
  { key }: Described,
  first: string,
  isEventPage: (url: string) => boolean,
): { url: string; generatedLine?: string } | undefined {
  const found = [...first.matchAll(markdownLink)].find((one) => isEventPage(urlOf(one)))
  if (!found) return undefined

  const url = urlOf(found)
  const upToLink = first.slice(0, found.index + found[0].length)

  // Luma's entries begin with a line that ends in their page, whatever its words.
  if (key.startsWith('event:evt-') && upToLink === first.trimEnd()) return { url, generatedLine: first }

  return onlyRefers(upToLink) ? { url } : undefined
}

/** A sentence that says more than where to look keeps its words. */
function withoutLinks(sentence: string, isOwn: (url: string) => boolean): string {
  const urls = urlsIn(sentence)
  if (!urls.some(isOwn)) return sentence
  if (urls.every(isOwn) && onlyRefers(sentence)) return sentence.endsWith('\n') ? '\n' : ''

  return sentence.replace(markdownLink, (all, words = '', target = '', bare = '') =>
    isOwn(target || bare) ? words.replace(markdownLink, '') || t('this page') : all,
  )
}
