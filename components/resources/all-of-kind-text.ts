import type { LibraryKind } from '#domains/resources/library/view-library'
import { t } from '#lib/translation/t'

/** Such as “All 31 tools”. Each kind has a whole text, because “all” changes with the noun in other languages. */
export const allOfKindText: Record<LibraryKind, (count: number) => string> = {
  page: (count) => t('{count, plural, one {# page} other {All # pages}}', { count }),
  book: (count) => t('{count, plural, one {# book} other {All # books}}', { count }),
  course: (count) => t('{count, plural, one {# course} other {All # courses}}', { count }),
  paper: (count) => t('{count, plural, one {# paper} other {All # papers}}', { count }),
  article: (count) => t('{count, plural, one {# article} other {All # articles}}', { count }),
  talk: (count) => t('{count, plural, one {# talk} other {All # talks}}', { count }),
  video: (count) => t('{count, plural, one {# video} other {All # videos}}', { count }),
  interview: (count) => t('{count, plural, one {# interview} other {All # interviews}}', { count }),
  discussion: (count) => t('{count, plural, one {# discussion} other {All # discussions}}', { count }),
  list: (count) => t('{count, plural, one {# list} other {All # lists}}', { count }),
  site: (count) => t('{count, plural, one {# site} other {All # sites}}', { count }),
  tool: (count) => t('{count, plural, one {# tool} other {All # tools}}', { count }),
  problem: (count) => t('{count, plural, one {# problem} other {All # problems}}', { count }),
}
