import type { z } from 'zod'
import { siteLanguage } from '#lib/language'
import { t } from './t.ts'

/** The message for a check that has none of its own. Undefined on an English site, which keeps Zod's. */
export function translatedZodMessageOf(issue: z.core.$ZodRawIssue): string | undefined {
  if (siteLanguage().startsWith('en-')) return undefined
  switch (issue.code) {
    case 'too_big': {
      const max = Number(issue.maximum)
      if (issue.origin === 'string')
        return t('Use at most {max, plural, one {# character} other {# characters}}.', { max })
      return issue.inclusive ? t('The maximum is {max, number}.', { max }) : t('That’s too large.')
    }
    case 'too_small': {
      const min = Number(issue.minimum)
      if (issue.origin === 'string')
        return t('Use at least {min, plural, one {# character} other {# characters}}.', { min })
      return issue.inclusive ? t('The minimum is {min, number}.', { min }) : t('That’s too small.')
    }
    case 'invalid_value':
      return t('Use one of these: {values}', { values: issue.values.join(', ') })
    case 'unrecognized_keys':
      return t('We don’t know these fields: {names}', { names: issue.keys.join(', ') })
    default:
      return issue.input === undefined ? t('This value is missing.') : t('This value isn’t valid.')
  }
}
