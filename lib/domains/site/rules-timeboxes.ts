import { withAsciiSigns } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/** How long a thumb vote on more time is open by default. Browsers need it, so it is not with the schemas of settings. */
export const defaultThumbVoteSeconds = 20

const timeboxPattern = /^(\d{1,2})(?::([0-5]\d))?$/

/** Parses a list of timeboxes into seconds: "5, 3, 1:30" is 5 minutes, 3 minutes, and 1 minute 30. Null if it is invalid. */
export function parseTimeboxes(text: string): number[] | null {
  const parts = withAsciiSigns(text)
    .split(/[\s,;]+/)
    .filter((part) => part !== '')
  const read = parts.map((part) => timeboxPattern.exec(part))
  if (read.some((match) => match === null)) return null
  return read.map((match) => Number(match?.[1]) * 60 + Number(match?.[2] ?? 0))
}

export function formatTimeboxes(ladder: readonly number[]): string {
  const written = (seconds: number) => {
    const rest = seconds % 60
    return `${Math.floor(seconds / 60)}${rest === 0 ? '' : `:${String(rest).padStart(2, '0')}`}`
  }
  return ladder.map(written).join(', ')
}

export const timeboxesFormatError = () => t('Enter minutes, like 5, 3, 1:30.')
