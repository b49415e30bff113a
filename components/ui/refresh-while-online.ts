import { paths } from '#lib/paths'

type Schedule = { intervalMs: number; maxTimes?: number; isOutsider?: boolean }

/**
 * Calls `refresh` again and again, but only after the server has answered: a refresh without a connection would replace
 * the page with the browser's error. Returns a function that stops it.
 */
export function refreshWhileOnline(
  refresh: () => void,
  { intervalMs, maxTimes = Infinity, isOutsider }: Schedule,
): () => void {
  const isOnline = isOutsider ? pageAnswers : serverAnswers
  let timer = setTimeout(tryToRefresh, intervalMs)
  let timesLeft = maxTimes

  async function tryToRefresh(): Promise<void> {
    if ((await isOnline()) && timesLeft > 0) {
      timesLeft -= 1
      refresh()
    }
    if (timesLeft > 0) timer = setTimeout(tryToRefresh, intervalMs)
  }

  return () => {
    timesLeft = 0
    clearTimeout(timer)
  }
}

/** Whether any page can be refreshed: also an outsider's, and one that redirects by now. */
export async function siteAnswers(): Promise<boolean> {
  return (await pageAnswers()) || serverAnswers()
}

async function serverAnswers(): Promise<boolean> {
  try {
    const response = await fetch(paths.api.time(), { cache: 'no-store' })
    // The sign-in page of a Wi-Fi network has the status 200 too.
    return response.ok && 'now' in (await response.json())
  } catch {
    return false
  }
}

/** Whether this page can be loaded again. For an outsider, who may not ask the API. */
export async function pageAnswers(): Promise<boolean> {
  try {
    // The sign-in of a Wi-Fi network redirects. A 404 is an answer: the page then says that its link no longer works.
    const response = await fetch(location.href, { method: 'HEAD', cache: 'no-store', redirect: 'error' })
    return response.ok || response.status === 404
  } catch {
    return false
  }
}
