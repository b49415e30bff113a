import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const browserPatterns = perLanguage((): readonly [RegExp, string][] => [
  [/Edg(?:e|A|iOS)?\//, t('Edge')],
  [/OPR\/|Opera/, t('Opera')],
  [/SamsungBrowser\//, t('Samsung Internet')],
  [/Firefox\/|FxiOS\//, t('Firefox')],
  [/Chrome\/|CriOS\/|Chromium\//, t('Chrome')],
  [/Safari\//, t('Safari')],
])

const systemPatterns = perLanguage((): readonly [RegExp, string][] => [
  [/iPhone|iPod/, 'iPhone'],
  [/iPad/, 'iPad'],
  [/Android/, t('Android')],
  [/CrOS/, 'ChromeOS'],
  [/Windows/, t('Windows')],
  [/Macintosh|Mac OS X/, t('Mac')],
  [/Linux|X11/, t('Linux')],
])

/** Returns a label like "Firefox on Windows". Order matters: Edge claims to be Chrome, which claims to be Safari. */
export function deviceLabelOf(userAgent: string): string {
  const find = (list: readonly [RegExp, string][]) => list.find(([sign]) => sign.test(userAgent))?.[1]
  const [program, system] = [find(browserPatterns()), find(systemPatterns())]
  if (program && system) return `${program} on ${system}`
  return program ?? (system ? `A program on ${system}` : t('Unknown program'))
}

/** A session in the account settings. `current` is true for the session that made this request. */
export type SessionView = { id: string; device: string; createdAt: Date; seenAt: Date; current: boolean }

export type PendingAddressChange = {
  newEmail: string
  oldAgreed: boolean
  newAgreed: boolean
  oldIsGone: boolean
  expiresAt: Date
}
