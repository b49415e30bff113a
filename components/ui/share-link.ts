export type ShareOutcome = 'sheet' | 'copied' | 'refused'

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

async function copyLink(url: string): Promise<ShareOutcome> {
  try {
    await navigator.clipboard.writeText(url)
    return 'copied'
  } catch {
    return 'refused'
  }
}
