import { t } from '#lib/translation/t'

// Not translated: names of products.
const browserPatterns: readonly [RegExp, string][] = [
  [/Edg(?:e|A|iOS)?\//, 'Edge'],
  [/OPR\/|Opera/, 'Opera'],
  [/SamsungBrowser\//, 'Samsung Internet'],
  [/Firefox\/|FxiOS\//, 'Firefox'],
  [/Chrome\/|CriOS\/|Chromium\//, 'Chrome'],
  [/Safari\//, 'Safari'],
]

// Not translated: names of products.
const systemPatterns: readonly [RegExp, string][] = [
  [/iPhone|iPod/, 'iPhone'],
  [/iPad/, 'iPad'],
  [/Android/, 'Android'],
  [/CrOS/, 'ChromeOS'],
  [/Windows/, 'Windows'],
  [/Macintosh|Mac OS X/, 'Mac'],
  [/Linux|X11/, 'Linux'],
]

/** Returns a label like "Firefox on Windows". Order matters: Edge claims to be Chrome, which claims to be Safari. */
export function deviceLabelOf(userAgent: string): string {
  const find = (list: readonly [RegExp, string][]) => list.find(([sign]) => sign.test(userAgent))?.[1]
  const [program, system] = [find(browserPatterns), find(systemPatterns)]
  if (program && system) return t('{program} on {system}', { program, system })
  return program ?? (system ? t('A program on {system}', { system }) : t('Unknown program'))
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
