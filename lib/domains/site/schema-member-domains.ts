import { z } from 'zod'
import { emailAddress, prose } from '#lib/text/schemas'
import { cutAtWord } from '#lib/text/unicode'
import { t, tField } from '#lib/translation/t'

const maxDomains = 50

/** The best-known domains at which anyone can get an address. Listing one would open the site to everyone. */
const publicProviders =
  /^(?:(?:gmail|googlemail|outlook|hotmail|live|yahoo|icloud|me|aol|protonmail|qq)\.com|proton\.me|gmx\.(?:com|de|net)|web\.de)$/

/** The domain as it stands in a stored address. A whole address gives null, rather than admit its whole domain. */
function domainOf(typed: string): string | null {
  const address = emailAddress.safeParse(`name@${typed.replace(/^@/, '')}`)
  return address.success ? address.data.slice('name@'.length) : null
}

function problemOf(typed: string): string | null {
  const domain = domainOf(typed)
  if (domain === null)
    return t('“{text}” isn’t a domain. Enter only what follows the @, like example.org.', {
      text: cutAtWord(typed, 80),
    })

  return publicProviders.test(domain)
    ? t('Anyone can get an address at {domain}. Add those people one by one instead.', { domain })
    : null
}

/** Email domains, separated by spaces, commas or semicolons. */
export const memberDomains = prose(tField('The list of domains'), 4000).transform((text, context) => {
  const words = text.match(/[^\s,;]+/g) ?? []
  const tooMany = words.length > maxDomains ? t('List up to {max} domains.', { max: maxDomains }) : null

  const message = words.map(problemOf).find(Boolean) ?? tooMany
  if (message) {
    context.addIssue({ code: 'custom', message })
    return z.NEVER
  }

  return [...new Set(words.flatMap((word) => domainOf(word) ?? []))]
})
