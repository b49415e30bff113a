import { perLanguage } from '#lib/language'
import type { PagePosition } from '#lib/paging'
import { t } from '#lib/translation/t'

/** The label for each link problem. The keys are stored; in old rows, `silent` can mean any failed request. */
export const linkProblems = perLanguage(
  () =>
    ({
      gone: t('The page is gone'),
      'no-site': t('The site doesn’t exist'),
      failing: t('The site reported an error'),
      lookup: t('We couldn’t look up the site’s name'),
      offline: t('We couldn’t connect to the site'),
      slow: t('The site took too long'),
      insecure: t('We don’t trust the site’s certificate or encryption'),
      redirects: t('We couldn’t follow its redirects'),
      private: t('It’s a private address'),
      silent: t('We got no answer that we could read'),
    }) as const,
)

export type LinkProblem = keyof ReturnType<typeof linkProblems>

/** The problems that prove that a link is dead. A link with another problem may work in a browser, or work later. */
export const deadProblems: readonly LinkProblem[] = ['gone', 'no-site']

const errorCodes: [RegExp, LinkProblem][] = [
  [/^NOT_PUBLIC$/, 'private'],
  [/^ENOTFOUND$/, 'no-site'],
  [/^EAI_AGAIN$/, 'lookup'],
  [/^ECONNREFUSED$|UNREACH$/, 'offline'],
  [/^ETIMEDOUT$/, 'slow'],
  [/CERT|LEAF_SIGNATURE|^ERR_(?:SSL|TLS)|^EPROTO$/, 'insecure'],
  [/^BAD_REDIRECT$/, 'redirects'],
]

/** Classifies an HTTP status or a network error code as a link problem. Null if the link works. */
export function classifyLinkProblem(outcome: number | string): LinkProblem | null {
  if (typeof outcome === 'string') return errorCodes.find(([codes]) => codes.test(outcome))?.[1] ?? 'silent'
  if (outcome === 404 || outcome === 410) return 'gone'
  // Many sites reject bots with 401, 403, 429 or a custom status but work in a browser, so those count as working.
  return outcome >= 500 && outcome < 600 ? 'failing' : null
}

export type DeadLink = { id: string; title: string; url: string; problem: LinkProblem }

/** `total` is 0 if no link check has run. The latest check is still running while `checked` < `total`. */
export type LinkReport = PagePosition & {
  total: number
  checked: number
  lastAt: Date | null
  dead: number
  /** How many links we couldn't check. */
  unknown: number
  /** One page of the dead links and the links that we couldn't check, dead ones first. */
  links: DeadLink[]
}
