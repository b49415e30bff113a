import type { LinkNotInLibrary } from '#domains/resources/mentions/view'
import { findUrls } from '#lib/markdown/urls'
import { hasVisibleText } from '#lib/text/schemas'
import { cleanAndTruncateForField } from './rules.ts'
import { textsAround, withoutSeparators } from './rules-pasted-link.ts'

/** A link in published notes, with the title and the sentence that it would get in the library. Both may be empty. */
export type LinkOfNotes = LinkNotInLibrary & { title: string; line: string }

/** Link texts that say nothing about their target, in the site's languages. */
const pointsOnly =
  /^(?:(?:this|that|the|an?|see|click) )?(?:here|this|link|source|post|article|paper|talk|video|slides|hier|quelle|aqu[ií]|enlace|ici|lien|\P{L}{1,4})$/iu

/** The title and the sentence that a link's text and the words around it give. */
export function describeLink({ label, said }: LinkWords): { title: string; line: string } {
  const title = isAddress(label) || pointsOnly.test(label) ? '' : label
  return {
    title: cleanAndTruncateForField(title, 200),
    line: cleanAndTruncateForField(remarkOf({ label, said: sentenceWith(label, said) }), 300),
  }
}

type LinkWords = Pick<LinkNotInLibrary, 'label' | 'said'>

const isAddress = (label: string) => /^https?:/i.test(label) || findUrls(label)[0]?.typed === label

const sentences = new Intl.Segmenter('en', { granularity: 'sentence' })

/** The sentence that has a link's text. If that is all it has, the words are in another one, so all of `said` counts. */
function sentenceWith(label: string, said: string): string {
  const sentence = [...sentences.segment(said)].find(({ segment }) => segment.includes(label))?.segment.trim() ?? ''
  return /[\p{L}\p{N}]/u.test(sentence.replace(label, '')) ? sentence : said
}

/** The words around a link. Its own text stays where the sentence needs it, as in "[Budgets] has the graphs." */
function remarkOf({ label, said }: LinkWords): string {
  // `said` is cut after 300 characters, which may be before the link.
  const at = said.indexOf(label)
  if (at < 0) return ''

  const [before, after] = textsAround(said, { at, typed: label })
  const rest = withoutSeparators(`${before.trim()} ${after.trim()}`.replace(/[\s:]{1,3}(?=[.,;!?](?:\s|$))/g, ''))
  if (!hasVisibleText(rest)) return ''

  const isRemark = before === '' && /^(?:[:.]\s|[：。]|\s+\p{Pd}\s)/u.test(after)
  return isAddress(label) || isRemark ? rest : said
}
