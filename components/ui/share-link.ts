import { t } from '#lib/translation/t'

export type ShareOutcome = 'sheet' | 'copied' | 'refused'

/** How long a button says “Copied” before its label returns. */
export const copiedLabelMs = 3_000

export const notCopiedText = (): string => t('Your browser didn’t allow that. Copy it from here:')

/** The person closed the sheet, or pressed again while it was open. Neither asks for a copy. */
const harmlessErrors = ['AbortError', 'InvalidStateError']

export const hasShareSheet = (): boolean => typeof navigator.share === 'function'

/** Opens the system's share sheet. Copies the link if there is no sheet, or if it fails. */
export async function shareLink(link: { title: string; url: string }): Promise<ShareOutcome> {
  if (!hasShareSheet()) return copyLink(link.url)

  try {
    await navigator.share(link)
    return 'sheet'
  } catch (error) {
    return error instanceof DOMException && harmlessErrors.includes(error.name) ? 'sheet' : copyLink(link.url)
  }
}

export async function copyLink(url: string): Promise<ShareOutcome> {
  try {
    await navigator.clipboard.writeText(url)
    return 'copied'
  } catch {
    return 'refused'
  }
}
