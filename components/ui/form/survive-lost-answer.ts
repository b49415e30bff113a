/** What Next's router takes for a server action that returned nothing, and changed nothing. */
const emptyAnswer = (): Response => new Response('0:{}\n', { headers: { 'content-type': 'text/x-component' } })

/** In the data of a server action whose caller handles a failure itself, such as an autosave. */
export const ownFailureField = 'handlesOwnFailure'

/** Less than a form waits before it lets a second press through. */
const hungMs = 15_000

/**
 * Sends a server action. If the connection fails, Next would replace the page with the error page. So a form gets an
 * empty answer instead: the page stays as it is, and lib/http/second-press-script.ts says what happened.
 */
export async function sendServerAction(
  send: (signal: AbortSignal) => Promise<Response>,
  body: unknown,
): Promise<Response> {
  const retry = watchForRetry()
  try {
    const answer = await send(retry.signal)
    // The connection can also break after the headers.
    await answer.clone().arrayBuffer()
    return answer
  } catch (error) {
    if (handlesOwnFailure(body)) throw error
    if (!retry.signal.aborted) reportLostAnswer()
    return emptyAnswer()
  } finally {
    retry.stop()
  }
}

/** Next sends one action at a time. So a request that hangs must end when a waiting form is sent again. */
function watchForRetry(): { signal: AbortSignal; stop(): void } {
  const request = new AbortController()
  const sentAt = Date.now()

  function abortIfHung({ target }: Event): void {
    if (Date.now() - sentAt >= hungMs && isWaiting(target as HTMLFormElement)) request.abort()
  }

  addEventListener('submit', abortIfHung, true)
  return { signal: request.signal, stop: () => removeEventListener('submit', abortIfHung, true) }
}

const isWaiting = (form: HTMLFormElement): boolean => form.querySelector('[data-action-pending]') !== null

/** React puts a prefix before the name of each field. */
const handlesOwnFailure = (body: unknown): boolean =>
  body instanceof FormData && [...body.keys()].some((name) => name.endsWith(ownFailureField))

function reportLostAnswer(): void {
  for (const form of document.forms) if (isWaiting(form)) skipNextReset(form)
  dispatchEvent(new Event('answer-lost'))
}

/** React resets a form once its action has ended. */
function skipNextReset(form: HTMLFormElement): void {
  const skip = (event: Event): void => {
    event.preventDefault()
    event.stopImmediatePropagation()
  }

  form.addEventListener('reset', skip, { capture: true, once: true })
}
