/** What Next's router takes for a server action that returned nothing, and changed nothing. */
const emptyAnswer = (): Response => new Response('0:{}\n', { headers: { 'content-type': 'text/x-component' } })

/** In the data of a server action whose caller handles a failure itself, such as an autosave. */
export const ownFailureField = 'handlesOwnFailure'

/** Whether a request is a server action that a form waits for. React puts a prefix before each field's name. */
export function isActionOfForm({ headers, body }: RequestInit = {}): boolean {
  const names = body instanceof FormData ? [...body.keys()] : []
  return new Headers(headers).has('next-action') && !names.some((name) => name.endsWith(ownFailureField))
}

/**
 * The answer to a server action, or an empty one if the connection fails. Next would replace the page with the error page.
 * This way the page stays as it is, and lib/http/second-press-script.ts says what happened.
 */
export async function surviveLostAnswer(request: Promise<Response>): Promise<Response> {
  try {
    const answer = await request
    // The connection can also break after the headers.
    await answer.clone().arrayBuffer()
    return answer
  } catch {
    for (const form of document.forms) if (form.querySelector('[data-action-pending]')) skipNextReset(form)

    dispatchEvent(new Event('answer-lost'))
    return emptyAnswer()
  }
}

/** React resets a form once its action has ended. */
function skipNextReset(form: HTMLFormElement): void {
  const skip = (event: Event): void => {
    event.preventDefault()
    event.stopImmediatePropagation()
  }

  form.addEventListener('reset', skip, { capture: true, once: true })
}
