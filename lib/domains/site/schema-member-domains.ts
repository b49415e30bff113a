import { z } from 'zod'
import { emailAddress, prose } from '#lib/text/schemas'
import { cutAtWord } from '#lib/text/unicode'
import { t, tField } from '#lib/translation/t'
import { isPublicProvider, publicProviderMessage } from './rules-public-providers.ts'

const maxDomains = 50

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

  return isPublicProvider(domain) ? publicProviderMessage(domain) : null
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
