import { t } from '#lib/translation/t'

/** Says by how much a text is over its limit, or null if it fits. Fields keep such a text, so that nothing is cut. */
export function tooLongText(text: string, max: number): string | null {
  const count = [...text.trim()].length - max
  if (count <= 0) return null

  return t('That’s {count, plural, one {# character} other {# characters}} too long. The limit is {max}.', {
    count,
    max,
  })
}
